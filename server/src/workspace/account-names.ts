/** Finds the service account that people mean by "shop/web" or "web". */
import { runSync } from '../base/task.ts'
import { listAnd } from '../base/wording.ts'
import { userOfAccount } from '../kubernetes/identities.ts'
import { isDns1123Label, isDns1123Subdomain } from '../kubernetes/names.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { readerOf } from '../objects/struct-reader.ts'
import type { MeantUser } from '../request/user.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { nameOf } from './kustomize/resource.ts'
import type { Snapshot } from './snapshot.ts'

/** A user of this very name in a binding or an audit policy wins. `likely` is the namespace of the question. */
export function meantUser(user: string, snapshot: Snapshot, likely = 'default'): MeantUser {
  const parts = user.split('/')
  const [name = '', namespace] = [parts.at(-1), parts.at(-2)]
  const isAccount = parts.length < 3 && isDns1123Subdomain(name) && isDns1123Label(namespace ?? 'default')
  if (!isAccount || snapshot.writtenObjects().some(object => object.memo(usersIn).includes(user))) return { user }
  if (namespace !== undefined) return { user: userOfAccount(namespace, name) }
  const named = snapshot.memo(deployedAccounts).filter(one => one.name === name)
  const homes = [...new Set(named.map(one => (one.namespace === '' ? likely : one.namespace)))]
  const [home, ...others] = homes.includes(likely) ? [likely] : homes
  if (home === undefined) return { user }
  if (others.length === 0) return { user: userOfAccount(home, name) }
  return { user, doubt: `${listAnd(homes)} have a service account ${name}. Add the namespace, as in ${home}/${name}.` }
}

function usersIn({ kind, root, path }: KubernetesObject): string[] {
  const items = (key: string) =>
    readerOf(root, path)
      .items(key)
      .map(item => readerOf(item.node, item.path))
  if (kind !== 'RoleBinding' && kind !== 'ClusterRoleBinding') return items('rules').flatMap(one => one.texts('users'))
  return items('subjects').flatMap(one => (one.text('kind') === 'User' ? one.text('name') : []))
}

const deployedAccounts = (snapshot: Snapshot) =>
  runSync(snapshot.deployments())
    .all.flatMap(({ resources }) => resources.flatMap(({ object }) => object.memo(accountsIn)))
    .filter(({ namespace }) => !hasPlaceholder(namespace))

/** A binding often names an account that something else creates. */
function accountsIn(object: KubernetesObject): { namespace: string; name: string }[] {
  if (object.kind === 'ServiceAccount') return [nameOf(object)]
  if (object.kind !== 'RoleBinding' && object.kind !== 'ClusterRoleBinding') return []
  return readerOf(object.root, object.path)
    .items('subjects')
    .map(({ node, path }) => readerOf(node, path))
    .filter(subject => subject.text('kind') === 'ServiceAccount')
    .map(subject => ({ name: subject.text('name'), namespace: subject.text('namespace') || nameOf(object).namespace }))
}

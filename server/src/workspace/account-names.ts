/** Resolves short names such as "shop/web" or "web" to a service account. */

import { mapTask, runSync, type Task } from '../base/task.ts'
import { listAnd } from '../base/wording.ts'
import { userOfAccount } from '../kubernetes/identities.ts'
import { isDns1123Label, isDns1123Subdomain } from '../kubernetes/names.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { createReader } from '../objects/struct-reader.ts'
import type { MeantUser } from '../request/user.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { type InstallableChart, toReleaseOptions } from './charts/chart-target.ts'
import type { Snapshot } from './snapshot.ts'
import type { SourceFile } from './source-file.ts'
import type { Target } from './target.ts'
import { isEnabled, isEntryPoint } from './target.ts'
import { type DeclaredParticipant, findMatches } from './target-selection/participants.ts'
import { chooseRelease } from './target-selection/releases.ts'

/**
 * Resolves the argument of --as to a full user name: "shop/web" or "web" becomes "system:serviceaccount:shop:web",
 * unless a binding or an audit policy has a user with exactly this name. If several namespaces have the account,
 * `queryNamespace` is preferred; otherwise `doubt` asks the user to choose.
 */
export function findMeantUser(user: string, snapshot: Snapshot, queryNamespace = 'default'): MeantUser {
  const parts = user.split('/')
  const [name = '', namespace] = [parts.at(-1), parts.at(-2)]
  const canBeAccount = parts.length < 3 && isDns1123Subdomain(name) && isDns1123Label(namespace ?? 'default')
  const hasUser = (file: SourceFile) =>
    file.text().includes(user) &&
    /\b(?:User|users)\b/.test(file.text()) &&
    file.objects().some(object => object.memo(listUserNames).includes(user))
  if (!canBeAccount || [...snapshot.files.values()].some(hasUser)) return { user }
  if (namespace !== undefined) return { user: userOfAccount(namespace, name) }
  const accounts = runSync(findAccountsNamed(name, snapshot))
  const namespaces = [
    ...new Set(accounts.map(account => (account.namespace === '' ? queryNamespace : account.namespace))),
  ]
  const [accountNamespace, ...otherNamespaces] = namespaces.includes(queryNamespace) ? [queryNamespace] : namespaces
  if (accountNamespace === undefined) return { user }
  if (otherNamespaces.length === 0) return { user: userOfAccount(accountNamespace, name) }
  return {
    user,
    doubt: `${listAnd(namespaces)} have a service account ${name}. Add the namespace, as in ${accountNamespace}/${name}.`,
  }
}

function listUserNames({ kind, root, path }: KubernetesObject): string[] {
  const items = (key: string) =>
    createReader(root, path)
      .items(key)
      .map(item => createReader(item.node, item.path))
  if (kind !== 'RoleBinding' && kind !== 'ClusterRoleBinding')
    return items('rules').flatMap(rule => rule.texts('users'))
  return items('subjects').flatMap(subject => (subject.text('kind') === 'User' ? subject.text('name') : []))
}

/**
 * Finds the service accounts with this name, preferring overlays to their bases. Charts are only rendered if nothing
 * else has the account. If there are several charts, a heuristic tries only charts that the user named or whose name is
 * part of the account's name, because any chart would match any account with a suitable release name.
 */
function* findAccountsNamed(name: string, snapshot: Snapshot): Task<DeclaredParticipant[]> {
  const { built: targets, charts } = yield* snapshot.targets()
  const participant = { type: 'account', name } as const
  const accountsIn = (targets: readonly Target[]) => targets.flatMap(target => findMatches(participant, target))
  const entryPointAccounts = accountsIn(targets.filter(isEntryPoint).filter(isEnabled))
  const accountsOutsideCharts =
    entryPointAccounts.length > 0 ? entryPointAccounts : accountsIn(targets.filter(isEnabled))
  if (accountsOutsideCharts.length > 0)
    return accountsOutsideCharts.filter(({ namespace }) => !hasPlaceholder(namespace))
  const isInAccountName = ({ chart }: InstallableChart) => name.includes(chart.name)
  const likelyCharts = charts.filter(chart => chart.isNamed || charts.length === 1 || isInAccountName(chart))
  const releaseOptions = toReleaseOptions({})
  const releases = yield* mapTask(likelyCharts, chart =>
    isInAccountName(chart) ? chooseRelease(chart, [participant], releaseOptions) : chart.deploy(releaseOptions),
  )
  // Clear the release namespace so that the query can supply it, unless the user configured it.
  return releases.flatMap((release, i) =>
    accountsIn([release]).map(account =>
      account.namespace === release.namespace && !likelyCharts[i]?.definition.namespace
        ? { ...account, namespace: '' }
        : account,
    ),
  )
}

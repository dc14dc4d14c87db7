import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { readPodTexts } from '../../../../cluster/read-containers.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { DeployedObjects } from '../../../contract/deployed-objects.ts'
import { indexDeployedRbac } from '../../evaluate/deployed-index.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import type { AnyBinding, Subject } from '../../model/model.ts'
import type { RbacContext } from '../rbac-context.ts'

export interface Account {
  namespace: string
  name: string
}

export interface KnownAccount {
  name: string
  /** As written; "" if kubectl sets it. */
  namespace: string
  title: string
  object: KubernetesObject
}

/** The service accounts in the files. */
interface KnownAccounts {
  named(name: string): readonly KnownAccount[]
  in(namespace: string): readonly KnownAccount[]
}

/** Indexes the target's service accounts by name and by namespace. Pass it to `deployed.memo` to cache the result. */
export function indexKnownAccounts(deployed: DeployedObjects): KnownAccounts {
  const byName = new Map<string, KnownAccount[]>()
  const byNamespace = new Map<string, KnownAccount[]>()
  for (const { model, title, object } of deployed.memo(indexDeployedRbac).serviceAccounts) {
    const { name, namespace } = model.metadata
    const account = { name, namespace, title, object }
    add(byName, name, account)
    add(byNamespace, namespace, account)
  }
  return { named: name => byName.get(name) ?? [], in: namespace => byNamespace.get(namespace) ?? [] }
}

function add<T>(lists: Map<string, T[]>, key: string, item: T): void {
  const list = lists.get(key)
  if (list) list.push(item)
  else lists.set(key, [item])
}

/** The service account with the same name as a user, in the namespace of the subject or of the binding. */
export function suggestAccount(
  { context }: RbacContext,
  { metadata }: AnyBinding,
  { kind, name, namespace }: Subject,
): KnownAccount | undefined {
  const where = namespace || metadata.namespace
  if (!context.deployed || kind !== 'User' || where === '') return undefined
  const accounts = context.deployed().memo(indexKnownAccounts).named(name)
  return accounts.find(account => account.namespace === where)
}

/** The ServiceAccount, and the workloads that run with it. */
export function objectsOfAccount(
  { namespace, name }: Account,
  { serviceAccounts }: RbacIndex,
  cluster: ManifestIndex,
): KubernetesObject[] {
  const accounts = serviceAccounts.filter(
    account => account.namespace === namespace && account.model.metadata.name === name,
  )
  const workloads = cluster
    .workloadsIn(namespace)
    .filter(workload => readPodTexts(workload).serviceAccountName === name)
  return [...accounts, ...workloads].map(({ object }) => object)
}

/** Every namespace has the account "default", and a remote chart can create any other. */
export const canAccountExist = (account: Account, index: RbacIndex, cluster: ManifestIndex): boolean =>
  account.name === 'default' ||
  objectsOfAccount(account, index, cluster).length > 0 ||
  mayBeInGap(cluster, ['ServiceAccount'], account.namespace)

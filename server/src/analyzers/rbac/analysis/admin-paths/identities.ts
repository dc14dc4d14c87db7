/** Lists the identities of a cluster, each with its roles. */

import type { PermissionChange } from '../../../../api/diff.ts'
import { type AccountUse, readWorkloadAccount } from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { userOfAccount } from '../../../../kubernetes/identities.ts'
import { findCloudIdentities } from '../../evaluate/cloud-subjects.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { type Grant, groupGrantsByHolder, listHolderAndGroups, subjectOfHolder } from '../grants/grants.ts'

/** A user, group or service account. The kind ClusterRole stands for an identity that has given itself a further role. */
export type Identity = PermissionChange['subject'] & {
  /** As in `Grant`. */
  holder: string
  /** Its own grants, and then those of its groups. */
  grants: readonly Grant[]
}

const ALL_ACCOUNTS = 'Group system:serviceaccounts'

export function toIdentity(holder: string, index: RbacIndex, holders = listHolderAndGroups(holder)): Identity {
  const grants = holders.flatMap(member => groupGrantsByHolder(index).get(member) ?? [])
  return { ...subjectOfHolder(holder), holder, grants }
}

/** Returns the holder for the IAM role or user that a user name means, if it only means one. */
export function listCloudHolders(user: string | undefined, index: RbacIndex): string[] {
  const principals = new Set(findCloudIdentities(user, index).map(({ principal }) => principal))
  return principals.size === 1 && !principals.has(user ?? '') ? [`User ${[...principals][0]}`] : []
}

/** EKS only looks at the principal that has signed in, so acting as it gives none of its policies or groups. */
export function isOnlyOfCloud({ holder, grants }: Identity): boolean {
  const ownGrants = grants.filter(grant => grant.holder === holder)
  return ownGrants.length > 0 && ownGrants.every(({ membership, bound }) => membership ?? bound?.binding.cloudGrant)
}

export const holderOfUse = ({ namespace, account }: Pick<AccountUse, 'namespace' | 'account'>): string =>
  `User ${userOfAccount(namespace, account)}`

/** Lists the bound subjects, and the accounts that only have the roles of their groups. */
export function listIdentities(index: RbacIndex, cluster: ManifestIndex): Identity[] {
  const grantsByHolder = groupGrantsByHolder(index)
  const holders = [...grantsByHolder.keys()]
  const isEachAccountBound = grantsByHolder.get(ALL_ACCOUNTS)?.some(({ bound }) => bound)
  const namespaces = [
    ...holders.flatMap(holder => (holder.startsWith(`${ALL_ACCOUNTS}:`) ? holder.slice(ALL_ACCOUNTS.length + 1) : [])),
    ...(isEachAccountBound ? index.bindings.map(({ namespace }) => namespace || 'default') : []),
  ]
  const accounts = [
    ...cluster.workloads.map(readWorkloadAccount),
    ...cluster.tokenSecrets,
    ...index.serviceAccounts.map(({ namespace, model }) => ({ namespace, account: model.metadata.name })),
    ...namespaces.map(namespace => ({ namespace, account: 'default' })),
  ]
  return Array.from(new Set([...holders, ...accounts.map(holderOfUse)]), holder => toIdentity(holder, index)).filter(
    ({ kind, grants }) => kind !== 'ClusterRole' && grants.length > 0,
  )
}

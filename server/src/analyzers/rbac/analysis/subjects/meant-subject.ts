/** Recognizes a subject with the wrong namespace, kind or name. `explain` gives it as the reason, and `allow` repairs it. */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { userOfAccount } from '../../../../kubernetes/identities.ts'
import type { MatchedSubject, RbacIndex } from '../../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../../model/model.ts'
import { isAbsentSubjectFor } from './absent-subject.ts'
import { type Account, canAccountExist, objectsOfAccount } from './known-accounts.ts'
import { isCertainSubject } from './set-subject.ts'

/**
 * Whether a subject was meant for an account in the files. It has that name, but is a User or an account that cannot
 * exist. Or it is an absent account of the same namespace.
 */
export function isMeantForAccount(
  { binding, subject }: MatchedSubject,
  account: Account,
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  if (subject.kind === 'Group' || !isCertainSubject(subject)) return false
  if (subject.name !== account.name) return isAbsentSubjectFor({ binding, subject }, account, index, cluster)
  if (objectsOfAccount(account, index, cluster).length === 0) return false
  // If the account has the role already, the subject is another installation of the same program.
  if (hasRoleOf(account, binding, index)) return false
  const writtenAccount = { namespace: subject.namespace || binding.namespace, name: subject.name }
  return subject.kind === 'User' || !canAccountExist(writtenAccount, index, cluster)
}

const hasRoleOf = ({ namespace, name }: Account, binding: IndexedBinding, index: RbacIndex): boolean =>
  index.boundUser(userOfAccount(namespace, name)).some(match => haveSameRole(match.binding, binding))

function haveSameRole(a: IndexedBinding, b: IndexedBinding): boolean {
  const { kind, name } = a.model.roleRef
  if (kind !== b.model.roleRef.kind || name !== b.model.roleRef.name) return false
  return kind === 'ClusterRole' || a.namespace === b.namespace
}

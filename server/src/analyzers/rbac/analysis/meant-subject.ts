/** Recognizes a subject with the wrong namespace or kind. `explain` gives it as the reason, and `allow` corrects it. */

import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { userOfAccount } from '../../../kubernetes/identities.ts'
import type { MatchedSubject, RbacIndex } from '../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../model/model.ts'
import { objectsOfAccount } from './known-accounts.ts'
import { isCertainSubject } from './set-subject.ts'

interface Account {
  namespace: string
  name: string
}

/** Whether a subject was meant for an account in the files: it has that name, but is a User or an account that cannot exist. */
export function isMeantForAccount(
  { binding, subject }: MatchedSubject,
  account: Account,
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  if (subject.kind === 'Group' || subject.name !== account.name || !isCertainSubject(subject)) return false
  if (objectsOfAccount(account, index, cluster).length === 0) return false
  // If the account has the role already, the subject is another installation of the same program.
  if (hasRoleOf(account, binding, index)) return false
  const writtenAccount = { namespace: subject.namespace || binding.namespace, name: subject.name }
  return subject.kind === 'User' || !canExist(writtenAccount, index, cluster)
}

const hasRoleOf = ({ namespace, name }: Account, binding: IndexedBinding, index: RbacIndex): boolean =>
  index.boundUser(userOfAccount(namespace, name)).some(match => haveSameRole(match.binding, binding))

function haveSameRole(a: IndexedBinding, b: IndexedBinding): boolean {
  const { kind, name } = a.model.roleRef
  if (kind !== b.model.roleRef.kind || name !== b.model.roleRef.name) return false
  return kind === 'ClusterRole' || a.namespace === b.namespace
}

/** Every namespace has the account "default", and a remote chart can create any other. */
const canExist = (account: Account, index: RbacIndex, cluster: ManifestIndex): boolean =>
  account.name === 'default' ||
  objectsOfAccount(account, index, cluster).length > 0 ||
  mayBeInGap(cluster, ['ServiceAccount'], account.namespace)

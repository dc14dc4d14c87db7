/** Repairs a binding that names an absent account, or a built-in Role of another namespace. */

import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import type { CandidateEdit } from '../../contract/candidate-edit.ts'
import { formatSubjectName } from '../../shared/granted-rule.ts'
import { moveBindingFix } from '../analysis/move-binding.ts'
import { isNamedAfterSubject } from '../analysis/subjects/absent-subject.ts'
import { objectsOfAccount } from '../analysis/subjects/known-accounts.ts'
import { authorize } from '../evaluate/decide.ts'
import { findMisplacedBinding } from '../evaluate/misplaced-binding.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'
import { findMeantSubject } from '../explain/trace/broken-binding.ts'
import { formatSubject } from '../model/words.ts'
import { subjectOfUser } from './grantee.ts'
import { buildNewBindingCandidateEdit } from './new-binding.ts'

/** Moves a binding into the namespace of its built-in Role. A kustomization can override that, so a new binding follows. */
export function buildMoveCandidateEdits(
  permission: RequestAttributes,
  grantee: Grantee,
  cluster: ManifestIndex,
): CandidateEdit[] {
  const { user, namespace, index } = grantee
  const binding = findMisplacedBinding(permission, index)
  if (!binding) return []
  const account = parseServiceAccountUser(user)
  const newBinding = buildNewBindingCandidateEdit(
    binding,
    grantee,
    account ? objectsOfAccount(account, index, cluster) : [],
  )
  const fix = moveBindingFix(binding, namespace, index)
  // An unread source may have a Role of that name next to the binding.
  if (!fix || mayBeInGap(cluster, ['Role'], binding.namespace)) return [newBinding]
  const move: CandidateEdit = {
    title: `Move ${binding.title} to ${namespace}`,
    edits: [{ object: binding.object, changes: fix.changes }],
    // If the binding's namespace is only assumed, the diff reports the unknown rules of its missing Role as lost.
    correction: { mayClose: change => 'rule' in change && change.rule.verbs?.length === 0 },
  }
  return [move, newBinding]
}

/** Gives an account the role that was written for it. The absent subject keeps it, because it may be created elsewhere. */
export function buildAbsentSubjectCandidateEdits(
  permission: RequestAttributes,
  grantee: Grantee,
  cluster: ManifestIndex,
): CandidateEdit[] {
  const { user, index } = grantee
  const account = parseServiceAccountUser(user)
  const mistake = findMeantSubject(authorize(permission, index), permission, index, cluster)
  if (!account || !mistake || mistake.subject.name === account.name) return []
  const { binding } = mistake
  const namedObjects = objectsOfAccount(account, index, cluster)
  const advice = `If nothing else creates ${formatSubject(mistake.subject, binding.namespace)}, remove it from ${binding.title}.`
  const newBinding = buildNewBindingCandidateEdit(binding, { ...grantee, namespace: binding.namespace }, namedObjects)
  const subject = subjectOfUser(user)
  const newSubject: CandidateEdit = {
    title: `Add ServiceAccount ${formatSubjectName(subject)} to the subjects of ${binding.title}`,
    edits: [
      {
        object: binding.object,
        changes: [{ op: 'append', path: [...binding.model.path, 'subjects'], value: subject }],
        namedObjects,
      },
    ],
    correction: { mayClose: () => false },
  }
  // A binding that has the absent account's name is deleted together with that account, if it exists.
  const edits = isNamedAfterSubject(mistake, account) ? [newBinding, newSubject] : [newSubject, newBinding]
  return edits.map(edit => ({ ...edit, advice, correction: { mayClose: () => false, mayBeForOtherAccount: true } }))
}

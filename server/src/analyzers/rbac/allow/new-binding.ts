import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type CandidateEdit, pickUnusedName } from '../../contract/candidate-edit.ts'
import { formatSubjectName } from '../../shared/granted-rule.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../model/model.ts'
import { RBAC_GROUP } from '../model/names.ts'
import { subjectOfUser } from './grantee.ts'
import { listTakenNames } from './new-role.ts'

/**
 * Builds an edit that grants the role of a broken binding through a new binding in the grantee's namespace. It can be
 * printed, so it also works if the broken binding cannot be edited.
 */
export function buildNewBindingCandidateEdit(
  { model, object }: IndexedBinding,
  { user, namespace, index }: Grantee,
  accountObjects: readonly KubernetesObject[],
): CandidateEdit {
  const subject = subjectOfUser(user)
  const takenNames = listTakenNames(index)
  const name = pickUnusedName([model.metadata.name, subject.name], candidate => takenNames.has(candidate))
  const binding = {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: model.kind,
    metadata: { name, ...(namespace !== '' && { namespace }) },
    roleRef: { apiGroup: RBAC_GROUP, kind: model.roleRef.kind, name: model.roleRef.name },
    subjects: [subject],
  }
  return {
    title: `Bind ${index.resolve(model.roleRef, namespace).title} to ${formatSubjectName(subject)} (new ${model.kind})`,
    edits: [{ values: [binding], near: [object, ...accountObjects], account: parseServiceAccountUser(user) }],
    correction: { mayClose: () => false },
  }
}

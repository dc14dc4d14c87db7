import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { editDistance } from '../../../../kubernetes/nearest.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atEntry } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import type { RbacDecision } from '../../evaluate/results.ts'
import { formatSubject } from '../../model/words.ts'

/** For a user without bindings, returns the step of a binding that would allow the request for a name one edit away. */
export function buildMisspelledSubjectStep(
  { bindings, outside, bindingsForOtherSubjects }: RbacDecision,
  { user = '' }: RequestAttributes,
): StepDraft | undefined {
  if ([...bindings, ...outside].some(({ subject }) => subject?.kind !== 'Group')) return undefined
  const account = parseServiceAccountUser(user)
  const kind = account ? 'ServiceAccount' : 'User'
  for (const { binding } of bindingsForOtherSubjects()) {
    const subject = binding.model.subjects.find(
      candidate => candidate.kind === kind && editDistance(candidate.name, account?.name ?? user, 1) === 1,
    )
    if (!subject) continue
    const reason = `would allow it, but is for ${formatSubject(subject, binding.namespace)}`
    const { title, object } = binding
    const cause = `${title} ${reason}`
    return {
      role: 'policy',
      label: title,
      result: 'no-match',
      reason,
      cause,
      decides: true,
      at: atEntry(subject.path),
      object,
    }
  }
  return undefined
}

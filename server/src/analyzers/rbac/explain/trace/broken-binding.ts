import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { editDistance } from '../../../../kubernetes/nearest.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atEntry, atKey, type Place } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { isMeantForAccount } from '../../analysis/subjects/meant-subject.ts'
import type { MatchedSubject, RbacIndex } from '../../evaluate/rbac-index.ts'
import type { RbacDecision } from '../../evaluate/results.ts'
import type { IndexedBinding } from '../../model/model.ts'
import { formatSubject } from '../../model/words.ts'

/** Finds a subject that can send the request, and that was meant for the request's service account. */
export function findMeantSubject(
  decision: RbacDecision,
  { user = '' }: RequestAttributes,
  index: RbacIndex,
  cluster: ManifestIndex,
): MatchedSubject | undefined {
  const account = parseServiceAccountUser(user)
  return account && listAllowedSubjects(decision).find(allowed => isMeantForAccount(allowed, account, index, cluster))
}

/** Returns the step of a binding that would allow the request, but for its namespace or its subject. */
export function buildBrokenBindingStep(decision: RbacDecision, request: RequestAttributes): StepDraft | undefined {
  const misplaced = decision.misplaced?.()
  if (misplaced) {
    const flaw = `is not in ${request.namespace}, which has the built-in Role ${misplaced.model.roleRef.name}`
    return buildStep(misplaced, flaw, atKey([...misplaced.model.metadata.path, 'namespace']))
  }
  const mistake = decision.meantSubject?.() ?? findMisspelledSubject(decision, request)
  if (!mistake) return undefined
  const { binding, subject } = mistake
  return buildStep(binding, `is for ${formatSubject(subject, binding.namespace)}`, atEntry(subject.path))
}

function buildStep({ title, object }: IndexedBinding, flaw: string, at: Place): StepDraft {
  const reason = `would allow it, but ${flaw}`
  const cause = `${title} ${reason}`
  return { role: 'policy', label: title, result: 'no-match', reason, cause, decides: true, at, object }
}

/** For a user without bindings, finds a subject that can send the request, and whose name is one edit away. */
function findMisspelledSubject(decision: RbacDecision, { user = '' }: RequestAttributes): MatchedSubject | undefined {
  if ([...decision.bindings, ...decision.outside].some(({ subject }) => subject?.kind !== 'Group')) return undefined
  const account = parseServiceAccountUser(user)
  const kind = account ? 'ServiceAccount' : 'User'
  return listAllowedSubjects(decision).find(
    ({ subject }) => subject.kind === kind && editDistance(subject.name, account?.name ?? user, 1) === 1,
  )
}

/** The other subjects that can send a denied request. */
export const listAllowedSubjects = ({ bindingsForOtherSubjects }: RbacDecision): MatchedSubject[] =>
  bindingsForOtherSubjects().flatMap(({ binding }) => binding.model.subjects.map(subject => ({ binding, subject })))

import type { AnalyzerId, ExplanationDraft } from '../../../analyzers/contract/explanation.ts'
import { chooseVerdictWord } from '../verdict.ts'

const ACCESS = ['allowed', 'denied', 'depends']

/** The results that an `# expect:` comment can name, per analyzer. */
export const ANSWER_WORDS: Readonly<Record<AnalyzerId, readonly string[]>> = {
  'audit-policy': ['None', 'Metadata', 'Request', 'RequestResponse', 'depends'],
  'network-policy': ACCESS,
  rbac: ACCESS,
  'csi-driver': ['mounted', 'not mounted', 'depends'],
  'kube-apiserver': [],
}

/** Returns the entry of `ANSWER_WORDS` that describes an answer. */
export function answerWord(answer: ExplanationDraft): string {
  const { word } = chooseVerdictWord(answer)
  return answer.kind === 'audit-policy' && word !== 'Depends' ? answer.outcome.level : word.toLowerCase()
}

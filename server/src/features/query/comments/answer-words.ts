import { isLevelOpen } from '../../../analyzers/audit-caveats.ts'
import type { AnalyzerId, ExplanationDraft } from '../../../analyzers/explanation.ts'

const ACCESS = ['allowed', 'denied', 'depends']

/** The answers of each kind that an expectation can name. */
export const ANSWER_WORDS: Readonly<Record<AnalyzerId, readonly string[]>> = {
  'audit-policy': ['None', 'Metadata', 'Request', 'RequestResponse', 'depends'],
  'network-policy': ACCESS,
  rbac: ACCESS,
  'csi-driver': ['mounted', 'not mounted', 'depends'],
  'kube-apiserver': [],
}

/** The answer of an explanation in one of these words. */
export function answerWord({ kind, outcome }: ExplanationDraft): string {
  switch (kind) {
    case 'audit-policy':
      return isLevelOpen(outcome) ? 'depends' : outcome.level
    case 'csi-driver':
      return outcome.published === 'depends' ? 'depends' : outcome.published ? 'mounted' : 'not mounted'
    default:
      return outcome.allowed === 'depends' ? 'depends' : outcome.allowed ? 'allowed' : 'denied'
  }
}

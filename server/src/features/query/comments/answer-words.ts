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
export function answerWord({ kind, outcome, isOpen }: ExplanationDraft): string {
  switch (kind) {
    case 'audit-policy':
      return isOpen ? 'depends' : outcome.level
    case 'csi-driver':
      return outcome.unresolved ? 'depends' : outcome.published === true ? 'mounted' : 'not mounted'
    default:
      return outcome.allowed === 'depends' ? 'depends' : outcome.allowed ? 'allowed' : 'denied'
  }
}

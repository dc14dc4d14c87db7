import type { Rule } from '../../contract/rule.ts'
import type { ServerContext } from '../model/review.ts'

const VERDICT = { type: 'Invalid', path: '', stage: 'validation', fatal: true } as const

/** Wraps a rule so that each of its errors is marked as preventing kube-apiserver from starting. */
export const withFatalErrors = (rule: Rule<ServerContext>): Rule<ServerContext> => ({
  ...rule,
  run: (...given) =>
    rule.run(...given).map(finding => (finding.severity === 'error' ? { apiServer: VERDICT, ...finding } : finding)),
})

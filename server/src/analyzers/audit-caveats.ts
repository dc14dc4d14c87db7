import type { AuditOutcome } from '../api/explanation.ts'

/** What an audit outcome can depend on although the level of the rules, as they are written, is known. */
export const CAVEATS = {
  rejected: 'the errors for which kube-apiserver rejects the policy',
  added: 'what the template adds to the policy',
  unreadable: 'the unreadable part of the policy',
} as const

/** Whether it is unknown which of the written rules decides, or at which level. */
export const isAuditLevelUncertain = ({ dependsOn }: AuditOutcome): boolean =>
  dependsOn.some(gap => !Object.values<string>(CAVEATS).includes(gap))

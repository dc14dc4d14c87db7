import type { AuditCaveat, AuditOutcome } from '../../api/explanation.ts'

/** The entry of `dependsOn` for each caveat. */
export const CAVEATS: Readonly<Record<AuditCaveat, string>> = {
  rejected: 'the errors for which kube-apiserver rejects the policy',
  added: 'what the template adds to the policy',
  unreadable: 'the unreadable part of the policy',
}

/** Whether it is unknown which of the written rules decides, or at which level. */
export const isAuditLevelUncertain = ({ dependsOn, caveats = [] }: AuditOutcome): boolean =>
  dependsOn.length > caveats.length

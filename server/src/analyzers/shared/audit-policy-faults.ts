import type { AuditOutcome, AuditPolicyFault } from '../../api/explanation.ts'

/** The entry of `dependsOn` for each fault. */
export const POLICY_FAULTS: Readonly<Record<AuditPolicyFault, string>> = {
  rejected: 'the errors for which kube-apiserver rejects the policy',
  added: 'what the template adds to the policy',
  unreadable: 'the unreadable part of the policy',
}

/** Whether it is unknown which of the written rules decides, or at which level. */
export const isAuditLevelUncertain = ({ dependsOn, policyFaults = [] }: AuditOutcome): boolean =>
  dependsOn.length > policyFaults.length

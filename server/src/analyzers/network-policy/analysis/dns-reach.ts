import { isolatesDirection } from '../model/defaults.ts'
import { type DnsProtocol, isRuleForDns, mayReachDns } from './dns.ts'
import { isDecidedElsewhere } from './pod-policies.ts'
import type { PolicyContext } from './policy-context.ts'
import { selectedPods } from './selected-pods.ts'

/** Whether every pod that the policy selects can reach the cluster DNS, or may through another engine. */
export const canReachDns = (context: PolicyContext, protocol: DnsProtocol): boolean =>
  // Only a Deny rule can override the policy's own DNS rule, and that is reported separately.
  (isolatesDirection(context.policy, 'Egress') && context.policy.egress.some(rule => isRuleForDns(rule, protocol))) ||
  selectedPods(context).every(pod => mayReachDns(pod, protocol, context) || isDecidedElsewhere(pod, 'Egress', context))

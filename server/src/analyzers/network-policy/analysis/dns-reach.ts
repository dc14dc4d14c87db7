import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type DnsProtocol, isRuleForDns, mayReachDns } from './dns.ts'
import { isDecidedElsewhere } from './pod-policies.ts'
import type { PolicyContext } from './policy-context.ts'
import { createEndpointCache, selectedPods, selectedWorkloads } from './selected-pods.ts'

/** Whether every pod that the policy selects can reach the cluster DNS, or may through another engine. */
export const canReachDns = (context: PolicyContext, protocol: DnsProtocol): boolean =>
  // Only a Deny rule can override the policy's own DNS rule, and that is reported separately.
  (isolatesDirection(context.policy, 'Egress') && context.policy.egress.some(rule => isRuleForDns(rule, protocol))) ||
  listPodsToJudge(context).every(
    pod => mayReachDns(pod, protocol, context) || isDecidedElsewhere(pod, 'Egress', context),
  )

/**
 * If only templates are selected, their pods have at least the labels that the text shows. A sample pod with only the selector's
 * labels would miss the other policies that select them.
 */
function listPodsToJudge(context: PolicyContext): PodEndpoint[] {
  const workloads = selectedWorkloads(context)
  const areAllTemplates = workloads.length > 0 && workloads.every(({ incomplete }) => incomplete)
  return areAllTemplates ? workloads.map(context.cluster.memo(createEndpointCache)) : selectedPods(context)
}

import type { Workload } from '../../../../cluster/workload.ts'
import { selectsLabels } from '../../../../objects/selectors.ts'
import type { WantedConnection } from '../../analysis/configured-calls.ts'
import { findRuleCorrections, haveEvidence } from '../../analysis/diagnosis/corrections.ts'
import { withoutTypo } from '../../analysis/diagnosis/label-typo.ts'
import { diagnosePeer } from '../../analysis/diagnosis/peer.ts'
import { diagnosePolicySelector } from '../../analysis/diagnosis/policy-selector.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { type BlockingSide, toCautiousEndpoint } from './denials.ts'

/** Whether another rule already warns about the mistake that makes the policies of one end deny a connection. */
export function isExplainedByOtherWarning(
  { policies, side }: BlockingSide,
  { from, to, port }: WantedConnection,
  context: PolicyContext,
): boolean {
  const [selectedEnd, peer] = side === 'ingress' ? [to, from] : [from, to]
  const ends = { otherEnd: toCautiousEndpoint(peer, context), destination: toCautiousEndpoint(to, context), port }
  const hasCorrection = ({ policy, object }: IndexedPolicy) =>
    policy[side].some(rule =>
      haveEvidence(findRuleCorrections(rule, ends, { ...context, policy, object }), ['warning']),
    )
  return (
    policies.some(hasCorrection) ||
    policies.some(indexed => missesCronJob(indexed, side, peer, context)) ||
    context.index.inNamespace(selectedEnd.namespace).some(indexed => missesWorkload(indexed, selectedEnd, context))
  )
}

/**
 * Checks whether netpol/selects-no-pods already warns that a peer selects `job-name: <name of this CronJob>`. That
 * never matches, because the names of its Jobs have a suffix.
 */
function missesCronJob(
  { policy, object }: IndexedPolicy,
  side: BlockingSide['side'],
  workload: Workload,
  context: PolicyContext,
): boolean {
  if (workload.kind !== 'CronJob') return false
  return policy[side]
    .flatMap(rule => rule.peers.map(peer => diagnosePeer(peer, rule, { ...context, policy, object })))
    .some(mistake => mistake?.type === 'cron-job' && mistake.workload === workload)
}

/** Whether netpol/selects-no-pods warns that a policy was written for a workload, and does not select it. */
function missesWorkload({ policy, object }: IndexedPolicy, workload: Workload, context: PolicyContext): boolean {
  const mistake = diagnosePolicySelector({ ...context, policy, object })
  if (mistake?.type === 'pod-typo')
    return mistake.isCertain && selectsLabels(withoutTypo(policy.podSelector, mistake.typo), workload.labels)
  return mistake !== undefined && 'workload' in mistake && mistake.workload === workload
}

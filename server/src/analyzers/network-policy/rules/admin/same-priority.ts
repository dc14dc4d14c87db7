import { atEntry } from '../../../../yaml/path.ts'
import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import { hasConditions } from '../../../contract/truth.ts'
import { decidePodTraffic, isDecidedElsewhere, selectPoliciesOfOtherKinds } from '../../analysis/pod-policies.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { boundsOfIpBlock, sampleAddressEndpoint } from '../../analysis/sample-ends.ts'
import { samplePods } from '../../analysis/selected-pods.ts'
import { type Reason, truthOfReason, uncertainPorts } from '../../evaluate/decision.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import { type IndexedPolicy, priorityOfPolicy } from '../../evaluate/policies.ts'
import { formatPolicyOrder } from '../../evaluate/tiers.ts'
import { type Direction, networkRuleLabel, rulesForDirection } from '../../model/model.ts'
import { DIRECTIONS } from '../../model/parts.ts'
import { adminPolicyExample } from '../example.ts'
import { findCheckedPolicy, policySelectorAsPeer } from './subject.ts'

const example = (priority: number): string =>
  joinDocuments(
    adminPolicyExample('Ingress', [['Deny', 'namespaces: {}']]),
    adminPolicyExample(
      'Ingress',
      [['Accept', 'namespaces: {matchLabels: {team: monitoring}}']],
      'monitoring',
      priority,
    ),
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/admin-same-priority',
  severity: 'warning',
  docs: {
    finds: 'Two admin policies that have the same priority and disagree about a connection.',
    why: 'The API does not define the order of two admin policies, such as ClusterNetworkPolicies, that have the same tier and priority. If one policy accepts a connection and the other denies it, the result depends on the network plugin.',
    exceptions: [
      'Connections get the same result whichever policy comes first.',
      'The two policies select pods by different labels, and no workload in the checked files matches both selectors.',
    ],
    bad: example(10),
    good: example(5),
  },
  messages: {
    tie: 'The network plugin can apply this rule or {rule} of {by} first, with different results. Change the priority {priority} of one policy.',
  },
  check(context, { report }) {
    const checkedPolicy = findCheckedPolicy(context)
    if (!checkedPolicy) return
    // Of two policies, the later one by name is reported.
    const alternatives = context.index.adminAndCiliumPolicies.filter(
      otherPolicy =>
        formatPolicyOrder(otherPolicy) === formatPolicyOrder(checkedPolicy) && otherPolicy.title < checkedPolicy.title,
    )
    const ties =
      alternatives.length === 0
        ? []
        : DIRECTIONS.flatMap(direction => findTies(checkedPolicy, alternatives, direction, context))
    for (const [rule, alternative] of new Map(ties)) {
      if (!rule || !alternative.rule) continue
      const data = {
        rule: networkRuleLabel(alternative.rule),
        by: alternative.indexed.title,
        priority: priorityOfPolicy(checkedPolicy),
      }
      const related = [
        { object: alternative.indexed.object, at: atEntry(alternative.rule.path), message: 'This rule also matches.' },
      ]
      report('tie', atEntry(rule.path), data, { related })
    }
  },
})

/**
 * Finds pairs of a rule of `checkedPolicy` and a rule of `samePriorityPolicies` that match the same sample connection
 * with different actions. Only connections whose verdict depends on nothing but the order of these policies count.
 */
function findTies(
  checkedPolicy: IndexedPolicy,
  samePriorityPolicies: IndexedPolicy[],
  direction: Direction,
  context: PolicyContext,
) {
  const dependsOnlyOnOrder = (reason: Reason, truth = truthOfReason(reason)) =>
    !hasConditions(truth) || truth.every(({ on }) => on === formatPolicyOrder(checkedPolicy))
  const pods = new Set(
    [checkedPolicy, ...samePriorityPolicies].flatMap(({ policy }) => samplePods(policySelectorAsPeer(policy), context)),
  )
  const policiesOf = (pod: PodEndpoint) =>
    selectPoliciesOfOtherKinds(pod, direction, context).map(({ indexed }) => indexed)
  // Sample one pod per set of selecting policies (NetworkPolicies aside), because all pairs of 1,000 workloads take
  // minutes.
  const samples = new Map(Array.from(pods, pod => [`${policiesOf(pod).map(({ title }) => title)}`, pod]))
  return [...samples.values()].flatMap(pod => {
    const tiedPolicies = policiesOf(pod).filter(
      policy => policy === checkedPolicy || samePriorityPolicies.includes(policy),
    )
    if (tiedPolicies.length < 2 || !tiedPolicies.includes(checkedPolicy) || isDecidedElsewhere(pod, direction, context))
      return []
    const peers = tiedPolicies.flatMap(({ policy }) => rulesForDirection(policy, direction)).flatMap(rule => rule.peers)
    const peerEndpoints = peers.flatMap(peer =>
      peer.ipBlock ? boundsOfIpBlock(peer.ipBlock).map(sampleAddressEndpoint) : samplePods(peer, context),
    )
    const decisions = new Set(
      Array.from(new Set(peerEndpoints), peerEndpoint => decidePodTraffic(pod, direction, peerEndpoint, context)),
    )
    return [...decisions].flatMap(uncertainPorts).flatMap(({ reasons }) => {
      const checkedMatch = reasons.find(({ indexed }) => indexed === checkedPolicy)
      const conflictingMatch = reasons.find(
        ({ indexed, action }) => samePriorityPolicies.includes(indexed) && action !== checkedMatch?.action,
      )
      return checkedMatch && conflictingMatch && reasons.every(reason => dependsOnlyOnOrder(reason))
        ? [[checkedMatch.rule, conflictingMatch] as const]
        : []
    })
  })
}

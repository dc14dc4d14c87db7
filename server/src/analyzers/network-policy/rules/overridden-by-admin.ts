import { memoizeByObject } from '../../../base/memoize.ts'
import { isFinalObject } from '../../../objects/object.ts'
import { atEntry } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { decidePodTraffic, listRulesInTiers } from '../analysis/pod-policies.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { boundsOfIpBlock, createOpenSamplePod, sampleAddressEndpoint } from '../analysis/sample-ends.ts'
import { truthOfReason } from '../evaluate/decision.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import { createEvaluator } from '../evaluate/evaluator.ts'
import { isInIpBlock } from '../evaluate/peer.ts'
import { type PolicyIndex, priorityOfPolicy } from '../evaluate/policies.ts'
import { intersectPorts, unionOfPorts } from '../evaluate/port-set.ts'
import { portsOfRule } from '../evaluate/ports.ts'
import { sideOfDirection } from '../evaluate/selection.ts'
import { isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import { type NetworkPolicyRule, networkRuleLabel } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import { adminPolicyExample, webPortPolicyExample } from './example.ts'

const example = (action: string): string =>
  joinDocuments(
    `${webPortPolicyExample(8080)}      from:\n        - podSelector: {}\n`,
    adminPolicyExample('Ingress', [[action, 'namespaces: {}']]),
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/overridden-by-admin',
  severity: 'warning',
  docs: {
    finds: 'A NetworkPolicy rule that has no effect, because an admin policy denies all of its traffic first.',
    why: 'AdminNetworkPolicies, and ClusterNetworkPolicies in the Admin tier, are evaluated before NetworkPolicies. NetworkPolicies only decide about a connection if no rule of these admin policies matches it, or if the first matching rule has the action Pass.',
    exceptions: ["The admin policies deny only part of the rule's traffic, such as one address of a range."],
    bad: example('Deny'),
    good: example('Pass'),
  },
  messages: {
    denied: 'This rule has no effect: {rule} of {by} (Admin tier, priority {priority}) denies the traffic first.',
  },
  check(policyContext, { report }) {
    const { policy, object, cluster, index } = policyContext
    if (
      policy.incomplete ||
      !isFinalObject(object) ||
      !index.adminAndCiliumPolicies.some(({ tier }) => tier === 'Admin')
    )
      return
    const pod = createOpenSamplePod(policy, cluster, namespaceOfPolicy(policy))
    const context = { ...policyContext, evaluator: adminTierOf(index) }
    for (const rule of allPolicyRules(policy).filter(({ direction }) => isolatesDirection(policy, direction))) {
      const denials = endsOf(rule, pod, context).map(peerEndpoint => findDenial(rule, pod, peerEndpoint, context))
      const [first] = denials
      if (!first?.rule || denials.includes(undefined)) continue
      const { title, object } = first.indexed
      const data = { rule: networkRuleLabel(first.rule), by: title, priority: priorityOfPolicy(first.indexed) }
      const related = [{ object, at: atEntry(first.rule.path), message: 'This rule denies it.' }]
      report('denied', atEntry(rule.path), data, { related })
    }
  },
})

/**
 * Returns a cached evaluator for the Admin tier alone. Every NetworkPolicy of a namespace may select a sample pod, so
 * with 1,000 policies the full evaluator would take a minute.
 */
const adminTierOf = memoizeByObject((index: PolicyIndex) =>
  createEvaluator({ ...index, candidates: () => index.adminAndCiliumPolicies.filter(({ tier }) => tier === 'Admin') }),
)

const ALL_IPV4 = { ipBlock: { path: [], cidr: '0.0.0.0/0', except: [], incomplete: false } }

/** Ends that together represent all peers of a rule. */
function endsOf({ peers, direction }: NetworkPolicyRule, pod: PodEndpoint, context: PolicyContext): Endpoint[] {
  const others = listRulesInTiers(context.evaluator.policies(sideOfDirection(direction), pod), direction, ['Admin'])
  const bounds = others.flatMap(rule => rule.peers.flatMap(({ ipBlock }) => (ipBlock ? boundsOfIpBlock(ipBlock) : [])))
  const listed = (peers.length > 0 ? peers : [ALL_IPV4]).flatMap(({ ipBlock, ...selectors }) =>
    ipBlock
      ? [...boundsOfIpBlock(ipBlock), ...bounds].filter(ip => isInIpBlock(ipBlock, ip)).map(sampleAddressEndpoint)
      : createOpenSamplePod(selectors, context.cluster, pod.namespace),
  )
  return peers.length > 0 ? listed : [createOpenSamplePod({}, context.cluster), ...listed]
}

/** Returns the reason from the Admin tier, if that tier certainly denies all ports of `rule` for the peer. */
function findDenial(rule: NetworkPolicyRule, pod: PodEndpoint, peerEndpoint: Endpoint, context: PolicyContext) {
  const { mayAllow, mayDeny } = decidePodTraffic(pod, rule.direction, peerEndpoint, context)
  const written = portsOfRule(rule, rule.direction === 'Egress' ? peerEndpoint : pod)
  const ports = unionOfPorts<never>(written.map(range => ({ ...range, reasons: [] })))
  if (intersectPorts(ports, mayAllow).length > 0) return undefined
  const reasons = intersectPorts(ports, mayDeny).flatMap(range => range.reasons)
  return reasons.find(reason => truthOfReason(reason) === true)
}

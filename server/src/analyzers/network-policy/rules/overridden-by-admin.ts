import { memoizeByObject } from '../../../base/memoize.ts'
import { isFinal } from '../../../objects/object.ts'
import { atEntry } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { isolates, namespaceOf } from '../defaults.ts'
import { truthOf } from '../evaluate/decision.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import { createEvaluator } from '../evaluate/evaluator.ts'
import { isInBlock } from '../evaluate/peer.ts'
import { type PolicyIndex, priorityOf } from '../evaluate/policies.ts'
import { intersectionOf, unionOf } from '../evaluate/port-set.ts'
import { portsOfRule } from '../evaluate/ports.ts'
import { sideOf } from '../evaluate/selection.ts'
import { adminExample, webPortPolicy } from '../example.ts'
import { type NetworkPolicyRule, ruleLabel } from '../model.ts'
import { allRules } from '../parts.ts'
import { decideFor, rulesFor } from '../pod-policies.ts'
import type { PolicyContext } from '../policy-context.ts'
import { anyPodOf, boundsOf, sampleAddress } from '../sample-ends.ts'

const example = (action: string): string =>
  joinDocuments(
    `${webPortPolicy(8080)}      from:\n        - podSelector: {}\n`,
    adminExample('Ingress', [[action, 'namespaces: {}']]),
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/overridden-by-admin',
  severity: 'warning',
  docs: {
    finds: 'A NetworkPolicy rule without effect, because the Admin tier denies everything that it allows.',
    why: 'The Admin tier decides before NetworkPolicies. They only get the traffic that no rule there matches, or that a rule with the action Pass leaves to them.',
    ignores: 'Rules of which the Admin tier denies only a part, such as one address of a range.',
    bad: example('Deny'),
    good: example('Pass'),
  },
  messages: {
    denied: 'This rule has no effect: {rule} of {by} (Admin tier, priority {priority}) denies the traffic first.',
  },
  check(target, { report }) {
    const { policy, object, cluster, index } = target
    if (policy.incomplete || !isFinal(object) || !index.ofOtherKinds.some(({ tier }) => tier === 'Admin')) return
    const pod = anyPodOf(policy, cluster, namespaceOf(policy))
    const context = { ...target, evaluator: adminTierOf(index) }
    for (const rule of allRules(policy).filter(({ direction }) => isolates(policy, direction))) {
      const denials = endsOf(rule, pod, context).map(peerEndpoint => findDenial(rule, pod, peerEndpoint, context))
      const [first] = denials
      if (!first?.rule || denials.includes(undefined)) continue
      const { title, object } = first.indexed
      const data = { rule: ruleLabel(first.rule), by: title, priority: priorityOf(first.indexed) }
      const related = [{ object, at: atEntry(first.rule.path), message: 'This rule denies it.' }]
      report('denied', atEntry(rule.path), data, { related })
    }
  },
})

/** All NetworkPolicies of a namespace may select a made-up pod. With 1,000 of them, a check would take a minute. */
const adminTierOf = memoizeByObject((index: PolicyIndex) =>
  createEvaluator({ ...index, candidates: () => index.ofOtherKinds.filter(({ tier }) => tier === 'Admin') }),
)

const ALL_IPV4 = { ipBlock: { path: [], cidr: '0.0.0.0/0', except: [], incomplete: false } }

/** Ends that together represent all peers of a rule. */
function endsOf({ peers, direction }: NetworkPolicyRule, pod: PodEndpoint, target: PolicyContext): Endpoint[] {
  const others = rulesFor(target.evaluator.policies(sideOf(direction), pod), direction, ['Admin'])
  const bounds = others.flatMap(rule => rule.peers.flatMap(({ ipBlock }) => (ipBlock ? boundsOf(ipBlock) : [])))
  const listed = (peers.length > 0 ? peers : [ALL_IPV4]).flatMap(({ ipBlock, ...selectors }) =>
    ipBlock
      ? [...boundsOf(ipBlock), ...bounds].filter(ip => isInBlock(ipBlock, ip)).map(sampleAddress)
      : anyPodOf(selectors, target.cluster, pod.namespace),
  )
  return peers.length > 0 ? listed : [anyPodOf({}, target.cluster), ...listed]
}

/** A rule of the Admin tier, if this tier certainly denies all ports of `rule`. */
function findDenial(rule: NetworkPolicyRule, pod: PodEndpoint, peerEndpoint: Endpoint, target: PolicyContext) {
  const { mayAllow, mayDeny } = decideFor(pod, rule.direction, peerEndpoint, target)
  const written = portsOfRule(rule, rule.direction === 'Egress' ? peerEndpoint : pod)
  const ports = unionOf<never>(written.map(range => ({ ...range, reasons: [] })))
  if (intersectionOf(ports, mayAllow).length > 0) return undefined
  const reasons = intersectionOf(ports, mayDeny).flatMap(range => range.reasons)
  return reasons.find(reason => truthOf(reason) === true)
}

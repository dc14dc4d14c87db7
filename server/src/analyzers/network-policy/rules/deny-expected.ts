import { memoizeByJson, memoizeByObject } from '../../../base/memoize.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { coversSelector } from '../analysis/covers.ts'
import { hasKnownNamespace, isOtherPolicy, type PolicyContext } from '../analysis/policy-context.ts'
import { isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import { type Direction, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS, directionPlace } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

/**
 * Finds the policies with a rule that allows everything. Cached by direction, namespace and labels, because thousands
 * of policies can have the same selector.
 */
const allowingAll = memoizeByObject((lookup: PolicyContext['lookup']) =>
  memoizeByJson(([type, namespace, labels]: [Direction, string, [string, string][]]) =>
    lookup
      .policies(namespace, new Map(labels))
      .filter(({ policy }) =>
        rulesForDirection(policy, type).some(
          ({ peers, ports, incomplete }) => !incomplete && peers.length + ports.length === 0,
        ),
      ),
  ),
)

export default defineRule<PolicyContext>()({
  id: 'netpol/deny-expected',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'A default-deny policy that blocks nothing, because another policy allows everything for the same pods.',
    why: 'NetworkPolicies are additive: they have no deny rules, and their order does not matter. A policy without rules isolates the pods, but traffic that another policy allows stays allowed.',
    exceptions: [
      'The policy that allows everything selects only some of the pods that the default deny selects.',
      'The other policies allow only certain peers or ports.',
    ],
    bad: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]`),
      networkPolicyExample(
        `podSelector: {}
policyTypes: [Ingress]
ingress:
  - {}`,
        'open',
      ),
    ),
    good: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]`),
  },
  messages: {
    undone:
      'This policy blocks no {direction} traffic: "{by}" allows all of it for the same pods, and policies are additive.',
  },
  check(context, { report }) {
    const { policy, lookup } = context
    if (policy.incomplete || !hasKnownNamespace(context)) return
    for (const type of DIRECTIONS) {
      if (!isolatesDirection(policy, type) || rulesForDirection(policy, type).length > 0) continue
      const by = allowingAll(lookup)([type, namespaceOfPolicy(policy), [...policy.podSelector.matchLabels]]).find(
        otherPolicy =>
          isOtherPolicy(context, otherPolicy) &&
          isolatesDirection(otherPolicy.policy, type) &&
          coversSelector(otherPolicy.policy.podSelector, policy.podSelector),
      )
      if (!by) continue
      const related = [{ at: directionPlace(by.policy, type), message: 'This policy allows it.', object: by.object }]
      report('undone', directionPlace(policy, type), { by: by.title, direction: type.toLowerCase() }, { related })
    }
  },
})

import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { coversRule, hasExclusions } from '../analysis/covers.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import { type NetworkPolicyRule, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS, SECTIONS } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/redundant-rule',
  preset: 'tidy',
  severity: 'hint',
  tags: ['unnecessary'],
  docs: {
    finds: 'A rule that allows nothing new, because another rule of the policy already covers it.',
    why: 'Rules are additive, whatever their order. If a wider rule already allows the same traffic, a narrower rule has no effect. In particular, it does not restrict the wider rule.',
    exceptions: [
      "Several other rules together allow all of the rule's traffic, but no single rule does.",
      'A template that Whichrule cannot render writes part of the policy.',
    ],
    fixes:
      'The quick fix removes the redundant rule. The fix is not applied automatically if the wider rule allows every peer, because the wider rule may be the mistake.',
    bad: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}
  - from:
      - podSelector:
          matchLabels:
            app: gateway
    ports:
      - port: 8080`),
    good: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector:
          matchLabels:
            app: gateway
    ports:
      - port: 8080`),
  },
  messages: {
    covered: '{section} rule {by} already allows all of this, so this rule has no effect.',
  },
  check({ policy, object }, { report }) {
    if (policy.incomplete) return
    const namespace = namespaceOfPolicy(policy)
    for (const direction of DIRECTIONS) {
      const rules = rulesForDirection(policy, direction).filter(rule => !hasUnknownField(rule, object))
      for (const { rule, by } of findCoveredRules(rules, namespace)) {
        // netpol/except-undone reports this, and the wider rule is more likely to be the mistake.
        if (rule.peers.some(hasExclusions) && !by.peers.some(hasExclusions)) continue
        report(
          'covered',
          atEntry(rule.path),
          { section: direction, by: by.index + 1 },
          {
            related: [{ at: atEntry(by.path), message: 'This rule allows it.' }],
            fixes: [
              {
                title: `Remove ${SECTIONS[direction]} rule ${rule.index + 1} (already allowed)`,
                // If the other rule allows every peer, the narrow rule is more likely to be the intended one.
                preferred: by.peers.length > 0,
                changes: [{ op: 'remove', path: rule.path }],
              },
            ],
          },
        )
      }
    }
  },
})

/** Such a rule, like `- port: 80`, only seems to allow everything. Removing it must not be the first fix on its line. */
function hasUnknownField({ path }: NetworkPolicyRule, object: KubernetesObject): boolean {
  const keys = createReader(nodeAt(object.root, path.slice(object.path.length)), path).keys()
  return keys.some(key => !['from', 'to', 'ports'].includes(key))
}

/** Finds the rules that another rule covers. Of two equivalent rules, only the second is returned. */
function findCoveredRules(
  rules: readonly NetworkPolicyRule[],
  namespace: string,
): { rule: NetworkPolicyRule; by: NetworkPolicyRule }[] {
  return rules.flatMap(rule => {
    const coveringRule = rules.find(
      otherRule =>
        otherRule !== rule &&
        coversRule(otherRule, rule, namespace) &&
        (otherRule.index < rule.index || !coversRule(rule, otherRule, namespace)),
    )
    return coveringRule ? [{ rule, by: coveringRule }] : []
  })
}

import { isFinalObject } from '../../../../objects/object.ts'
import { atEntry } from '../../../../yaml/path.ts'
import { defineRule } from '../../../contract/rule.ts'
import { coversPeer, coversPeers, coversPorts } from '../../analysis/covers.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { hasAllIpv4 } from '../../evaluate/peer.ts'
import { type IndexedPolicy, priorityOfPolicy } from '../../evaluate/policies.ts'
import { type NetworkPolicyRule, networkRuleLabel, rulesForDirection } from '../../model/model.ts'
import { allPolicyRules, SECTIONS } from '../../model/parts.ts'
import { adminPolicyExample } from '../example.ts'
import { findCheckedPolicy, policySelectorAsPeer } from './subject.ts'

const DENY = ['Deny', 'namespaces: {}'] as const
const ACCEPT = ['Accept', 'namespaces: {matchLabels: {team: monitoring}}'] as const

export default defineRule<PolicyContext>()({
  id: 'netpol/admin-rule-covered',
  severity: 'warning',
  docs: {
    finds: 'An admin policy rule that is never reached, because an earlier rule matches all of its traffic.',
    why:
      'Admin policies, such as ClusterNetworkPolicy, belong to the Admin tier or the Baseline tier. Within a tier, policies with a lower priority number come first, and the first matching rule decides. So a rule that makes an exception must come before the wider rule.\n\n' +
      'If both rules have the same action, the later rule is only redundant. It is then reported as a hint, and only with the preset "tidy".',
    exceptions: ["Several earlier rules together match all of the rule's traffic, but no single rule does."],
    fixes:
      'The quick fix removes the rule that is never reached. The fix is not applied automatically, because the real mistake may be the order of the rules.',
    bad: adminPolicyExample('Ingress', [DENY, ACCEPT]),
    good: adminPolicyExample('Ingress', [ACCEPT, DENY]),
  },
  messages: { covered: 'This rule is never reached: {by} matches all of its traffic first.' },
  check(context, { report }) {
    const checkedPolicy = findCheckedPolicy(context)
    if (!checkedPolicy) return
    const policies = [
      ...context.index.adminAndCiliumPolicies.filter(otherPolicy => precedes(otherPolicy, checkedPolicy)),
      checkedPolicy,
    ]
    for (const rule of allPolicyRules(checkedPolicy.policy)) {
      const { direction, index, path } = rule
      const [first] = policies.flatMap(candidatePolicy => {
        const earlier = rulesForDirection(candidatePolicy.policy, direction).slice(
          0,
          candidatePolicy === checkedPolicy ? index : undefined,
        )
        const by = earlier.find(wide => covers(wide, rule))
        return by ? { other: candidatePolicy, by } : []
      })
      if (!first) continue
      const { other: coveringPolicy, by } = first
      const where =
        coveringPolicy === checkedPolicy
          ? ''
          : ` of ${coveringPolicy.title} (priority ${priorityOfPolicy(coveringPolicy)})`
      report(
        'covered',
        atEntry(path),
        { by: networkRuleLabel(by) + where },
        {
          ...(by.action === rule.action && { severity: 'hint', preset: 'tidy', tags: ['unnecessary'] }),
          related: [{ object: coveringPolicy.object, at: atEntry(by.path), message: 'This rule matches first.' }],
          fixes: [
            {
              title: `Remove ${SECTIONS[direction]} rule ${index + 1} (never reached)`,
              changes: [{ op: 'remove', path }],
            },
          ],
        },
      )
    }
  },
})

/**
 * Checks whether `otherPolicy` takes precedence over `checkedPolicy` for every pod that `checkedPolicy` selects.
 * Policies with the same name are versions of one policy, and are not compared.
 */
const precedes = (otherPolicy: IndexedPolicy, checkedPolicy: IndexedPolicy): boolean =>
  otherPolicy.tier === checkedPolicy.tier &&
  otherPolicy.object.apiVersion === checkedPolicy.object.apiVersion &&
  priorityOfPolicy(otherPolicy) < priorityOfPolicy(checkedPolicy) &&
  otherPolicy.title !== checkedPolicy.title &&
  !otherPolicy.policy.incomplete &&
  isFinalObject(otherPolicy.object) &&
  coversPeer(policySelectorAsPeer(otherPolicy.policy), policySelectorAsPeer(checkedPolicy.policy), '')

function covers(wide: NetworkPolicyRule, narrow: NetworkPolicyRule): boolean {
  if ([wide, narrow].some(({ noMatch, when }) => noMatch !== undefined || when !== undefined)) return false
  // 0.0.0.0/0 also matches pods. A rule that repeats the action for them can be meant for IPv6.
  const hasPods = wide.action !== narrow.action && wide.peers.some(({ ipBlock }) => ipBlock && hasAllIpv4(ipBlock))
  const rest = narrow.peers.filter(({ podSelector }) => !(hasPods && podSelector))
  return coversPorts(wide.ports, narrow.ports) && (rest.length === 0 || coversPeers(wide.peers, rest, ''))
}

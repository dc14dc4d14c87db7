import { memoize } from '../../../base/memoize.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { joinShortList, quoteValue } from '../../shared/quoting.ts'
import { coversPorts, hasExclusions } from '../analysis/covers.ts'
import { extendExceptFixes, listAlternativePeers, listPeerExclusions } from '../analysis/exclusions.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import type { Direction } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/except-undone',
  severity: 'warning',
  docs: {
    finds: 'An exclusion that blocks nothing, because the same traffic is allowed elsewhere.',
    why: '"except" only removes addresses from its own ipBlock, and NotIn only removes pods from its own peer. Neither is a deny rule. If another peer, rule or policy allows the excluded traffic, that traffic stays allowed.',
    exceptions: [
      'The other rule allows only part of the excluded range, or only some of the ports.',
      'Another rule of the same policy allows exactly the excluded range. This is usually intended.',
    ],
    fixes:
      'If another rule of the policy allows a wider range, the quick fix also adds the "except" entry to that rule. If a wider selector in the same list of peers allows the excluded pods, the quick fix removes that selector. These fixes are not applied automatically.',
    bad: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: crawler
policyTypes: [Ingress]
ingress:
  - from:
      - ipBlock:
          cidr: 192.0.2.0/24
          except: [192.0.2.128/25]
  - from:
      - ipBlock:
          cidr: 192.0.0.0/16`,
      'internet',
    ),
    good: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: crawler
policyTypes: [Ingress]
ingress:
  - from:
      - ipBlock:
          cidr: 192.0.0.0/16
          except: [192.0.2.128/25]`,
      'internet',
    ),
  },
  messages: {
    same: '{word} does not block {what}: {section} rule {by} of this policy allows it.',
    peer: '{word} does not block {what}: item {by} of this list allows it, and one matching item is enough.',
    other: '{word} does not block {what}: policy "{by}" allows it for the same pods.',
  },
  check(context, { report }) {
    if (context.policy.incomplete) return
    const alternativesIn = memoize((direction: Direction) => listAlternativePeers(direction, context))
    for (const rule of allPolicyRules(context.policy)) {
      const undone = rule.peers
        .filter(hasExclusions)
        .flatMap(peer => listPeerExclusions(peer, context))
        .flatMap(exclusion => {
          const by = alternativesIn(rule.direction).find(
            alternative =>
              exclusion.isAllowedBy(alternative) &&
              (alternative.rule === rule || coversPorts(alternative.rule.ports, rule.ports)),
          )
          const isDeliberate = !by?.policy && by?.peer?.ipBlock?.cidr === exclusion.what
          return by && !isDeliberate ? [{ ...exclusion, by }] : []
        })
      for (const [by, same] of Map.groupBy(undone, undoneExclusion => undoneExclusion.by)) {
        if (!same[0]) continue
        const { at, word, range } = same[0]
        const what = joinShortList(
          same.map(undoneExclusion => undoneExclusion.what),
          'or',
          range ? undefined : quoteValue,
        )
        const ranges = same.flatMap(undoneExclusion => undoneExclusion.range ?? [])
        const { policy, peer } = by
        const related = [
          { at: atEntry(by.rule.path), message: 'This rule allows it.', ...(policy && { object: policy.object }) },
        ]
        const data = { word, what, section: rule.direction.toLowerCase() }
        if (policy) report('other', at, { ...data, by: policy.title }, { related })
        else if (peer && by.rule === rule && !range) {
          const fix: FixPlan = { title: `Remove item ${peer.index + 1}`, changes: [{ op: 'remove', path: peer.path }] }
          report('peer', at, { ...data, by: peer.index + 1 }, { fixes: [fix] })
        } else
          report(
            'same',
            at,
            { ...data, by: by.rule.index + 1 },
            { related, fixes: range ? extendExceptFixes(by, ranges) : [] },
          )
      }
    }
  },
})

import { type Cidr, parseCidr } from '../../../kubernetes/cidr.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue, type Place } from '../../../yaml/path.ts'
import { joinShortList } from '../../shared/quoting.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import { type Direction, type NetworkPolicyRule, type Peer, rulesForDirection } from '../model/model.ts'
import { addExceptRanges } from '../model/peer-values.ts'
import { coversPeer, coversSelector, createBlockRangeTest, isExclusion } from './covers.ts'
import { hasKnownNamespace, isOtherPolicy, type PolicyContext } from './policy-context.ts'

interface Exclusion {
  at: Place
  word: string
  what: string
  range?: Cidr
  isAllowedBy(alternative: AlternativePeer): boolean
}

/**
 * Lists a peer's exclusions (`except`, NotIn, DoesNotExist), each with a test for whether another peer allows the
 * excluded traffic anyway. For a selector, only the first exclusion is listed, and the other peer must cover this peer
 * without its exclusions.
 */
export function listPeerExclusions(peer: Peer, { policy }: PolicyContext): Exclusion[] {
  const { ipBlock } = peer
  if (ipBlock) {
    return ipBlock.except.flatMap((cidrText, i): Exclusion[] => {
      const range = parseCidr(cidrText)
      const at = atValue([...ipBlock.path, 'except', i])
      return range
        ? [
            {
              at,
              word: '"except"',
              what: cidrText,
              range,
              isAllowedBy: alternative => alternative.allowsAddresses(range),
            },
          ]
        : []
    })
  }
  return (['namespaceSelector', 'podSelector'] as const).flatMap(key => {
    const conditions = peer[key]?.matchExpressions ?? []
    const firstExclusion = conditions.find(isExclusion)
    if (!firstExclusion) return []
    const peerWithoutExclusions = {
      ...peer,
      [key]: { ...peer[key], matchExpressions: conditions.filter(condition => !isExclusion(condition)) },
    }
    const isAllowedBy = (alternative: AlternativePeer) =>
      !alternative.peer || coversPeer(alternative.peer, peerWithoutExclusions, namespaceOfPolicy(policy))
    return [
      {
        at: atValue([...firstExclusion.path, 'operator']),
        word: firstExclusion.operator,
        what: firstExclusion.values[0] ?? firstExclusion.key,
        isAllowedBy,
      },
    ]
  })
}

/** Returns a fix that adds the ranges to the other peer's `except`, if its cidr is wider than each range. */
export function extendExceptFixes({ rule, peer }: AlternativePeer, ranges: readonly Cidr[]): FixPlan[] {
  const block = peer?.ipBlock
  const outer = block && parseCidr(block.cidr)
  if (!outer || ranges.some(({ prefix }) => outer.prefix >= prefix)) return []
  const texts = ranges.map(({ text }) => text)
  const title = `Also exclude ${joinShortList(texts, 'and')} from rule ${rule.index + 1}`
  return [{ title, changes: addExceptRanges(block, texts) }]
}

interface AlternativePeer {
  rule: NetworkPolicyRule
  /** undefined: every peer. */
  peer: Peer | undefined
  allowsAddresses(range: Cidr): boolean
  /** undefined: this policy. */
  policy: IndexedPolicy | undefined
}

/**
 * Lists the peers that could undo an exclusion: from this policy, and from other policies that select all of its pods.
 */
export function listAlternativePeers(direction: Direction, context: PolicyContext): AlternativePeer[] {
  const { policy, lookup } = context
  const peersOfOtherPolicies = lookup
    .policies(namespaceOfPolicy(policy), policy.podSelector.matchLabels)
    .filter(
      indexed =>
        isOtherPolicy(context, indexed) &&
        hasKnownNamespace(context) &&
        isolatesDirection(indexed.policy, direction) &&
        coversSelector(indexed.policy.podSelector, policy.podSelector),
    )
    .flatMap(indexed => peersIn(rulesForDirection(indexed.policy, direction), indexed))
  return [...peersIn(rulesForDirection(policy, direction), undefined), ...peersOfOtherPolicies]
}

/**
 * Lists the peers of all fully known rules. A rule without peers allows everything, and gets one entry with `peer:
 * undefined`. `policy` is undefined for the policy being checked.
 */
const peersIn = (rules: readonly NetworkPolicyRule[], policy: IndexedPolicy | undefined): AlternativePeer[] =>
  rules
    .filter(({ incomplete }) => !incomplete)
    .flatMap((rule): AlternativePeer[] =>
      rule.peers.length === 0
        ? [{ rule, peer: undefined, allowsAddresses: () => true, policy }]
        : rule.peers.map(peer => ({
            rule,
            peer,
            allowsAddresses: peer.ipBlock ? createBlockRangeTest(peer.ipBlock) : () => false,
            policy,
          })),
    )

import type { FixRisk } from '../../api/problem.ts'
import type { Path } from '../../yaml/path.ts'
import type { Risk } from '../contract/risk.ts'
import { areModelsEqual, compareRuleLists } from '../shared/compare-lists.ts'
import { coversPeers, coversPorts, coversRule } from './analysis/covers.ts'
import { isolatesDirection, namespaceOfPolicy } from './model/defaults.ts'
import {
  type Direction,
  type NetworkPolicy,
  type NetworkPolicyRule,
  type Peer,
  rulesForDirection,
} from './model/model.ts'

/** Finds the places where a change to a policy may allow connections that were denied before. */
export function findNetworkRisks(before: NetworkPolicy, after: NetworkPolicy): Risk[] {
  const riskAt = (at: Path, would: FixRisk = 'allow more'): Risk => ({ would, at })
  if (areModelsEqual(before, after)) return []
  if (before.incomplete || after.incomplete) return [riskAt(before.path, 'depend on a template')]
  const hasSameIdentity =
    before.metadata.name === after.metadata.name && namespaceOfPolicy(before) === namespaceOfPolicy(after)
  // Either way this can allow more: deselected pods lose their isolation, and newly selected pods gain the policy's
  // rules.
  if (!hasSameIdentity || !areModelsEqual(before.podSelector, after.podSelector)) return [riskAt(before.path)]
  return DIRECTIONS.flatMap(direction => {
    const oldRules = rulesForDirection(before, direction)
    const newRules = rulesForDirection(after, direction)
    if (!isolatesDirection(after, direction)) return isolatesDirection(before, direction) ? [riskAt(before.path)] : []
    if (!isolatesDirection(before, direction)) return newRules.length > 0 ? [riskAt(before.path)] : []
    const listPath = [...before.path, 'spec', direction.toLowerCase()]
    const { changed: changedRules, moved: moveRisks } = compareRuleLists(listPath, oldRules, newRules, serializeRule)
    const widenedRules = changedRules.filter(
      ruleChange => !allowsAll(oldRules, ruleChange.after, namespaceOfPolicy(before)),
    )
    return [...moveRisks, ...widenedRules.map(({ before: rule }) => riskAt(rule.path))]
  })
}

const DIRECTIONS: readonly Direction[] = ['Ingress', 'Egress']

function withoutPlaces(key: string, value: unknown): unknown {
  if (key === 'path' || key === 'index') return undefined
  return value instanceof Map ? [...value] : value
}

const serializeRule = (rule: NetworkPolicyRule): string => JSON.stringify(rule, withoutPlaces)

/**
 * Checks whether `rules` together allow each peer of `rule` on each of its ports. Peers and ports are compared as
 * one-item lists; an empty list means all peers or all ports.
 */
function allowsAll(rules: readonly NetworkPolicyRule[], rule: NetworkPolicyRule, namespace: string): boolean {
  if (rules.some(otherRule => coversRule(otherRule, rule, namespace))) return true
  const findCoveringIndexes = (peers: Peer[]) =>
    rules.flatMap((otherRule, i) => (coversPeers(otherRule.peers, peers, namespace) ? [i] : []))
  // Many peers are in the same rules, whose ports are then compared only once.
  const indexesPerPeer = (rule.peers.length > 0 ? rule.peers.map(peer => [peer]) : [[]]).map(findCoveringIndexes)
  const ports = rule.ports.length > 0 ? rule.ports.map(port => [port]) : [[]]
  return [...new Map(indexesPerPeer.map(ruleIndexes => [ruleIndexes.join(), ruleIndexes])).values()].every(
    ruleIndexes => {
      const coveringRules = ruleIndexes.flatMap(i => rules[i] ?? [])
      return ports.every(port => coveringRules.some(otherRule => coversPorts(otherRule.ports, port)))
    },
  )
}

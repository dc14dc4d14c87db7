import type { FixRisk } from '../../api/problem.ts'
import type { Path } from '../../yaml/path.ts'
import { areModelsEqual, compareRuleLists } from '../compare-lists.ts'
import type { Risk } from '../risk.ts'
import { isolatesDirection, namespaceOfPolicy } from './defaults.ts'
import { coversPeers, coversPorts, coversRule } from './lint/covers.ts'
import { type Direction, type NetworkPolicy, type NetworkPolicyRule, type Peer, rulesForDirection } from './model.ts'

/** Finds the places where a change to a policy may allow connections that were denied before. */
export function findNetworkRisks(before: NetworkPolicy, after: NetworkPolicy): Risk[] {
  const riskAt = (at: Path, would: FixRisk = 'allow more'): Risk => ({ would, at })
  if (areModelsEqual(before, after)) return []
  if (before.incomplete || after.incomplete) return [riskAt(before.path, 'depend on a template')]
  const isSamePlace =
    before.metadata.name === after.metadata.name && namespaceOfPolicy(before) === namespaceOfPolicy(after)
  // Either way this can allow more: deselected pods lose their isolation, and newly selected pods gain the policy's
  // rules.
  if (!isSamePlace || !areModelsEqual(before.podSelector, after.podSelector)) return [riskAt(before.path)]
  return DIRECTIONS.flatMap(direction => {
    const [old, now] = [rulesForDirection(before, direction), rulesForDirection(after, direction)]
    if (!isolatesDirection(after, direction)) return isolatesDirection(before, direction) ? [riskAt(before.path)] : []
    if (!isolatesDirection(before, direction)) return now.length > 0 ? [riskAt(before.path)] : []
    const list = [...before.path, 'spec', direction.toLowerCase()]
    const { changed, moved } = compareRuleLists(list, old, now, serializeRule)
    const wider = changed.filter(ruleChange => !allowsAll(old, ruleChange.after, namespaceOfPolicy(before)))
    return [...moved, ...wider.map(({ before: rule }) => riskAt(rule.path))]
  })
}

const DIRECTIONS: readonly Direction[] = ['Ingress', 'Egress']

function withoutPlaces(key: string, value: unknown): unknown {
  if (key === 'path' || key === 'index') return undefined
  return value instanceof Map ? [...value] : value
}

const serializeRule = (rule: NetworkPolicyRule): string => JSON.stringify(rule, withoutPlaces)

/** Whether some rule allows each peer of `rule` on each of its ports. */
function allowsAll(rules: readonly NetworkPolicyRule[], rule: NetworkPolicyRule, namespace: string): boolean {
  if (rules.some(otherRule => coversRule(otherRule, rule, namespace))) return true
  const numbers = (peers: Peer[]) =>
    rules.flatMap((otherRule, i) => (coversPeers(otherRule.peers, peers, namespace) ? [i] : []))
  // Many peers are in the same rules, whose ports are then compared only once.
  const groups = (rule.peers.length > 0 ? rule.peers.map(peer => [peer]) : [[]]).map(numbers)
  const ports = rule.ports.length > 0 ? rule.ports.map(port => [port]) : [[]]
  return [...new Map(groups.map(group => [group.join(), group])).values()].every(group => {
    const covering = group.flatMap(i => rules[i] ?? [])
    return ports.every(port => covering.some(otherRule => coversPorts(otherRule.ports, port)))
  })
}

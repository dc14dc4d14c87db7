import type { TrafficSide } from '../explain/evaluatement.ts'
import type { IndexedPolicy } from '../explain/policies.ts'
import type { PodClass } from './pod-classes.ts'
import { type PortSet, unionOf } from './port-set.ts'
import type { Destination, NumberedRule, RuleNumbering } from './rule-numbering.ts'

/** Policies that select the same pods in one direction. */
export interface PolicySet {
  number: number
  policies: number[]
  rules: NumberedRule[]
  /** The rules whose peers match these pods. */
  rulesFor(other: PodClass): RuleSet
  /** Some of the rules, in the same order. */
  some(rules: NumberedRule[]): RuleSet
}

/** Rules of a set of policies that allow their ports. There is only one object for equal sets. */
export interface RuleSet {
  number: number
  rules: NumberedRule[]
  hasNames: boolean
  /** The ports that they allow together. */
  portsAt(destination: Destination): PortSet
}

export function createPolicySets(
  register: RuleNumbering,
): (side: TrafficSide, selecting: readonly IndexedPolicy[]) => PolicySet {
  const sets = new Map<string, PolicySet>()
  const ruleSets = new Map<string, RuleSet>()
  const some = (rules: NumberedRule[]): RuleSet => {
    const key = rules.map(({ number }) => number).join()
    const hasNames = rules.some(rule => rule.hasNames)
    const found = ruleSets.get(key) ?? { number: ruleSets.size, rules, hasNames, portsAt: together(rules) }
    ruleSets.set(key, found)
    return found
  }
  return (side, selecting) => {
    const policies = selecting.map(register.policyNumber)
    const key = `${side} ${policies}`
    const found = sets.get(key) ?? {
      number: sets.size,
      policies,
      ...asked(
        selecting.flatMap(indexed => register.rulesOf(indexed, side)),
        some,
      ),
    }
    sets.set(key, found)
    return found
  }
}

function asked(rules: NumberedRule[], some: PolicySet['some']): Pick<PolicySet, 'rules' | 'rulesFor' | 'some'> {
  const known: RuleSet[] = []
  const none = some([])
  const needed = new Set(rules.flatMap(({ traits }) => traits))
  return {
    rules,
    some,
    rulesFor(other) {
      if (!other.traits.some(trait => needed.has(trait))) return none
      const isSuggested = ({ means }: NumberedRule) => means(other)
      const found = known[other.number] ?? (rules.some(isSuggested) ? some(rules.filter(isSuggested)) : none)
      known[other.number] = found
      return found
    },
  }
}

function together(rules: readonly NumberedRule[]): RuleSet['portsAt'] {
  const known = new Map<number, PortSet>()
  return destination => {
    const parts = () => rules.map(({ number, portsAt }) => ({ rule: number, ranges: portsAt(destination) }))
    const found = known.get(destination.names) ?? unionOf(parts())
    known.set(destination.names, found)
    return found
  }
}

import type { ReachPorts, ReachSide } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import type { ReachDraft } from '../../reach.ts'
import { hasConditions, holdsAsWritten } from '../../truth.ts'
import { truthOf, uncertainPorts } from '../evaluate/decision.ts'
import type { SideDecision } from '../evaluate/evaluator.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import { EVERY_PORT, isEvery, type PortSet, unionOf } from '../evaluate/port-set.ts'
import { directionOf, type SelectedPolicy, type TrafficSide } from '../evaluate/selection.ts'
import { type NetworkPolicyRule, rulesForDirection } from '../model.ts'

/** A decision of the evaluator with numbers for its policies and rules. There is only one object for equal results. */
export interface NumberedSide {
  number: number
  result: ReachSide
  /** As written, with the numbers of the rules. */
  ports: PortSet<number>
  decision: SideDecision
  /** The same result without its policies and ports. */
  unnamed?: NumberedSide | undefined
}

export interface Sides extends Pick<ReachDraft, 'policies' | 'rules'> {
  /** The numbers of the policies that select a pod as written. They and their rules are numbered on first use. */
  numberPolicies(side: TrafficSide, selected: readonly SelectedPolicy[]): number[]
  numberSide(side: TrafficSide, decision: SideDecision): NumberedSide
  /** Whether one of the numbered rules has an ipBlock. */
  hasBlocks(): boolean
}

export function createSides(): Sides {
  const [policies, rules]: [Sides['policies'], Sides['rules']] = [[], []]
  const ruleNumbers = new Map<NetworkPolicyRule | undefined, number>()
  const policyNumber = memoize(
    ({ title, object, policy }: IndexedPolicy) => policies.push({ title, object, at: atValue(policy.path) }) - 1,
  )
  const listsFor = (direction: TrafficSide) =>
    memoize((selected: readonly SelectedPolicy[]) =>
      selected.flatMap(({ indexed, selects }) => {
        if (!holdsAsWritten(selects)) return []
        const policy = policyNumber(indexed)
        for (const rule of rulesForDirection(indexed.policy, directionOf(direction))) {
          if (ruleNumbers.has(rule)) break
          ruleNumbers.set(rule, rules.push({ policy, direction, index: rule.index, at: atEntry(rule.path) }) - 1)
        }
        return [policy]
      }),
    )
  const lists = { egress: listsFor('egress'), ingress: listsFor('ingress') }
  const numberPolicies: Sides['numberPolicies'] = (side, selected) => lists[side](selected)
  const distinct = new Map<string, NumberedSide>()
  const intern = (side: Omit<NumberedSide, 'number'>): NumberedSide => {
    const { result, ports, decision, unnamed } = side
    const open = result.dependsOn && [decision.mayAllow, decision.mayDeny].map(set => toReachPorts(set, () => []))
    return getOrAdd(distinct, JSON.stringify([result, ports, open]), {
      number: distinct.size,
      result,
      ports,
      decision,
      unnamed,
    })
  }
  const numberFor = (side: TrafficSide) =>
    memoize((decision: SideDecision) => {
      const numbers = numberPolicies(side, decision.byPolicies.policies)
      const why = whyOf(decision, numbers.length > 0)
      const allowed = why === 'policies' ? decision.byPolicies.asWritten() : why === 'host-network' ? [] : EVERY_PORT
      const ports = unionOf(
        allowed.map(range => ({
          ...range,
          reasons: range.reasons.flatMap(({ rule }) => ruleNumbers.get(rule) ?? []).sort((a, b) => a - b),
        })),
      )
      const dependsOn = dependencyOf(decision)
      const result: ReachSide = {
        allowed: why === 'host-network' ? 'depends' : amountOf(ports),
        why,
        policies: numbers,
      }
      const brief: ReachSide = { allowed: dependsOn ? 'depends' : result.allowed, why, policies: [] }
      const unnamed = intern({ result: brief, ports: [], decision })
      return intern({ result: dependsOn ? { ...result, dependsOn } : result, ports, decision, unnamed })
    })
  const numbered = { egress: numberFor('egress'), ingress: numberFor('ingress') }
  return {
    policies,
    rules,
    numberPolicies,
    numberSide: (side, decision) => numbered[side](decision),
    hasBlocks: () => [...ruleNumbers.keys()].some(rule => rule?.peers.some(({ ipBlock }) => ipBlock)),
  }
}

/** The classes of pods have no node, so no address is node-local. */
function whyOf({ why }: SideDecision, isSelected: boolean): ReachSide['why'] {
  if (why === 'host-network' || why === 'host-network-peer') return 'host-network'
  if (why === 'address' || why === 'loopback') return why
  return isSelected ? 'policies' : 'unselected'
}

/** `why` already says that the result depends on hostNetwork. */
export function dependencyOf(decision: SideDecision): string | undefined {
  const { engine, why, gaps } = decision
  if (engine || why !== 'policies') return engine?.title
  const uncertain = uncertainPorts(decision)
  if (uncertain.length === 0) return undefined
  const conditions = uncertain.flatMap(({ reasons }) => reasons.map(truthOf)).find(hasConditions)
  return (conditions ?? gaps)[0]?.on
}

export const amountOf = (ports: PortSet<unknown>): 'all' | 'some' | 'none' =>
  ports.length === 0 ? 'none' : isEvery(ports) ? 'all' : 'some'

export const toReachPorts = <Reason>(
  set: PortSet<Reason>,
  rulesOf: (reasons: readonly Reason[]) => number[],
): ReachPorts[] => set.map(({ protocol, first, last, reasons }) => ({ protocol, first, last, rules: rulesOf(reasons) }))

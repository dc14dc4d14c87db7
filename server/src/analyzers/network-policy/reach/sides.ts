import type { ReachPorts, ReachSide } from '../../../api/reach.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import type { ReachDraft } from '../../reach.ts'
import { hasConditions, holdsAsWritten } from '../../truth.ts'
import { type Reason, truthOfReason, uncertainPorts } from '../evaluate/decision.ts'
import { hasAllIpv4 } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import { EVERY_PORT, hasEveryPort, type PortSet, subtractPorts, unionOfPorts } from '../evaluate/port-set.ts'
import { directionOfSide, type SelectedPolicy, type TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { actionOfRule, type NetworkPolicyRule, rulesForDirection } from '../model.ts'

/** A side's decision in which policies and rules are table indexes. Interned: equal results are the same object. */
export interface NumberedSide {
  number: number
  result: ReachSide
  /** The ports allowed as written, with the indexes of the allowing rules. */
  ports: PortSet<number>
  decision: SideDecision
  /** The same result without its policies and ports. */
  unnamed?: NumberedSide | undefined
}

export interface Sides extends Pick<ReachDraft, 'policies' | 'rules'> {
  /**
   * Returns the indexes of the policies that isolate a pod as written. Also adds all selecting policies and their allow
   * rules to the tables.
   */
  numberPolicies(side: TrafficSide, selected: readonly SelectedPolicy[]): number[]
  numberSide(side: TrafficSide, decision: SideDecision): NumberedSide
  /** Whether a numbered policy has a range that the address of a pod can be in. */
  hasBlocks(): boolean
}

/**
 * Creates the policy and rule tables of a `reach` result, and the functions that convert side decisions to refer to
 * them by index.
 */
export function createSideTable(): Sides {
  const [policies, rules]: [Sides['policies'], Sides['rules']] = [[], []]
  const ruleNumbers = new Map<NetworkPolicyRule | undefined, number>()
  let hasBlocks = false
  const policyNumber = memoize(
    ({ title, object, policy }: IndexedPolicy) =>
      policies.push({ title, ...(policy.extension && { kind: object.kind ?? '' }), object, at: atValue(policy.path) }) -
      1,
  )
  const listsFor = (direction: TrafficSide) =>
    memoize((selected: readonly SelectedPolicy[]) =>
      selected.flatMap(({ indexed, selects, isolates }) => {
        if (!holdsAsWritten(selects)) return []
        const policy = policyNumber(indexed)
        for (const rule of rulesForDirection(indexed.policy, directionOfSide(direction))) {
          if (ruleNumbers.has(rule)) break
          hasBlocks ||=
            indexed.api !== 'cilium' &&
            rule.peers.some(({ ipBlock }) => ipBlock && !(indexed.api === 'admin' && hasAllIpv4(ipBlock)))
          if (actionOfRule(rule) !== 'Accept') continue
          ruleNumbers.set(rule, rules.push({ policy, direction, index: rule.index, at: atEntry(rule.path) }) - 1)
        }
        return isolates ? [policy] : []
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
      const isolating = numberPolicies(side, decision.byPolicies.policies)
      const why = whyOf(decision)
      const isOpen = why === 'host-network' || decision.engine !== undefined
      const allowed = isOpen ? [] : allowedPortsAsWritten(decision)
      const canDeny = decision.byPolicies.policies.some(({ indexed }) => indexed.policy.extension)
      const denials = isOpen || !canDeny ? [] : listDenialReasons(decision, allowed)
      const denying = denials.flatMap(({ action, indexed }) => (action === 'Deny' ? policyNumber(indexed) : []))
      const isIsolating = denials.some(({ action }) => action === 'Isolate')
      const ports = unionOfPorts(
        allowed.map(range => ({
          ...range,
          reasons: range.reasons.flatMap(({ rule }) => ruleNumbers.get(rule) ?? []).sort((a, b) => a - b),
        })),
      )
      const dependsOn = describeSideDependency(decision)
      const result: ReachSide = {
        allowed: isOpen ? 'depends' : classifyPortCoverage(ports),
        why,
        policies: denying.length === 0 ? isolating : [...new Set([...denying, ...(isIsolating ? isolating : [])])],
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
    hasBlocks: () => hasBlocks,
  }
}

function whyOf(decision: SideDecision): ReachSide['why'] {
  const { why, byPolicies } = decision
  // The Admin tier can decide about all ports before hostNetwork matters.
  if (why.startsWith('host-network') && uncertainPorts(decision).length > 0) return 'host-network'
  if (why === 'address' || why === 'loopback' || why === 'node-local') return why
  return byPolicies.policies.some(({ selects }) => holdsAsWritten(selects)) ? 'policies' : 'unselected'
}

/**
 * Returns the ports that a side allows if the files are taken literally, except that a certain verdict takes
 * precedence. A hostNetwork pod gets all ports, because most plugins apply no policies to it.
 */
export function allowedPortsAsWritten(decision: SideDecision): PortSet<Reason> {
  if (decision.why === 'host-network' || decision.why === 'loopback') return EVERY_PORT
  const { mayAllow, byPolicies } = decision
  return mayAllow === byPolicies.mayAllow ? byPolicies.asWritten() : withCertain(decision)
}

const withCertain = memoizeByObject(({ mayAllow, mayDeny, byPolicies }: SideDecision) => {
  const written = subtractPorts(byPolicies.asWritten(), subtractPorts(EVERY_PORT, mayAllow))
  return unionOfPorts([...written, ...subtractPorts(subtractPorts(mayAllow, mayDeny), written)])
})

/**
 * Lists the reasons for denying the ports outside `allowed`. Reasons that hold as written take precedence over merely
 * possible ones.
 */
export const listDenialReasons = ({ mayDeny }: SideDecision, allowed: PortSet<unknown>): Reason[] =>
  subtractPorts(mayDeny, allowed).flatMap(({ reasons }) => {
    const written = reasons.filter(reason => reason.action !== 'Pass' && holdsAsWritten(truthOfReason(reason)))
    return written.length > 0 ? reasons.filter(reason => holdsAsWritten(truthOfReason(reason))) : reasons
  })

/**
 * Names the first unknown fact that a side's verdict depends on. hostNetwork is omitted, because `why` already reports
 * it.
 */
export function describeSideDependency(decision: SideDecision): string | undefined {
  const { engine, why, gaps } = decision
  if (engine || (why !== 'policies' && why !== 'node-local')) return engine?.title
  const uncertain = uncertainPorts(decision)
  if (uncertain.length === 0) return undefined
  // Also search `byPolicies`: after the split by the peer's location, the reasons no longer have their location
  // conditions.
  const conditions = [...uncertain, ...uncertainPorts(decision.byPolicies)]
    .flatMap(({ reasons }) => reasons.map(truthOfReason))
    .find(hasConditions)
  return (conditions ?? gaps)[0]?.on
}

export const classifyPortCoverage = (ports: PortSet<unknown>): 'all' | 'some' | 'none' =>
  ports.length === 0 ? 'none' : hasEveryPort(ports) ? 'all' : 'some'

export const toReachPorts = <Reason>(
  set: PortSet<Reason>,
  rulesOf: (reasons: readonly Reason[]) => number[],
): ReachPorts[] => set.map(({ protocol, first, last, reasons }) => ({ protocol, first, last, rules: rulesOf(reasons) }))

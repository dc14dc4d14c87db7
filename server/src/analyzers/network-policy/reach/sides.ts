import type { ReachPorts, ReachSide } from '../../../api/reach.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import type { ReachDraft } from '../../contract/reach.ts'
import { hasConditions, holdsAsWritten } from '../../contract/truth.ts'
import { combineSides, type Reason, truthOfReason, uncertainPorts } from '../evaluate/decision.ts'
import { mayContainPods } from '../evaluate/doubts.ts'
import type { AllowingMeshRule, MeshDecision } from '../evaluate/istio/ports.ts'
import { parseValidParts } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import {
  EVERY_PORT,
  hasEveryPort,
  intersectPorts,
  type PortSet,
  subtractPorts,
  toPortSet,
  unionOfPorts,
} from '../evaluate/port-set.ts'
import { directionOfSide, type SelectedPolicy, type TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import type { MeshPolicy, MeshRule } from '../model/istio/read.ts'
import { actionOfRule, type NetworkPolicyRule, rulesForDirection } from '../model/model.ts'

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
  /** Narrows an ingress side to the ports that Istio also allows. */
  addMesh(ingress: NumberedSide, mesh: MeshDecision | undefined): NumberedSide
  /** Whether a numbered policy has a range that the address of a pod can be in. */
  hasBlocks(): boolean
}

/**
 * Creates the policy and rule tables of a `reach` result, and the functions that convert side decisions to refer to
 * them by index.
 */
export function createSideTable(): Sides {
  const tables: Tables = {
    policies: [],
    rules: [],
    policyNumbers: new Map(),
    ruleNumbers: new Map(),
    internedSides: new Map(),
    hasBlocks: false,
  }
  const bySide = { egress: createCachedNumbering(tables, 'egress'), ingress: createCachedNumbering(tables, 'ingress') }
  const withMesh = memoize((mesh: MeshDecision) =>
    memoize((ingress: NumberedSide) => narrowSide(tables, ingress, mesh)),
  )
  return {
    addMesh: (ingress, mesh) => (mesh && !isClosed(ingress) ? withMesh(mesh)(ingress) : ingress),
    policies: tables.policies,
    rules: tables.rules,
    numberPolicies: (side, selected) => bySide[side].numberPolicies(selected),
    numberSide: (side, decision) => bySide[side].numberSide(decision),
    hasBlocks: () => tables.hasBlocks,
  }
}

/** The state behind `Sides`, which grows as decisions are numbered. */
interface Tables extends Pick<Sides, 'policies' | 'rules'> {
  policyNumbers: Map<IndexedPolicy | MeshPolicy, number>
  ruleNumbers: Map<NetworkPolicyRule | MeshRule | undefined, number>
  internedSides: Map<string, NumberedSide>
  hasBlocks: boolean
}

function createCachedNumbering(tables: Tables, side: TrafficSide) {
  const numberPolicies = memoize((selected: readonly SelectedPolicy[]) => addSelectingPolicies(tables, side, selected))
  const numberSide = memoize((decision: SideDecision) =>
    numberDecision(tables, decision, numberPolicies(decision.byPolicies.policies)),
  )
  return { numberPolicies, numberSide }
}

/** Adds the policies that select a pod as written, with their rules. Returns the indexes of the isolating policies. */
function addSelectingPolicies(tables: Tables, side: TrafficSide, selected: readonly SelectedPolicy[]): number[] {
  return selected.flatMap(({ indexed, selects, isolates }) => {
    if (!holdsAsWritten(selects)) return []
    const policyNumber = numberPolicy(tables, indexed)
    addAllowRules(tables, side, indexed, policyNumber)
    return isolates ? [policyNumber] : []
  })
}

/** Returns the index of a policy in the table, and adds the policy on first use. */
function numberPolicy({ policies, policyNumbers }: Tables, indexed: IndexedPolicy): number {
  const knownNumber = policyNumbers.get(indexed)
  if (knownNumber !== undefined) return knownNumber
  const { title, object, policy } = indexed
  const newNumber = policies.length
  policies.push({ title, ...(policy.extension && { kind: object.kind ?? '' }), object, at: atValue(policy.path) })
  policyNumbers.set(indexed, newNumber)
  return newNumber
}

/** Adds a policy's allow rules for one direction unless they are already in the table, and updates `hasBlocks`. */
function addAllowRules(tables: Tables, direction: TrafficSide, indexed: IndexedPolicy, policyNumber: number): void {
  const { rules, ruleNumbers } = tables
  for (const rule of rulesForDirection(indexed.policy, directionOfSide(direction))) {
    if (ruleNumbers.has(rule)) return
    tables.hasBlocks ||= dependsOnPodAddress(rule, indexed)
    if (actionOfRule(rule) !== 'Accept') continue
    ruleNumbers.set(rule, rules.length)
    rules.push({ policy: policyNumber, direction, index: rule.index, at: atEntry(rule.path) })
  }
}

/** A block that can contain the pod network makes verdicts uncertain. For the others, an assumption is stated. */
const dependsOnPodAddress = ({ peers }: NetworkPolicyRule, { api }: IndexedPolicy): boolean =>
  api !== 'cilium' &&
  peers.some(({ ipBlock }) => {
    const block = ipBlock && parseValidParts(ipBlock)
    return block !== undefined && !mayContainPods(block)
  })

/**
 * Converts an egress or ingress decision to an interned form that refers to policies and rules by their index in
 * `tables`. It includes a brief variant without policies and ports, which large results use for denials.
 */
function numberDecision(tables: Tables, decision: SideDecision, isolatingPolicyIndexes: number[]): NumberedSide {
  const why = whyOf(decision)
  const isUndecidable = why === 'host-network' || decision.engine !== undefined
  const allowedPorts = isUndecidable ? [] : allowedPortsAsWritten(decision)
  const canDeny = decision.byPolicies.policies.some(({ indexed }) => indexed.policy.extension)
  const denials = isUndecidable || !canDeny ? [] : listDenialReasons(decision, allowedPorts)
  const policies = numberRestrictingPolicies(tables, denials, isolatingPolicyIndexes)
  const ports = numberAllowingRules(tables, needsNoRule(decision) ? withoutReasons(allowedPorts) : allowedPorts)
  const dependsOn = describeSideDependency(decision)
  const result: ReachSide = { allowed: isUndecidable ? 'depends' : classifyPortCoverage(ports), why, policies }
  const briefResult: ReachSide = { allowed: dependsOn ? 'depends' : result.allowed, why, policies: [] }
  const briefSide = internSide(tables, { result: briefResult, ports: [], decision })
  return internSide(tables, {
    result: dependsOn ? { ...result, dependsOn } : result,
    ports,
    decision,
    unnamed: briefSide,
  })
}

function narrowSide(tables: Tables, { result, ports, decision }: NumberedSide, mesh: MeshDecision): NumberedSide {
  const { policies, policyNumbers, rules, ruleNumbers } = tables
  const numberMeshPolicy = (policy: MeshPolicy) => {
    const { title, object } = policy
    const add = () => policies.push({ title, kind: object.kind ?? '', object, at: atValue(object.path) }) - 1
    return policyNumbers.get(policy) ?? getOrAdd(policyNumbers, policy, add())
  }
  const numberRule = ({ policy, rule }: AllowingMeshRule) => {
    const entry = { policy: numberMeshPolicy(policy), direction: 'ingress' as const, index: rule.index }
    return ruleNumbers.get(rule) ?? getOrAdd(ruleNumbers, rule, rules.push({ ...entry, at: atEntry(rule.path) }) - 1)
  }
  const narrowed = {
    ...decision,
    ...combineSides(decision, { mayAllow: toPortSet(mesh.mayAllow), mayDeny: mesh.mayDeny }),
  }
  const meshPorts = mesh.mayAllow.map(range => ({ ...range, reasons: range.reasons.map(numberRule) }))
  const allowedPorts = intersectPorts(ports, meshPorts)
  const isUncertain = uncertainPorts(narrowed).length > 0
  const dependsOn = isUncertain ? (result.dependsOn ?? mesh.dependsOn) : undefined
  return internSide(tables, {
    result: {
      allowed: result.allowed === 'depends' ? 'depends' : classifyPortCoverage(allowedPorts),
      why: result.why === 'unselected' ? 'policies' : result.why,
      policies: [...result.policies, ...mesh.denying.map(numberMeshPolicy)],
      ...(dependsOn !== undefined && { dependsOn }),
      ...(mesh.mayDeny.length > 0 && { isRestrictedByMesh: true }),
    },
    ports: allowedPorts,
    decision: narrowed,
  })
}

/** A rule for the pod's node changes nothing, unless it can take precedence over an admin policy's Deny rule. */
const needsNoRule = ({ why, byPolicies }: SideDecision): boolean =>
  why === 'node-local' && byPolicies.policies.every(({ indexed }) => indexed.api !== 'admin')

const withoutReasons = (ports: PortSet<Reason>): PortSet<Reason> => ports.map(range => ({ ...range, reasons: [] }))

/** Returns the indexes of the policies that deny ports, either with a deny rule or by isolating the pod. */
function numberRestrictingPolicies(tables: Tables, denials: readonly Reason[], isolating: number[]): number[] {
  const denying = denials.flatMap(({ action, indexed }) => (action === 'Deny' ? numberPolicy(tables, indexed) : []))
  if (denying.length === 0) return isolating
  const isIsolating = denials.some(({ action }) => action === 'Isolate')
  return [...new Set([...denying, ...(isIsolating ? isolating : [])])]
}

const numberAllowingRules = ({ ruleNumbers }: Tables, allowed: PortSet<Reason>): PortSet<number> =>
  unionOfPorts(
    allowed.map(range => ({
      ...range,
      reasons: range.reasons.flatMap(({ rule }) => ruleNumbers.get(rule) ?? []).sort((a, b) => a - b),
    })),
  )

function internSide({ internedSides }: Tables, side: Omit<NumberedSide, 'number'>): NumberedSide {
  const { result, ports, decision, unnamed } = side
  const possiblePorts =
    result.dependsOn && [decision.mayAllow, decision.mayDeny].map(set => toReachPorts(set, () => []))
  const key = JSON.stringify([result, ports, possiblePorts])
  return getOrAdd(internedSides, key, { number: internedSides.size, result, ports, decision, unnamed })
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
  const { why, unknownConditions: unknownFacts } = decision
  const unevaluatedPolicy = decision.engine ?? decision.filters?.[0]
  if (unevaluatedPolicy || (why !== 'policies' && why !== 'node-local')) return unevaluatedPolicy?.title
  const uncertainRanges = uncertainPorts(decision)
  if (uncertainRanges.length === 0) return undefined
  // Also search `byPolicies`: after the split by the peer's location, the reasons no longer have their location
  // conditions.
  const conditions = [...uncertainRanges, ...uncertainPorts(decision.byPolicies)]
    .flatMap(({ reasons }) => reasons.map(truthOfReason))
    .find(hasConditions)
  return (conditions ?? unknownFacts)[0]?.on
}

export function classifyPortCoverage(ports: PortSet<unknown>): 'all' | 'some' | 'none' {
  if (ports.length === 0) return 'none'
  return hasEveryPort(ports) ? 'all' : 'some'
}

export const toReachPorts = <Reason>(
  set: PortSet<Reason>,
  rulesOf: (reasons: readonly Reason[]) => number[],
): ReachPorts[] => set.map(({ protocol, first, last, reasons }) => ({ protocol, first, last, rules: rulesOf(reasons) }))

const isClosed = ({ decision }: NumberedSide): boolean => decision.mayAllow.length === 0

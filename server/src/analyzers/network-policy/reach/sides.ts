import type { ReachSide } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import { FILLED_IN } from '../../truth.ts'
import type { AddressEndpoint, Endpoint } from '../explain/endpoint.ts'
import { decideWithoutRules } from '../explain/evaluate-side.ts'
import type { PodClass } from './pod-classes.ts'
import type { PolicySet, RuleSet } from './policy-sets.ts'
import { isEvery, OPEN, type PortSet } from './port-set.ts'
import type { Destination, NumberedRule } from './rule-numbering.ts'
import type { Selection } from './selections.ts'

/** The result at one end: the allowed ports and their rules. There is only one object for equal results. */
export interface EvaluatedSide {
  number: number
  evaluated: ReachSide
  ports: PortSet
  /** The same result without its policies and ports. */
  unnamed?: EvaluatedSide
}

export interface Sides {
  /** An address has no policies. */
  address: EvaluatedSide
  /** For a pod that connects to itself. */
  loopback(selection: Selection): EvaluatedSide
  withPods(selection: Selection, other: PodClass): EvaluatedSide
  /** For an address that these rules of the selection match. */
  withAddress(selection: Selection, rules: NumberedRule[]): EvaluatedSide
}

const ADDRESS: AddressEndpoint = { type: 'address', title: '', ip: undefined }
/** For addresses, which have no named ports, and for rules without names, for which the number does not matter. */
const NO_NAMES = 0

export function createSides(): Sides {
  const knownFor = memoize((_: string | undefined) => new Map<number, EvaluatedSide>())
  const unmatched = new Map<Selection, EvaluatedSide>()
  let count = 0
  const unnamed = memoize((why: ReachSide['why']) =>
    memoize((allowed: ReachSide['allowed']) => ({
      number: count++,
      evaluated: { allowed, why, policies: [] },
      ports: [],
    })),
  )

  function intern(
    key: number,
    dependsOn: string | undefined,
    evaluate: () => Omit<EvaluatedSide, 'number'>,
  ): EvaluatedSide {
    const known = knownFor(dependsOn)
    const found = known.get(key)
    if (found) return found
    const { evaluated, ports } = evaluate()
    const side = {
      number: count++,
      evaluated: dependsOn === undefined ? evaluated : { ...evaluated, dependsOn },
      ports,
      unnamed: unnamed(evaluated.why)(dependsOn === undefined ? evaluated.allowed : 'depends'),
    }
    known.set(key, side)
    return side
  }
  const settled = (why: ReachSide['why'], set: Pick<PolicySet, 'number' | 'policies'>, dependsOn?: string) =>
    intern(settledKey(why, set), dependsOn, () => sideOf(why, set.policies, why === 'host-network' ? [] : OPEN))
  const evaluate = ({ set, side, pods, dependsOn }: Selection, other: Other, rules: RuleSet) => {
    const isFilledIn = other.end.type === 'pod' && other.end.incomplete
    const destination = side === 'ingress' ? { end: pods.pod, names: pods.names } : other
    const at = rules.hasNames ? destination : { end: destination.end, names: NO_NAMES }
    return intern(ruledKey(set, rules, at.names), dependsOn ?? (isFilledIn ? FILLED_IN.on : undefined), () =>
      sideOf('policies', set.policies, rules.portsAt(at)),
    )
  }
  const withEnd = (selection: Selection, other: Other, isSelf: boolean, rules: () => RuleSet) => {
    const why = whyWithoutRules(selection, other.end, isSelf)
    return why ? settled(why, selection.set, selection.dependsOn) : evaluate(selection, other, rules())
  }
  const endOf = ({ pod, names }: PodClass): Other => ({ end: pod, names })
  const withPods = (selection: Selection, other: PodClass) =>
    withEnd(selection, endOf(other), false, () => selection.set.rulesFor(other))
  return {
    address: settled('address', { number: 0, policies: [] }),
    loopback: selection =>
      withEnd(selection, endOf(selection.pods), true, () => selection.set.rulesFor(selection.pods)),
    withPods(selection, other) {
      const { hostNetwork, incomplete } = other.pod
      if (hostNetwork || incomplete || selection.set.rulesFor(other).rules.length > 0) return withPods(selection, other)
      // Most pods match no rule, and have the same result.
      const known = unmatched.get(selection)
      const found = known ?? withPods(selection, other)
      if (!known) unmatched.set(selection, found)
      return found
    },
    withAddress: (selection, rules) =>
      withEnd(selection, { end: ADDRESS, names: NO_NAMES }, false, () => selection.set.some(rules)),
  }
}

type Other = Destination

const WHYS: readonly ReachSide['why'][] = ['address', 'unselected', 'loopback', 'host-network']

/** A number for each side that does not depend on rules: negative, because the others are positive. */
const settledKey = (why: ReachSide['why'], { number }: Pick<PolicySet, 'number'>): number =>
  -1 - (WHYS.indexOf(why) + number * 4)

/** There are fewer than 2^13 sets of policies and of names, and fewer than 2^24 sets of rules. */
const ruledKey = (set: PolicySet, rules: RuleSet, names: number): number =>
  (set.number * 2 ** 24 + rules.number) * 2 ** 13 + names

function whyWithoutRules({ pods, set }: Selection, other: Endpoint, isSelf: boolean): ReachSide['why'] | undefined {
  const { pod } = pods
  const named = isSelf ? { ...pod, podName: '' } : pod
  const ends = { from: named, to: isSelf ? named : other }
  const decided = decideWithoutRules(ends, pod, other, set.policies.length > 0)
  switch (decided?.why) {
    case 'host-network':
    case 'host-network-peer':
      return 'host-network'
    case 'unselected':
    case 'loopback':
      return decided.why
    default:
      return undefined
  }
}

function sideOf(why: ReachSide['why'], policies: number[], ports: PortSet): Omit<EvaluatedSide, 'number'> {
  return { evaluated: { allowed: allowedOf(why, ports), why, policies }, ports }
}

function allowedOf(why: ReachSide['why'], ports: PortSet): ReachSide['allowed'] {
  if (why === 'host-network') return 'depends'
  if (ports.length === 0) return 'none'
  return isEvery(ports) ? 'all' : 'some'
}

/** Evaluates the traffic of pods with ends that are not pods: address ranges, DNS names and nodes. */

import type { ReachAddresses } from '../../../api/reach.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { memoize } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { formatIpRange } from '../../../kubernetes/ip-ranges.ts'
import { holdsOnlyIf } from '../../contract/truth.ts'
import { type AddressGroup, groupAddressesByRules } from '../analysis/address-groups.ts'
import { API_SERVER } from '../evaluate/api-server.ts'
import type { AddressEndpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { decideMeshPorts } from '../evaluate/istio/ports.ts'
import { OTHER_NODES } from '../evaluate/named-ends.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import { subtractPorts, toPortSet, unionOfPorts } from '../evaluate/port-set.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { type ConnectionEnds, listOtherVerdicts } from '../explain/other-verdicts.ts'
import { formatAddresses } from './address-words.ts'
import type { Sides } from './sides.ts'
import type { VerdictNumbers } from './verdicts.ts'

export interface ReachContext {
  evaluator: Evaluator
  cluster: ManifestIndex
  sides: Sides
  verdicts: VerdictNumbers
}

interface Addresses extends Omit<ReachAddresses, 'verdict'> {
  /** All addresses of the group have the same result as this one. */
  example: AddressEndpoint
}

/** A range also stands for the nodes in it. They only get a line of their own if their verdict is less certain. */
const NODE_ENDS = [API_SERVER, OTHER_NODES].map((example): Addresses => ({ title: example.title, ranges: [], example }))

export function createOutsideVerdicts(
  context: ReachContext,
): (pod: PodEndpoint, side: TrafficSide) => ReachAddresses[] {
  const { evaluator, sides, verdicts } = context
  const addressesFor = createAddresses(evaluator)
  return (pod, side) => {
    const endsWith = (end: AddressEndpoint) => (side === 'egress' ? { from: pod, to: end } : { from: end, to: pod })
    const doubt = (end: AddressEndpoint) => doubtDecision(side, endsWith(end), context)
    const doubtedNodes = pod.doubtedIn ? NODE_ENDS.filter(({ example }) => doubt(example)) : []
    return [...doubtedNodes, ...addressesFor(side, pod)].map(({ title, ranges, example }) => {
      const { from, to } = endsWith(example)
      const numberSide = (each: TrafficSide) =>
        sides.numberSide(each, (each === side && doubt(example)) || evaluator.side(each, from, to))
      // An example does not stand for its range in Istio's ipBlocks.
      const mesh = decideMeshPorts(side === 'ingress' ? { ...example, title, ip: undefined } : from, to, context)
      return {
        title,
        ranges,
        ...(example.requestName !== undefined && { requestName: example.requestName }),
        verdict: verdicts.numberOf(numberSide('egress'), sides.addMesh(numberSide('ingress'), mesh)),
      }
    })
  }
}

/** Makes the allowed ports uncertain that `explain` also doubts. Returns undefined if there are none. */
function doubtDecision(side: TrafficSide, ends: ConnectionEnds, context: ReachContext): SideDecision | undefined {
  const decision = context.evaluator.side(side, ends.from, ends.to)
  const doubts = listOtherVerdicts(ends, context).flatMap(({ ports, findDoubt }) => {
    const doubt = subtractPorts(ports, decision.mayDeny).length > 0 && findDoubt()
    return doubt ? { ports, conditions: holdsOnlyIf(doubt.on, doubt.holdsIf) } : []
  })
  if (doubts.length === 0) return undefined
  return {
    ...decision,
    mayDeny: unionOfPorts([...decision.mayDeny, ...doubts.flatMap(({ ports }) => toPortSet(ports))]),
    unknownConditions: [...doubts.flatMap(({ conditions }) => conditions), ...decision.unknownConditions],
  }
}

/**
 * Returns a function that groups all addresses by which of a pod's rules match them. The groups are cached per list of
 * policies.
 */
function createAddresses(evaluator: Evaluator): (side: TrafficSide, pod: PodEndpoint) => Addresses[] {
  const internedExamples = new Map<string, AddressEndpoint>()
  const describe = ({ ranges, isMatched, example }: AddressGroup, i: number): Addresses => ({
    title:
      example.title || (!isMatched && i > 0 && ranges[0]?.family === 4 ? 'any other address' : formatAddresses(ranges)),
    ranges: ranges.map(formatIpRange),
    example: getOrAdd(
      internedExamples,
      `${example.title} ${example.hostName} ${ranges[0]?.family} ${ranges[0]?.first}`,
      example,
    ),
  })
  const groupsFor = (side: TrafficSide) =>
    memoize((policies: ReturnType<Evaluator['policies']>) =>
      groupAddressesByRules(policies, side, [], INPUT_LIMITS.reachAddressMatches).map(describe),
    )
  const groupsBySide = { egress: groupsFor('egress'), ingress: groupsFor('ingress') }
  const ungroupedAddresses = groupsBySide.egress([])
  return (side, pod) => (pod.hostNetwork ? ungroupedAddresses : groupsBySide[side](evaluator.policies(side, pod)))
}

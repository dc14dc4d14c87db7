/**
 * Computes the rows of a diff. A row has the ports that were opened or closed between a class of pods (see ends.ts) and
 * its peers. entries.ts merges the rows.
 */
import { memoize } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { countAddresses } from '../../../kubernetes/ip-ranges.ts'
import { mapVersions, type ObjectChanges, VERSIONS, type Versions } from '../../../objects/changes.ts'
import { isRequestedEnd, type NeededConnection } from '../allow/needed.ts'
import type { AddressGroup } from '../analysis/address-groups.ts'
import { applyMeshTunnel, isTunneled } from '../evaluate/ambient-mesh.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { unionOfPorts } from '../evaluate/port-set.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { allPolicyRules } from '../model/parts.ts'
import type { EndClass, NetworkVersion } from './ends.ts'
import { groupOutsideAddresses } from './outside.ts'
import { findPortChange, type PortChange, withoutOpenedPorts } from './port-changes.ts'
import type { StandIns } from './stand-in-ports.ts'
import type { Influences } from './suspects.ts'

export interface Comparison extends Versions<NetworkVersion> {
  changes: ObjectChanges
  influences: Influences
  standIns: StandIns
  /** The connections that the change is meant to open. */
  wanted: readonly NeededConnection[]
  /** `after` has the policyTypes that an update keeps. */
  isUpdate?: boolean
}

/** One change between pods and their peers. */
export interface Row {
  /** The end whose policies cause the change. */
  selectedEnd: EndClass
  change: PortChange
  pods: EndClass[]
  addresses?: AddressGroup
}

/** Finds all changed connections, between pods and with addresses. `ends` must exist in both versions. */
export function* findChangedRows(ends: readonly EndClass[], comparison: Comparison): Task<Row[]> {
  const touched = ends.filter(end => end.suspects.length > 0 || hasChangedPolicy(end, comparison))
  return [
    ...(yield* findRowsBetweenPods(ends, new Set(touched), comparison)),
    ...(yield* flatMapTask(touched, end => SIDES.flatMap(side => findRowsWithAddresses(end, side, comparison)))),
  ]
}

const hasChangedPolicy = (end: EndClass, comparison: Comparison): boolean =>
  VERSIONS.some(version =>
    SIDES.flatMap(side => comparison[version].evaluator.policies(side, end[version])).some(
      ({ indexed }) =>
        comparison.changes.isChanged(version, indexed.object) ||
        (indexed.api !== 'kubernetes' &&
          [undefined, ...allPolicyRules(indexed.policy)].some(rule => comparison.influences[version](rule).length > 0)),
    ),
  )

const decideInBothVersions = (
  side: TrafficSide,
  from: Versions<Endpoint>,
  to: Versions<Endpoint>,
  { before, after }: Comparison,
) => ({
  before: before.evaluator.side(side, from.before, to.before),
  after: after.evaluator.side(side, from.after, to.after),
})

/** A pod class or an address group. Only its first member is compared with the ends of a request. */
export type End = Versions<Endpoint> & { members: readonly { pod: Endpoint }[] }

/** A group without ranges is one end that rules name, such as a DNS name. */
export const toAddressEnd = ({ ranges, example }: AddressGroup): End => ({
  before: example,
  after: example,
  members: countAddresses(ranges) <= 1n ? [{ pod: example }] : [],
})

export function findChangeWithPeer(
  selectedEnd: End,
  side: TrafficSide,
  peer: End,
  comparison: Comparison,
): PortChange | undefined {
  const [from, to] = side === 'egress' ? [selectedEnd, peer] : [peer, selectedEnd]
  const change = findPortChange(
    decideInBothVersions('egress', from, to, comparison),
    decideInBothVersions('ingress', from, to, comparison),
    comparison.standIns,
  )
  return withoutIntendedPorts(change, from, to, comparison)
}

function withoutIntendedPorts(change: PortChange | undefined, from: End, to: End, comparison: Comparison) {
  if (!change || comparison.wanted.length === 0) return change
  const is = (end: Endpoint, { members: [first] }: End) => first !== undefined && isRequestedEnd(end, first.pod)
  const ports = comparison.wanted.flatMap(need => (is(need.from, from) && is(need.to, to) ? need.ports : []))
  const podPorts = to.after.type === 'pod' ? to.after.ports : []
  const numberedPorts = ports.flatMap(needed =>
    needed.name === undefined
      ? needed
      : podPorts.flatMap(({ name, port }) => (name === needed.name ? { ...needed, port } : [])),
  )
  if (ports.length === 0) return change
  const intended = unionOfPorts(
    numberedPorts.map(({ protocol, port }) => ({ protocol, first: port, last: port, reasons: [] })),
  )
  return withoutOpenedPorts(change, isTunneled(from.after, to.after) ? applyMeshTunnel(intended) : intended)
}

/**
 * Finds the changed connections between classes of equivalent pods. Only pairs with one of `editedClasses`, whose pods
 * or policies changed, are evaluated. Each row has the class whose policies cause a port change (`selectedEnd`), and
 * the peers that share this change.
 */
function* findRowsBetweenPods(
  podClasses: readonly EndClass[],
  editedClasses: ReadonlySet<EndClass>,
  comparison: Comparison,
): Task<Row[]> {
  const rows: Row[] = []
  const getOrAddRow = memoize((selectedEnd: EndClass) =>
    memoize((change: PortChange) => {
      const row: Row = { selectedEnd, change, pods: [] }
      rows.push(row)
      return row
    }),
  )
  // The edited classes come first, because the others are only compared with these.
  const orderedClasses = [...editedClasses, ...podClasses.filter(podClass => !editedClasses.has(podClass))]
  const pods = mapVersions(version => orderedClasses.map(podClass => podClass[version]))
  // Evaluating one pod's policies against all peers in a batch is several times faster than switching policies for each
  // pair.
  const decisionsOf = (side: TrafficSide, selectedEnd: EndClass) =>
    mapVersions(version => {
      const { evaluator } = comparison[version]
      const pod = selectedEnd[version]
      return pods[version]
        .slice(0, editedClasses.has(selectedEnd) ? undefined : editedClasses.size)
        .map(peer => (side === 'egress' ? evaluator.side(side, pod, peer) : evaluator.side(side, peer, pod)))
    })
  const decisionsAt = ({ before, after }: Versions<SideDecision[]>, fromIndex: number) =>
    ({ before: before[fromIndex], after: after[fromIndex] }) as Versions<SideDecision>
  const destinations = yield* flatMapTask(orderedClasses, to => [{ to, ingress: decisionsOf('ingress', to) }])
  for (const [fromIndex, from] of orderedClasses.entries()) {
    const egress = decisionsOf('egress', from)
    for (const [toIndex, { to, ingress }] of destinations.slice(0, egress.after.length).entries()) {
      const change = withoutIntendedPorts(
        findPortChange(decisionsAt(egress, toIndex), decisionsAt(ingress, fromIndex), comparison.standIns),
        from,
        to,
        comparison,
      )
      if (!change) continue
      const [selectedEnd, peer] = change.side === 'egress' ? [from, to] : [to, from]
      // A peer that changed itself is a separate cause, so it gets its own row.
      if (peer.suspects.length > 0) rows.push({ selectedEnd, change, pods: [peer] })
      else getOrAddRow(selectedEnd)(change).pods.push(peer)
    }
    yield
  }
  return rows
}

/** Finds the changed connections between a pod class and peers that are not pods. */
function findRowsWithAddresses(selectedEnd: EndClass, side: TrafficSide, comparison: Comparison): Row[] {
  const policies = VERSIONS.flatMap(version => comparison[version].evaluator.policies(side, selectedEnd[version]))
  return groupOutsideAddresses(policies, side, comparison).flatMap(addresses => {
    const change = findChangeWithPeer(selectedEnd, side, toAddressEnd(addresses), comparison)
    return change ? { selectedEnd, change, pods: [], addresses } : []
  })
}

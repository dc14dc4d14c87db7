/** The connections that open and close. Pairs of ends with the same change and the same cause are one entry. */

import type { ConnectionChange, ConnectionEnd } from '../../../api/diff.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { mayProvide } from '../../../cluster/gap.ts'
import { countAddresses } from '../../../kubernetes/ip-ranges.ts'
import { type Cause, forVersions, type ObjectChanges, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../diff.ts'
import { isEnd, type NeededConnection, neededConnections } from '../allow/needed.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { namespacesWithPolicies } from '../evaluate/policies.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { allRules } from '../parts.ts'
import { evaluatorFor } from '../policy-of.ts'
import type { AddressGroup } from '../reach/address-groups.ts'
import { addressEnd, createPodNamer, INTERNET, isInternet } from './end-names.ts'
import { type EndClass, endClasses, type NetworkVersion } from './ends.ts'
import { notCompared } from './not-compared.ts'
import { outsideGroups } from './outside.ts'
import { type PortChange, portChange, withoutOpened } from './port-changes.ts'
import { createInfluences, type Influences } from './suspects.ts'
import { createWorkloadEntries } from './workload-changes.ts'

type Entry = EntryDraft<ConnectionChange>

interface Comparison extends Versions<NetworkVersion> {
  changes: ObjectChanges
  influences: Influences
  /** The connections that the change is meant to open. */
  wanted: readonly NeededConnection[]
}

/** One change between pods and their peers. `own` is the end whose side causes it. */
interface Row {
  own: EndClass
  change: PortChange
  pods: EndClass[]
  addresses?: AddressGroup
}

export function* connectionChanges(compared: Compared): Task<DiffDraft> {
  const versions = forVersions(version => networkVersion(compared[version]))
  const wanted = neededConnections(compared.except, versions.before.cluster, versions.before.namespaces)
  const comparison = {
    ...versions,
    changes: compared.changes,
    influences: createInfluences(versions, compared.changes),
    wanted,
  }
  const all = endClasses(
    comparison,
    comparison.wanted.flatMap(({ from, to }) => [from, to]),
  )
  const kept = all.filter(({ onlyIn }) => !onlyIn)
  const touched = kept.filter(one => one.suspects.length > 0 || hasChangedPolicy(one, comparison))
  const rows = [
    ...(yield* betweenPods(kept, new Set(touched), comparison)),
    ...(yield* flatMapTask(touched, own => SIDES.flatMap(side => withAddresses(own, side, comparison)))),
  ]
  const workloads = yield* flatMapTask(all, createWorkloadEntries(all, comparison))
  return {
    connections: [...entriesOf(rows, kept, comparison), ...workloads],
    notCompared: notCompared(versions, compared.changes),
  }
}

const networkVersion = ({ objects, context }: Compared['after']): NetworkVersion => ({
  cluster: context.cluster,
  evaluator: evaluatorFor(objects, context),
  namespaces: namespacesWithPolicies(objects),
})

const hasChangedPolicy = (end: EndClass, comparison: Comparison): boolean =>
  VERSIONS.some(version =>
    SIDES.flatMap(side => comparison[version].evaluator.policies(side, end[version])).some(
      ({ indexed }) =>
        comparison.changes.isChanged(version, indexed.object) ||
        (indexed.api !== 'kubernetes' &&
          [undefined, ...allRules(indexed.policy)].some(rule => comparison.influences[version](rule).length > 0)),
    ),
  )

const decide = (
  side: TrafficSide,
  from: Versions<Endpoint>,
  to: Versions<Endpoint>,
  { before, after }: Comparison,
) => ({
  before: before.evaluator.side(side, from.before, to.before),
  after: after.evaluator.side(side, from.after, to.after),
})

/** A class, or addresses. Its first member tells whether it is an end of a request. */
type End = Versions<Endpoint> & { members: readonly { pod: Endpoint }[] }

function changeBetween(from: End, to: End, comparison: Comparison): PortChange | undefined {
  const change = portChange(decide('egress', from, to, comparison), decide('ingress', from, to, comparison))
  return withoutWanted(change, from, to, comparison)
}

function withoutWanted(change: PortChange | undefined, from: End, to: End, comparison: Comparison) {
  if (!change || comparison.wanted.length === 0) return change
  const is = (end: Endpoint, { members: [first] }: End) => first !== undefined && isEnd(end, first.pod)
  const ports = comparison.wanted.flatMap(one => (is(one.from, from) && is(one.to, to) ? one.ports : []))
  return ports.length > 0 ? withoutOpened(change, ports) : change
}

/** Nothing can change between two ends if neither they nor their policies have. */
function* betweenPods(all: readonly EndClass[], touched: ReadonlySet<EndClass>, comparison: Comparison): Task<Row[]> {
  const rows: Row[] = []
  const rowsOf = memoize((own: EndClass) =>
    memoize((change: PortChange) => {
      const row: Row = { own, change, pods: [] }
      rows.push(row)
      return row
    }),
  )
  // The touched ends come first, because the others are only compared with these.
  const ordered = [...touched, ...all.filter(one => !touched.has(one))]
  const pods = forVersions(version => ordered.map(one => one[version]))
  // Evaluating the policies of one pod for all others is several times faster than changing the policies for each pair.
  const decisionsOf = (side: TrafficSide, own: EndClass) =>
    forVersions(version => {
      const [{ evaluator }, pod] = [comparison[version], own[version]]
      return pods[version]
        .slice(0, touched.has(own) ? undefined : touched.size)
        .map(other => (side === 'egress' ? evaluator.side(side, pod, other) : evaluator.side(side, other, pod)))
    })
  const at = ({ before, after }: Versions<SideDecision[]>, i: number) =>
    ({ before: before[i], after: after[i] }) as Versions<SideDecision>
  const columns = yield* flatMapTask(ordered, to => [{ to, ingress: decisionsOf('ingress', to) }])
  for (const [i, from] of ordered.entries()) {
    const egress = decisionsOf('egress', from)
    for (const [k, { to, ingress }] of columns.slice(0, egress.after.length).entries()) {
      const change = withoutWanted(portChange(at(egress, k), at(ingress, i)), from, to, comparison)
      if (!change) continue
      const [own, other] = change.side === 'egress' ? [from, to] : [to, from]
      // Pods that have changed themselves are a cause of their own.
      if (other.suspects.length > 0) rows.push({ own, change, pods: [other] })
      else rowsOf(own)(change).pods.push(other)
    }
    yield
  }
  return rows
}

function withAddresses(own: EndClass, side: TrafficSide, comparison: Comparison): Row[] {
  const policies = VERSIONS.flatMap(version => comparison[version].evaluator.policies(side, own[version]))
  return outsideGroups(policies, side, comparison).flatMap(addresses => {
    const { ranges, example } = addresses
    const other = {
      before: example,
      after: example,
      members: countAddresses(ranges) === 1n ? [{ pod: example }] : [],
    }
    const change = side === 'egress' ? changeBetween(own, other, comparison) : changeBetween(other, own, comparison)
    return change ? { own, change, pods: [], addresses } : []
  })
}

/** First joins the peers of each end, and then the ends that have the same peers. */
function entriesOf(rows: readonly Row[], all: readonly EndClass[], comparison: Comparison): Entry[] {
  const numbers = new Map<Cause | EndClass, number>(all.map((one, i) => [one, i]))
  const numberOf = (one: Cause | EndClass) => getOrAdd(numbers, one, numbers.size)
  const influencesOn = memoize(({ differences }: PortChange) =>
    VERSIONS.toReversed().flatMap(version =>
      [...differences.flatMap(({ reasons }) => reasons[version].map(({ rule }) => rule)), undefined].flatMap(
        comparison.influences[version],
      ),
    ),
  )
  const described = rows.flatMap(row => {
    const [suspect, ...more] = [
      ...row.change.suspects,
      ...row.own.suspects,
      ...(row.pods[0]?.suspects ?? []),
      ...influencesOn(row.change),
    ]
    if (!suspect) return []
    const causes = comparison.changes.causes([suspect, ...more])
    const dependsOn = [...row.change.dependsOn, ...gapsOf(row, comparison)]
    const key = JSON.stringify([portsKey(row.change), numberOf(causes[0]), dependsOn, row.pods.length > 0])
    return { ...row, causes, dependsOn, key }
  })
  const joined = Array.from(groupBy(described, ({ key, own }) => `${key} ${numberOf(own)}`).values(), same => {
    const pods = same.flatMap(one => one.pods).sort((a, b) => numberOf(a) - numberOf(b))
    const groups = same.flatMap(one => one.addresses ?? [])
    const outside = groups.length > 0 ? addressEnd(groups) : undefined
    const peers = JSON.stringify(outside ?? pods.map(numberOf))
    return { ...(same[0] as (typeof same)[number]), pods, groups, outside, peers }
  })
  const namePods = createPodNamer(all.flatMap(({ members }) => members))
  return [...groupBy(joined, ({ key, peers }) => `${key} ${peers}`).values()].flatMap(same => {
    const [{ change, causes, dependsOn, pods, groups, outside, own: first }] = same as [(typeof same)[number]]
    const [members, peers] = [same.flatMap(({ own }) => own.members), pods.flatMap(one => one.members)]
    // A pod always reaches itself.
    if (members.length * peers.length === 1 && members[0] === peers[0] && members[0]?.pod.podName !== undefined)
      return []
    const ends: [ConnectionEnd, ConnectionEnd] = [namePods(members), outside ?? namePods(peers)]
    const [from, to] = change.side === 'egress' ? ends : [ends[1], ends[0]]
    const isDangerous = change.after.length > 0 && isInternet(groups)
    return {
      ...{
        from,
        to,
        side: change.side,
        before: change.before,
        after: change.after,
        causes,
        owner: first.after.workload?.object,
      },
      ...(dependsOn.length > 0 && { dependsOn }),
      ...(isDangerous && { danger: INTERNET[change.side] }),
    }
  })
}

const portsKey = memoizeByObject(({ side, before, after }: PortChange) => JSON.stringify([side, before, after]))

/** The gaps that can have policies for one of the ends. A missing dependency of a chart only has them for its own pods. */
function gapsOf({ own, pods, change }: Row, { after: { cluster } }: Comparison): string[] {
  const gaps = cluster.gaps.filter(({ dependency }) => dependency === undefined)
  const ends = gaps.length === 0 ? [] : change.openSides.flatMap(side => (side === change.side ? [own] : pods))
  const namespaces = [...new Set(ends.map(({ after }) => after.namespace))].filter(namespace => namespace !== '')
  const found = gaps.filter(gap => namespaces.some(one => mayProvide({ gaps: [gap] }, ['NetworkPolicy'], one)))
  return [...new Set(found.map(({ reason }) => reason))]
}

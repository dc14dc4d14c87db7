/** Lists the connections and workloads that only other installations have. */

import type {
  ConnectionElsewhere,
  EndElsewhere,
  Reach,
  ReachSide,
  RuleElsewhere,
  WorkloadElsewhere,
} from '../../../api/reach.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { formatIpRange } from '../../../kubernetes/ip-ranges.ts'
import { joinPortRanges } from '../../shared/port-ranges.ts'
import { joinIpRanges } from '../analysis/address-groups.ts'
import { SIDES } from '../evaluate/selection.ts'
import { formatAddresses } from './address-words.ts'
import {
  type AddressPart,
  type ClassPair,
  type Comparison,
  classifyEnds,
  compareLists,
  DIRECTIONS,
  type EndClass,
  findOtherVerdict,
  listAddressParts,
  listConnectedClasses,
  type NamedReach,
} from './compared-pairs.ts'
import { findExtraPorts, type PortDifference } from './port-differences.ts'
import type { ProbedReach } from './probe.ts'

/** An item of one installation. Items of different installations with the same key are merged. */
interface Keyed<Item> {
  key: string
  item: Item
}

/** Ends of one type that have the same connections. */
type Peer = readonly Keyed<EndElsewhere>[]

interface ExtraPair {
  from: Peer
  to: Peer
  ports: PortDifference
}

export function listAllowedElsewhere(
  shown: ProbedReach,
  others: readonly NamedReach[],
): Pick<Reach, 'allowedElsewhere' | 'workloadsElsewhere'> {
  const compared = others.map(({ name, reach }) => ({ name, comparison: compareLists(reach, shown) }))
  const connections = mergeInstallations(
    compared.flatMap(({ name, comparison }) => listExtraConnections(comparison, name)),
    alike => ({ rules: distinctRules(alike.flatMap(({ rules }) => rules)) }),
  ).sort((a, b) => rankOf(a) - rankOf(b))
  const workloads = mergeInstallations(compared.flatMap(({ name, comparison }) => listExtraWorkloads(comparison, name)))
  return {
    ...(connections.length > 0 && { allowedElsewhere: connections }),
    ...(workloads.length > 0 && { workloadsElsewhere: workloads }),
  }
}

const SOURCE_ORDER = ['addresses', 'others', 'workload']

/** A long list is cut at its end, so the certain connections from outside of the files come first. */
const rankOf = ({ dependsOn, from }: ConnectionElsewhere): number =>
  (dependsOn ? SOURCE_ORDER.length : 0) + SOURCE_ORDER.indexOf(from[0]?.type ?? '')

function mergeInstallations<Item extends { installations: string[] }>(
  items: readonly Keyed<Item>[],
  mergeFields: (alike: readonly Item[]) => Partial<Item> = () => ({}),
): Item[] {
  return [...Map.groupBy(items, ({ key }) => key).values()].flatMap(group => {
    const alike = group.map(({ item }) => item)
    const installations = [...new Set(alike.flatMap(item => item.installations))]
    return alike.slice(0, 1).map(first => ({ ...first, installations, ...mergeFields(alike) }))
  })
}

const distinctRules = (rules: readonly RuleElsewhere[]): RuleElsewhere[] =>
  distinctBy(rules, ({ uri, range, path }) => JSON.stringify([uri, range.start, path]))

/** No policy has a say on this side. */
const isUnrestricted = ({ why }: ReachSide): boolean => why !== 'policies'

function listExtraWorkloads({ list, counterparts }: Comparison, name: string): Keyed<WorkloadElsewhere>[] {
  return list.ends.slice(0, list.inScope).flatMap((end, i) => {
    if (end.type !== 'workload' || counterparts[i]?.end !== undefined) return []
    const { title, hostNetwork, uri, document, range, outside } = end
    const unrestricted = SIDES.filter(side =>
      outside[side === 'egress' ? 'to' : 'from'].every(
        ({ verdict }) => list.verdicts[verdict]?.[side].why !== 'policies',
      ),
    )
    const item = { installations: [name], title, hostNetwork, unrestricted, uri, document, range }
    return { key: `${counterparts[i]?.key} ${hostNetwork} ${unrestricted}`, item }
  })
}

function listExtraConnections(comparison: Comparison, name: string): Keyed<ConnectionElsewhere>[] {
  const { list } = comparison
  const classes = classifyEnds(list, [comparison])
  const peerOf = memoize((members: EndClass) => members.flatMap(end => toKeyedEnd(comparison, end)))
  const pairs: ExtraPair[] = []
  for (const pair of listConnectedClasses(list, classes))
    for (const ports of findExtraPortsOfPair(comparison, pair))
      pairs.push({ from: peerOf(pair.from), to: peerOf(pair.to), ports })
  const internPeer = memoize((json: string): Peer => [{ key: json, item: JSON.parse(json) }])
  const addressPairs = classes
    .filter(([end]) => end < list.inScope)
    .flatMap(members =>
      listExtraAddressPairs(comparison, members[0], peerOf(members), end => internPeer(JSON.stringify(end))),
    )
  return mergePairs([...addressPairs, ...pairs]).flatMap(group => toConnection(list, group, name))
}

function toKeyedEnd({ list, otherList, counterparts }: Comparison, index: number): Keyed<EndElsewhere>[] {
  const [end, counterpart] = [list.ends[index], counterparts[index]]
  if (!end || !counterpart) return []
  const listedAs = counterpart.end !== undefined && counterpart.end < otherList.ends.length && { end: counterpart.end }
  return [{ key: counterpart.key, item: { type: end.type, title: end.title, ...listedAs } }]
}

/**
 * A workload that the shown installation lacks has all its connections only here. If it is unrestricted or outside of the
 * scope, only those are listed that the other end does not allow to every pod.
 */
function findExtraPortsOfPair(comparison: Comparison, { ends, verdict }: ClassPair): readonly PortDifference[] {
  const { list, counterparts } = comparison
  const [from, to] = ends
  const isImplied = (end: number, side: ReachSide) =>
    counterparts[end]?.end === undefined && (isUnrestricted(side) || end >= list.inScope)
  const [isFromImplied, isToImplied] = [isImplied(from, verdict.egress), isImplied(to, verdict.ingress)]
  if (!isFromImplied && !isToImplied) return findExtraPorts(verdict, findOtherVerdict(comparison, ends))
  if (isUnrestricted(verdict.egress) && isUnrestricted(verdict.ingress)) return []
  const anyPod = list.ends.length - 1
  const withAnyPod =
    (isFromImplied ? list.matrix[anyPod]?.[to] : undefined) ?? (isToImplied ? list.matrix[from]?.[anyPod] : undefined)
  return findExtraPorts(verdict, list.verdicts[withAnyPod ?? -1])
}

function listExtraAddressPairs(
  comparison: Comparison,
  end: number,
  peer: Peer,
  toPeer: (addresses: EndElsewhere) => Peer,
): ExtraPair[] {
  const isMissing = comparison.counterparts[end]?.end === undefined
  return DIRECTIONS.flatMap(direction => {
    const extra = listAddressParts(comparison, end, direction)
      .filter(({ verdict }) => !(isMissing && isUnrestricted(verdict[direction === 'to' ? 'egress' : 'ingress'])))
      .flatMap(part => findExtraPorts(part.verdict, part.otherVerdict).map(ports => ({ part, ports })))
    const groups = Map.groupBy(
      extra,
      ({ part, ports }) => `${labelOf(ports)} ${part.range ? '' : part.addresses.title}`,
    )
    return [...groups.values()].flatMap(alike => {
      const addresses = toPeer(toAddressEnd(alike.map(({ part }) => part)))
      const ends = direction === 'to' ? { from: peer, to: addresses } : { from: addresses, to: peer }
      return alike.slice(0, 1).map(({ ports }) => ({ ...ends, ports }))
    })
  })
}

function toAddressEnd(parts: readonly AddressPart[]): EndElsewhere {
  const ranges = joinIpRanges(parts.flatMap(({ range }) => range ?? []))
  const title = ranges.length > 0 ? formatAddresses(ranges) : (parts[0]?.addresses.title ?? '')
  return { type: 'addresses', title, ranges: ranges.map(formatIpRange) }
}

const listRuleNumbers = ({ ports }: PortDifference): number[] => [...new Set(ports.flatMap(({ reasons }) => reasons))]

const labelOf = memoizeByObject((ports: PortDifference): string => `${ports.key} ${listRuleNumbers(ports)}`)

/**
 * Splits pairs into groups in which every source connects to every destination, for the same reason. Each type of end has
 * its own groups, so that a truncated list of names cannot hide a type.
 */
function mergePairs(pairs: readonly ExtraPair[]): ExtraPair[][] {
  let count = 0
  const numberOf = memoize((_: Peer) => count++)
  const byLabel = Map.groupBy(
    pairs,
    ({ from, to, ports }) => `${from[0]?.item.type} ${to[0]?.item.type} ${labelOf(ports)}`,
  )
  return [...byLabel.values()].flatMap(alike => {
    const byDestination = Map.groupBy(alike, ({ to }) => to).values()
    const bySources = Map.groupBy(byDestination, list => list.map(({ from }) => numberOf(from)).join())
    return Array.from(bySources.values(), lists => lists.flat())
  })
}

function toConnection(
  { rules, policies }: Reach,
  pairs: readonly ExtraPair[],
  name: string,
): Keyed<ConnectionElsewhere>[] {
  const ports = pairs[0]?.ports
  if (!ports) return []
  const endsAt = (side: 'from' | 'to') => [...new Set(pairs.map(pair => pair[side]))].flat()
  const [from, to] = [endsAt('from'), endsAt('to')]
  const item = {
    installations: [name],
    from: from.map(end => end.item),
    to: to.map(end => end.item),
    ports: joinPortRanges(ports.ports),
    ...(ports.dependsOn && { dependsOn: ports.dependsOn }),
    rules: listRuleNumbers(ports)
      .flatMap(number => rules[number] ?? [])
      .map(({ policy, ...rule }) => ({ policyTitle: policies[policy]?.title ?? '', ...rule })),
  }
  return [{ key: JSON.stringify([ports.key, ...[from, to].map(ends => ends.map(({ key }) => key).sort())]), item }]
}

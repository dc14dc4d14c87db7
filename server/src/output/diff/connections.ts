/**
 * Formats changed connections for a diff report. New and newly isolated pods get a list of their allowed connections.
 */
import {
  formatPortRanges,
  invertPortRanges,
  listExcludedPorts,
  selectPortRanges,
} from '../../analyzers/shared/port-ranges.ts'
import { quoteIfNeeded } from '../../analyzers/shared/quoting.ts'
import type { AllowedPeers, ConnectionChange, DiffPort, WorkloadChange } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { listAnd } from '../../base/wording.ts'
import { type DraftBlock, distinct, draftDiffBlocks } from './blocks.ts'
import { joinCopiedBlocks } from './copies.ts'
import { type DraftLine, draftDiffLine, sortDiffLines } from './lines.ts'

type Side = ConnectionChange['side']

const SIDES: readonly Side[] = ['ingress', 'egress']

export function draftConnectionBlocks(connections: readonly ConnectionChange[]): DraftBlock[] {
  const titled = connections.flatMap(entry => (entry.isIncidental ? [] : { entry, title: titleOf(entry) }))
  const blocks = draftDiffBlocks(titled, items => linesOf(items.map(({ entry }) => entry)))
  return joinCopiedBlocks(blocks)
}

const titleOf = ({ isolation, side, from, to }: ConnectionChange): string =>
  (isolation ?? (side === 'egress' ? from : to)).name

/** Builds the lines of one block. The entries must have the same title and cause. */
function linesOf(entries: readonly ConnectionChange[]): DraftLine[] {
  const plain = entries.filter(({ isolation, isDeselected, workload }) => !isolation && !isDeselected && !workload)
  return [
    ...entries.flatMap(entry => (entry.workload ? workloadLines(entry, entry.workload) : [])),
    ...sortDiffLines(plain.flatMap(portLines)),
    ...distinctBy(entries.flatMap(brokenCallLines), ({ text }) => text),
    ...deselectionLines(entries.filter(({ isDeselected }) => isDeselected)),
    ...isolationLines(entries.filter(({ isolation }) => isolation)),
  ]
}

/**
 * Builds a "+" line for a connection's newly opened ports, and a "-" line for its newly closed ports. The "-" line
 * omits the ports if all were closed.
 */
function portLines(entry: ConnectionChange): DraftLine[] {
  const { from, to, side, before: closedPorts, after: openedPorts, dependsOn } = entry
  const peer = side === 'egress' ? `to ${to.name}` : `from ${from.name}`
  const closedText = listOtherPorts(closedPorts).length > 0 ? `${peer} on ${portsInShort(closedPorts)}` : peer
  const lines: DraftLine[] = []
  if (openedPorts.length > 0)
    lines.push({ ...draftDiffLine('+', `${peer} on ${portsInShort(openedPorts)}`, entry), counts: 'opened' })
  // An uncertain line already starts with "may lose". The entry's danger is omitted, because it only applies to opened
  // ports.
  if (closedPorts.length > 0)
    lines.push({
      ...draftDiffLine('-', dependsOn ? closedText : `no longer ${closedText}`, dependsOn ? { dependsOn } : {}),
      counts: 'closed',
    })
  return lines
}

/** "breaks the call from shop/web to Service shop/db, the address in DB_URL" */
function brokenCallLines({ brokenCalls = [], dependsOn }: ConnectionChange): DraftLine[] {
  return brokenCalls.map(({ client, service, setting }) => {
    const call = `the call from ${client} to Service ${service}, the address in ${quoteIfNeeded(setting)}`
    return dependsOn ? { sign: '?', text: `may break ${call}`, dependsOn } : { sign: '-', text: `breaks ${call}` }
  })
}

const listOtherPorts = (ports: readonly DiffPort[]): DiffPort[] => [
  ...invertPortRanges(selectPortRanges(ports)),
  ...listExcludedPorts(ports),
]

/** "TCP 80", "every port but TCP 5432" */
function portsInShort(ports: readonly DiffPort[]): string {
  const ranges = selectPortRanges(ports)
  const gapCount = invertPortRanges(ranges).length
  return gapCount > 0 && gapCount < ranges.length && ranges.length === ports.length
    ? `every port but ${formatPortRanges(listOtherPorts(ports))}`
    : formatPortRanges(ports)
}

function workloadLines(entry: ConnectionChange, workload: WorkloadChange): DraftLine[] {
  const { change, isAllowedByRule, isolatedSides, isReachedBy, reaches } = workload
  if (change === 'removed') return [{ ...draftDiffLine('-', 'the workload', entry), counts: 'removed' }]
  if (!isAllowedByRule && isolatedSides.length === 0)
    return [{ ...draftDiffLine('~', 'new workload, which no policy isolates', entry), counts: 'added' }]
  return [
    { ...draftDiffLine(isAllowedByRule ? '+' : '~', 'new workload, with these connections:', entry), counts: 'added' },
    ...allowedLines('ingress', isReachedBy),
    ...allowedLines('egress', reaches),
  ]
}

const sidesOf = (entries: readonly ConnectionChange[]): Side[] =>
  SIDES.filter(side => entries.some(entry => entry.side === side))

function deselectionLines(entries: readonly ConnectionChange[]): DraftLine[] {
  if (entries.length === 0) return []
  const text = `no longer isolated for ${listAnd(sidesOf(entries))}, if such pods exist`
  return [{ sign: '~', text, counts: 'deselected' }]
}

/** Builds the lines for newly isolated pods: a heading, followed by the connections that are still allowed. */
function isolationLines(entries: readonly ConnectionChange[]): DraftLine[] {
  if (entries.length === 0) return []
  const sides = sidesOf(entries)
  const allowedOn = (side: Side) => entries.flatMap(entry => (entry.side === side && entry.isolation?.allowed) || [])
  // A gap is a source that could not be read, such as a remote chart. These gaps may allow more connections.
  const allowingGaps = distinct(entries.flatMap(({ isolation }) => isolation?.dependsOn ?? []))
  // The remaining gaps concern the policy itself, such as a value that enables it.
  const conditions = distinct(entries.flatMap(({ dependsOn = [] }) => dependsOn)).filter(
    gap => !allowingGaps.includes(gap),
  )
  const text = `isolated for ${listAnd(sides)}. Still allowed:`
  const heading: DraftLine =
    conditions.length > 0
      ? { sign: '?', text: `may be ${text}`, dependsOn: conditions }
      : { sign: '-', text: `now ${text}` }
  return [
    { ...heading, counts: 'isolated' },
    ...sides.flatMap(side => allowedLines(side, allowedOn(side))),
    ...(allowingGaps.length > 0 ? [draftDiffLine('?', 'more may be allowed', { dependsOn: allowingGaps })] : []),
  ]
}

/** "in: shop/web and shop/batch on TCP 80" */
function allowedLines(side: Side, peers: readonly AllowedPeers[]): DraftLine[] {
  const label = side === 'ingress' ? 'in' : 'out'
  if (peers.length === 0) return [{ sign: '=', text: `${label}: nothing` }]
  return [...Map.groupBy(peers, ({ ports, dependsOn }) => JSON.stringify([ports, dependsOn])).values()].flatMap(
    alike => {
      const [first] = alike as [AllowedPeers]
      return packNames(distinctBy(alike, ({ name }) => name)).map(names =>
        draftDiffLine('=', `${label}: ${listAnd(names)} on ${portsInShort(first.ports)}`, first),
      )
    },
  )
}

/**
 * Packs peer names into lines. A name with an exception ends its line, because a following name would read as part of
 * the exception.
 */
function packNames(peers: readonly AllowedPeers[]): string[][] {
  const lines: string[][] = []
  for (const [index, { name }] of peers.entries()) {
    const last = lines.at(-1)
    const hasRoom = last && listAnd([...last, name]).length <= DISPLAY_LIMITS.narrowColumns
    if (hasRoom && !peers[index - 1]?.hasException) last.push(name)
    else lines.push([name])
  }
  return lines
}

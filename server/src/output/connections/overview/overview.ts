/** Summarizes the allowed connections of many workloads in a short list, for the terminal and the editor. */

import { PASSED_FILES } from '../../../api/answer-notes.ts'
import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { formatQuantity } from '../../../base/wording.ts'
import { isRestrictedByMesh } from '../mesh.ts'
import {
  formatAllowedPorts,
  formatDenialsElsewhere,
  formatInInstallation,
  formatInstallations,
  listVerdictDependencies,
} from '../words.ts'
import { findOneSided, findOpenDestinations, isLeftToPlugin, type OpenDestination } from './attention.ts'
import {
  buildPeerGraph,
  isAllowedConnection,
  type Peer,
  type PeerConnection,
  type PeerGraph,
  sortPeers,
} from './connections.ts'
import { mergeConnections, mergeEqualEnds } from './merge.ts'
import { createPeerNamer, type NamePeers } from './names.ts'

export interface Overview {
  /** The non-empty sections. */
  sections: { title: string; rows: OverviewRow[] }[]
  /** The connections whose verdict is uncertain. They are not mistakes, so views collapse them under `title`. */
  uncertain: { title: string; rows: OverviewRow[] } | undefined
  /** The sentence about all pairs without a row. */
  denied: string
}

export interface OverviewRow {
  type: 'allowed' | 'one-sided' | 'depends' | 'open'
  /** "shop/web → db/postgres", or "from shop/web" if the heading is the destination. */
  text: string
  /** "TCP 5432"; empty if none are certain. */
  ports: string
  /** The destination, the source, or why the row deserves a look. Rows with the same heading are next to each other. */
  heading: string
  /** "denied in overlays/prod" */
  deniedElsewhere?: string
  /** The connections that the row summarizes; never empty. */
  connections: PeerConnection[]
}

export const OVERVIEW_SIGNS: Readonly<Record<OverviewRow['type'], string>> = {
  allowed: '✓',
  'one-sided': '✗',
  depends: '?',
  open: '!',
}

/** Summarizes the connections of many workloads in titled sections, with the rows that need attention first. */
export function buildOverview(reach: Reach): Overview {
  const graph = buildPeerGraph(reach)
  const namePeers = createPeerNamer(reach)
  const openDestinations = findOpenDestinations(graph)
  // A destination that is open to everyone gets one row, which replaces the rows of its individual sources.
  const impliedConnections = new Set(openDestinations.flatMap(destination => destination.implied))
  const isListed = (connection: PeerConnection) =>
    (isAllowedConnection(connection) || connection.verdict.certain !== undefined) && !impliedConnections.has(connection)
  const listedConnections = graph.connections.filter(isListed)
  const incomingConnections = listedConnections.filter(({ to }) => to.type === 'workloads')
  const outgoingConnections = listedConnections.filter(({ to }) => to.type !== 'workloads')
  const oneSidedConnections = [...new Set([...findOneSided(graph, 'egress'), ...findOneSided(graph, 'ingress')])]
  const attentionRows = [
    ...listOneSidedRows(
      oneSidedConnections.filter(connection => !hasGuessedLabels(connection)),
      namePeers,
    ),
    ...listOpenRows(openDestinations, namePeers),
  ]
  const sections = [
    { title: 'Look at these', rows: attentionRows },
    { title: 'Incoming', rows: listIncomingRows(incomingConnections, openDestinations, namePeers) },
    { title: 'Outgoing to other pods and addresses', rows: listOutgoingRows(outgoingConnections, namePeers) },
  ]
  return {
    sections: sections.filter(({ rows }) => rows.length > 0),
    uncertain: summarizeUncertain(graph, oneSidedConnections.filter(hasGuessedLabels), namePeers),
    denied: `${describeDenied(reach, graph)}${formatInInstallation(reach)}${reach.isForPassedFiles ? `, according to ${PASSED_FILES}` : ''}.`,
  }
}

function summarizeUncertain(
  graph: PeerGraph,
  guessed: readonly PeerConnection[],
  namePeers: NamePeers,
): Overview['uncertain'] {
  const guessedRows = listOneSidedRows(guessed, namePeers).map(
    (row): OverviewRow => ({
      ...row,
      type: 'depends',
      heading: `${row.heading} Further labels of these pods can change that.`,
    }),
  )
  const rows = [...guessedRows, ...listUndecidedRows(graph, namePeers), ...listHostNetworkRows(graph, namePeers)]
  const count = rows.flatMap(({ connections }) => connections).length
  if (count === 0) return undefined
  // One rule for HTTP would otherwise hide a workload that is open to everyone.
  const open = graph.connections.filter(
    ({ from, to, verdict }) =>
      from === graph.otherPods &&
      to.inScope &&
      verdict.allowed === 'depends' &&
      isRestrictedByMesh({ verdicts: [verdict] }),
  )
  const ofMesh = open.length > 0 ? `. Istio may let any pod reach ${namePeers(listDestinations(open))}` : ''
  return {
    title: `${formatQuantity(count, 'connection')} may be allowed, depending on facts that these files do not show${ofMesh}`,
    rows,
  }
}

function describeDenied({ leftOut, scope, verdicts }: Reach, { connections }: PeerGraph): string {
  if (!connections.some(({ verdict }) => verdict.allowed === 'none')) return 'No connection is denied on all ports'
  const others = isRestrictedByMesh({ verdicts }) ? 'All other TCP connections' : 'All other connections'
  if (leftOut > 0) return `${others} of the listed workloads are denied`
  if (scope !== '') return `${others} of ${scope} are denied`
  return isRestrictedByMesh({ verdicts }) ? `${others} are denied` : 'Everything else is denied'
}

/** Marks a row that stands for these connections, if other installations deny any of them. */
function markDenials(connections: readonly PeerConnection[]): Pick<OverviewRow, 'deniedElsewhere'> {
  const verdicts = [...new Set(connections.map(({ verdict }) => verdict))]
  const [mark, ...otherMarks] = new Set(verdicts.map(formatDenialsElsewhere))
  if (otherMarks.length === 0) return mark ? { deniedElsewhere: mark } : {}
  const denials = verdicts.flatMap(({ deniedElsewhere = [] }) => deniedElsewhere)
  const names = formatInstallations([...new Set(denials.flatMap(({ installations }) => installations))])
  return {
    deniedElsewhere: `${denials.every(({ isUncertain }) => isUncertain) ? 'may be ' : ''}partly denied in ${names}`,
  }
}

const formatCertainPorts = memoizeByObject((verdict: ReachVerdict) =>
  verdict.allowed === 'depends' && !verdict.certain ? '' : formatAllowedPorts(verdict),
)

const portsOf = (connection: PeerConnection | undefined): string =>
  connection ? formatCertainPorts(connection.verdict) : ''

const listSources = (connections: readonly PeerConnection[]): Peer[] => sortPeers(connections.map(({ from }) => from))

const listDestinations = (connections: readonly PeerConnection[]): Peer[] => sortPeers(connections.map(({ to }) => to))

const isToItself = ({ from, to }: PeerConnection): boolean => from === to && from.members.length === 1

function describeEnds(connections: readonly PeerConnection[], namePeers: NamePeers): string {
  const destinations = connections.every(isToItself) ? 'its own pods' : namePeers(listDestinations(connections))
  return `${namePeers(listSources(connections))} → ${destinations}`
}

/**
 * Lists the sources under each destination. Destinations with the same sources and ports share a heading. Ports that
 * are open to everyone are repeated here, because a destination's list would otherwise look complete without them.
 */
function listIncomingRows(
  incoming: readonly PeerConnection[],
  openDestinations: readonly OpenDestination[],
  namePeers: NamePeers,
): OverviewRow[] {
  const listedDestinations = new Set(incoming.map(({ to }) => to))
  const openByExample = new Map(openDestinations.map(open => [open.example, open]))
  const openConnections = [...openByExample.keys()].filter(({ to }) => listedDestinations.has(to))
  const sorted = [...openConnections, ...incoming].sort((a, b) => a.to.id - b.to.id)
  const labelOf = (connection: PeerConnection) => {
    const open = openByExample.get(connection)
    return `${open?.audience} ${rowLabelOf(connection, open && markDenials(open.implied).deniedElsewhere)}`
  }
  return mergeEqualEnds(sorted, 'to', labelOf).flatMap(group => {
    const destinations = listDestinations(group)
    const heading = namePeers(destinations)
    return Array.from(Map.groupBy(group, labelOf).values(), connections => {
      const open = connections[0] && openByExample.get(connections[0])
      if (open)
        return {
          ...toAllowedRow(heading, `from ${open.audience} without an egress policy`, connections),
          ...markDenials(open.implied),
        }
      const sources = connections.every(isToItself) ? 'its own pods' : namePeers(listSources(connections), destinations)
      return toAllowedRow(heading, `from ${sources}`, connections)
    })
  })
}

/** Lists the destinations under each source. Sources with the same destinations and ports share a heading. */
function listOutgoingRows(outgoing: readonly PeerConnection[], namePeers: NamePeers): OverviewRow[] {
  const sorted = [...outgoing].sort((a, b) => a.from.id - b.from.id)
  return mergeEqualEnds(sorted, 'from', rowLabelOf).flatMap(group => {
    const heading = namePeers(listSources(group))
    return Array.from(Map.groupBy(group, connection => rowLabelOf(connection)).values(), connections =>
      toAllowedRow(heading, `to ${namePeers(listDestinations(connections))}`, connections),
    )
  })
}

/** Workloads, unknown pods and addresses get separate rows, so that a truncated list of names cannot hide a type. */
const rowLabelOf = (connection: PeerConnection, mark = formatDenialsElsewhere(connection.verdict)): string =>
  `${connection.from.type} ${connection.to.type} ${portsOf(connection)} ${mark}`

function toAllowedRow(heading: string, text: string, connections: PeerConnection[]): OverviewRow {
  return { type: 'allowed', heading, text, ports: portsOf(connections[0]), ...markDenials(connections), connections }
}

/** Builds the rows for connections that one end's policy allows, but the other end's policy denies. */
function listOneSidedRows(oneSidedConnections: readonly PeerConnection[], namePeers: NamePeers): OverviewRow[] {
  return [...Map.groupBy(oneSidedConnections, describeOneSided)].flatMap(([heading, group]) =>
    mergeConnections(group, () => heading).map(connections => ({
      type: 'one-sided',
      text: describeEnds(connections, namePeers),
      ports: '',
      heading,
      connections,
    })),
  )
}

/** Checks whether an end is only known from a selector, so that its pods can have further labels. */
const hasGuessedLabels = ({ from, to }: PeerConnection): boolean =>
  [from, to].some(({ members }) => members.every(member => 'podLabels' in member && member.podLabels))

function describeOneSided({ verdict: { egress, ingress } }: PeerConnection): string {
  if (ingress.allowed === 'none') return 'The source allows it, but the destination does not.'
  if (egress.allowed === 'none') return 'The destination allows it, but the source does not.'
  return 'The source and the destination allow different ports.'
}

function listUndecidedRows(graph: PeerGraph, namePeers: NamePeers): OverviewRow[] {
  const undecidedConnections = graph.connections.filter(
    connection => connection.verdict.allowed === 'depends' && !isLeftToPlugin(connection),
  )
  return [...Map.groupBy(undecidedConnections, describeDependencies)].flatMap(([heading, group]) =>
    mergeConnections(group, portsOf).map(connections => ({
      type: 'depends',
      text: describeEnds(connections, namePeers),
      ports: portsOf(connections[0]),
      heading,
      ...markDenials(connections),
      connections,
    })),
  )
}

const describeDependencies = ({ verdict }: PeerConnection): string =>
  `Depends on ${listVerdictDependencies(verdict).join(' and ') || 'the network plugin'}.`

function listHostNetworkRows(graph: PeerGraph, namePeers: NamePeers): OverviewRow[] {
  const connections = graph.connections.filter(isLeftToPlugin)
  if (connections.length === 0) return []
  const peers = sortPeers(connections.flatMap(({ from, to }) => [from, to])).filter(usesHostNetwork)
  const text = `from and to ${namePeers(peers) || 'the nodes'}`
  return [{ type: 'depends', text, ports: '', heading: 'With hostNetwork, the network plugin decides.', connections }]
}

const usesHostNetwork = ({ members }: Peer): boolean =>
  members.some(member => 'hostNetwork' in member && member.hostNetwork)

/** Builds the rows for widely reachable destinations. Destinations with the same sources and ports share a row. */
function listOpenRows(destinations: readonly OpenDestination[], namePeers: NamePeers): OverviewRow[] {
  const groups = Map.groupBy(
    destinations,
    ({ audience, example, implied }) => `${audience} ${portsOf(example)} ${markDenials(implied).deniedElsewhere}`,
  )
  return Array.from(groups.values(), similarDestinations => {
    const connections = similarDestinations.map(({ example }) => example)
    return {
      type: 'open',
      text: `${similarDestinations[0]?.audience} → ${namePeers(listDestinations(connections))}`,
      ports: portsOf(connections[0]),
      heading: 'Open to any source that has no egress policy.',
      ...markDenials(similarDestinations[0]?.implied ?? []),
      connections,
    }
  })
}

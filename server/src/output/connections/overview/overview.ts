/** Summarizes the allowed connections of many workloads in a short list, for the terminal and the editor. */
import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { formatQuantity, listFirstTexts, PHRASES_LIMIT } from '../../../base/wording.ts'
import { formatAllowedPorts, listVerdictDependencies } from '../words.ts'
import { findOneSided, findOpenDestinations, isLeftToPlugin, type OpenDestination } from './attention.ts'
import {
  buildPeerGraph,
  isAllowedConnection,
  isBetweenWorkloads,
  type Peer,
  type PeerConnection,
  type PeerGraph,
  sortPeers,
} from './connections.ts'
import { mergeConnections } from './merge.ts'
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
  /** "shop/web → db/postgres" */
  text: string
  /** "TCP 5432"; empty if none are certain. */
  ports: string
  /** Why the row deserves a look. Rows with the same note are next to each other. */
  note?: string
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
  const namePeers = createPeerNamer(graph.workloads)
  const openDestinations = findOpenDestinations(graph)
  // A destination that is open to everyone gets one row, which replaces the rows of its individual sources.
  const impliedConnections = new Set(openDestinations.flatMap(destination => destination.implied))
  const isListed = (connection: PeerConnection) =>
    (isAllowedConnection(connection) || connection.verdict.certain !== undefined) && !impliedConnections.has(connection)
  const listedConnections = graph.connections.filter(isListed)
  const crossNamespaceConnections = listedConnections.filter(
    connection => isBetweenWorkloads(connection) && !isInsideNamespace(connection),
  )
  const incomingConnections = listedConnections.filter(({ from }) => from.type !== 'workloads')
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
    { title: 'Between namespaces', rows: listAllowedRows(crossNamespaceConnections, namePeers) },
    { title: 'Inside a namespace', rows: listInsideRows(graph, isListed, namePeers) },
    { title: 'Incoming from other pods and addresses', rows: listOutsideRows(incomingConnections, namePeers) },
    { title: 'Outgoing to other pods and addresses', rows: listOutsideRows(outgoingConnections, namePeers) },
  ]
  return {
    sections: sections.filter(({ rows }) => rows.length > 0),
    uncertain: summarizeUncertain(graph, oneSidedConnections.filter(hasGuessedLabels), namePeers),
    denied: describeDenied(reach, graph),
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
      note: `${row.note} Further labels of these pods can change that.`,
    }),
  )
  const rows = [...guessedRows, ...listUndecidedRows(graph, namePeers), ...listHostNetworkRows(graph, namePeers)]
  const count = rows.flatMap(({ connections }) => connections).length
  if (count === 0) return undefined
  return {
    title: `${formatQuantity(count, 'connection')} may be allowed, depending on facts that these files do not show`,
    rows,
  }
}

function describeDenied({ leftOut, scope }: Reach, { connections }: PeerGraph): string {
  if (!connections.some(({ verdict }) => verdict.allowed === 'none')) return 'No connection is denied on all ports.'
  if (leftOut > 0) return 'All other connections of the listed workloads are denied.'
  return scope === '' ? 'Everything else is denied.' : `All other connections of ${scope} are denied.`
}

const isInsideNamespace = (connection: PeerConnection): boolean =>
  isBetweenWorkloads(connection) && connection.from.namespace === connection.to.namespace

const formatCertainPorts = memoizeByObject((verdict: ReachVerdict) =>
  verdict.allowed === 'depends' && !verdict.certain ? '' : formatAllowedPorts(verdict),
)

const portsOf = (connection: PeerConnection | undefined): string =>
  connection ? formatCertainPorts(connection.verdict) : ''

const listSources = (connections: readonly PeerConnection[]): Peer[] => sortPeers(connections.map(({ from }) => from))

const listDestinations = (connections: readonly PeerConnection[]): Peer[] => sortPeers(connections.map(({ to }) => to))

function describeEnds(connections: readonly PeerConnection[], namePeers: NamePeers): string {
  const sources = namePeers(listSources(connections))
  const isToItself = connections.every(({ from, to }) => from === to && from.members.length === 1)
  const destinations = isToItself ? 'its own pods' : namePeers(listDestinations(connections))
  return `${sources} → ${destinations}`
}

function listAllowedRows(allowed: readonly PeerConnection[], namePeers: NamePeers): OverviewRow[] {
  return mergeConnections(allowed, portsOf).map(connections => ({
    type: 'allowed',
    text: describeEnds(connections, namePeers),
    ports: portsOf(connections[0]),
    connections,
  }))
}

/**
 * Builds the rows for unknown pods, then for addresses. They get separate rows, so that a truncated list of names
 * cannot hide either kind.
 */
function listOutsideRows(outside: readonly PeerConnection[], namePeers: NamePeers): OverviewRow[] {
  const groups = groupBy(outside, ({ from, to }) => `${from.type} ${to.type}`)
  return [...groups.values()].flatMap(connections => listAllowedRows(connections, namePeers))
}

/**
 * Builds the rows for connections within a namespace. Namespaces whose workloads all reach each other on the same ports
 * share one row.
 */
function listInsideRows(
  { connections }: PeerGraph,
  isListed: (connection: PeerConnection) => boolean,
  namePeers: NamePeers,
): OverviewRow[] {
  const pairsByNamespace = groupBy(connections.filter(isInsideNamespace), ({ from }) => from.namespace)
  const namespaces = [...pairsByNamespace.values()].filter(pairs => pairs.some(isListed))
  const flatByPorts = groupBy(namespaces.filter(isFlatNamespace), pairs => portsOf(pairs[0]))
  return [
    ...Array.from(flatByPorts, ([ports, flatNamespaces]) => toFlatRow(flatNamespaces, ports)),
    ...namespaces
      .filter(pairs => !isFlatNamespace(pairs))
      .flatMap(pairs => listAllowedRows(pairs.filter(isListed), namePeers)),
  ]
}

const isFlatNamespace = (pairs: readonly PeerConnection[]): boolean =>
  pairs.every(
    pair =>
      Boolean(pair.from.namespace) &&
      pair.from.inScope &&
      isAllowedConnection(pair) &&
      portsOf(pair) === portsOf(pairs[0]),
  )

function toFlatRow(namespaces: readonly PeerConnection[][], ports: string): OverviewRow {
  const names = namespaces.map(pairs => pairs[0]?.from.namespace ?? '')
  const place = `${names.length > 1 ? 'in each of ' : ''}${listFirstTexts(names, PHRASES_LIMIT)}`
  return { type: 'allowed', text: `${place}: all workloads reach each other`, ports, connections: namespaces.flat() }
}

/** Builds the rows for connections that one end's policy allows, but the other end's policy denies. */
function listOneSidedRows(oneSidedConnections: readonly PeerConnection[], namePeers: NamePeers): OverviewRow[] {
  return [...groupBy(oneSidedConnections, describeOneSided)].flatMap(([note, connectionsWithNote]) =>
    mergeConnections(connectionsWithNote, () => note).map(connections => ({
      type: 'one-sided',
      text: describeEnds(connections, namePeers),
      ports: '',
      note,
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
  return [...groupBy(undecidedConnections, describeDependencies)].flatMap(([note, connectionsWithNote]) =>
    mergeConnections(connectionsWithNote, portsOf).map(connections => ({
      type: 'depends',
      text: describeEnds(connections, namePeers),
      ports: portsOf(connections[0]),
      note,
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
  return [{ type: 'depends', text, ports: '', note: 'With hostNetwork, the network plugin decides.', connections }]
}

const usesHostNetwork = ({ members }: Peer): boolean =>
  members.some(member => 'hostNetwork' in member && member.hostNetwork)

/** Builds the rows for widely reachable destinations. Destinations with the same sources and ports share a row. */
function listOpenRows(destinations: readonly OpenDestination[], namePeers: NamePeers): OverviewRow[] {
  const groups = groupBy(destinations, ({ audience, example }) => `${audience} ${portsOf(example)}`)
  return Array.from(groups.values(), similarDestinations => {
    const connections = similarDestinations.map(({ example }) => example)
    return {
      type: 'open',
      text: `${similarDestinations[0]?.audience} → ${namePeers(listDestinations(connections))}`,
      ports: portsOf(connections[0]),
      note: 'Open to any source that has no egress policy.',
      connections,
    }
  })
}

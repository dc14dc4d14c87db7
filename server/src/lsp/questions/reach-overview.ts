import type { Reach } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { formatQuantity, listFirstNames } from '../../base/wording.ts'
import { listElsewhere } from '../../output/connections/elsewhere.ts'
import { type PeerConnection, sortPeers } from '../../output/connections/overview/connections.ts'
import { listPeerTitles } from '../../output/connections/overview/names.ts'
import { buildOverview, OVERVIEW_SIGNS, type OverviewRow } from '../../output/connections/overview/overview.ts'
import { formatReachTitle, reachOverviewNotes, splitPageNotes } from '../../output/connections/picture/notes.ts'
import { ASK_FOR_FOCUS, verdictReasonParts } from '../../output/connections/words.ts'
import type { ReachOverview, ReachOverviewRow, ReachPair } from '../protocol.ts'
import { formatPairRequest } from './reach-requests.ts'

/** Builds the same connection overview as the command line, and adds an explain request to each pair. */
export function toReachOverview(reach: Reach): ReachOverview {
  const { sections: certainSections, uncertain, denied: deniedSummary } = buildOverview(reach)
  const sections = uncertain ? [...certainSections, { ...uncertain, isFolded: true as const }] : certainSections
  const omittedRowCount = sections.reduce((sum, { rows }) => sum + Math.max(rows.length - DISPLAY_LIMITS.entries, 0), 0)
  const elsewhere = listElsewhere(reach, DISPLAY_LIMITS.entries, ASK_FOR_FOCUS)
  return {
    title: formatReachTitle(reach),
    sections: sections.map(({ rows, ...section }) => ({
      ...section,
      rows: rows.slice(0, DISPLAY_LIMITS.entries).map(row => toRow(reach, row)),
    })),
    ...(elsewhere.sections.length > 0 && { elsewhere: elsewhere.sections }),
    denied: omittedRowCount > 0 ? describeMissingRows(omittedRowCount) : deniedSummary,
    ...splitPageNotes(reach, [...elsewhere.notes, ...reachOverviewNotes(reach)]),
  }
}

const describeMissingRows = (count: number): string =>
  `This list leaves out ${formatQuantity(count, 'row')}. Focus on a namespace or a workload to see the rest.`

/**
 * Converts a row of the connection overview for the client, with a limited number of example source-destination pairs.
 */
function toRow(reach: Reach, { connections, ...row }: OverviewRow): ReachOverviewRow {
  // A workload and its own pods are a poor example for a row.
  const orderedConnections = [
    ...connections.filter(({ from, to }) => from !== to),
    ...connections.filter(({ from, to }) => from === to),
  ]
  const pairs = orderedConnections.slice(0, DISPLAY_LIMITS.rows).map(connection => toPair(reach, connection))
  return {
    ...row,
    sign: OVERVIEW_SIGNS[row.type],
    names: listPeerTitles(sortPeers(connections.flatMap(({ from, to }) => [from, to]))),
    pairs,
    morePairs: connections.length - pairs.length,
  }
}

function toPair(reach: Reach, connection: PeerConnection): ReachPair {
  const { from, to } = connection
  const text = [from, to].map(peer => listFirstNames(listPeerTitles([peer]))).join(' → ')
  const request = formatPairRequest(from.members, to.members)
  if (request) return { text, request }
  return { text, ...findDecidingPlace(reach, connection) }
}

/**
 * Finds the first rule or policy that the reason names. If it names none, the place is the workload that no policy
 * selects.
 */
function findDecidingPlace(reach: Reach, { from, to, verdict }: PeerConnection): Pick<ReachPair, 'place'> {
  const rulesAndPolicies = verdictReasonParts(reach, verdict).flatMap(
    ({ rule = -1, policy = -1 }) => reach.rules[rule] ?? reach.policies[policy] ?? [],
  )
  const [deciding] = [...rulesAndPolicies, ...[...from.members, ...to.members].filter(end => 'uri' in end)]
  return deciding ? { place: { uri: deciding.uri, range: deciding.range } } : {}
}

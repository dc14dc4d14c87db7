import type { PeerConnection } from './connections.ts'

/**
 * Splits connections into few groups, in each of which every source connects to every destination. Only connections with
 * the same label share a group.
 */
export function mergeConnections(
  connections: readonly PeerConnection[],
  labelOf: (connection: PeerConnection) => string,
): PeerConnection[][] {
  const groups = [...Map.groupBy(connections, labelOf).values()].flatMap(alike => {
    const bySource = mergeEqualEnds(alike, 'from')
    const byDestination = mergeEqualEnds(alike, 'to')
    return byDestination.length < bySource.length ? byDestination : bySource
  })
  return groups.sort(([a], [b]) => (a && b ? a.from.id - b.from.id || a.to.id - b.to.id : 0))
}

/**
 * Groups connections whose peers at `end` have the same set of peers and labels. For `end` = 'from', web → db and
 * api → db form one group if neither source has another destination.
 */
export function mergeEqualEnds(
  connections: readonly PeerConnection[],
  end: 'from' | 'to',
  labelOf: (connection: PeerConnection) => string = () => '',
): PeerConnection[][] {
  const otherEnd = end === 'from' ? 'to' : 'from'
  const listsByPeer = Map.groupBy(connections, connection => connection[end]).values()
  const listsByOtherEnds = Map.groupBy(listsByPeer, list =>
    list
      .map(connection => `${connection[otherEnd].id} ${labelOf(connection)}`)
      .sort()
      .join(),
  )
  return Array.from(listsByOtherEnds.values(), lists => lists.flat())
}

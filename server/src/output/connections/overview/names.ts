import { groupBy } from '../../../base/group-by.ts'
import { formatQuantity, listFirstTexts, PHRASES_LIMIT } from '../../../base/wording.ts'
import type { Peer } from './connections.ts'

/** Names peers in a few words. */
export type NamePeers = (peers: readonly Peer[]) => string

/**
 * Returns a function that names a list of peers briefly, by collapsing whole namespaces: "shop/web, db/*", "12
 * namespaces", or "shop/web, shop/cart, db/* and 5 more".
 */
export function createPeerNamer(workloads: readonly Peer[]): NamePeers {
  const peersByNamespace = groupBy(workloads, ({ namespace }) => namespace)
  return peers => {
    const groups = Array.from(
      groupBy(peers, ({ namespace }) => namespace),
      ([namespace, members]) => ({
        namespace,
        titles: listPeerTitles(members),
        isWhole: Boolean(namespace) && members.length === peersByNamespace.get(namespace)?.length,
      }),
    )
    if (groups.length > PHRASES_LIMIT.most && groups.every(({ isWhole }) => isWhole))
      return formatQuantity(groups.length, 'namespace')
    const names = groups.flatMap(({ namespace, titles, isWhole }) =>
      isWhole && titles.length > 2 ? `${namespace}/*` : titles,
    )
    return listFirstTexts(names, PHRASES_LIMIT)
  }
}

export const listPeerTitles = (peers: readonly Peer[]): string[] => [
  ...new Set(peers.flatMap(({ members }) => members.map(({ title }) => title))),
]

import type { Reach } from '../../../api/reach.ts'
import { listFirstTexts, PHRASES_LIMIT } from '../../../base/wording.ts'
import { formatPeerNames, formatWholeNamespace, groupWorkloadsByNamespace, nameWorkloads } from '../names.ts'
import type { Peer } from './connections.ts'

/** Names peers in a few words. Their namespace is omitted if they share it with all peers in their heading. */
export type NamePeers = (peers: readonly Peer[], headingPeers?: readonly Peer[]) => string

export function createPeerNamer(reach: Reach): NamePeers {
  return (peers, headingPeers) => {
    const workloads = peers.flatMap(({ members }) => members).filter(member => 'uri' in member)
    const otherNames = listPeerTitles(peers.filter(({ type }) => type !== 'workloads')).map(text => ({ text }))
    const namespaces = [...new Set(peers.map(({ namespace }) => namespace ?? ''))]
    if (namespaces.length > PHRASES_LIMIT.most && areWholeNamespaces(reach, namespaces, workloads.length))
      return formatWholeNamespace(listFirstTexts(namespaces, { ...PHRASES_LIMIT, noun: 'namespace' }))
    const names = [...nameWorkloads(reach, workloads), ...otherNames]
    const isLocal = namespaces.length === 1 && headingPeers?.every(({ namespace }) => namespace === namespaces[0])
    return formatPeerNames(isLocal ? names.map(({ text }) => ({ text })) : names, PHRASES_LIMIT)
  }
}

const areWholeNamespaces = (reach: Reach, namespaces: readonly string[], workloadCount: number): boolean =>
  !namespaces.includes('') &&
  namespaces.flatMap(namespace => groupWorkloadsByNamespace(reach).get(namespace) ?? []).length === workloadCount

export const listPeerTitles = (peers: readonly Peer[]): string[] => [
  ...new Set(peers.flatMap(({ members }) => members.map(({ title }) => title))),
]

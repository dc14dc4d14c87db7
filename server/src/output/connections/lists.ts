import type { Reach, ReachAddresses, ReachEnd, ReachVerdict, ReachWorkload } from '../../api/reach.ts'
import { memoize } from '../../base/memoize.ts'
import { nameWorkloads, type PeerName } from './names.ts'
import { formatAllowedPorts, type ReasonPart, verdictReasonParts } from './words.ts'

/** One row of a connection list: the peers that have the same ports for the same reason. */
export interface EndpointGroup {
  names: PeerName[]
  allowed: ReachVerdict['allowed']
  /** "TCP 5432", "every port". */
  ports: string
  /** "ingress rule 1 of db/from-shop" */
  reason: string
  parts: ReasonPart[]
  /** The ends and addresses that `names` stand for. */
  peers: (ReachEnd | ReachAddresses)[]
}

type VerdictWords = Omit<EndpointGroup, 'names' | 'peers'>

/** One workload, or several that all policies treat alike, with their connections in both directions. */
export interface WorkloadConnections {
  members: ReachWorkload[]
  reaches: EndpointGroup[]
  isReachedBy: EndpointGroup[]
}

/** The connections of each workload in the scope; equivalent workloads share a list. Lists are built on first use. */
export function createConnectionLists(reach: Reach): {
  groups: number[][]
  listsFor(group: number[]): WorkloadConnections
} {
  const getVerdictFormatter = memoize((direction: 'from' | 'to') =>
    memoize((verdictIndex: number) => endpointGroup(reach, verdictIndex, direction)),
  )
  return {
    groups: groupsInScope(reach),
    listsFor: workloadIndexes => ({
      members: workloadIndexes.flatMap(i => reachWorkloadAt(reach, i) ?? []),
      reaches: buildRows(reach, workloadIndexes, 'to', getVerdictFormatter('to')),
      isReachedBy: buildRows(reach, workloadIndexes, 'from', getVerdictFormatter('from')),
    }),
  }
}

/** Returns the indexes of the in-scope ends, grouped where all policies treat them alike. */
function groupsInScope({ ends, inScope }: Reach): number[][] {
  return [...Map.groupBy(ends.keys().take(inScope), i => ends[i]?.group).values()]
}

function reachWorkloadAt({ ends }: Reach, i: number): ReachWorkload | undefined {
  const end = ends[i]
  return end?.type === 'workload' ? end : undefined
}

/** Checks whether an end can have several pods, which is true for everything except a bare Pod. */
const canHaveSeveralPods = (reach: Reach, i: number): boolean => reachWorkloadAt(reach, i)?.kind !== 'Pod'

/**
 * Lists the outgoing ('to') or incoming ('from') connections of equivalent workloads, which the first one represents.
 * Peers with the same ports and reason share a row. Allowed rows come first, then undecided rows, then denied rows.
 */
function buildRows(
  reach: Reach,
  workloadIndexes: readonly number[],
  direction: 'from' | 'to',
  describeVerdict: (verdict: number) => VerdictWords,
): EndpointGroup[] {
  const [firstMember = 0] = workloadIndexes
  const rowsByKey = new Map<string, { words: VerdictWords; addresses: ReachAddresses[]; ends: number[] }>()
  const rowForVerdict = memoize((verdictIndex: number) => {
    const words = describeVerdict(verdictIndex)
    const key = `${words.ports}\n${words.reason}`
    const row = rowsByKey.get(key) ?? { words, ends: [], addresses: [] }
    rowsByKey.set(key, row)
    return row
  })
  for (const peerIndex of reach.ends.keys()) {
    const verdict = direction === 'to' ? reach.matrix[firstMember]?.[peerIndex] : reach.matrix[peerIndex]?.[firstMember]
    if (verdict !== undefined && (peerIndex !== firstMember || canHaveSeveralPods(reach, firstMember)))
      rowForVerdict(verdict).ends.push(peerIndex)
  }
  for (const addresses of reachWorkloadAt(reach, firstMember)?.outside[direction] ?? [])
    rowForVerdict(addresses.verdict).addresses.push(addresses)
  return Array.from(rowsByKey.values(), ({ ends, addresses, words: { allowed, ports, reason, parts } }) => ({
    allowed,
    ports,
    reason,
    parts,
    names: [...nameEnds(reach, ends, workloadIndexes), ...addresses.map(({ title }) => ({ text: title }))],
    peers: [...ends.flatMap(i => reach.ends[i] ?? []), ...addresses],
  })).sort((a, b) => ORDER.indexOf(a.allowed) - ORDER.indexOf(b.allowed))
}

function endpointGroup(reach: Reach, number: number, direction: 'from' | 'to'): VerdictWords {
  const verdict = reach.verdicts[number]
  if (!verdict) return { allowed: 'none', ports: '', reason: '', parts: [] }
  const parts = verdictReasonParts(reach, verdict, direction === 'to' ? 'egress' : 'ingress')
  const reason = parts.map(({ text }) => text).join('')
  return { allowed: verdict.allowed, ports: formatAllowedPorts(verdict), reason, parts }
}

const ORDER: readonly ReachVerdict['allowed'][] = ['all', 'some', 'depends', 'none']

/** Names the peers of a group of workloads. Both are given as indexes into `reach.ends`. */
function nameEnds(reach: Reach, peerIndexes: readonly number[], workloadIndexes: readonly number[]): PeerName[] {
  const [firstMember = 0] = workloadIndexes
  const isSelfKnown = workloadIndexes.length === 1 || !canHaveSeveralPods(reach, firstMember)
  const peers = peerIndexes.flatMap(i => reach.ends[i] ?? [])
  const workloads = peers.filter(end => end.type === 'workload')
  return [
    ...nameWorkloads(reach, workloads, isSelfKnown ? reachWorkloadAt(reach, firstMember) : undefined),
    ...peers.filter(({ type }) => type === 'others').map(({ title }) => ({ text: title })),
  ]
}

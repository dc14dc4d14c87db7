import type { Reach, ReachVerdict, ReachWorkload } from '../../api/reach.ts'
import { memoize } from '../../base/memoize.ts'
import { formatAllowedPorts, type ReasonPart, verdictReasonParts } from './words.ts'

/** One row of a connection list: the peers that have the same ports for the same reason. */
export interface EndpointGroup {
  titles: string[]
  allowed: ReachVerdict['allowed']
  /** "TCP 5432", "every port". */
  ports: string
  /** "ingress rule 1 of db/from-shop" */
  reason: string
  parts: ReasonPart[]
}

type VerdictWords = Omit<EndpointGroup, 'titles'>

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
  const namespaceSizes = sizesOf(reach)
  const getVerdictFormatter = memoize((direction: 'from' | 'to') =>
    memoize((verdictIndex: number) => endpointGroup(reach, verdictIndex, direction)),
  )
  return {
    groups: groupsInScope(reach),
    listsFor: workloadIndexes => ({
      members: workloadIndexes.flatMap(i => reachWorkloadAt(reach, i) ?? []),
      reaches: buildRows(reach, workloadIndexes, 'to', namespaceSizes, getVerdictFormatter('to')),
      isReachedBy: buildRows(reach, workloadIndexes, 'from', namespaceSizes, getVerdictFormatter('from')),
    }),
  }
}

/** Returns the indexes of the in-scope ends, grouped where all policies treat them alike. */
function groupsInScope({ ends, inScope }: Reach): number[][] {
  const groups = new Map<number, number[]>()
  for (const [i, { group }] of ends.slice(0, inScope).entries()) {
    const members = groups.get(group)
    if (members) members.push(i)
    else groups.set(group, [i])
  }
  return [...groups.values()]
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
  namespaceSizes: Sizes,
  describeVerdict: (verdict: number) => VerdictWords,
): EndpointGroup[] {
  const [firstMember = 0] = workloadIndexes
  const rowsByKey = new Map<string, { words: VerdictWords; titles: string[]; ends: number[] }>()
  const rowForVerdict = memoize((verdictIndex: number) => {
    const words = describeVerdict(verdictIndex)
    const key = `${words.ports}\n${words.reason}`
    const row = rowsByKey.get(key) ?? { words, ends: [], titles: [] }
    rowsByKey.set(key, row)
    return row
  })
  for (const peerIndex of reach.ends.keys()) {
    const verdict = direction === 'to' ? reach.matrix[firstMember]?.[peerIndex] : reach.matrix[peerIndex]?.[firstMember]
    if (verdict !== undefined && (peerIndex !== firstMember || canHaveSeveralPods(reach, firstMember)))
      rowForVerdict(verdict).ends.push(peerIndex)
  }
  for (const { title, verdict } of reachWorkloadAt(reach, firstMember)?.outside[direction] ?? [])
    rowForVerdict(verdict).titles.push(title)
  return Array.from(rowsByKey.values(), ({ ends, titles, words: { allowed, ports, reason, parts } }) => ({
    allowed,
    ports,
    reason,
    parts,
    titles: [...titlesOf(reach, ends, workloadIndexes, namespaceSizes), ...titles],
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

/**
 * Returns display names for the peers of a group of workloads. Both are given as indexes into `reach.ends`. A complete
 * namespace with more than two workloads collapses to "everything in db".
 */
function titlesOf(
  reach: Reach,
  peerIndexes: Iterable<number>,
  workloadIndexes: readonly number[],
  namespaceSizes: Sizes,
): string[] {
  const [firstMember = 0, ...otherMembers] = workloadIndexes
  const titlesByNamespace = new Map<string, string[]>()
  const otherPodTitles: string[] = []
  for (const i of peerIndexes) {
    const end = reach.ends[i]
    if (end?.type === 'others') otherPodTitles.push(end.title)
    if (end?.type !== 'workload') continue
    const titles = titlesByNamespace.get(end.namespace) ?? []
    if (titles.length === 0) titlesByNamespace.set(end.namespace, titles)
    titles.push(i === firstMember && otherMembers.length === 0 ? 'its own pods' : end.title)
  }
  // A single pod is never its own peer, so its namespace is complete without it.
  const singlePodNamespace = canHaveSeveralPods(reach, firstMember)
    ? undefined
    : reachWorkloadAt(reach, firstMember)?.namespace
  const workloadTitles = Array.from(titlesByNamespace, ([namespace, titles]) => {
    const workloadCount = (namespaceSizes.get(namespace) ?? 0) - (namespace === singlePodNamespace ? 1 : 0)
    return titles.length === workloadCount && workloadCount > 2 && namespace !== ''
      ? [`everything in ${namespace}`]
      : titles
  })
  return [...workloadTitles.flat(), ...otherPodTitles]
}

/** How many workloads each namespace has. */
type Sizes = ReadonlyMap<string, number>

function sizesOf({ ends }: Reach): Sizes {
  const sizes = new Map<string, number>()
  for (const end of ends) if (end.type === 'workload') sizes.set(end.namespace, (sizes.get(end.namespace) ?? 0) + 1)
  return sizes
}

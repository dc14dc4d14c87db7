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
  const wordsFor = memoize((direction: 'from' | 'to') =>
    memoize((verdict: number) => endpointGroup(reach, verdict, direction)),
  )
  return {
    groups: groupsInScope(reach),
    listsFor: numbers => ({
      members: numbers.flatMap(i => reachWorkloadAt(reach, i) ?? []),
      reaches: buildRows(reach, numbers, 'to', namespaceSizes, wordsFor('to')),
      isReachedBy: buildRows(reach, numbers, 'from', namespaceSizes, wordsFor('from')),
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

export function reachWorkloadAt({ ends }: Reach, i: number): ReachWorkload | undefined {
  const end = ends[i]
  return end?.type === 'workload' ? end : undefined
}

/** Checks whether an end can have several pods, which is true for everything except a bare Pod. */
const canHaveSeveralPods = (reach: Reach, i: number): boolean => reachWorkloadAt(reach, i)?.kind !== 'Pod'

/**
 * Builds the rows for one direction of a workload group, merging peers with the same ports and reason. Allowed rows
 * come first, then undecided rows, then denied rows.
 */
function buildRows(
  reach: Reach,
  members: readonly number[],
  direction: 'from' | 'to',
  namespaceSizes: Sizes,
  wordsOf: (verdict: number) => VerdictWords,
): EndpointGroup[] {
  const [firstMember = 0] = members
  const lists = new Map<string, { words: VerdictWords; titles: string[]; ends: number[] }>()
  const listOf = memoize((number: number) => {
    const words = wordsOf(number)
    const key = `${words.ports}\n${words.reason}`
    const list = lists.get(key) ?? { words, ends: [], titles: [] }
    lists.set(key, list)
    return list
  })
  for (const j of reach.ends.keys()) {
    const verdict = direction === 'to' ? reach.matrix[firstMember]?.[j] : reach.matrix[j]?.[firstMember]
    if (verdict !== undefined && (j !== firstMember || canHaveSeveralPods(reach, firstMember)))
      listOf(verdict).ends.push(j)
  }
  for (const { title, verdict } of reachWorkloadAt(reach, firstMember)?.outside[direction] ?? [])
    listOf(verdict).titles.push(title)
  return Array.from(lists.values(), ({ ends, titles, words: { allowed, ports, reason, parts } }) => ({
    allowed,
    ports,
    reason,
    parts,
    titles: [...titlesOf(reach, ends, members, namespaceSizes), ...titles],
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
 * Returns display names for the ends in `wanted`. A complete namespace with more than two workloads collapses to
 * "everything in db".
 */
function titlesOf(reach: Reach, wanted: Iterable<number>, members: readonly number[], namespaceSizes: Sizes): string[] {
  const [firstMember = 0, ...alike] = members
  const titlesByNamespace = new Map<string, string[]>()
  const others: string[] = []
  for (const i of wanted) {
    const end = reach.ends[i]
    if (end?.type === 'others') others.push(end.title)
    if (end?.type !== 'workload') continue
    const titles = titlesByNamespace.get(end.namespace) ?? []
    if (titles.length === 0) titlesByNamespace.set(end.namespace, titles)
    titles.push(i === firstMember && alike.length === 0 ? 'its own pods' : end.title)
  }
  const itself = canHaveSeveralPods(reach, firstMember) ? undefined : reachWorkloadAt(reach, firstMember)?.namespace
  const named = Array.from(titlesByNamespace, ([namespace, titles]) => {
    const workloadCount = (namespaceSizes.get(namespace) ?? 0) - (namespace === itself ? 1 : 0)
    return titles.length === workloadCount && workloadCount > 2 && namespace !== ''
      ? [`everything in ${namespace}`]
      : titles
  })
  return [...named.flat(), ...others]
}

/** How many workloads each namespace has. */
type Sizes = ReadonlyMap<string, number>

function sizesOf({ ends }: Reach): Sizes {
  const sizes = new Map<string, number>()
  for (const end of ends) if (end.type === 'workload') sizes.set(end.namespace, (sizes.get(end.namespace) ?? 0) + 1)
  return sizes
}

import type { Reach, ReachAddresses, ReachEnd } from '../../api/reach.ts'
import { memoize } from '../../base/memoize.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { parseIp } from '../../kubernetes/ip.ts'
import {
  abbreviatePorts,
  type CellConnection,
  type CellEnd,
  describeConnections,
  findConnections,
} from '../../output/connections/matrix/cells.ts'
import { ADDRESSES, chooseHeadings, type Heading } from '../../output/connections/matrix/headings.ts'
import { formatReachTitle, reachListNotes } from '../../output/connections/picture/notes.ts'
import { allowedPortsInWords, verdictReasonParts } from '../../output/connections/words.ts'
import { parseConnectionEnd } from '../../request/connection.ts'
import type { ReachCell, ReachHeading, ReachMatrix } from '../protocol.ts'

/**
 * Builds a table with a row for each source and a column for each destination. Each cell has the request that explains
 * it.
 */
export function* buildReachMatrix(reach: Reach): Task<ReachMatrix> {
  const { sources, destinations, leftOut } = chooseHeadings(reach)
  const nameEnd = memoize(nameInRequest)
  const cells = yield* flatMapTask(sources, source => [
    destinations.map(destination => toCell(reach, findConnections(reach, source, destination), nameEnd)),
  ])
  return {
    title: formatReachTitle(reach),
    sources: sources.map(source => toHeading(reach, source)),
    destinations: destinations.map(destination => toHeading(reach, destination)),
    cells,
    notes: reachListNotes({ ...reach, leftOut }),
  }
}

function toHeading({ ends }: Reach, heading: Heading): ReachHeading {
  if (heading === ADDRESSES) return { members: [{ name: ADDRESSES }] }
  const members = heading.ends.flatMap(index => ends[index] ?? []).map(toMember)
  return heading.workload ? { namespace: heading.workload.namespace, members } : { members }
}

/** The heading already shows the namespace, so it is cut from "shop/web" or "shop/Deployment/web". */
function toMember(end: ReachEnd): ReachHeading['members'][number] {
  if (end.type === 'others') return { name: end.title }
  const prefix = end.namespace === '' ? '' : `${end.namespace}/`
  return { name: end.title.slice(prefix.length), workload: `${prefix}${end.kind}/${end.name}` }
}

/**
 * Summarizes the connections from one source to one destination by the first, which is the most open. Returns null if
 * there are none.
 */
function toCell(reach: Reach, connections: readonly CellConnection[], nameEnd: typeof nameInRequest): ReachCell | null {
  const [mostOpen] = connections
  if (!mostOpen) return null
  const [from, to] = [nameEnd(mostOpen.from), nameEnd(mostOpen.to)]
  const isPartial = new Set(connections.map(({ verdict }) => allowedPortsInWords(verdict))).size > 1
  return {
    allowed: mostOpen.verdict.allowed,
    ports: abbreviatePorts(connections),
    ...(isPartial && { isPartial }),
    description: describeConnections(reach, connections),
    // If a request cannot name both ends, the cell links to the deciding place in the files instead.
    ...(from && to ? { request: `${from} -> ${to}` } : findDecidingPlace(reach, mostOpen)),
  }
}

/**
 * Finds the first rule or policy that the reason names. If it names none, the place is the workload that no policy
 * selects.
 */
function findDecidingPlace(reach: Reach, { from, to, verdict }: CellConnection): Pick<ReachCell, 'place'> {
  const rulesAndPolicies = verdictReasonParts(reach, verdict).flatMap(
    ({ rule = -1, policy = -1 }) => reach.rules[rule] ?? reach.policies[policy] ?? [],
  )
  const [deciding] = [...rulesAndPolicies, ...[from, to].filter(end => 'uri' in end)]
  return deciding ? { place: { uri: deciding.uri, range: deciding.range } } : {}
}

/**
 * Maps components that every cluster has to their names in a request. A list of connections has no id for them, so the
 * keys have to match their titles there.
 */
const CLUSTER_ENDS: ReadonlyMap<string, string> = new Map([
  ['cluster DNS', 'kube-system/kube-dns'],
  ['kube-apiserver', 'kube-system/kube-apiserver'],
])

/**
 * Returns how a request names one end of a connection. Returns undefined for an end that a request cannot name, such as
 * the pods of a selector or "*.example.com".
 */
function nameInRequest(end: CellEnd): string | undefined {
  if ('uri' in end) return isValidEnd(end.title) ? end.title : undefined
  if ('ranges' in end && end.ranges.length > 0) return chooseAddress(end)
  // An end without addresses can be a host name of a Cilium policy. A dot in its title is taken as the sign of one.
  const isHostName = 'ranges' in end && end.title.includes('.') && isValidEnd(end.title)
  return isHostName ? end.title : CLUSTER_ENDS.get(end.title)
}

const isValidEnd = (text: string): boolean => !('problem' in parseConnectionEnd({ text, offset: 0, quoted: false }))

/** This address is reserved for documentation (RFC 5737), so it represents the internet and is not the address of a pod. */
const EXAMPLE_ADDRESS = '203.0.113.1'

function chooseAddress({ ranges }: ReachAddresses): string | undefined {
  const hasExample = ranges.some(range => containsAddress(range, EXAMPLE_ADDRESS))
  return hasExample ? EXAMPLE_ADDRESS : ranges[0]?.split('-')[0]
}

function containsAddress(range: string, text: string): boolean {
  const [first, last = first] = range.split('-').map(bound => parseIp(bound))
  const address = parseIp(text)
  if (!first || !last || first.family !== address?.family) return false
  return first.value <= address.value && address.value <= last.value
}

/**
 * Compares `reach` and `reach --workload` with the verdicts of `explain` for connections between the listed ends:
 *
 * - If `explain` is uncertain, the list has `dependsOn`, or its verdict is "depends" or is marked. A note is no doubt.
 * - If both are definite, they give the same verdict, with the same ports.
 */
import { BlockList } from 'node:net'
import { distinctBy } from '../../../server/src/base/distinct-by.ts'
import { memoize } from '../../../server/src/base/memoize.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { explainInput } from '../../../server/src/features/query/explain.ts'
import { listConnections } from '../../../server/src/features/query/reach.ts'
import type {
  Explanation,
  PortRange,
  Reach,
  ReachAddresses,
  ReachEnd,
  ReachVerdict,
  ReachWorkload,
} from '../../../server/src/index.ts'
import type { OpenFolder } from './open-folder.ts'
import { type Comparison, isMarked, isUncertain, quoteVerdict, toComparison } from './verdicts.ts'

type Answer = Extract<Explanation, { kind: 'network-policy' }>

interface Connection {
  /** It has no port, so that `explain` answers for all ports, and does not read one as the port of a Service. */
  readonly request: string
  readonly verdict: ReachVerdict
}

/** It stands for the internet. */
export const PUBLIC_ADDRESS = '203.0.113.7'

const WORKLOADS = 3
const CONNECTIONS_PER_LIST = 6

/** Whether a request can name the end by its title, which then has no placeholder. */
export const isNamedEnd = (end: ReachEnd): end is ReachWorkload =>
  end.type === 'workload' && end.name !== '' && /^[a-z\d.-]+(\/[A-Za-z]+)??(\/[a-z\d.-]+)?$/.test(end.title)

/** With its kind, the name cannot mean a Service. */
const formatPods = ({ namespace, kind, name }: ReachWorkload): string => [namespace || [], kind, name].flat().join('/')

export function compareConnections({ snapshot, options }: OpenFolder): Comparison {
  const explain = memoize((request: string) =>
    explainInput(request, snapshot, options).find(answer => answer.kind === 'network-policy'),
  )
  const judgeList = (command: string, list: Reach) =>
    sampleDefiniteConnections(list)
      .flatMap(splitUnderIstio)
      .flatMap(connection => {
        const answer = explain(connection.request)
        return answer ? [judge(command, connection, answer)] : []
      })
  const whole = runSync(listConnections(snapshot, options))
  const workloads = whole.ends.filter(isNamedEnd).slice(0, WORKLOADS)
  return toComparison([
    ...judgeList('reach', whole),
    ...workloads.flatMap(({ title: workload }) =>
      judgeList(`reach --workload ${workload}`, runSync(listConnections(snapshot, { ...options, workload }))),
    ),
  ])
}

/** Under Istio, a request without a protocol is about TCP, so each protocol is asked for by name. */
function splitUnderIstio(connection: Connection): Connection[] {
  const { request, verdict } = connection
  if (!verdict.ingress.isRestrictedByMesh) return [connection]
  return ['TCP', 'UDP', 'SCTP'].map(protocol => ({
    request: `${request} ${protocol}`,
    verdict: { ...verdict, ports: verdict.ports.filter(range => range.protocol === protocol) },
  }))
}

/** The sample has as many different verdicts as possible. */
function sampleDefiniteConnections(list: Reach): Connection[] {
  if (list.dependsOn.length > 0) return []
  const definite = readConnections(list).filter(({ verdict }) => verdict.allowed !== 'depends' && !isMarked(verdict))
  return [...new Set([...distinctBy(definite, ({ verdict }) => verdict), ...definite])].slice(0, CONNECTIONS_PER_LIST)
}

/** The connections between pods come before those with the internet. */
function readConnections({ ends, inScope, matrix, verdicts }: Reach): Connection[] {
  const connect = (from: string, to: string, index = -1) => {
    const verdict = verdicts[index]
    return verdict ? [{ request: `${from} -> ${to}`, verdict }] : []
  }
  const named = ends.flatMap((end, index) => (isNamedEnd(end) ? { ...end, index, pods: formatPods(end) } : []))
  const betweenPods = named.flatMap(from =>
    named.flatMap(to => (from === to ? [] : connect(from.pods, to.pods, matrix[from.index]?.[to.index]))),
  )
  const withInternet = named
    .filter(({ index }) => index < inScope)
    .flatMap(({ pods, outside }) => [
      ...connect(PUBLIC_ADDRESS, pods, findPublicVerdict(outside.from)),
      ...connect(pods, PUBLIC_ADDRESS, findPublicVerdict(outside.to)),
    ])
  return [...betweenPods, ...withInternet]
}

/** If a peer is listed by its name, the address may be that peer's, so no single entry speaks for it. */
const findPublicVerdict = (peers: readonly ReachAddresses[]): number | undefined =>
  peers.some(({ ranges }) => ranges.length === 0) ? undefined : peers.find(hasPublicAddress)?.verdict

function hasPublicAddress({ ranges }: ReachAddresses): boolean {
  const addresses = new BlockList()
  for (const [first = '', last = first] of ranges.filter(range => !range.includes(':')).map(range => range.split('-')))
    addresses.addRange(first, last)
  return addresses.check(PUBLIC_ADDRESS)
}

function judge(command: string, { request, verdict }: Connection, answer: Answer): string | undefined {
  const ports = formatPorts(verdict.ports)
  if (!isUncertain(answer) && ports === formatPorts(answer.outcome.ports ?? [])) return undefined
  const claim = verdict.allowed === 'all' ? 'every port' : ports || 'no port'
  return `whichrule ${command} allows ${claim} without a doubt, but ${quoteVerdict(request, answer)}`
}

/** Joins adjacent ranges, because a list splits them by the rules that allow them. */
function formatPorts(ranges: readonly PortRange[]): string {
  const joined: PortRange[] = []
  for (const range of ranges.toSorted((a, b) => a.protocol.localeCompare(b.protocol) || a.first - b.first)) {
    const previous = joined.at(-1)
    if (previous?.protocol === range.protocol && range.first <= previous.last + 1)
      previous.last = Math.max(previous.last, range.last)
    else joined.push({ ...range })
  }
  return joined
    .map(({ protocol, first, last }) => `${protocol} ${first === last ? first : `${first}-${last}`}`)
    .join(', ')
}

/**
 * Compares Whichrule's connections with the expected output of netpol-analyzer's tests. Such a table lists all allowed
 * connections between the workloads of one folder, in lines like "shop/web[Deployment] => shop/db[StatefulSet] : TCP 5432".
 */
import assert from 'node:assert/strict'
import { basename, dirname } from 'node:path'
import { distinctBy } from '../../server/src/base/distinct-by.ts'
import { memoize } from '../../server/src/base/memoize.ts'
import {
  type End,
  openWorkspace,
  type PortRange,
  type Reach,
  type ReachWorkload,
  type SourceText,
  type Workspace,
} from '../../server/src/index.ts'
import { parseIp } from '../../server/src/kubernetes/ip.ts'
import type { Difference } from '../cluster/differences.ts'
import { TABLE_OPTIONS } from '../unit/network-policy/connection-cases.ts'
import { allows, verdictOn } from '../unit/network-policy/reach/lookup.ts'
import { type Checkout, readFile } from './checkout.ts'
import { parseObjects } from './manifests.ts'

interface ConnectionResults {
  /** The number of pairs of a source and a destination. */
  readonly total: number
  readonly differences: readonly Difference[]
}

/** A workload or an IP address, which has a name in a table and is also an end of a request. */
interface Peer {
  readonly name: string
  readonly end: End
  /** Whichrule treats peers with the same group alike. */
  readonly group: number | string
  readonly hostNetwork?: boolean
}

interface Line {
  readonly from: string
  readonly to: string
  readonly ports: readonly PortRange[]
}

interface Pair {
  readonly from: Peer
  readonly to: Peer
  readonly ports: readonly PortRange[]
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'] as const
const LAST_PORT = 65535
const TABLE_SUFFIX = '_connlist_output.txt'
const EXTERNAL = '[External]'

/** Some tables have thousands of address ranges. */
const MAX_ADDRESSES = 40

/** Whichrule does not evaluate OpenShift's additional networks and KubeVirt's virtual machines. */
const UNSUPPORTED_KIND = /\bkind: *(\w*UserDefinedNetwork|NetworkAttachmentDefinition|VirtualMachine)\b/

/** Compares each table in the folder `tables` that is named after a folder of manifests in `tests`. */
export function compareConnections(checkout: Checkout, tables: string): ConnectionResults {
  const manifests = Map.groupBy(
    checkout.paths.filter(path => /^tests\/.*\.(ya?ml|json)$/.test(path)),
    path => path.split('/')[1],
  )
  const results = checkout.paths
    .filter(path => dirname(path) === tables && path.endsWith(TABLE_SUFFIX))
    .flatMap(path => {
      const name = basename(path, TABLE_SUFFIX)
      const files = (manifests.get(name) ?? []).map(uri => readFile(checkout, uri))
      if (files.length === 0 || files.some(({ text }) => UNSUPPORTED_KIND.test(text))) return []
      return compareTable(name, parseTable(readFile(checkout, path).text), files)
    })
  assert.ok(results.length > 0, `${tables} has no table of connections.`)
  return {
    total: results.reduce((sum, { total }) => sum + total, 0),
    differences: results.flatMap(({ differences }) => differences),
  }
}

/** Skips the lines of "{ingress-controller}", which netpol-analyzer derives from Ingresses and Routes. */
const parseTable = (text: string): Line[] =>
  [...text.matchAll(/^(\S+\]) => (\S+\]) : (.+)$/gm)].map(([, from = '', to = '', ports = '']) => ({
    from,
    to,
    ports: parsePorts(ports),
  }))

/** Parses "All Connections", or a list such as "TCP 80,8000-8080,UDP 53". */
function parsePorts(text: string): PortRange[] {
  if (text === 'All Connections') return PROTOCOLS.map(protocol => ({ protocol, first: 1, last: LAST_PORT }))
  return PROTOCOLS.flatMap(protocol => {
    const ranges = new RegExp(`${protocol} ([\\d,-]*\\d)`).exec(text)?.[1]?.split(',') ?? []
    return ranges.map(range => ({
      protocol,
      first: Number(range.split('-')[0]),
      last: Number(range.split('-').at(-1)),
    }))
  })
}

/** Compares all pairs with `reach`, and one pair for each two groups with `explain`. */
function compareTable(name: string, lines: readonly Line[], files: readonly SourceText[]): ConnectionResults {
  const workspace = openWorkspace(files, TABLE_OPTIONS)
  const reach = workspace.reach()
  const workloads = listWorkloads(reach, files)
  // For a pod with hostNetwork, Whichrule answers that it depends on the plugin. netpol-analyzer ignores that field.
  const pairs = listPairs(
    workloads.filter(({ hostNetwork }) => !hostNetwork),
    lines,
  )
  const differences = [
    ...findMissingWorkloads(workloads, lines),
    ...pairs.flatMap(pair => compareWithReach(pair, reach)),
    ...distinctBy(pairs, ({ from, to }) => `${from.group} ${to.group}`).flatMap(pair =>
      compareWithExplain(pair, workspace),
    ),
  ]
  return { total: pairs.length, differences: differences.map(one => ({ ...one, case: `${name}: ${one.case}` })) }
}

/** Lists the workloads under their names in a table, where a Pod has the name and the kind of its owner. */
function listWorkloads({ ends }: Reach, files: readonly SourceText[]): Peer[] {
  const owners = findOwners(files)
  const workloads = ends.filter((end): end is ReachWorkload => end.type === 'workload' && !end.podLabels)
  return workloads.map(({ namespace, kind, name, group, hostNetwork }) => {
    const owner = (kind === 'Pod' && owners.get(`${namespace}/${name}`)) || { kind, name }
    const end: Peer['end'] =
      kind === 'Pod'
        ? { type: 'pod', namespace, podName: name }
        : { type: 'workload', namespace, workload: { kind, name } }
    return { name: `${namespace}/${owner.name}[${owner.kind ?? kind}]`, end, group, hostNetwork }
  })
}

interface Metadata {
  readonly namespace?: string
  readonly name: string
  readonly ownerReferences?: readonly { kind?: string; name: string; controller?: boolean }[]
}

/** Maps "NAMESPACE/NAME" of each Pod to the workload that controls it. */
function findOwners(files: readonly SourceText[]) {
  const pods = files.flatMap(({ text }) => parseObjects(text)).filter(({ kind }) => kind === 'Pod')
  return new Map(
    pods.map(pod => {
      const { namespace = 'default', name, ownerReferences = [] } = pod.metadata as Metadata
      return [`${namespace}/${name}`, ownerReferences.find(({ controller, kind }) => controller && kind !== 'Node')]
    }),
  )
}

function findMissingWorkloads(workloads: readonly Peer[], lines: readonly Line[]): Difference[] {
  return listNames(lines)
    .filter(name => !name.endsWith(EXTERNAL) && !workloads.some(workload => workload.name === name))
    .map(name => ({ case: name, whichrule: 'not a workload', real: 'a workload' }))
}

const listNames = (lines: readonly Line[]): string[] => [...new Set(lines.flatMap(({ from, to }) => [from, to]))]

/** Pairs each workload with the other workloads and with addresses. A pair that the table does not list has no ports. */
function listPairs(workloads: readonly Peer[], lines: readonly Line[]): Pair[] {
  const addresses = listAddresses(lines)
  const findPeers = memoize((name: string) => [...workloads, ...addresses].filter(peer => isNamedBy(peer, name)))
  const listed = lines.flatMap(({ from, to, ports }) =>
    findPeers(from).flatMap(source =>
      findPeers(to).map(destination => [`${source.name} ${destination.name}`, ports] as const),
    ),
  )
  const portsByPair = new Map(listed)
  const createPair = (from: Peer, to: Peer): Pair => ({
    from,
    to,
    ports: portsByPair.get(`${from.name} ${to.name}`) ?? [],
  })
  return workloads.flatMap(workload => [
    ...workloads.filter(other => other.name !== workload.name).map(other => createPair(workload, other)),
    ...addresses.flatMap(address => [createPair(workload, address), createPair(address, workload)]),
  ])
}

/** Returns the first and the last address of a name such as "10.0.0.0-10.255.255.255[External]", and none for a workload. */
const parseRange = (name: string): string[] => (name.endsWith(EXTERNAL) ? name.replace(EXTERNAL, '').split('-') : [])

function isNamedBy(peer: Peer, name: string): boolean {
  const [address, first, last] = [peer.name, ...parseRange(name)].map(text => parseIp(text)?.value)
  if (address === undefined || first === undefined || last === undefined) return peer.name === name
  return first <= address && address <= last
}

/** Lists the addresses at the ends of the table's ranges. */
function listAddresses(lines: readonly Line[]): Peer[] {
  const addresses = [...new Set(['0.0.0.0', '255.255.255.255', ...listNames(lines).flatMap(parseRange)])]
  const step = Math.ceil(addresses.length / MAX_ADDRESSES)
  return addresses.filter((_, i) => i % step === 0).map(ip => ({ name: ip, end: { type: 'address', ip }, group: ip }))
}

/** Lists the lowest port, and the ports on both sides of each end of a range. */
function listProbes(ranges: readonly PortRange[]) {
  const edges = ranges.flatMap(({ first, last }) => [first - 1, first, last, last + 1])
  const ports = [...new Set([1, ...edges])].filter(port => port >= 1 && port <= LAST_PORT)
  return PROTOCOLS.flatMap(protocol => ports.map(port => ({ protocol, port })))
}

type Probe = ReturnType<typeof listProbes>[number]

function compareWithReach(pair: Pair, reach: Reach): Difference[] {
  const verdict = verdictOn(reach, { from: pair.from.end, to: pair.to.end })
  assert.ok(verdict, `The matrix lacks ${pair.from.name} -> ${pair.to.name}.`)
  return comparePorts('reach', pair, verdict.ports, probe => allows(verdict, probe))
}

function compareWithExplain(pair: Pair, { explain }: Workspace): Difference[] {
  return comparePorts('explain', pair, [], probe => {
    const [answer] = explain({ from: pair.from.end, to: pair.to.end, ...probe })
    return answer?.kind === 'network-policy' ? answer.outcome.allowed : undefined
  })
}

const hasPort = (ranges: readonly PortRange[], probe: Probe): boolean =>
  ranges.some(({ protocol, first, last }) => protocol === probe.protocol && first <= probe.port && probe.port <= last)

/** Returns the first port for which Whichrule's verdict differs from the table. */
function comparePorts(
  command: string,
  { from, to, ports }: Pair,
  ourPorts: readonly PortRange[],
  isAllowed: (probe: Probe) => boolean | 'depends' | undefined,
): Difference[] {
  const probe = listProbes([...ports, ...ourPorts]).find(one => isAllowed(one) !== hasPort(ports, one))
  if (!probe) return []
  const request = `${command} ${from.name} -> ${to.name} ${probe.protocol} ${probe.port}`
  return [{ case: request, whichrule: `allowed: ${isAllowed(probe)}`, real: `allowed: ${hasPort(ports, probe)}` }]
}

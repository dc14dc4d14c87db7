/**
 * Infers the endpoints of a connection error. An error such as "dial tcp 10.0.3.7:6379: i/o timeout" names no source,
 * and its address is often in no file. The candidates are the denied connections to Services with that port.
 */

import type { Connection, End, ParsedRequest } from '../../api/request.ts'
import { listFirstNames } from '../../base/wording.ts'
import { type Address, connectionToAddress, isLoopbackHost } from '../line/connection.ts'
import { type Rejected, requestProblem } from '../model/problem.ts'
import type { FileNetwork, FilePod, FileService } from '../model/request-files.ts'

export interface DialError {
  address: Address
  url: string | undefined
  /** DNS resolution failed, so the connection to check goes to the cluster DNS. */
  isLookup: boolean
}

interface Destination {
  /** As it is typed after the arrow: "shop/cache 6379". */
  title: string
  /** The host name that clients use for the destination. */
  host: string
  connectFrom(source: End): Connection | Rejected
}

/**
 * Infers the connections behind a dial error. Pods whose configuration mentions the host are assumed to be the sources.
 * Otherwise it searches for denied connections to the possible destinations, and asks the user unless there is exactly
 * one.
 */
export function findFailedConnections(error: DialError, network: FileNetwork, pods: readonly FilePod[]): ParsedRequest {
  const { address } = error
  const callers = isForApiServer(error) ? [] : pods.filter(pod => callsHost(pod, address.host))
  if (callers.length > 0)
    return connectionsToParsedRequest(callers.map(pod => writtenDestination(error).connectFrom(endOf(pod))))
  if (!error.isLookup && isLoopbackHost(address.host)) {
    const advice = `Check that a container of the pod listens on port ${address.port}, or configure the address of a Service`
    return requestProblem(
      0,
      `${address.host} is a loopback address of the pod itself, which no policy can block. ${advice}.`,
    )
  }
  const destinations = possibleDestinations(error, network.services)
  const candidates = destinations.map(destination => ({
    destination,
    cutOff: findBlockedPods(destination, pods, network),
  }))
  const [firstMatch, ...otherMatches] = candidates.flatMap(({ destination, cutOff }) =>
    cutOff.map(pod => ({ destination, pod })),
  )
  if (!firstMatch || otherMatches.length > 0) return requestProblem(0, formatSourceQuestion(candidates, network))
  const connection = firstMatch.destination.connectFrom(endOf(firstMatch.pod))
  const assumption = `the error is about ${titleOfPod(firstMatch.pod)} -> ${firstMatch.destination.title}, the only such connection that is denied`
  return 'problem' in connection ? connection : { requests: [{ ...connection, assumption, isPasted: true }] }
}

export const connectionsToParsedRequest = (connections: readonly (Connection | Rejected)[]): ParsedRequest =>
  connections.find(connection => 'problem' in connection) ?? {
    requests: connections.flatMap(connection => ('problem' in connection ? [] : connection)),
  }

const endOf = ({ namespace, name }: FilePod): End => ({ ...(namespace !== undefined && { namespace }), podName: name })

const titleOfPod = ({ namespace, name }: Pick<FilePod, 'namespace' | 'name'>): string =>
  namespace ? `${namespace}/${name}` : name

const isAddress = (host: string): boolean => /^[\d.]+$|^\[/.test(host)

/** Clusters take the addresses of pods and Services from the private ranges, and from those of RFC 6598 and RFC 5735. */
const PRIVATE_ADDRESS =
  /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01])|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])|198\.1[89])\.|^\[f[cd]/

/** The paths that clients of kube-apiserver ask for. */
const API_PATH = /^https:\/\/[^/]*\/(?:api(?:\/v1)?|apis|version|openapi)(?:[/?]|$)/

/**
 * Recognizes a call to kube-apiserver by its path and port. Errors show only an IP address, because pods get the
 * cluster IP of the Service "kubernetes" from their environment.
 */
const isForApiServer = ({ address, url = '' }: DialError): boolean =>
  isAddress(address.host) &&
  !isLoopbackHost(address.host) &&
  API_PATH.test(url) &&
  [443, 6443].includes(address.port ?? 0)

function writtenDestination({ address, isLookup }: DialError): Destination {
  const { host, port } = address
  if (!isLookup)
    return { title: `${host} ${port}`, host, connectFrom: source => connectionToAddress(address, source, 0) }
  const to = { namespace: 'kube-system', podName: 'kube-dns' }
  return { title: 'kube-system/kube-dns UDP 53', host, connectFrom: from => ({ from, to, protocol: 'UDP', port: 53 }) }
}

/**
 * Lists the destinations that the error's address may stand for. An unknown private address may be any Service with
 * that port.
 */
function possibleDestinations(error: DialError, services: readonly FileService[]): Destination[] {
  const { host, port = 0 } = error.address
  const destinationAt = (title: string, name: string, to: End): Destination => ({
    title: `${title} ${port}`,
    host: name,
    connectFrom: from => ({ from, to, protocol: 'TCP', port }),
  })
  const apiServer = destinationAt('kube-apiserver', 'kubernetes.default', { podName: 'kube-apiserver' })
  if (isForApiServer(error)) return [apiServer]
  const isUnknownPrivateIp =
    !error.isLookup && PRIVATE_ADDRESS.test(host) && !services.some(({ addresses }) => addresses.includes(host))
  const servicesWithPort = isUnknownPrivateIp ? services.filter(({ ports }) => ports.includes(port)) : []
  const serviceDestinations = servicesWithPort.map(service => {
    const { namespace, name } = service
    const to = { ...(namespace !== undefined && { namespace }), service: name }
    return destinationAt(titleOfPod(service), [name, namespace ?? []].flat().join('.'), to)
  })
  // The Service "kubernetes" always has the first address of the range for Services.
  if (isUnknownPrivateIp && port === 443 && /(?:\.1|:1\])$/.test(host)) return [apiServer]
  return serviceDestinations.length > 0 ? serviceDestinations : [writtenDestination(error)]
}

/**
 * Finds the pods that policies block from reaching the destination. Prefers pods whose configuration mentions its host
 * name.
 */
function findBlockedPods(destination: Destination, pods: readonly FilePod[], { isDenied }: FileNetwork): FilePod[] {
  const isCutOff = (pod: FilePod) => {
    const connection = destination.connectFrom(endOf(pod))
    return !('problem' in connection) && !isOwnService(pod, connection.to) && isDenied(connection)
  }
  const callers = pods.filter(pod => callsHost(pod, destination.host)).filter(isCutOff)
  return callers.length > 0 ? callers : pods.filter(isCutOff)
}

const isOwnService = (pod: FilePod, to: End): boolean =>
  'service' in to
    ? pod.services().includes(to.service) && pod.namespace === to.namespace
    : 'podName' in to && pod.services().includes(to.podName)

/** Formats the message that asks the user to name the source, with the blocked pods as suggestions. */
function formatSourceQuestion(
  candidates: readonly { destination: Destination; cutOff: readonly FilePod[] }[],
  { hasGaps }: FileNetwork,
): string {
  const blockedCandidates = candidates.filter(({ cutOff }) => cutOff.length > 0)
  const [first] = blockedCandidates
  const [pod] = first?.cutOff ?? []
  if (!first || !pod) {
    const titles = candidates.map(({ destination }) => destination.title)
    const unreadSourcesNote = hasGaps ? ' Some sources were not read, so their workloads are not known.' : ''
    return `The error does not name its source, and no workload in the files is cut off from ${listFirstNames(titles)}.${unreadSourcesNote} Enter "NAMESPACE/POD -> ${titles[0]}".`
  }
  const lists = blockedCandidates.map(
    ({ destination, cutOff }) => `from ${destination.title}: ${listFirstNames(cutOff.map(titleOfPod))}`,
  )
  return `The error does not name its source. Cut off ${lists.join('; ')}. Enter one, such as "${titleOfPod(pod)} -> ${first.destination.title}".`
}

/**
 * Checks whether a pod's commands, arguments or environment mention the host. A name without a dot could be any word,
 * so it counts only in a URL or with a port, and resolves in the pod's namespace.
 */
function callsHost({ namespace, texts }: FilePod, host: string): boolean {
  const withoutDomain = (name: string) => name.replace(/\.svc(?:\..*)?$/, '')
  const wanted = withoutDomain(host)
  const hosts = texts().flatMap(text => text.match(/(?<=\/\/|@)[\w.-]+|(?<![\w.-])[\w-]+(?:\.[\w.-]+|(?=:\d))/g) ?? [])
  const home = namespace ?? wanted.split('.')[1]
  return hosts.map(withoutDomain).some(name => name === wanted || `${name}.${home}` === wanted)
}

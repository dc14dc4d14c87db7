/**
 * Infers the endpoints of a connection error. An error such as "dial tcp 10.0.3.7:6379: i/o timeout" names no source,
 * and its address is often in no file. The candidates are the denied connections to Services with that port.
 */

import type { Connection, End, ParsedRequest } from '../../api/request.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { completedTask, mapTask } from '../../base/task.ts'
import { listFirstNames } from '../../base/wording.ts'
import { connectionToAddress, isLoopbackHost, parseConnectionEnd } from '../line/connection.ts'
import { CLUSTER_DNS } from '../line/well-known-ends.ts'
import { type Rejected, requestProblem } from '../model/problem.ts'
import type { FileNetwork, FilePod, FileService, NameLookups } from '../model/request-files.ts'
import type { DialError } from '../model/written.ts'
import { resolveConnection, resolveWrittenEnd } from './ends.ts'

interface Destination {
  /** As it is typed after the arrow: "shop/cache 6379". */
  title: string
  /** The host name that clients use for the destination. */
  host: string
  connectFrom(source: End): Task<Connection | Rejected>
}

/** The sources that the policies do not certainly let through to a destination. */
interface Suspects {
  destination: Destination
  cutOff: readonly FilePod[]
  mayBeCutOff: readonly FilePod[]
}

/**
 * Infers the connections behind a dial error. Pods whose configuration mentions the host are assumed to be the sources.
 * Otherwise it searches for denied connections to the possible destinations, and asks the user unless there is exactly
 * one. `namespace` is the default namespace for workloads.
 */
export function* findFailedConnections(
  error: DialError,
  lookups: NameLookups,
  namespace: string | undefined,
): Task<ParsedRequest> {
  const { address } = error
  const writtenEnd = parseConnectionEnd({ text: address.host, offset: 0, quoted: false })
  const namedEnd = 'problem' in writtenEnd ? writtenEnd : yield* resolveWrittenEnd(writtenEnd, lookups)
  if ('problem' in namedEnd && !error.isLookup) return namedEnd
  const network = yield* lookups.describeNetwork(namespace, 'problem' in namedEnd ? CLUSTER_DNS.end : namedEnd)
  const written = writtenDestination(error, lookups)
  const callers = isForApiServer(error) ? [] : network.pods.filter(pod => callsHost(pod, address.host))
  if (callers.length > 0) return toParsedRequest(yield* mapTask(callers, pod => written.connectFrom(endOf(pod))))
  if (!error.isLookup && isLoopbackHost(address.host)) {
    const advice = `Check that a container of the pod listens on port ${address.port}, or configure the address of a Service`
    return requestProblem(
      0,
      `${address.host} is a loopback address of the pod itself, which no policy can block. ${advice}.`,
    )
  }
  const guessed = guessDestinations(error, network.services)
  const mayBePod = !guessed && !error.isLookup && isUnknownPrivateIp(address.host, network.services)
  if (mayBePod && SCRAPE_PATH.test(error.url ?? ''))
    return requestProblem(
      0,
      `The error names neither the scraper nor the pod at ${address.host}. Enter "NAMESPACE/SCRAPER -> NAMESPACE/POD ${address.port}".`,
    )
  const pods = mayBePod ? withoutOnlyListener(network.pods, address.port) : network.pods
  const suspects = yield* findLikeliestSuspects(guessed ?? [written], { ...network, pods })
  return (yield* inferOnlyConnection(suspects, network)) ?? requestProblem(0, formatSourceQuestion(suspects, network))
}

/** Prometheus scrapes the address of a pod, and is rarely in the same files. */
const SCRAPE_PATH = /\/metrics(?:[/?]|$)/

/** The only workload that listens on the port is probably the destination, and so it is not the source. */
function withoutOnlyListener(pods: readonly FilePod[], port = 0): readonly FilePod[] {
  const listeners = pods.filter(({ ports }) => ports.includes(port))
  return new Set(listeners.map(titleOfPod)).size === 1 ? pods.filter(pod => !listeners.includes(pod)) : pods
}

/** Returns the only connection that is denied, or else the only one that may be. */
function* inferOnlyConnection(
  suspects: readonly Suspects[],
  { isAllowed }: FileNetwork,
): Task<ParsedRequest | undefined> {
  const isAnyCutOff = suspects.some(({ cutOff }) => cutOff.length > 0)
  const [match, ...otherMatches] = suspects.flatMap(({ destination, cutOff, mayBeCutOff }) =>
    (isAnyCutOff ? cutOff : mayBeCutOff).map(pod => ({ destination, pod })),
  )
  if (!match || otherMatches.length > 0) return undefined
  const connection = yield* match.destination.connectFrom(endOf(match.pod))
  if ('problem' in connection) return connection
  // The source is only a guess, so "Allowed" would wrongly suggest that no policy caused the error.
  if (yield* isAllowed(connection)) return undefined
  const assumption = `the error is about ${titleOfPod(match.pod)} -> ${match.destination.title}, the only such connection that ${isAnyCutOff ? 'is' : 'may be'} denied`
  return { requests: [{ ...connection, assumption, isPasted: true }] }
}

const toParsedRequest = (connections: readonly (Connection | Rejected)[]): ParsedRequest =>
  connections.find(connection => 'problem' in connection) ?? {
    requests: connections.flatMap(connection => ('problem' in connection ? [] : connection)),
  }

const endOf = ({ namespace, name }: FilePod): End => ({
  type: 'pod',
  ...(namespace !== undefined && { namespace }),
  podName: name,
})

const titleOfPod = ({ namespace, name }: Pick<FilePod, 'namespace' | 'name'>): string =>
  namespace ? `${namespace}/${name}` : name

const isAddress = (host: string): boolean => /^[\d.]+$|^\[/.test(host)

/** Clusters take the addresses of pods and Services from the private ranges, and from those of RFC 6598 and RFC 5735. */
const PRIVATE_ADDRESS =
  /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01])|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])|198\.1[89])\.|^\[f[cd]/

const isUnknownPrivateIp = (host: string, services: readonly FileService[]): boolean =>
  PRIVATE_ADDRESS.test(host) && !services.some(({ addresses }) => addresses.includes(host))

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

function writtenDestination({ address, isLookup }: DialError, lookups: NameLookups): Destination {
  const { host, port } = address
  if (isLookup) {
    const { end: to, listensOn } = CLUSTER_DNS
    return {
      title: 'kube-system/kube-dns UDP 53',
      host,
      connectFrom: from => completedTask({ from, to, ...listensOn }),
    }
  }
  return {
    title: `${host} ${port}`,
    host,
    connectFrom(source) {
      const connection = connectionToAddress(address, source, 0)
      return 'problem' in connection ? completedTask(connection) : resolveConnection(connection, lookups)
    },
  }
}

/**
 * Lists the destinations that the error's address may stand for. An unknown private address may be any Service with
 * that port. Returns undefined if the address means what it says.
 */
function guessDestinations(error: DialError, services: readonly FileService[]): Destination[] | undefined {
  const { host, port = 0 } = error.address
  const destinationAt = (title: string, name: string, to: End): Destination => ({
    title: `${title} ${port}`,
    host: name,
    connectFrom: from => completedTask({ from, to, protocol: 'TCP', port }),
  })
  const apiServer = destinationAt('kube-apiserver', 'kubernetes.default', { type: 'pod', podName: 'kube-apiserver' })
  if (isForApiServer(error)) return [apiServer]
  const isUnknown = !error.isLookup && isUnknownPrivateIp(host, services)
  const servicesWithPort = isUnknown ? services.filter(({ ports }) => ports.includes(port)) : []
  const serviceDestinations = servicesWithPort.map(service => {
    const { namespace, name } = service
    const to: End = { type: 'service', ...(namespace !== undefined && { namespace }), service: name }
    return destinationAt(titleOfPod(service), [name, namespace ?? []].flat().join('.'), to)
  })
  // The Service "kubernetes" always has the first address of the range for Services.
  if (isUnknown && port === 443 && /(?:\.1|:1\])$/.test(host)) return [apiServer]
  return serviceDestinations.length > 0 ? serviceDestinations : undefined
}

/**
 * Screening leaves out further scenarios. A chart with a default deny may cut off every pod, and would hide a likelier source.
 * So whole answers are only computed if there is none.
 */
function* findLikeliestSuspects(
  destinations: readonly Destination[],
  { pods, screen, hasPolicyCharts, isAllowed }: FileNetwork,
): Task<Suspects[]> {
  const suspects = yield* mapTask(destinations, destination => findSuspects(destination, pods, screen))
  const hasSuspect = suspects.some(({ cutOff, mayBeCutOff }) => cutOff.length > 0 || mayBeCutOff.length > 0)
  if (hasSuspect || (pods.length > INPUT_LIMITS.possibleSources && !(yield* hasPolicyCharts()))) return suspects
  // No file says that such a scenario is installed, so its denial is never certain.
  function* ask(connection: Connection): Task<true | 'depends'> {
    return (yield* isAllowed(connection)) || 'depends'
  }
  return yield* mapTask(destinations, destination => findSuspects(destination, pods, ask))
}

/** Screens the connection of each pod to the destination. Denied pods whose configuration mentions its host name suffice. */
function* findSuspects(
  destination: Destination,
  pods: readonly FilePod[],
  screen: FileNetwork['screen'],
): Task<Suspects> {
  function* screenPod(pod: FilePod) {
    const connection = yield* destination.connectFrom(endOf(pod))
    const isAllowed = 'problem' in connection || isOwnService(pod, connection.to) || (yield* screen(connection))
    return { pod, isAllowed }
  }
  const callers = pods.filter(pod => callsHost(pod, destination.host))
  const deniedCallers = (yield* mapTask(callers, screenPod)).filter(({ isAllowed }) => isAllowed === false)
  const sources = deniedCallers.length > 0 ? deniedCallers : yield* mapTask(pods, screenPod)
  return {
    destination,
    cutOff: sources.filter(({ isAllowed }) => isAllowed === false).map(({ pod }) => pod),
    mayBeCutOff: sources.filter(({ isAllowed }) => isAllowed === 'depends').map(({ pod }) => pod),
  }
}

const isOwnService = (pod: FilePod, to: End): boolean =>
  to.type === 'service'
    ? pod.services().includes(to.service) && (pod.namespace ?? to.namespace) === to.namespace
    : to.type === 'pod' && pod.services().includes(to.podName)

/**
 * Formats the message that asks the user to name the source, with the suspects as suggestions. It never says that no workload
 * is cut off, because that needs a selection of targets for each one, which takes minutes in a large repository.
 */
function formatSourceQuestion(suspects: readonly Suspects[], { hasGaps }: FileNetwork): string {
  const formatList = (heading: string, key: 'cutOff' | 'mayBeCutOff') => {
    const lists = suspects
      .filter(suspect => suspect[key].length > 0)
      .map(suspect => `from ${suspect.destination.title}: ${listFirstNames(suspect[key].map(titleOfPod))}`)
    return lists.length > 0 ? `${heading} ${lists.join('; ')}. ` : ''
  }
  const [example] = (['cutOff', 'mayBeCutOff'] as const).flatMap(key =>
    suspects.flatMap(suspect => suspect[key].map(pod => `${titleOfPod(pod)} -> ${suspect.destination.title}`)),
  )
  if (example !== undefined)
    return `The error does not name its source. ${formatList('Cut off', 'cutOff')}${formatList('Possibly cut off', 'mayBeCutOff')}Enter one, such as "${example}".`
  const unreadSourcesNote = hasGaps ? ' Some sources were not read, so their workloads are not known.' : ''
  return `The error does not name its source.${unreadSourcesNote} Enter "NAMESPACE/POD -> ${suspects[0]?.destination.title}".`
}

/**
 * Checks whether a pod's commands, arguments, environment or ConfigMaps mention the host. A name without a dot could be any word,
 * so it counts only in a URL or with a port, and resolves in the pod's namespace.
 */
function callsHost({ namespace, texts }: FilePod, host: string): boolean {
  const withoutDomain = (name: string) => name.replace(/\.svc(?:\..*)?$|\.$/, '')
  const wanted = withoutDomain(host)
  const hosts = texts().flatMap(text => text.match(/(?<=\/\/|@)[\w.-]+|(?<![\w.-])[\w-]+(?:\.[\w.-]+|(?=:\d))/g) ?? [])
  const home = namespace ?? wanted.split('.')[1]
  return hosts.map(withoutDomain).some(name => name === wanted || `${name}.${home}` === wanted)
}

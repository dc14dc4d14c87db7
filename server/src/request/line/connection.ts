import type {
  Connection,
  ConnectionRequest,
  End,
  EndFields,
  PodsEnd,
  Request,
  RequestInput,
} from '../../api/request.ts'
import { isLoopbackIp, parseIp } from '../../kubernetes/ip.ts'
import { isDns1123Label, isDns1123Subdomain, isLabelKey, isLabelValue } from '../../kubernetes/names.ts'
import { EXAMPLES, type Rejected, requestProblem } from '../model/problem.ts'
import { resolveResourceName } from '../model/resource-words.ts'
import { type FieldType, isRequestMapping, isText, isTextMap } from '../model/value.ts'
import type { Word } from '../model/words.ts'
import type { Address, WrittenConnection, WrittenEnd } from '../model/written.ts'
import { formatHost, parseDnsName } from './dns-names.ts'
import { WELL_KNOWN_ENDS } from './well-known-ends.ts'

const PROTOCOLS: Readonly<Record<string, Connection['protocol']>> = { TCP: 'TCP', UDP: 'UDP', SCTP: 'SCTP' }
const LOCALHOST = 'localhost'
const ARROWS: ReadonlySet<string> = new Set(['->', '→'])

/** The pod name in "shop/*": any pod of the namespace, whatever its labels are. */
export const ANY_POD = '*'

export const isAnyPod = (end: End): boolean => end.type === 'pod' && end.podName === ANY_POD

export const isPodsEnd = (end: End): end is PodsEnd => end.type !== 'address' && end.type !== 'host'

/** The name of an end's pod, workload or Service. */
export function nameOfEnd(end: End): string | undefined {
  if (end.type === 'workload') return end.workload.name
  if (end.type === 'service') return end.service
  return end.type === 'pod' ? end.podName : undefined
}

export const namespaceOfEnd = (end: End): string | undefined => (isPodsEnd(end) ? end.namespace : undefined)

/** The labels that the request gives to an end's pods. */
export const podLabelsOfEnd = (end: End): Record<string, string> | undefined =>
  isPodsEnd(end) && end.type !== 'service' ? end.podLabels : undefined

/** Optional words before a port or a protocol: "on port 5432", "over UDP". */
const PORT_PREFIXES: ReadonlySet<string> = new Set(['on', 'at', 'over', 'port'])

export const isConnectionLine = (words: readonly Word[]): boolean =>
  words.some(({ text, quoted }) => !quoted && ARROWS.has(text))

/**
 * Parses "FROM -> TO [TCP|UDP|SCTP] [PORT]"; the protocol can also follow the port. An endpoint is an address,
 * NAMESPACE/POD, NAMESPACE/KIND/NAME for a workload's pods, SERVICE.NAMESPACE.svc, or NAMESPACE/(key=value,…) for pods
 * with these labels. The parentheses are optional, and so is the namespace of a pod or of labels. Labels in parentheses
 * can also replace NAMESPACE. The destination and its port can also be a URL.
 * A port can also be a name. An HTTP method and a path can come with the port or the URL.
 */
export function parseConnectionLine(words: readonly Word[]): { requests: [WrittenConnection] } | Rejected {
  const [from, arrow, ...rest] = words
  const method = rest.find(({ text }) => HTTP_METHOD.test(text))
  const pathWord = rest.find(({ text }, i) => i > 0 && text.startsWith('/'))
  const [to, ...portWords] = rest.filter(word => word !== method && word !== pathWord)
  if (!from || !arrow || !ARROWS.has(arrow.text) || !to) {
    return requestProblem(arrow?.offset ?? from?.offset ?? 0, `Enter a connection such as ${EXAMPLES.connection}.`)
  }
  const source = parseEndOfLine(from)
  if ('problem' in source) return source
  const address = portWords.length === 0 ? parseUrlAddress(to.text) : undefined
  const connection = address
    ? connectionToAddress(address, source, to.offset)
    : connectionToEnd(
        source,
        to,
        portWords.filter(({ text }) => !PORT_PREFIXES.has(text)),
      )
  if ('problem' in connection) return connection
  const path = pathWord?.text ?? URL_PATH.exec(to.text)?.[1] ?? (method && '/')
  const http = path === undefined ? undefined : { ...(method && { method: method.text }), path }
  return { requests: [{ ...connection, ...(http && { http }) }] }
}

const HTTP_METHOD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/

/** A client does not send the fragment. */
const URL_PATH = /^https?:\/\/[^/?#]*(\/[^#]*)/i

const parseEndOfLine = (word: Word): WrittenEnd | Rejected =>
  WELL_KNOWN_ENDS.get(word.text)?.end ? { type: 'well-known name', wellKnownName: word.text } : parseConnectionEnd(word)

function connectionToEnd(
  from: WrittenEnd,
  destination: Word,
  portWords: readonly Word[],
): WrittenConnection | Rejected {
  const to = parseEndOfLine(destination)
  if ('problem' in to) return to
  const [portWord, ...furtherWords] = portWords
  if (portWord && furtherWords.length === 0 && isPortName(portWord.text))
    return { from, to, portName: portWord.text, portOffset: portWord.offset }
  const port = parseProtocolAndPort(portWords)
  if ('problem' in port) return port
  // A well-known end has defaults of its own.
  return { from, to, ...(to.type === 'well-known name' ? port : withDefaultProtocol(port)) }
}

const isPortName = (text: string): boolean =>
  /^[a-z][a-z0-9-]*$/.test(text) && !PROTOCOLS[text.toUpperCase()] && !ICMP.test(text)

/**
 * Extracts a URL's host and port, with the default ports for http and https. Returns undefined if the text is not a
 * URL.
 */
export function parseUrlAddress(url = ''): Address | undefined {
  const [, scheme, host, port] = /^([a-z][\w+.-]*):\/\/(?:[^/@]*@)?(\[[^\]]*\]|[\w.-]+)(?::(\d+))?/i.exec(url) ?? []
  if (host === undefined) return undefined
  const defaultPort = DEFAULT_PORTS.get(scheme)
  return { host: host.toLowerCase(), port: port === undefined ? defaultPort : Number(port) }
}

const DEFAULT_PORTS: ReadonlyMap<string | undefined, number> = new Map([
  ['https', 443],
  ['http', 80],
])

/** Builds a TCP connection to a host and port. */
export function connectionToAddress(
  { host, port }: Address,
  from: WrittenEnd,
  offset: number,
): WrittenConnection | Rejected {
  const isBareHost = isDns1123Label(host) && host !== LOCALHOST
  const to: WrittenEnd | Rejected = isBareHost
    ? { type: 'bare host', bareHost: host }
    : parseConnectionEnd({ text: host, offset, quoted: false })
  if ('problem' in to) return to
  const service = parseProtocolAndPort([{ text: `${port ?? 'TCP'}`, offset, quoted: false }])
  return 'problem' in service ? service : { from, to, ...withDefaultProtocol(service) }
}

const ICMP = /^ICMP(?:v[46])?$/i

const ICMP_IS_UNDEFINED =
  'Kubernetes leaves ICMP undefined, so the network plugin decides whether a NetworkPolicy blocks it. Ask about TCP, UDP or SCTP.'

type ProtocolAndPort = Pick<Connection, 'protocol' | 'port'>

/** Parses "UDP 53", "53 UDP", "443", a protocol alone, or no words. */
export function parseProtocolAndPort(words: readonly Word[]): ProtocolAndPort | Rejected {
  const [first, second] = words
  if (!first) return {}
  if (ICMP.test(first.text)) return requestProblem(first.offset, ICMP_IS_UNDEFINED)
  const leadingProtocol = PROTOCOLS[first.text.toUpperCase()]
  const explicitProtocol = leadingProtocol ?? PROTOCOLS[second?.text.toUpperCase() ?? '']
  const portWord = leadingProtocol ? second : first
  const extraWord = words[explicitProtocol ? 2 : 1]
  if (!portWord) return { protocol: leadingProtocol }
  if (extraWord)
    return requestProblem(
      extraWord.offset,
      `Unexpected "${extraWord.text}" after the port. Example: ${EXAMPLES.connection}.`,
    )
  const port = /^\d{1,5}$/.test(portWord.text) ? Number(portWord.text) : 0
  if (port < 1 || port > 65535)
    return requestProblem(portWord.offset, `"${portWord.text}" is not a port number. Use 1 to 65535.`)
  return { protocol: explicitProtocol, port }
}

/** Completes a port with TCP. `defaults` are those of the destination, and do not apply to another port. */
export function withDefaultProtocol(
  { protocol, port }: ProtocolAndPort,
  defaults: ProtocolAndPort = {},
): ProtocolAndPort {
  if (port === undefined) return { ...defaults, ...(protocol && { protocol }) }
  const defaultProtocol = port === defaults.port ? defaults.protocol : 'TCP'
  return { protocol: protocol ?? defaultProtocol, port }
}

/** Parses a source or destination, such as "10.0.0.7", "shop/(app=web)", "db.shop.svc", "shop/web-0" or "deployment/web". */
export function parseConnectionEnd(word: Word): WrittenEnd | Rejected {
  const { text, offset } = word
  if (text === LOCALHOST) return { type: 'address', ip: '127.0.0.1' }
  if (looksLikeAddress(text)) {
    const ip = text.replace(/^\[|\]$/g, '')
    return parseIp(ip)
      ? { type: 'address', ip }
      : requestProblem(offset, `"${text}" is not an IP address. Examples: 10.0.0.7, 2001:db8::7.`)
  }
  if (NAMESPACE_LABELS.test(text)) return readEndInLabeledNamespace(word)
  if (/[(=]/.test(text)) return readLabels(text, offset)
  const name = text.includes('.') ? text.toLowerCase().replace(/\.$/, '') : text
  if (!isDns1123Subdomain(name)) return readQualifiedName(word)
  return name.includes('.') ? parseDnsName(name, text.endsWith('.'), offset) : { type: 'pod', podName: name }
}

/** Reads NAMESPACE/POD, NAMESPACE/KIND/NAME or KIND/NAME. */
function readQualifiedName({ text, offset }: Word): WrittenEnd | Rejected {
  const [first = '', second = '', third, ...extraSegments] = text.split('/')
  const mayStartWithKind = third === undefined && isDns1123Subdomain(second) && hasPods(first)
  if (mayStartWithKind) return { type: 'kind or namespace', kindOrNamespace: first, kind: kindOf(first), name: second }
  if (!isDns1123Label(first) || second === '' || third === '' || extraSegments.length > 0) {
    return requestProblem(
      offset,
      `"${text}" is not a valid source or destination. Use an IP address, a DNS name, NAMESPACE/POD or NAMESPACE/(app=web).`,
    )
  }
  if (third !== undefined) return endOfKind(kindOf(second), third, { namespace: first })
  return isDns1123Subdomain(second) || second === ANY_POD
    ? { type: 'pod', namespace: first, podName: second }
    : requestProblem(offset, `"${second}" is not a valid pod name.`)
}

export function endOfKind(kind: string, name: string, place?: { namespace: string }): PodsEnd {
  if (kind === 'Service') return { type: 'service', ...(place ?? { hasUnknownNamespace: true }), service: name }
  return kind === 'Pod'
    ? { type: 'pod', ...place, podName: name }
    : { type: 'workload', ...place, workload: { kind, name } }
}

/** Returns the kind of workload that a word such as "deploy" names. */
export const readWorkloadKind = (word: string): string | undefined =>
  hasPods(word) && kindOf(word) !== 'Service' ? kindOf(word) : undefined

const kindOf = (word: string): string => resolveResourceName(word).known?.kind ?? word

const KINDS_WITH_PODS = [
  'Pod',
  'Service',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
  'Rollout',
]

/** Whether a word such as "deploy" names a kind with pods. A capital marks a custom kind, because no namespace has one. */
const hasPods = (word: string): boolean => /^[A-Z][a-z]/.test(word) || KINDS_WITH_PODS.includes(kindOf(word))

/** The start of (team=web)/(app=api) and (team=web)/* */
const NAMESPACE_LABELS = /^(\([^()]*\))\/(.*)$/

/** Reads an end whose namespace is given by its labels. */
function readEndInLabeledNamespace({ text, offset }: Word): WrittenEnd | Rejected {
  const [, namespaceText = '', podText = ''] = NAMESPACE_LABELS.exec(text) ?? []
  const podOffset = offset + namespaceText.length + 1
  const ofNamespace = readLabels(namespaceText, offset)
  if ('problem' in ofNamespace) return ofNamespace
  if (podText !== ANY_POD && !podText.includes('='))
    return requestProblem(
      podOffset,
      `Give the pods by their labels too, as in ${namespaceText}/(app=web), or write ${namespaceText}/*.`,
    )
  const pods = podText === ANY_POD ? ({ type: 'pod', podName: ANY_POD } as const) : readLabels(podText, podOffset)
  if ('problem' in pods) return pods
  return { type: 'labeled namespace', labelsOfNamespace: ofNamespace.podLabels, pods, offset }
}

const LABELS_IN_PARENTHESES = /^(?:([^/]+)\/)?\((.*)\)$/
/** A label key can contain a slash. Its prefix is a domain with a dot, which a namespace cannot have. */
const BARE_LABELS = /^(?:([^/.=]+)\/)?(.*)$/

function readLabels(text: string, offset: number): Extract<PodsEnd, { type: 'selector' }> | Rejected {
  const [, namespace, inner = ''] = LABELS_IN_PARENTHESES.exec(text) ?? BARE_LABELS.exec(text) ?? []
  const pairs = inner.split(',').map(pair => pair.split('='))
  const areLabelsValid = pairs.every(
    pair => pair.length === 2 && isLabelKey(pair[0] ?? '') && isLabelValue(pair[1] ?? ''),
  )
  if (!areLabelsValid || (namespace !== undefined && !isDns1123Label(namespace))) {
    return requestProblem(offset, `"${text}" has invalid labels. Example: NAMESPACE/(app=web,tier=front).`)
  }
  return {
    type: 'selector',
    namespace,
    podLabels: Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value])),
  }
}

const looksLikeAddress = (text: string): boolean =>
  /^(?:\d+\.){3}\d+$/.test(text) || (/^\[?[0-9A-Fa-f:.]+\]?$/.test(text) && text.includes(':'))

/**
 * Patterns for splitting words: the arrow, a port suffix ("db/postgres:5432", "[::1]:80"), and a port with its protocol
 * ("8080/TCP").
 */
const ARROW = /->|→/
const PORT_OF_END = /^(?:[^:[]|\[[^\]]*\])+:(?=\d{1,5}(?:\/|$)|[a-z][a-z0-9-]*$)/
const PORT_AND_PROTOCOL = /^(?:\d{1,5}(?=\/(?:tcp|udp|sctp)$)|(?:tcp|udp|sctp)(?=[/:]\d{1,5}$))/i

/** Splits compact notation into separate words: "web->db:5432/TCP" becomes "web", "->", "db", "5432", "TCP". */
export function splitConnectionWords(words: readonly Word[]): Word[] {
  const apart = words.flatMap(word => (ARROW.test(word.text) ? atArrow(word) : [word]))
  const arrow = apart.findIndex(({ text }) => text === '->' || text === '→')
  return apart.flatMap((word, i) => {
    if (arrow < 0 || i <= arrow) return [word]
    if (i > arrow + 1) return portAndProtocol(word)
    const [end = word, port] = cut(word, PORT_OF_END.exec(word.text)?.[0].length, 1)
    return port ? [end, ...portAndProtocol(port)] : [end]
  })
}

const portAndProtocol = (word: Word): Word[] => cut(word, PORT_AND_PROTOCOL.exec(word.text)?.[0].length, 0)

function atArrow(word: Word): Word[] {
  const arrowMatch = ARROW.exec(word.text)
  if (!arrowMatch || word.quoted) return [word]
  const after = arrowMatch.index + arrowMatch[0].length
  return [piece(word, 0, arrowMatch.index), piece(word, arrowMatch.index, after), piece(word, after)].filter(
    ({ text }) => text !== '',
  )
}

/**
 * Splits a word at a one-character separator. `at` is the length of the matched prefix, and `taken` is 1 if that prefix
 * includes the separator.
 */
function cut(word: Word, at: number | undefined, taken: 0 | 1): Word[] {
  if (at === undefined || word.quoted) return [word]
  return [piece(word, 0, at - taken), piece(word, at - taken + 1)]
}

const piece = ({ text, offset, quoted }: Word, start: number, end?: number): Word => ({
  text: text.slice(start, end),
  offset: offset + start,
  quoted,
})

/** "shop/web → db/postgres TCP 5432", "10.0.0.7 → shop/(app=web) TCP 80"; can be parsed as a request again. */
export function formatConnection(connection: ConnectionRequest): string {
  const { from, to, protocol, port, http } = connection
  // A Service without a namespace is written as a URL, because a bare name could be parsed as a workload.
  if (to.type === 'service' && to.namespace === undefined && !to.hasUnknownNamespace && (protocol ?? 'TCP') === 'TCP')
    return `${formatEnd(from)} → tcp://${[to.service, port].filter(Boolean).join(':')}${http ? ` ${formatHttp(http)}` : ''}`
  return [formatEnd(from), '→', formatEnd(to), formatPortWords(connection)].filter(Boolean).join(' ')
}

/** "TCP 5432", "UDP", "metrics", "TCP 80 GET /menu", or "" for any port. */
export const formatPortWords = ({ protocol, port, portName, http }: Omit<ConnectionRequest, 'from' | 'to'>): string =>
  [...(portName ? [portName] : [protocol ?? (port && 'TCP'), port]), http && formatHttp(http)].filter(Boolean).join(' ')

/** "GET /menu", or only the path. */
export const formatHttp = ({ method, path }: { method?: string; path: string }): string =>
  method ? `${method} ${path}` : path

export function formatEnd(end: End): string {
  if (end.type === 'address') return end.ip
  if (end.type === 'host') return formatHost(end)
  if (end.possibleHost !== undefined) return end.possibleHost
  if (end.type === 'service' && end.namespace === undefined && end.hasUnknownNamespace) return `svc/${end.service}`
  if (end.type === 'service') return end.namespace === undefined ? end.service : `${end.service}.${end.namespace}.svc`
  const namespaceLabels = findGivenNamespaceLabels(end)
  const namespace = namespaceLabels ? formatLabelSet(namespaceLabels) : end.namespace
  const place = namespace === undefined ? '' : `${namespace}/`
  if (end.type === 'pod') return `${place}${end.podName}`
  if (end.type === 'workload') return `${place}${end.workload.kind}/${end.workload.name}`
  return `${place}${formatLabelSet(end.podLabels)}`
}

/** Returns the labels that stand for an end's namespace. Those of a named pod, as in a flow, only describe its namespace. */
export function findGivenNamespaceLabels(end: End): Record<string, string> | undefined {
  return end.type === 'selector' || (end.type === 'pod' && isAnyPod(end)) ? end.namespaceLabels : undefined
}

/** "(app=web,tier=front)" */
export function formatLabelSet(labels: Record<string, string>): string {
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`)
  return `(${pairs.join(',')})`
}

/** Whether an untyped value can be the source or destination of a connection. */
export function isConnectionEnd(value: unknown): value is EndFields {
  if (!isRequestMapping(value)) return false
  const { ip, host, namespace, podName, workload, service, podLabels, namespaceLabels } = value
  if (ip !== undefined) return isText(ip)
  if (host !== undefined) return isText(host)
  if (service !== undefined) return isText(service) && (namespace === undefined || isText(namespace))
  const isNamed = isText(podName) || isWorkload(workload) || isTextMap(podLabels)
  return (
    (namespace === undefined || isText(namespace)) && isNamed && [podLabels, namespaceLabels].every(isTextMapOrNone)
  )
}

/** Gives an end the type that its fields imply. `isConnectionEnd` tests them in the same order. */
function withEndType(fields: EndFields): End {
  if ('ip' in fields) return { ...fields, type: 'address' }
  if ('host' in fields) return { ...fields, type: 'host' }
  if ('service' in fields) return { ...fields, type: 'service' }
  if ('workload' in fields) return { ...fields, type: 'workload' }
  return 'podName' in fields ? { ...fields, type: 'pod' } : { ...fields, type: 'selector' }
}

export const withEndTypes = (request: RequestInput): Request =>
  'from' in request ? { ...request, from: withEndType(request.from), to: withEndType(request.to) } : request

const isTextMapOrNone = (value: unknown): boolean => value === undefined || isTextMap(value)
const isWorkload = (value: unknown): boolean => isRequestMapping(value) && isText(value.kind) && isText(value.name)

const END: FieldType = {
  what: '{ip}, {host}, {namespace, podName}, {namespace, workload: {kind, name}}, {namespace, service} or {namespace, podLabels}',
  holds: isConnectionEnd,
}

/** The types of the fields of a Connection. */
export const CONNECTION_FIELDS: ReadonlyMap<string, FieldType> = new Map([
  ['from', END],
  ['to', END],
  ['protocol', { what: 'TCP, UDP or SCTP', holds: value => value === 'TCP' || value === 'UDP' || value === 'SCTP' }],
  ['portName', { what: 'a string', holds: isText }],
  [
    'http',
    { what: '{method, path}', holds: value => isRequestMapping(value) && isTextMap(value) && isText(value.path) },
  ],
  ['port', { what: 'a number from 1 to 65535', holds: isPort }],
])

function isPort(value: unknown): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= 65535
}

/** An IPv6 address can be in brackets. */
export function isLoopbackHost(host: string): boolean {
  const ip = parseIp(host.replace(/^\[|\]$/g, ''))
  return ip ? isLoopbackIp(ip) : host === 'localhost'
}

/** Whether a connection stays inside its pod, where no policy applies. */
export function isLoopbackConnection({ to }: Connection): boolean {
  if (to.type === 'address') return isLoopbackHost(to.ip)
  return to.type === 'pod' && to.namespace === undefined && isLoopbackHost(to.podName)
}

/** Finds network addresses, such as URLs and host:port pairs, in a configuration value of any format. */
import { hasPlaceholder } from '../../../yaml/placeholder.ts'

/** A host that has the form of a Service's name. */
interface WrittenAddress {
  service: string
  /** undefined means the client's own namespace. */
  namespace: string | undefined
  /** The written port, or else the default port of the URL's scheme. */
  port: number | undefined
}

const COMMENT_LINE = /^\s*(?:#|\/\/|;)/

const WORD = /[\w.-]+/g

/** web, web.shop, web.shop.svc, web.shop.svc.cluster.local */
const SERVICE_HOST = /^([a-z][a-z\d-]*)(?:\.([a-z\d-]+)(\.svc(?:\..*)?)?)?$/

/** What a URL has before its host: the scheme, and perhaps a user. */
const URL_START = /\b([a-z][a-z\d+]*):\/\/(?:[^\s/@]*@)?$/i

/** Matches the rest of a URL's credentials, so that a user name is not mistaken for a host. */
const REST_OF_USER = /^[^\s/@,"']*@/

const PORT = /^:(\d+)(?![\w-])/

/** A variable continues the host, or is its port. */
const OPEN_END = /^(?::[^\s"']|[${])/

/** How many characters to read on each side of a host. The limit keeps the time linear in the length of the line. */
const SURROUNDINGS = 200

const PORTS_BY_SCHEME = new Map(Object.entries({ http: 80, ws: 80, https: 443, wss: 443 }))

/** Lists the URLs, the hosts with a port and the names with ".svc" outside of comments. A bare name can mean anything. */
export const findAddressesInText = (text: string, serviceNames: ReadonlySet<string>): WrittenAddress[] =>
  text
    .split('\n')
    .filter(line => !COMMENT_LINE.test(line))
    .flatMap(line => Array.from(line.matchAll(WORD)).flatMap(word => readAddress(line, word, serviceNames) ?? []))

/**
 * Parses the Service address around a word in a line: "db:5432", "http://web.shop" or "db.shop.svc". Returns undefined
 * if the word is a bare name, a path segment or a user name, or if a variable supplies part of the address.
 */
function readAddress(
  line: string,
  { 0: host, index: start }: RegExpExecArray,
  serviceNames: ReadonlySet<string>,
): WrittenAddress | undefined {
  const [, service, namespace, serviceDomain] = SERVICE_HOST.exec(host) ?? []
  if (service === undefined || !serviceNames.has(service)) return undefined
  const textBefore = line.slice(Math.max(0, start - SURROUNDINGS), start)
  const textAfter = line.slice(start + host.length, start + host.length + SURROUNDINGS)
  const scheme = URL_START.exec(textBefore)?.[1]?.toLowerCase()
  const isInPath = scheme === undefined && textBefore.endsWith('/') && !textBefore.endsWith('//')
  if (isInPath || REST_OF_USER.test(textAfter) || hasPlaceholder(textBefore.slice(-1) + textAfter.slice(0, 1)))
    return undefined
  const writtenPort = PORT.exec(textAfter)?.[1]
  if (writtenPort !== undefined) return { service, namespace, port: Number(writtenPort) }
  if (OPEN_END.test(textAfter) || (scheme === undefined && serviceDomain === undefined)) return undefined
  return { service, namespace, port: PORTS_BY_SCHEME.get(scheme ?? '') }
}

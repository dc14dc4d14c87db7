import { displayText, hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { formatShortList, quoteIfNeeded, unquoted } from '../../../shared/quoting.ts'
import type { Endpoint } from '../../evaluate/endpoint.ts'
import { protocolOfPort } from '../../model/defaults.ts'
import type { HttpRule, PolicyPort } from '../../model/model.ts'
import type { RequestedPort } from '../port-result.ts'
import type { PortCause, PortResult } from '../results.ts'

/** "TCP 5432", "TCP 8000-8090", "TCP http", "every TCP port" */
export function formatPolicyPort(port: PolicyPort): string {
  const protocol = port.isAnyProtocol ? 'port' : quoteIfNeeded(protocolOfPort(port))
  if (port.port === undefined) return port.isAnyProtocol ? 'every port' : `every ${protocol} port`
  const number = typeof port.port === 'string' ? quoteIfNeeded(port.port) : String(port.port)
  return `${protocol} ${number}${port.endPort === undefined ? '' : `-${port.endPort}`}`
}

export const formatRequestedPort = ({ protocol, port }: RequestedPort): string => `${protocol} ${port}`

/** Why a port is the requested one, or is not: "TCP 5433, not TCP 5432". */
export function formatPortCause(
  { port, cause }: PortResult,
  requestedPort: RequestedPort,
  destination: Endpoint,
): string {
  const name = typeof port.port === 'string' ? quoteIfNeeded(port.port) : ''
  const portText = formatPolicyPort(port)
  switch (cause.type) {
    case 'same':
    case 'within':
      return portText
    case 'every':
      return portText
    case 'named':
      return `${portText}, which is ${formatShortList(cause.numbers.map(String))} on ${destination.title}`
    case 'protocol':
    case 'number':
      return `${portText}, not ${formatRequestedPort(requestedPort)}${formatNearness(cause)}`
    case 'other-number':
      return `${portText}, which is ${formatShortList(cause.numbers.map(String))} on ${destination.title}, not ${formatRequestedPort(requestedPort)}`
    case 'other-protocol':
      return `${portText}, but ${destination.title} has ${name} on ${formatShortList(cause.protocols)}, not on ${port.isAnyProtocol ? requestedPort.protocol : quoteIfNeeded(protocolOfPort(port))}`
    case 'no-such-name':
      if (hasPlaceholder(String(port.port))) return portText
      return `${portText}, but ${destination.title} has no port named ${name}${cause.known.length > 0 ? `, only ${formatShortList(cause.known)}` : ''}`
    case 'http':
      return `${portText} only for ${formatShortList((port.http ?? []).map(formatHttpRule), unquoted)}, not for ${cause.request}`
    case 'names-unknown':
      return `${portText}, but its number on ${destination.title} is unknown`
    case 'name-of-address':
      return `${portText}, but an address has no named ports`
  }
}

const formatHttpRule = ({ method, path }: HttpRule): string => displayText(`${method} ${path}`.trim())

/** ": only the protocol differs", ": 1 above the range"; "" if the difference is greater. */
function formatNearness(cause: PortCause): string {
  if (cause.type === 'protocol') return cause.numberFits ? ': only the protocol differs' : ''
  if (!isJustMissed(cause)) return ''
  return cause.missedBy > 0 ? `: ${cause.missedBy} above the range` : `: ${-cause.missedBy} below the range`
}

/** A port at most this far from a range was probably meant to be in it. */
const NEAR_MISS_DISTANCE = 100

const isJustMissed = (cause: PortCause): cause is PortCause & { missedBy: number } =>
  cause.type === 'number' && cause.missedBy !== undefined && Math.abs(cause.missedBy) <= NEAR_MISS_DISTANCE

/** The port that would match except for its protocol or the end of its range. */
export const findNearestPort = (ports: readonly PortResult[]): PortResult | undefined =>
  ports.find(({ cause }) => cause.type === 'http') ??
  ports.find(({ cause }) => cause.type === 'protocol' && cause.numberFits) ??
  ports.find(({ cause }) => isJustMissed(cause))

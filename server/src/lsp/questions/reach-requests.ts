/** Writes the request for a connection of a list, so that a click can open its answer. */

import type { ReachAddresses, ReachWorkload } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { parseIp } from '../../kubernetes/ip.ts'
import type { PeerMember } from '../../output/connections/overview/connections.ts'
import { parseConnectionEnd } from '../../request/line/connection.ts'

/** Uses the first ends that a request can name. They differ if possible. */
export function formatPairRequest(from: readonly PeerMember[], to: readonly PeerMember[]): string | undefined {
  const [sources, destinations] = [listNames(from), listNames(to)]
  const source = sources.find(name => destinations.some(destination => destination !== name)) ?? sources[0]
  const destination = destinations.find(name => name !== source) ?? destinations[0]
  return source && destination && `${source} -> ${destination}`
}

const listNames = (ends: readonly PeerMember[]): string[] =>
  ends.slice(0, DISPLAY_LIMITS.rows).flatMap(end => nameInRequest(end) ?? [])

/**
 * Returns how a request names one end of a connection. Returns undefined for an end that a request cannot name, such as
 * the pods of a rule's peer or "*.example.com".
 */
function nameInRequest(end: PeerMember): string | undefined {
  if ('uri' in end) return nameWorkload(end)
  if ('ranges' in end && end.ranges.length > 0) return chooseAddress(end)
  return end.requestName !== undefined && isValidEnd(end.requestName) ? end.requestName : undefined
}

function nameWorkload({ title, namespace, podLabels }: ReachWorkload): string | undefined {
  if (!podLabels) return isValidEnd(title) ? title : undefined
  const labels = Object.entries(podLabels).map(([key, value]) => `${key}=${value}`)
  const text = `${namespace === '' ? '' : `${namespace}/`}(${labels.join(',')})`
  return labels.length > 0 && isValidEnd(text) ? text : undefined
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

/** Models the endpoints that are somewhere on the internet: host names, and the word "internet" in a request. */

import { type Cidr, parseCidr } from '../../../kubernetes/cidr.ts'
import { parseIp } from '../../../kubernetes/ip.ts'
import { countAddresses, rangesOfCidr } from '../../../kubernetes/ip-ranges.ts'
import type { AddressEndpoint, Endpoint } from './endpoint.ts'

/** The IPv4 networks of clusters, private networks and metadata services (RFC 1918, 6598 and 3927). */
export const PRIVATE_NETWORKS = ['10.0.0.0/8', '100.64.0.0/10', '169.254.0.0/16', '172.16.0.0/12', '192.168.0.0/16']

const RESERVED_NETWORKS = ['0.0.0.0/8', '127.0.0.0/8', '192.0.0.0/24', '198.18.0.0/15', '224.0.0.0/3']

const NOT_PUBLIC = [...PRIVATE_NETWORKS, ...RESERVED_NETWORKS].flatMap(text => parseCidr(text) ?? [])

const countPublicAddresses = (cidr: Cidr, except: readonly Cidr[]): bigint =>
  countAddresses(rangesOfCidr(cidr, [...except, ...NOT_PUBLIC]))

/** Whether a network has every public IPv4 address (true) or none (false). Undefined if it has some, or is IPv6. */
export function containsPublicAddresses(cidr: Cidr, except: readonly Cidr[]): boolean | undefined {
  if (cidr.family !== 4) return undefined
  const count = countPublicAddresses(cidr, except)
  if (count === 0n) return false
  return cidr.prefix === 0 && count === countPublicAddresses(cidr, []) ? true : undefined
}

/** The default example of the internet; see `withInternetExample`. No provider uses this address, and answers never show it. */
export const THE_INTERNET: AddressEndpoint = {
  type: 'address',
  title: 'the internet',
  ip: parseIp('29.47.113.201'),
  hostName: false,
  isInternet: true,
}

export const isTheInternet = (end: Endpoint): boolean => end.type === 'address' && end.isInternet === true

/** Checks for the reserved and customary private domains (RFC 6762, appendix G, and RFC 8375). */
export const isPrivateName = (host: string): boolean =>
  /\.(?:internal|local|localdomain|intranet|private|corp|home|lan|home\.arpa)$/.test(host)

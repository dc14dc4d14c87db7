import { formatIp, type IpAddress, ipFromBits, isIpv4Mapped, parseIpSloppy } from './ip.ts'

/** The result of ParseCIDRSloppy in k8s.io/utils/net. */
export interface Cidr {
  text: string
  /** The address as written, including bits beyond the prefix. */
  address: IpAddress
  /** The family of the network; IPv4-mapped ones are IPv4, as for net.IPNet.Contains. */
  family: 4 | 6
  /** First and last address of the network. */
  first: bigint
  last: bigint
  /** The prefix length in the family of the network: 8 for "::ffff:10.0.0.0/104". */
  prefix: number
  /** The prefix length as written, and the maximum for the written family. */
  written: { prefix: number; bits: 32 | 128 }
  /** netip.ParsePrefix accepts it: no leading zeros. */
  strict: boolean
  /** Written as ::ffff:a.b.c.d. */
  mapped: boolean
}

/** Parses a CIDR leniently, as ParseCIDRSloppy does. Returns undefined if it is invalid. */
export function parseCidr(text: string): Cidr | undefined {
  const slash = text.indexOf('/')
  const ip = slash < 0 ? undefined : parseIpSloppy(text.slice(0, slash))
  const digits = text.slice(slash + 1)
  if (!ip || !/^\d+$/.test(digits)) return undefined
  const bits = ip.family === 4 ? 32 : 128
  const prefix = Number(digits)
  if (prefix > bits) return undefined
  // `ip.bits` always has 128 bits, with IPv4 mapped into IPv6. So an IPv4 /24 is computed as /120.
  const ipv6Prefix = BigInt(128 - bits + prefix)
  const hostMask = (1n << (128n - ipv6Prefix)) - 1n
  const network = ip.bits - (ip.bits & hostMask)
  const family = isIpv4Mapped(network) ? 4 : 6
  const { value: first } = ipFromBits(network)
  return {
    text,
    address: ipFromBits(ip.bits),
    family,
    first,
    last: first | hostMask,
    prefix: family === 4 ? Number(ipv6Prefix) - 96 : Number(ipv6Prefix),
    written: { prefix, bits },
    strict: ip.strict && (digits === '0' || !digits.startsWith('0')),
    mapped: ip.family === 6 && isIpv4Mapped(ip.bits),
  }
}

/** net.IPNet.String: "10.0.0.0/8". */
export const formatNetwork = ({ family, first, prefix }: Cidr): string =>
  `${formatIp({ family, value: first })}/${prefix}`

/** Bits beyond the prefix are set, so either the network or a single address was meant. */
export const hasHostBits = ({ family, first, address }: Cidr): boolean =>
  address.family !== family || address.value !== first

export const containsIp = ({ family, first, last }: Cidr, ip: IpAddress): boolean =>
  ip.family === family && first <= ip.value && ip.value <= last

/** Whether `inner` can be an exception of `outer`: inside its network, with a longer prefix as written. */
export const isStrictSubnet = (inner: Cidr, outer: Cidr): boolean =>
  containsIp(outer, { family: inner.family, value: inner.first }) && outer.written.prefix < inner.written.prefix

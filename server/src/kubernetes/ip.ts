/**
 * A parsed IP address. As in Go's net.IP, an IPv4-mapped IPv6 address such as ::ffff:10.0.0.1 equals its IPv4 address.
 */
export interface IpAddress {
  family: 4 | 6
  /** 32 or 128 bits. */
  value: bigint
}

/** The 16 bytes of an address, how it was written, and whether netip accepts it. */
interface ParsedIp {
  family: 4 | 6
  /** 128 bits, IPv4 as ::ffff:a.b.c.d. */
  bits: bigint
  /** false for leading zeros in an octet, or groups of more than four digits: only the sloppy parser accepts them. */
  strict: boolean
}

const MAPPED = 0xffffn << 32n

export const isIpv4Mapped = (bits: bigint): boolean => bits >> 32n === 0xffffn

/** The address of a pod, a Service or a request; undefined if it is invalid. */
export function parseIp(text: string): IpAddress | undefined {
  const parsed = parseIpSloppy(text)
  return parsed && ipFromBits(parsed.bits)
}

export const ipFromBits = (bits: bigint): IpAddress =>
  isIpv4Mapped(bits) ? { family: 4, value: bits & 0xffffffffn } : { family: 6, value: bits }

/** k8s.io/utils/internal/third_party/forked/golang/net/ip.go: like Go before 1.17, without zones. */
export function parseIpSloppy(text: string): ParsedIp | undefined {
  const v4 = parseIpv4(text)
  return v4 ? { family: 4, bits: MAPPED | v4.value, strict: v4.strict } : parseIpv6(text)
}

/** Parses a dotted IPv4 address. Leading zeros are accepted as decimal, but make `strict` false. */
function parseIpv4(text: string): { value: bigint; strict: boolean } | undefined {
  const match = /^(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(text)
  if (!match) return undefined
  let value = 0
  for (let i = 1; i <= 4; i++) {
    const octet = Number(match[i])
    if (octet > 255) return undefined
    value = value * 256 + octet
  }
  return { value: BigInt(value), strict: !/\b0\d/.test(text) }
}

function parseIpv6(text: string): ParsedIp | undefined {
  const halves = text.split('::')
  const [headText = '', tailText] = halves
  const head = ipv6Groups(headText, tailText === undefined)
  const tail = ipv6Groups(tailText ?? '', true)
  if (!head || !tail || halves.length > 2) return undefined
  const omittedGroupCount = 8 - head.numbers.length - tail.numbers.length
  if (tailText === undefined ? omittedGroupCount !== 0 : omittedGroupCount < 1) return undefined
  const numbers = [...head.numbers, ...new Array<number>(omittedGroupCount).fill(0), ...tail.numbers]
  const bits = numbers.reduce((value, number) => (value << 16n) | BigInt(number), 0n)
  return { family: 6, bits, strict: head.strict && tail.strict }
}

interface Groups {
  numbers: number[]
  strict: boolean
}

/**
 * Parses one side of an IPv6 "::", such as "2001:db8" or "ffff:10.0.0.1", into 16-bit numbers. `strict` is false if a
 * part has excess leading zeros.
 */
function ipv6Groups(text: string, allowsIpv4Suffix: boolean): Groups | undefined {
  const words = text === '' ? [] : text.split(':')
  const groups: Groups = { numbers: [], strict: true }
  for (const [i, word] of words.entries()) {
    const v4 = allowsIpv4Suffix && i === words.length - 1 ? parseIpv4(word) : undefined
    if (v4) {
      groups.numbers.push(Number(v4.value >> 16n), Number(v4.value & 0xffffn))
      groups.strict &&= v4.strict
    } else {
      const number = /^[0-9a-f]+$/i.test(word) ? Number.parseInt(word, 16) : Number.NaN
      if (!(number <= 0xffff)) return undefined
      groups.numbers.push(number)
      groups.strict &&= word.length <= 4
    }
  }
  return groups
}

/** Dotted for IPv4, RFC 5952 for IPv6. */
export function formatIp({ family, value }: IpAddress): string {
  if (family === 4) return [24n, 16n, 8n, 0n].map(shift => (value >> shift) & 0xffn).join('.')
  const groups = Array.from({ length: 8 }, (_, i) => Number((value >> BigInt(112 - 16 * i)) & 0xffffn))
  const { start, length } = longestZeros(groups)
  const words = groups.map(group => group.toString(16))
  if (length < 2) return words.join(':')
  return `${words.slice(0, start).join(':')}::${words.slice(start + length).join(':')}`
}

/** The first of the longest runs of zeros. */
function longestZeros(groups: readonly number[]): { start: number; length: number } {
  let best = { start: 0, length: 0 }
  for (let i = 0; i < groups.length; i++) {
    let end = i
    while (groups[end] === 0) end++
    if (end - i > best.length) best = { start: i, length: end - i }
    if (end > i) i = end
  }
  return best
}

/** The loopback addresses are 127.0.0.0/8 and ::1. */
export const isLoopbackIp = ({ family, value }: IpAddress): boolean =>
  family === 4 ? value >> 24n === 127n : value === 1n

import { inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { appendMore, cutList, ITEMS_LIMIT } from '../../../base/wording.ts'
import { type Cidr, formatNetwork, parseCidr } from '../../../kubernetes/cidr.ts'
import { countAddresses, formatIpRange, type IpRange, rangesOfCidr } from '../../../kubernetes/ip-ranges.ts'
import { formatShortList, unquoted } from '../../shared/quoting.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import type { IPBlock } from '../model/model.ts'
import { describeIncompleteness } from './partly-read.ts'

/** The addresses of an ipBlock; undefined if its cidr is not valid. */
export function ipBlockHover(block: IPBlock, context: PolicyContext): string | undefined {
  const { cidr: text, except } = block
  const cidr = parseCidr(text)
  if (!cidr) return undefined
  const exceptions = except.flatMap(cidrText => parseCidr(cidrText) ?? [])
  const title = `**${formatNetwork(cidr)}**${exceptions.length > 0 ? ` except ${formatShortList(exceptions.map(formatNetwork), unquoted)}` : ''}`
  const ranges = rangesOfCidr(cidr, exceptions)
  const limits =
    exceptions.length > 0
      ? 'An exception does not block: another rule or policy can still allow the excluded addresses.'
      : undefined
  const count = sentences(formatCount(ranges), otherFamily(cidr), limits)
  return joinParagraphs(title, formatRanges(ranges), count, describeIncompleteness(block, context))
}

/** One range that an ipBlock excludes. */
export function exceptHover(text: string): string | undefined {
  const cidr = parseCidr(text)
  if (!cidr) return undefined
  const ranges = rangesOfCidr(cidr)
  const meaning = 'This peer excludes them, but another rule or policy can still allow them.'
  return joinParagraphs(`**${formatNetwork(cidr)}**`, formatRanges(ranges), sentences(formatCount(ranges), meaning))
}

function formatRanges(ranges: readonly IpRange[]): string | undefined {
  if (ranges.length === 0) return undefined
  const { shown, more } = cutList(ranges, { ...ITEMS_LIMIT, noun: 'range' })
  return appendMore(inlineCode(shown.map(formatIpRange).join(', ')), more)
}

const sentences = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' ')

const otherFamily = ({ family, prefix }: Cidr): string | undefined => {
  if (prefix > 0) return undefined
  return family === 4
    ? 'This does not include IPv6 addresses. Add ::/0 for those.'
    : 'This does not include IPv4 addresses. Add 0.0.0.0/0 for those.'
}

/** Larger counts are rounded, because they have too many digits to read at a glance. */
const EXACT = 1_000_000_000_000n

/** "65,280 addresses.", "2^64 addresses.", "About 1.8 × 10^19 addresses." */
function formatCount(ranges: readonly IpRange[]): string {
  const count = countAddresses(ranges)
  if (count === 0n) return 'All addresses are excluded.'
  if (count === 1n) return 'One address.'
  const digits = String(count)
  if (count < EXACT) return `${digits.replaceAll(/\B(?=(?:\d{3})+$)/g, ',')} addresses.`
  const bits = count.toString(2)
  if (/^10*$/.test(bits)) return `2^${bits.length - 1} addresses.`
  return `About ${digits[0]}.${digits[1]} × 10^${digits.length - 1} addresses.`
}

/**
 * The lines of `hubble observe`: "TIME: END (IDENTITY) ARROW END (IDENTITY) TYPE VERDICT (SUMMARY)" (hubble/pkg/printer of
 * Cilium). People leave out any part but the ends, and an input box removes line breaks, so each arrow is a flow.
 */
import type { Flow, FlowEnd } from './flow.ts'

const ARROWS: ReadonlySet<string> = new Set(['->', '<-', '<>'])
const IDENTITY = /^\((ID:\d+|[a-z][a-z0-9-]*)\)$/
const VERDICT = /\b(?:DROPPED|DENIED|FORWARDED|ALLOWED|AUDITED|REDIRECTED|TRACED|TRANSLATED)\b/
const POLICY_DROP = /\bPolicy denied\b|\bPOLICY_DEN|\bDENIED\b/
const PROTOCOL = /\((TCP|UDP|SCTP|ICMP|DNS)/
/** The answer to the first packet is a reply, also if the arrow does not say so. */
const SECOND_PACKET = 'TCP Flags: SYN, ACK'
/** Old versions add the usual name of a port, as in "80(http)". */
const PORT = /:(\d{1,5})(?:\([\w-]+\))?$/

export function readTextFlows(text: string): Flow[] {
  const words = text.trim().split(/\s+/)
  const arrows = words.flatMap((word, index) => (ARROWS.has(word) ? [index] : []))
  return arrows.flatMap((arrow, i) => {
    const before = words.slice((arrows[i - 1] ?? -1) + 1, arrow)
    const after = words.slice(arrow + 1, arrows[i + 1])
    return readFlow(before, words[arrow] ?? '', after) ?? []
  })
}

/** undefined if the arrow is that of a typed connection, or of any other text. */
function readFlow(before: readonly string[], arrow: string, after: readonly string[]): Flow | undefined {
  const [leftName, leftIdentity] = before.slice(IDENTITY.test(before.at(-1) ?? '') ? -2 : -1)
  const [rightName, ...rest] = after
  if (leftName === undefined || rightName === undefined) return undefined
  const [left, right] = [readFlowEnd(leftName, leftIdentity), readFlowEnd(rightName, rest[0])]
  const details = rest.join(' ')
  const isDroppedByPolicy = POLICY_DROP.test(details)
  const hasProtocolOrPort = right.port !== '' || PROTOCOL.test(details)
  const hasVerdict = isDroppedByPolicy || VERDICT.test(details)
  const hasIdentity = [left, right].some(({ identities }) => identities.length > 0)
  const hasOnlyEnds = before.length === 1 && after.length === 1 && (arrow !== '->' || left.port !== '')
  if (!hasProtocolOrPort || !(hasVerdict || hasIdentity || hasOnlyEnds)) return undefined
  const [source, destination] = arrow === '<-' ? [right, left] : [left, right]
  const isReply = arrow === '<-' || details.includes(SECOND_PACKET)
  return { source, destination, protocol: protocolIn(details), isReply, isDroppedByPolicy }
}

/** An IPv6 address only has a port if it is in brackets. Of several DNS names for an address, the first one is taken. */
function readFlowEnd(text: string, nextWord = ''): FlowEnd {
  const isBareIpv6 = !text.startsWith('[') && text.indexOf(':') !== text.lastIndexOf(':')
  const port = isBareIpv6 ? null : PORT.exec(text)
  const [name = ''] = text.slice(0, port?.index).split(',', 1)
  return { name, port: port?.[1] ?? '', identities: IDENTITY.exec(nextWord)?.slice(1) ?? [] }
}

/** The summary of a proxied flow starts with its application protocol. DNS usually uses UDP, and the others use TCP. */
function protocolIn(details: string): string {
  const protocol = PROTOCOL.exec(details)?.[1] ?? 'TCP'
  return protocol === 'DNS' ? 'UDP' : protocol
}

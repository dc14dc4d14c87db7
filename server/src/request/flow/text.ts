/**
 * Parses the output of `hubble observe`: "TIME: END (IDENTITY) ARROW END (IDENTITY) TYPE VERDICT (SUMMARY)" (Cilium's
 * hubble/pkg/printer). Pasted text may lack anything but the endpoints, and an input box strips line breaks, so flows
 * are located by their arrows.
 */
import type { Flow, FlowEnd } from './flow.ts'

const ARROWS: ReadonlySet<string> = new Set(['->', '<-', '<>'])
const IDENTITY = /^\((ID:\d+|[a-z][a-z0-9-]*)\)$/
const VERDICT = /\b(?:DROPPED|DENIED|FORWARDED|ALLOWED|AUDITED|REDIRECTED|TRACED|TRANSLATED)\b/
const POLICY_DROP = /\bPolicy denied\b|\bPOLICY_DEN|\bDENIED\b/
const PROTOCOL = /\((TCP|UDP|SCTP|ICMP|DNS)/
/** A SYN-ACK is a reply, regardless of the arrow's direction. */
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

/**
 * Parses the words around one arrow. Returns undefined unless they look like Hubble output, so that a typed query such
 * as "web -> db:5432" is not mistaken for a flow.
 */
function readFlow(before: readonly string[], arrow: string, after: readonly string[]): Flow | undefined {
  const [leftName, leftIdentity] = before.slice(IDENTITY.test(before.at(-1) ?? '') ? -2 : -1)
  const [rightName, ...rest] = after
  if (leftName === undefined || rightName === undefined) return undefined
  const left = readFlowEnd(leftName, leftIdentity)
  const right = readFlowEnd(rightName, rest[0])
  const details = rest.join(' ')
  const verdict = readVerdict(details, arrow !== '<>' || details.includes('TCP Flags: SYN'))
  const hasProtocolOrPort = right.port !== '' || PROTOCOL.test(details)
  const hasVerdict = verdict !== undefined || VERDICT.test(details)
  const hasIdentity = [left, right].some(({ identities }) => identities.length > 0)
  const hasOnlyEnds = before.length === 1 && after.length === 1 && (arrow !== '->' || left.port !== '')
  if (!hasProtocolOrPort || !(hasVerdict || hasIdentity || hasOnlyEnds)) return undefined
  const [source, destination] = arrow === '<-' ? [right, left] : [left, right]
  const isReply = arrow === '<-' || details.includes(SECOND_PACKET)
  return { source, destination, protocol: protocolIn(details), isReply, verdict }
}

function readVerdict(details: string, isDirectionKnown: boolean): Flow['verdict'] {
  if (/\bAUDITED\b/.test(details)) return 'audited'
  if (POLICY_DROP.test(details)) return 'dropped'
  return isDirectionKnown && /\b(?:FORWARDED|ALLOWED|REDIRECTED)\b/.test(details) ? 'forwarded' : undefined
}

/**
 * Parses an endpoint and its identity. An IPv6 address has a port only if it is in brackets. If several DNS names are
 * listed, the first is used.
 */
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

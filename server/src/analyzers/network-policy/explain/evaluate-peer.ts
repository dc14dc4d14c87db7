import { containsIp } from '../../../kubernetes/cidr.ts'
import { formatIp, type IpAddress } from '../../../kubernetes/ip.ts'
import {
  type LabelSelector,
  type Labels,
  meets,
  type SelectorRequirement,
  selects,
} from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'
import { all, FILLED_IN } from '../../truth.ts'
import type { IPBlock, Peer } from '../model.ts'
import { type Endpoint, namespaceOfPod, type PodEndpoint } from './endpoint.ts'
import { evaluateSelector } from './evaluate-selector.ts'
import type { FailedRequirement, PeerCause, PeerResult } from './evaluatement.ts'
import type { ParsedBlock } from './policies.ts'

type PeerMatch = Pick<PeerResult, 'matches' | 'at' | 'cause'>

export interface PeerContext {
  /** The namespace of the policy. */
  namespace: string
  blockOf(block: IPBlock): ParsedBlock
  /** Partial parts can differ from what is written. */
  isTemplate?: boolean
}

/** Whether a peer matches an end, and why. */
export function evaluatePeer(peer: Peer, end: Endpoint, context: PeerContext): PeerResult {
  const { ipBlock } = peer
  const onPodIp = ipBlock !== undefined && end.type === 'pod'
  const found = ipBlock ? evaluateBlock(ipBlock, end, context) : evaluateSelectors(peer, end, context)
  return { peer, onPodIp, ...found }
}

/** The same for the files as written and without the reason, which is faster for all pods and rules. */
export function meansPeer(peer: Peer, end: Endpoint, context: PeerContext): boolean {
  const { ipBlock, podSelector, namespaceSelector } = peer
  if (ipBlock) return hasAddress(end) && evaluateBlock(ipBlock, end, context).cause.type === 'in-block'
  if (end.type === 'address' || !(podSelector || namespaceSelector)) return false
  const isInNamespace = namespaceSelector
    ? selects(namespaceSelector, end.namespaceLabels)
    : end.namespace === context.namespace
  return isInNamespace && (!podSelector || selects(podSelector, end.labels))
}

function evaluateSelectors(peer: Peer, end: Endpoint, { namespace, isTemplate = false }: PeerContext): PeerMatch {
  const { podSelector, namespaceSelector, path, incomplete } = peer
  if (!podSelector && !namespaceSelector)
    return { ...no(path, { type: 'empty' }), matches: isTemplate && incomplete && [FILLED_IN] }
  if (end.type === 'address') return no(path, { type: 'not-a-pod' })
  if (!namespaceSelector && end.namespace !== namespace) {
    return no([...path, 'podSelector'], { type: 'other-namespace', wanted: namespace, had: end.namespace })
  }
  const inNamespace = !namespaceSelector || evaluateSelector(namespaceSelector, namespaceOfPod(end), isTemplate)
  const unmet = namespaceSelector && unmetBy(end.namespaceLabels, namespaceSelector)
  if (inNamespace === false && unmet) return no(unmet.at, { type: 'namespace-labels', unmet })
  const inPod = !podSelector || evaluateSelector(podSelector, end, isTemplate)
  const unmetInPod = podSelector && unmetBy(end.labels, podSelector)
  if (inPod === false && unmetInPod) return no(unmetInPod.at, { type: 'pod-labels', unmet: unmetInPod })
  return { matches: all([inNamespace, inPod]), at: path, cause: { type: 'selected' } }
}

function evaluateBlock(block: IPBlock, end: Endpoint, { blockOf, isTemplate = false }: PeerContext): PeerMatch {
  const { cidr, except } = blockOf(block)
  const isIncomplete = isTemplate && block.incomplete
  const at = [...block.path, 'cidr']
  if (!cidr) return { ...no(at, { type: 'not-a-cidr', cidr: block.cidr }), matches: isIncomplete && [FILLED_IN] }
  const addresses = addressesOf(end)
  if (end.type === 'address' && !end.ip) return evaluateUnseen(block, end.title, end.unknown ?? false)
  if (addresses.length === 0) return no(at, { type: 'no-pod-ip', cidr: block.cidr })
  const inside = addresses.filter(ip => containsIp(cidr, ip))
  const isOutside = (ip: IpAddress) => !except.some(placeholder => placeholder && containsIp(placeholder, ip))
  const open = inside.find(isOutside)
  if (open) {
    const cause: PeerCause = { type: 'in-block', cidr: block.cidr, address: formatIp(open) }
    return { matches: !isIncomplete || [FILLED_IN], at, cause }
  }
  const [held] = inside
  if (!held) return no(at, { type: 'outside', cidr: block.cidr, address: addresses.map(formatIp).join(', ') })
  const placeholder = except.findIndex(one => one && containsIp(one, held))
  const cause: PeerCause = { type: 'excepted', except: block.except[placeholder] ?? '', address: formatIp(held) }
  return no([...block.path, 'except', placeholder], cause)
}

/** For the end of a Service whose address no file shows, or for a text that is not an address. */
function evaluateUnseen(block: IPBlock, title: string, isAddress: boolean): PeerMatch {
  const found = no([...block.path, 'cidr'], { type: 'not-an-address', address: title })
  const holds = () => `${block.cidr} contains the address of ${title}`
  return isAddress ? { ...found, matches: [{ on: `the address of ${title}`, holds }] } : found
}

const hasAddress = (end: Endpoint): boolean => end.type === 'address' || end.podIPs.length + end.serviceIPs.length > 0

const addressesOf = (end: Endpoint): readonly IpAddress[] => {
  if (end.type === 'pod') return [...(end satisfies PodEndpoint).podIPs, ...end.serviceIPs]
  return end.ip ? [end.ip] : []
}

const no = (at: PeerResult['at'], cause: PeerCause): PeerMatch => ({ matches: false, at, cause })

/** The first condition of a selector that these labels do not meet; undefined if they meet all. */
export function unmetBy(labels: Labels, selector: LabelSelector): FailedRequirement | undefined {
  const { matchLabels, matchExpressions, path } = selector
  let first: Omit<FailedRequirement, 'single' | 'only'> | undefined
  let failures = 0
  for (const [key, value] of matchLabels) {
    const had = labels.get(key)
    if (had === value) continue
    failures++
    first ??= { at: [...path, 'matchLabels', key], wanted: { key, value }, had }
  }
  for (const wanted of matchExpressions) {
    if (meets(labels, wanted)) continue
    failures++
    first ??= { at: placeIn(wanted), wanted, had: labels.get(wanted.key) }
  }
  const single = failures === 1
  return first && { ...first, single, only: single && matchLabels.size + matchExpressions.length > 1 }
}

const placeIn = ({ path, values }: SelectorRequirement): Path => (values.length > 0 ? [...path, 'values'] : path)

import { memoizeByObject } from '../../../base/memoize.ts'
import { selectsAllNamespaces, withNameLabel } from '../../../cluster/read-namespace.ts'
import { type Cidr, parseCidr } from '../../../kubernetes/cidr.ts'
import { containsCidr, createCidrSet } from '../../../kubernetes/cidr-set.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import {
  type LabelSelector,
  type Labels,
  type SelectorRequirement,
  selectsAll,
  selectsLabels,
} from '../../../objects/selectors.ts'
import { indexBySelector } from '../evaluate/selector-index.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { IPBlock, NetworkPolicyRule, Peer, PolicyPort } from '../model/model.ts'

/** Whether rule `wide` allows everything that `narrow` allows in the same direction, whatever pods there are. */
export const coversRule = (wide: NetworkPolicyRule, narrow: NetworkPolicyRule, namespace: string): boolean =>
  coversPeers(wide.peers, narrow.peers, namespace) && coversPorts(wide.ports, narrow.ports)

/**
 * Checks whether `widePeers` match everything that `narrowPeers` match. An empty list matches every peer. `widePeers`
 * are indexed, to avoid comparing each pair.
 */
export function coversPeers(widePeers: readonly Peer[], narrowPeers: readonly Peer[], namespace: string): boolean {
  if (widePeers.length === 0) return true
  // Fast path: test one peer before building the indexes.
  const [first] = narrowPeers
  if (!first || !widePeers.some(widePeer => coversPeer(widePeer, first, namespace))) return false
  const ipBlockPeers = widePeers.filter(({ ipBlock }) => ipBlock)
  const networks = createCidrSet(
    ipBlockPeers.flatMap(peer => (peer.ipBlock?.except.length === 0 ? (networkOf(peer) ?? []) : [])),
  )
  const findSelectorPeers = indexBySelector(
    widePeers.filter(({ ipBlock }) => !ipBlock),
    labelsOf,
  )
  return narrowPeers.every(peer => {
    const network = networkOf(peer)
    if (network && networks.containsCidr(network)) return true
    const candidatePeers = peer.ipBlock ? ipBlockPeers : findSelectorPeers(labelsOf(peer))
    return candidatePeers.some(widePeer => coversPeer(widePeer, peer, namespace))
  })
}

const labelsOf = ({ podSelector }: Peer): Labels => podSelector?.matchLabels ?? new Map()

const networkOf = ({ ipBlock, incomplete }: Peer): Cidr | undefined =>
  ipBlock && !incomplete && !ipBlock.incomplete ? parseCidr(ipBlock.cidr) : undefined

export function coversPeer(wide: Peer, narrow: Peer, namespace: string): boolean {
  if (wide.incomplete || narrow.incomplete) return false
  if (wide.target || narrow.target) return coversTarget(wide, narrow)
  if (wide.ipBlock || narrow.ipBlock) {
    return wide.ipBlock !== undefined && narrow.ipBlock !== undefined && coversBlock(wide.ipBlock, narrow.ipBlock)
  }
  if (!coversNamespaces(wide, narrow, namespace)) return false
  if (!wide.podSelector || selectsAll(wide.podSelector)) return true
  return narrow.podSelector !== undefined && coversSelector(wide.podSelector, narrow.podSelector)
}

const coversTarget = ({ target: wide, when = true }: Peer, { target: narrow }: Peer): boolean =>
  wide?.type === 'nodes' && narrow?.type === 'nodes'
    ? coversSelector(wide.selector, narrow.selector)
    : wide?.type === 'domain' && narrow?.type === 'domain' && when === true && wide.pattern === narrow.pattern

/** A peer without a namespaceSelector means the policy's own namespace. */
function coversNamespaces(wide: Peer, narrow: Peer, namespace: string): boolean {
  const outer = wide.namespaceSelector
  const inner = narrow.namespaceSelector
  if (!outer) return !inner
  if (inner) return (selectsAllNamespaces(outer) && !inner.incomplete) || coversSelector(outer, inner)
  // Only the namespace's name is known. "env NotIn [prod]" may or may not select it.
  const dependsOnOtherLabels = outer.matchExpressions.some(({ key }) => key !== NAMESPACE_NAME_LABEL)
  return !dependsOnOtherLabels && selectsLabels(outer, withNameLabel(namespace))
}

/** Whether `narrow` has every condition of `wide`. */
export function coversSelector(wide: LabelSelector, narrow: LabelSelector): boolean {
  if (wide.incomplete || narrow.incomplete) return false
  for (const [key, value] of wide.matchLabels) if (narrow.matchLabels.get(key) !== value) return false
  const known = new Set(narrow.matchExpressions.map(signature))
  return wide.matchExpressions.every(requirement => known.has(signature(requirement)))
}

const signature = ({ key, operator, values }: LabelSelector['matchExpressions'][number]): string =>
  JSON.stringify([key, operator, [...values].sort()])

/** Caches a block's parsed ranges. Rules are compared pairwise, so 700 rules would otherwise take many seconds. */
const rangesOf = memoizeByObject(({ cidr, except }: IPBlock) => {
  const exceptions = except.map(text => parseCidr(text))
  return {
    network: parseCidr(cidr),
    exceptions,
    excepted: createCidrSet(exceptions.filter(exception => exception !== undefined)),
  }
})

function coversBlock(wideBlock: IPBlock, narrowBlock: IPBlock): boolean {
  const { network: wideNetwork, exceptions: wideExceptions } = rangesOf(wideBlock)
  const { network: narrowNetwork, excepted: narrowExceptionSet } = rangesOf(narrowBlock)
  if (!wideNetwork || !narrowNetwork || !containsCidr(wideNetwork, narrowNetwork)) return false
  // Each exception of the wide block must be outside the narrow block, or also be excluded there. Two networks only
  // overlap if one contains the other.
  return wideExceptions.every(
    exception =>
      exception &&
      (!(containsCidr(narrowNetwork, exception) || containsCidr(exception, narrowNetwork)) ||
        narrowExceptionSet.containsCidr(exception)),
  )
}

/** Tells whether an ipBlock includes a whole range. The block is read once, for as many ranges as are asked about. */
export function createBlockRangeTest({ cidr, except, incomplete }: IPBlock): (range: Cidr) => boolean {
  const outer = parseCidr(cidr)
  const exceptions = except.flatMap(text => parseCidr(text) ?? [])
  if (incomplete || !outer || exceptions.length < except.length) return () => false
  const excepted = createCidrSet(exceptions)
  return range => containsCidr(outer, range) && !excepted.overlaps(range)
}

/** An empty list matches every port. */
export const coversPorts = (wide: readonly PolicyPort[], narrow: readonly PolicyPort[]): boolean =>
  wide.length === 0 ||
  (narrow.length > 0 && narrow.every(narrowPort => wide.some(widePort => coversPort(widePort, narrowPort))))

function coversPort(wide: PolicyPort, narrow: PolicyPort): boolean {
  if (wide.incomplete || narrow.incomplete || protocolOfPort(wide) !== protocolOfPort(narrow)) return false
  if (wide.port === undefined) return true
  if (typeof wide.port === 'string' || typeof narrow.port === 'string') return wide.port === narrow.port
  if (narrow.port === undefined) return false
  return wide.port <= narrow.port && (narrow.endPort ?? narrow.port) <= (wide.endPort ?? wide.port)
}

export const isExclusion = ({ operator }: SelectorRequirement): boolean =>
  operator === 'NotIn' || operator === 'DoesNotExist'

/** Whether a peer leaves out addresses, namespaces or pods. */
export const hasExclusions = ({ ipBlock, namespaceSelector, podSelector }: Peer): boolean =>
  ipBlock
    ? ipBlock.except.length > 0
    : [namespaceSelector, podSelector].some(selector => selector?.matchExpressions.some(isExclusion))

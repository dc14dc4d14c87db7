import { containsIp } from '../../../kubernetes/cidr.ts'
import { formatIp, type IpAddress } from '../../../kubernetes/ip.ts'
import {
  type LabelSelector,
  type Labels,
  meetsRequirement,
  type SelectorRequirement,
} from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isApiServer, isOnlyApiServiceIp } from '../evaluate/api-server.ts'
import { addressesOfEndpoint, type Endpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { matchLocations, WORLD } from '../evaluate/locations.ts'
import {
  hasAllIpv4,
  isInIpBlock,
  matchHostName,
  matchPeer,
  type PeerContext,
  parseIpBlock,
  withLabelsForApi,
} from '../evaluate/peer.ts'
import { isTheInternet } from '../evaluate/public-addresses.ts'
import { isDroppedByCilium } from '../model/cilium/labels.ts'
import type { PolicyApi } from '../model/kinds.ts'
import type { IPBlock, Peer, PeerTarget } from '../model/model.ts'
import type { FailedRequirement, PeerResult } from './results.ts'

type Cause = Pick<PeerResult, 'at' | 'cause'>

/** Matches a peer against an endpoint, and finds the part of the peer that causes the result. */
export function explainPeerMatch(peer: Peer, end: Endpoint, context: PeerContext): PeerResult {
  const { ipBlock } = peer
  const matches = matchPeer(peer, end, context)
  const cause = findPeerCause(peer, matches !== false, end, context)
  return { peer, matches, onPodIp: ipBlock !== undefined && end.type === 'pod' && context.api !== 'admin', ...cause }
}

function findPeerCause(peer: Peer, mayMatch: boolean, end: Endpoint, context: PeerContext) {
  if (peer.target) return targetCause(peer, peer.target, end, context)
  if (peer.ipBlock) return blockCause(peer.ipBlock, mayMatch, end, context)
  return selectorCause(peer, mayMatch, end, context)
}

function targetCause(peer: Peer, peerTarget: PeerTarget, end: Endpoint, context: PeerContext): Cause {
  const [asIs, withLookups] = [context, { ...context, lookups: undefined }].map(peerContext =>
    matchPeer(peer, end, peerContext),
  )
  const isService = peerTarget.type === 'entity' && peerTarget.serviceTitle !== undefined
  if (isService && asIs === false && isApiServer(end)) return { at: peer.path, cause: { type: 'api-service' } }
  return {
    at: peer.path,
    cause: { type: 'target', target: peerTarget, isLookupMissing: asIs === false && withLookups !== false },
  }
}

/**
 * Determines why a peer's selectors do or do not match. A namespace mismatch takes precedence over a pod label
 * mismatch.
 */
function selectorCause(peer: Peer, mayMatch: boolean, end: Endpoint, context: PeerContext): Cause {
  const { podSelector, namespaceSelector, path } = peer
  if (!podSelector && !namespaceSelector) return { at: path, cause: { type: 'empty' } }
  if (end.type === 'address') return { at: path, cause: { type: 'not-a-pod' } }
  if (end.hostNetwork && (context.api ?? 'kubernetes') !== 'kubernetes')
    return { at: path, cause: { type: 'host-network' } }
  if (!namespaceSelector && end.namespace !== context.namespace) {
    const cause = { type: 'other-namespace', wanted: context.namespace, had: end.namespace } as const
    return { at: [...path, 'podSelector'], cause }
  }
  const isNamespaceMismatch =
    namespaceSelector && matchPeer({ ...peer, podSelector: undefined }, end, context) === false
  const unmet = isNamespaceMismatch
    ? findUnmetRequirement(end.namespaceLabels, namespaceSelector)
    : podSelector && findRequirementUnmetByPod(end, podSelector, context.api)
  if (mayMatch || !unmet) return { at: path, cause: { type: 'selected', namespace: context.namespace } }
  return { at: unmet.at, cause: { type: isNamespaceMismatch ? 'namespace-labels' : 'pod-labels', unmet } }
}

/** Determines why an ipBlock does or does not match, and points at its cidr or the `except` item. */
function blockCause(
  block: IPBlock,
  mayMatch: boolean,
  end: Endpoint,
  { api, isEncrypted = false }: PeerContext,
): Cause {
  const { cidr, except } = parseIpBlock(block)
  const at = [...block.path, 'cidr']
  if (!cidr && !hasPlaceholder(block.cidr)) return { at, cause: { type: 'not-a-cidr', cidr: block.cidr } }
  if (isApiServer(end) && isOnlyApiServiceIp(block)) return { at, cause: { type: 'cluster-ip', cidr: block.cidr } }
  if (api === 'cilium' && matchLocations(end, WORLD) === false)
    return { at, cause: { type: 'inside-cluster', cidr: block.cidr } }
  if (!cidr) return { at, cause: { type: 'unknown-cidr', isEncrypted } }
  if (matchHostName(block, end) && !hasAllIpv4(block))
    return { at, cause: { type: 'in-block', cidr: block.cidr, address: `the public address of ${end.title}` } }
  if (!mayMatch && end.type === 'address' && end.hostName)
    return { at, cause: { type: 'outside', cidr: block.cidr, address: `the IPv4 address of ${end.title}` } }
  if (end.type === 'address' ? end.unknown : mayMatch && addressesOfEndpoint(end).length === 0) {
    const everyAddressCause = { type: 'in-block', cidr: block.cidr, address: 'every IPv4 address' } as const
    return { at, cause: hasAllIpv4(block) ? everyAddressCause : { type: 'unknown-address', cidr: block.cidr } }
  }
  if (end.type === 'address' && !end.ip) return { at, cause: { type: 'not-an-address', address: end.title } }
  const addresses = addressesOfEndpoint(end)
  if (addresses.length === 0) return { at, cause: { type: 'no-pod-ip', cidr: block.cidr } }
  const formatAddress = (ip: IpAddress) => (isTheInternet(end) ? end.title : formatIp(ip))
  const matchingIp = addresses.find(ip => isInIpBlock(block, ip))
  if (matchingIp) return { at, cause: { type: 'in-block', cidr: block.cidr, address: formatAddress(matchingIp) } }
  const exceptedIp = addresses.find(ip => containsIp(cidr, ip))
  if (!exceptedIp)
    return { at, cause: { type: 'outside', cidr: block.cidr, address: addresses.map(formatAddress).join(', ') } }
  const exceptIndex = except.findIndex(exception => exception && containsIp(exception, exceptedIp))
  const cause = {
    type: 'excepted',
    except: block.except[exceptIndex] ?? '',
    address: formatAddress(exceptedIp),
  } as const
  return { at: [...block.path, 'except', exceptIndex], cause }
}

export function findRequirementUnmetByPod(
  pod: PodEndpoint,
  selector: LabelSelector,
  api?: PolicyApi,
): FailedRequirement | undefined {
  const unmet = findUnmetRequirement(withNumberedLabels(withLabelsForApi(pod, api)), selector)
  return unmet && { ...unmet, isDropped: api === 'cilium' && isDroppedByCilium(unmet.wanted.key) }
}

/** A pod's labels for a trace, including "job-name=backup-<number>". */
function withNumberedLabels({ labels, numberedLabels }: PodEndpoint): Labels {
  if (!numberedLabels) return labels
  return new Map([...labels, ...Array.from(numberedLabels, ([key, prefix]) => [key, `${prefix}<number>`] as const)])
}

/**
 * Returns the first requirement of a selector that the labels fail, or undefined if they meet all. In the result,
 * `single` means that no other requirement fails, and `only` that, in addition, at least one other is met.
 */
export function findUnmetRequirement(labels: Labels, selector: LabelSelector): FailedRequirement | undefined {
  const { matchLabels, matchExpressions, path } = selector
  let firstFailure: Omit<FailedRequirement, 'single' | 'only'> | undefined
  let failureCount = 0
  for (const [key, value] of matchLabels) {
    const actualValue = labels.get(key)
    if (actualValue === value) continue
    failureCount++
    firstFailure ??= { at: [...path, 'matchLabels', key], wanted: { key, value }, had: actualValue }
  }
  for (const expression of matchExpressions) {
    if (meetsRequirement(labels, expression)) continue
    failureCount++
    firstFailure ??= { at: placeIn(expression), wanted: expression, had: labels.get(expression.key) }
  }
  const isSingleFailure = failureCount === 1
  return (
    firstFailure && {
      ...firstFailure,
      single: isSingleFailure,
      only: isSingleFailure && matchLabels.size + matchExpressions.length > 1,
    }
  )
}

const placeIn = ({ path, values }: SelectorRequirement): Path => (values.length > 0 ? [...path, 'values'] : path)

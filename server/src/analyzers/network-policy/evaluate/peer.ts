import { memoizeByObject } from '../../../base/memoize.ts'
import { containsIp, parseCidr } from '../../../kubernetes/cidr.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import { allHold, any, FILLED_IN, filledIn, onlyIf, type Truth } from '../../truth.ts'
import { isApiServer, isOnlyClusterIp } from '../api-server.ts'
import { asCiliumSees } from '../cilium/labels.ts'
import type { PolicyApi } from '../kinds.ts'
import type { IPBlock, NetworkPolicyRule, Peer, PeerTarget } from '../model.ts'
import { type Lookups, matchDomain } from './domains.ts'
import { addressesOf, type Endpoint, isSameAddress, namespaceOfPod, type PodEndpoint } from './endpoint.ts'
import { isAt, isNode, matchEntity, WORLD } from './locations.ts'
import { matchSelector } from './selector.ts'

export interface PeerContext {
  /** The namespace of the policy. */
  namespace: string
  /** Incomplete parts can differ from what is written. */
  isTemplate?: boolean
  /** Whose meaning the peers have. Default: that of Kubernetes. */
  api?: PolicyApi
  lookups?: Lookups | undefined
}

/** Whether a rule is for an endpoint, whatever its ports are. An empty list matches all, and a template may add to each list. */
export function matchPeers(rule: NetworkPolicyRule, end: Endpoint, context: PeerContext): Truth {
  if (rule.noMatch !== undefined) return rule.open && context.isTemplate === true && [FILLED_IN]
  const matches = matchList(rule, end, context)
  return rule.when === undefined || matches === false ? matches : allHold([matches, rule.when])
}

function matchList({ peers, open }: NetworkPolicyRule, end: Endpoint, context: PeerContext): Truth {
  const mayGrow = open && context.isTemplate === true
  if (peers.length === 0) return !mayGrow || filledIn(true)
  let matches: Truth = false
  for (const peer of peers) {
    const next = matchPeer(peer, end, context)
    if (next === true) return true
    if (next !== false) matches = any([matches, next])
  }
  return mayGrow ? any([matches, [FILLED_IN]]) : matches
}

/** The only function that decides whether a peer matches an endpoint. */
export function matchPeer(peer: Peer, end: Endpoint, context: PeerContext): Truth {
  const { ipBlock, target, when } = peer
  const matches = target
    ? matchTarget(target, end, context)
    : ipBlock
      ? matchNetwork(ipBlock, end, context)
      : matchPods(peer, end, context)
  return when === undefined || matches === false ? matches : allHold([matches, when])
}

/** Only a NetworkPolicy may see a pod with hostNetwork as a pod. */
export const isSelectable = (end: Endpoint, api: PolicyApi = 'kubernetes'): end is PodEndpoint =>
  end.type === 'pod' && (api === 'kubernetes' || !end.hostNetwork)

/** The pod with the labels that the selectors of an API are compared with. */
export const labeledFor = (pod: PodEndpoint, api?: PolicyApi): PodEndpoint =>
  api === 'cilium' ? asCiliumSees(pod) : pod

function matchPods(peer: Peer, end: Endpoint, { namespace, isTemplate = false, api }: PeerContext): Truth {
  const { podSelector, namespaceSelector } = peer
  if (!podSelector && !namespaceSelector) return isTemplate && peer.incomplete && [FILLED_IN]
  if (!isSelectable(end, api) || (!namespaceSelector && end.namespace !== namespace)) return false
  const hasLabels = !podSelector || matchSelector(podSelector, labeledFor(end, api), isTemplate)
  if (hasLabels === false || !namespaceSelector) return hasLabels
  return allHold([matchSelector(namespaceSelector, namespaceOfPod(end), isTemplate), hasLabels])
}

function matchTarget(target: PeerTarget, end: Endpoint, { lookups }: PeerContext): Truth {
  if (target.type === 'entity') return matchEntity(target.name, end)
  if (target.type === 'domain') return matchDomain(target.pattern, end, lookups)
  if (end.type === 'pod' ? !end.hostNetwork : end.hostName !== undefined) return false
  const [endAddresses, { addresses }] = [addressesOf(end), target]
  if (addresses && endAddresses.length > 0) return endAddresses.some(ip => addresses.some(isSameAddress(ip)))
  if (isNode(end) && selectsAll(target.selector)) return true
  const on = addresses ? `the node of ${end.title}` : 'the Nodes, which are not in these files'
  return onlyIf(on, `${end.title} has the address of a selected node`)
}

/** For Cilium, a range only has addresses outside the cluster. For administrator policies, it also has those of pods. */
function matchNetwork(block: IPBlock, end: Endpoint, { isTemplate = false, api }: PeerContext): Truth {
  if (api === 'admin' && end.type === 'pod' && end.podIPs.length === 0 && hasAllIpv4(block)) return true
  const isOutside = api !== 'cilium' || isAt(end, WORLD)
  // The address of a name is taken to be IPv4.
  const isName = api === 'cilium' && end.type === 'address' && !!end.hostName
  if (isOutside === false || (isName && parseBlock(block).cidr?.family === 6)) return false
  const matches = matchBlock(block, end, isTemplate && block.incomplete)
  return isOutside === true ? matches : allHold([isOutside, matches])
}

/** A pod whose address is unknown is assumed to match no block. */
function matchBlock(block: IPBlock, end: Endpoint, isIncomplete: boolean): Truth {
  if (!parseBlock(block).cidr) return isIncomplete && [FILLED_IN]
  if (isApiServer(end) && isOnlyClusterIp(block)) return false
  if (end.type === 'address' && end.unknown) {
    if (hasAllIpv4(block)) return !isIncomplete || filledIn(true)
    const on = `the address of ${end.title}`
    return [
      { on, holds: () => `${block.cidr} contains ${on}${block.except.length > 0 ? ' and it is not excluded' : ''}` },
    ]
  }
  return addressesOf(end).some(ip => isInBlock(block, ip)) && (!isIncomplete || filledIn(true))
}

/** An unknown address is taken to be IPv4, which all but IPv6-only clusters have, so "::/0" stays a condition. */
export const hasAllIpv4 = ({ cidr, except }: IPBlock): boolean => cidr === '0.0.0.0/0' && except.length === 0

export function isInBlock(block: IPBlock, ip: IpAddress): boolean {
  const { cidr, except } = parseBlock(block)
  return cidr !== undefined && containsIp(cidr, ip) && !except.some(range => range && containsIp(range, ip))
}

/** Invalid ranges are undefined. */
export const parseBlock = memoizeByObject(({ cidr, except }: IPBlock) => ({
  cidr: parseCidr(cidr),
  except: except.map(parseCidr),
}))

import { memoizeByObject } from '../../../base/memoize.ts'
import { containsIp, parseCidr } from '../../../kubernetes/cidr.ts'
import type { IpAddress } from '../../../kubernetes/ip.ts'
import { all, any, FILLED_IN, filledIn, type Truth } from '../../truth.ts'
import type { IPBlock, NetworkPolicyRule, Peer } from '../model.ts'
import { addressesOf, type Endpoint, namespaceOfPod } from './endpoint.ts'
import { matchSelector } from './selector.ts'

export interface PeerContext {
  /** The namespace of the policy. */
  namespace: string
  /** Incomplete parts can differ from what is written. */
  isTemplate?: boolean
}

/** Whether a rule is for an endpoint, whatever its ports are. An empty list matches all, and a template may add to each list. */
export function matchPeers({ peers, open }: NetworkPolicyRule, end: Endpoint, context: PeerContext): Truth {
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
export function matchPeer(peer: Peer, end: Endpoint, { namespace, isTemplate = false }: PeerContext): Truth {
  const { ipBlock, podSelector, namespaceSelector } = peer
  if (ipBlock) return matchBlock(ipBlock, end, isTemplate && ipBlock.incomplete)
  if (!podSelector && !namespaceSelector) return isTemplate && peer.incomplete && [FILLED_IN]
  if (end.type === 'address' || (!namespaceSelector && end.namespace !== namespace)) return false
  const hasLabels = !podSelector || matchSelector(podSelector, end, isTemplate)
  if (hasLabels === false || !namespaceSelector) return hasLabels
  return all([matchSelector(namespaceSelector, namespaceOfPod(end), isTemplate), hasLabels])
}

/** A pod whose address is unknown is assumed to match no block. */
function matchBlock(block: IPBlock, end: Endpoint, isIncomplete: boolean): Truth {
  if (!parseBlock(block).cidr) return isIncomplete && [FILLED_IN]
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

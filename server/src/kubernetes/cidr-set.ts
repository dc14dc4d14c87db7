import { countLeading } from '../base/search.ts'
import type { Cidr } from './cidr.ts'

/** A set of networks with logarithmic-time containment and overlap queries. */
interface CidrSet {
  /** One of the networks contains all addresses of the range. */
  containsCidr(range: Cidr): boolean
  /** One of the networks contains an address of the range. */
  overlaps(range: Cidr): boolean
}

/**
 * Sorts the networks for binary search. CIDRs are either nested or disjoint, so only the outermost networks are kept.
 */
export function createCidrSet(networks: readonly Cidr[]): CidrSet {
  const outermostNetworks: Cidr[] = []
  for (const network of networks.toSorted(byStart)) {
    const last = outermostNetworks.at(-1)
    if (!last || !containsCidr(last, network)) outermostNetworks.push(network)
  }
  /** The last network that starts at or before the address. */
  const findPrecedingNetwork = ({ family }: Cidr, address: bigint): Cidr | undefined => {
    const isBefore = (network: Cidr) =>
      network.family < family || (network.family === family && network.first <= address)
    return outermostNetworks[countLeading(outermostNetworks, isBefore) - 1]
  }
  return {
    containsCidr(range) {
      const network = findPrecedingNetwork(range, range.first)
      return network !== undefined && containsCidr(network, range)
    },
    overlaps(range) {
      const network = findPrecedingNetwork(range, range.last)
      return network !== undefined && network.family === range.family && range.first <= network.last
    },
  }
}

const byStart = (a: Cidr, b: Cidr): number =>
  a.family - b.family || Number(a.first > b.first) - Number(a.first < b.first) || a.prefix - b.prefix

export const containsCidr = (outer: Cidr, inner: Cidr): boolean =>
  outer.family === inner.family && outer.first <= inner.first && inner.last <= outer.last

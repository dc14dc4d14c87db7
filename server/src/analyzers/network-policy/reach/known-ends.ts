import type { Task } from '../../../base/task.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { parseCidr } from '../../../kubernetes/cidr.ts'
import { formatIp } from '../../../kubernetes/ip.ts'
import { rangesOfCidr } from '../../../kubernetes/ip-ranges.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { IndexedPolicy, PolicyIndex } from '../evaluate/policies.ts'
import type { IPBlock, NetworkPolicyRule, Peer } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import { formatUniqueWorkloadTitles, listReachEndpoints } from './endpoints.ts'
import { listPlaceholders, type Placeholder } from './placeholders.ts'
import { findUnseenSelectedPods, type UnseenSelectedPod } from './unseen-selected-pods.ts'

export interface KnownEnds {
  /** Sorted by name. The titles are unique. */
  workloads: { workload: Workload; pod: PodEndpoint; title: string }[]
  selectedPods: UnseenSelectedPod[]
  placeholders: Placeholder[]
  /** False if a limit left out some placeholders. */
  isComplete: boolean
  addresses: KnownAddress[]
}

/** An IP address or a DNS name that a peer matches. */
export interface KnownAddress {
  address: string
  /** The peer's CIDR or pattern. */
  range: string
  indexed: IndexedPolicy
  rule: NetworkPolicyRule
}

/**
 * Lists the pods and other ends that the files know, for `reach`, for sample requests and for the fields of a request.
 * An end that several policies describe is attributed to the first.
 */
export function* listKnownEnds(policies: readonly IndexedPolicy[], cluster: ManifestIndex): Task<KnownEnds> {
  const { workloads, pods } = listReachEndpoints(cluster, { isIn: () => true })
  const titles = formatUniqueWorkloadTitles(workloads)
  const selectedPods = yield* findUnseenSelectedPods(policies, pods, cluster)
  return {
    workloads: pods.flatMap((pod, i) => (pod.workload ? { workload: pod.workload, pod, title: titles[i] ?? '' } : [])),
    selectedPods,
    ...(yield* listPlaceholders(policies, pods, selectedPods, cluster)),
    addresses: policies.flatMap(listAddresses),
  }
}

/** Lists the NetworkPolicies of the namespaces, and then all admin and Cilium policies. */
export const listIndexedPolicies = (index: PolicyIndex, namespaces: readonly string[]): IndexedPolicy[] => [
  ...namespaces.toSorted().flatMap(index.inNamespace),
  ...index.adminAndCiliumPolicies,
]

const listAddresses = (indexed: IndexedPolicy): KnownAddress[] =>
  allPolicyRules(indexed.policy).flatMap(rule =>
    rule.peers.flatMap(pickAddress).map(address => ({ ...address, indexed, rule })),
  )

function pickAddress({ ipBlock, target }: Peer): Pick<KnownAddress, 'address' | 'range'>[] {
  if (target?.type === 'domain') return [{ address: pickHostName(target.pattern), range: target.written }]
  const address = ipBlock && pickIp(ipBlock)
  return ipBlock && address ? [{ address, range: ipBlock.cidr }] : []
}

/** Fills in the wildcards of a pattern. A name needs a dot, or a request reads it as a pod. */
const pickHostName = (pattern: string): string =>
  pattern.includes('.') ? pattern.replace(/\*+/g, 'www') : 'example.com'

/**
 * Picks the second address of a block, because the first usually identifies the network. A block of all IPv4 addresses
 * has none, because it means the internet.
 */
function pickIp({ cidr: text, except }: IPBlock): string | undefined {
  const cidr = parseCidr(text)
  if (!cidr || (cidr.family === 4 && cidr.prefix === 0)) return undefined
  const [range] = rangesOfCidr(
    cidr,
    except.flatMap(exception => parseCidr(exception) ?? []),
  )
  return range && formatIp({ family: cidr.family, value: range.first < range.last ? range.first + 1n : range.first })
}

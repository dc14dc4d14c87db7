import type { Connection, End } from '../../../../api/request.ts'
import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import { NAMESPACE_NAME_LABEL } from '../../../../cluster/read-namespace.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { parseCidr } from '../../../../kubernetes/cidr.ts'
import { formatIp } from '../../../../kubernetes/ip.ts'
import { rangesOfCidr } from '../../../../kubernetes/ip-ranges.ts'
import { type LabelSelector, selectsLabels } from '../../../../objects/selectors.ts'
import { ANY_POD } from '../../../../request/connection.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { namespaceOfPolicy } from '../../defaults.ts'
import type { IPBlock, Peer } from '../../model.ts'
import type { PolicyContext } from '../../policy-context.ts'
import { minimalLabelsForSelector, podsMatchingPeer } from '../../selected-pods.ts'

/** An end of a connection as a request writes it, and its workload if the files have it. */
export interface WritableEnd {
  end: End
  workload?: Workload
}

/** The short form: the name of a workload means its pods. */
export const writableEndOfWorkload = (workload: Workload): WritableEnd => ({
  workload,
  end: { namespace: workload.namespace, podName: workload.name },
})

/** A pod that the selector matches; any pod if it has no conditions. */
export function exampleEndOfSelector(selector: LabelSelector | undefined, namespace: string): WritableEnd {
  const labels = selector ? minimalLabelsForSelector(selector) : new Map<string, string>()
  const isEmpty = labels.size === 0
  return { end: isEmpty ? { namespace, podName: ANY_POD } : { namespace, podLabels: Object.fromEntries(labels) } }
}

/** An end that the peer matches. */
export function exampleEndsOfPeer(peer: Peer, context: PolicyContext): WritableEnd[] {
  if (peer.incomplete) return []
  if (peer.ipBlock) return addressIn(peer.ipBlock)
  const picked = podsMatchingPeer(peer, context).filter(hasCertainName)
  if (picked[0]) return [writableEndOfWorkload(picked[0])]
  const namespace = namespaceFor(peer.namespaceSelector, context)
  return namespace === undefined ? [] : [exampleEndOfSelector(peer.podSelector, namespace)]
}

export const hasCertainName = ({ name, incomplete }: Workload): boolean =>
  name !== '' && !incomplete && !hasPlaceholder(name)

function namespaceFor(selector: LabelSelector | undefined, { policy, cluster }: PolicyContext): string | undefined {
  if (!selector) return namespaceOfPolicy(policy)
  const names = [selector.matchLabels.get(NAMESPACE_NAME_LABEL) ?? [], ...cluster.namespaces.keys(), 'team-b'].flat()
  return names.find(name => selectsLabels(selector, cluster.namespaceLabels(name)))
}

/**
 * Picks an example address in an ipBlock. Takes the second address, because the first usually identifies the network.
 */
function addressIn({ cidr: text, except }: IPBlock): WritableEnd[] {
  const cidr = parseCidr(text)
  if (!cidr) return []
  const [range] = rangesOfCidr(
    cidr,
    except.flatMap(cidrText => parseCidr(cidrText) ?? []),
  )
  if (!range) return []
  const value = range.first < range.last ? range.first + 1n : range.first
  return [{ end: { ip: formatIp({ family: cidr.family, value }) } }]
}

/** Ends that possibly no rule allows: other workloads, a pod with another name, a documentation address (RFC 5737). */
export function listUnrelatedEnds({ policy, cluster }: PolicyContext): WritableEnd[] {
  const namespace = namespaceOfPolicy(policy)
  return [
    ...sampleWorkloads(cluster, namespace).map(writableEndOfWorkload),
    { end: { namespace, podName: ANY_POD } },
    { end: { namespace: 'default', podName: ANY_POD } },
    { end: { ip: '203.0.113.7' } },
  ]
}

/** Returns a limited sample of workloads, starting with other namespaces. */
function sampleWorkloads({ workloads, workloadsIn }: ManifestCluster, namespace: string): Workload[] {
  const others = workloads.slice(0, DISPLAY_LIMITS.rows).filter(workload => workload.namespace !== namespace)
  return [...others, ...workloadsIn(namespace).slice(0, DISPLAY_LIMITS.rows)].filter(hasCertainName)
}

export type PortAndProtocol = Pick<Required<Connection>, 'protocol' | 'port'>

/** Selectors for one end of a connection, and for as few other pods as labels permit. */
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { formatIp } from '../../../kubernetes/ip.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { readerOf } from '../../../objects/struct-reader.ts'
import type { Json } from '../../../yaml/change.ts'
import { DNS_LABELS } from '../dns-pod.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'

export const hasAll = (labels: Labels, wanted: Labels): boolean =>
  [...wanted].every(([key, value]) => labels.get(key) === value)

/** If a request names pods by only some of their labels, it means all that have them. */
export const isWholeWorkload = ({ workload, labels }: PodEndpoint): boolean =>
  workload !== undefined && hasAll(labels, workload.labels)

/** The labels that stay the same in each version of a workload: those of its selector, which is immutable. */
export function stableLabels(pod: PodEndpoint): Labels {
  const { workload, labels } = pod
  // The cluster DNS has the labels of several installations. All have the first one.
  if (labels === DNS_LABELS) return new Map([...labels].slice(0, 1))
  if (!workload || !isWholeWorkload(pod)) return labels
  const selector = readerOf(workload.object.root, []).struct('spec')?.struct('selector')?.textMap('matchLabels')
  return selector && selector.size > 0 && hasAll(labels, selector) ? selector : new Map([...labels].slice(0, 1))
}

/** It starts with the stable labels and with `required`, and adds one condition for each workload that it would also select. */
export function podSelectorFor(pod: PodEndpoint, cluster: ManifestCluster, required: Labels = new Map()) {
  const wanted = new Map([...stableLabels(pod), ...required])
  const absent = new Set<string>()
  const isSelected = ({ labels }: Workload) => hasAll(labels, wanted) && ![...absent].some(key => labels.has(key))
  const others = isWholeWorkload(pod) ? cluster.workloadsIn(pod.namespace) : []
  for (const other of others) {
    if (other === pod.workload || !isSelected(other)) continue
    const own = [...pod.labels].find(([key, value]) => other.labels.get(key) !== value)
    const foreign = [...other.labels.keys()].find(key => !pod.labels.has(key))
    if (own) wanted.set(...own)
    else if (foreign !== undefined) absent.add(foreign)
  }
  return {
    ...(wanted.size > 0 && { matchLabels: Object.fromEntries(wanted) }),
    ...(absent.size > 0 && { matchExpressions: Array.from(absent, key => ({ key, operator: 'DoesNotExist' })) }),
  }
}

/**
 * For a policy in `namespace`, to whose matchLabels kustomize adds `added`. undefined if only a rule for all peers can match,
 * because no file shows the address.
 */
export function peerFor(end: Endpoint, namespace: string, cluster: ManifestCluster, added: Labels): Json | undefined {
  if (end.type === 'address')
    return end.ip && { ipBlock: { cidr: `${formatIp(end.ip)}/${end.ip.family === 4 ? 32 : 128}` } }
  if (end.hostNetwork) return undefined
  const selector = podSelectorFor(end, cluster)
  const listed = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => ({
    key,
    operator: 'In',
    values: [value],
  }))
  const podSelector = hasAll(end.labels, added)
    ? selector
    : { matchExpressions: [...listed, ...(selector.matchExpressions ?? [])] }
  if (end.namespace === namespace) return { podSelector }
  return { namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: end.namespace } }, podSelector }
}

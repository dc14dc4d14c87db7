/**
 * Formats the sources and destinations found in the files as a user would type them in a request, such as "shop/web".
 */

import type { End } from '../../../api/request.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { runSync } from '../../../base/task.ts'
import { EMPTY_CLUSTER, type ManifestIndex } from '../../../cluster/cluster.ts'
import { destinationOf, type Gap, mayAddObjects } from '../../../cluster/gap.ts'
import { parseIp } from '../../../kubernetes/ip.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { ANY_POD, formatEnd } from '../../../request/line/connection.ts'
import { formatHost } from '../../../request/line/dns-names.ts'
import { NODE, WELL_KNOWN_ENDS } from '../../../request/line/well-known-ends.ts'
import type { PodsInNamespace } from '../../../request/model/written.ts'
import { readEndWithoutFiles } from '../../../request/resolve/ends.ts'
import { displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { RequestValue } from '../../contract/editing.ts'
import { holdsAsWritten } from '../../contract/truth.ts'
import { APP_NAME_LABEL, type Endpoint, formatByNameLabel } from '../evaluate/endpoint.ts'
import { OWN_NODE } from '../evaluate/named-ends.ts'
import { matchPeer } from '../evaluate/peer.ts'
import { type IndexedPolicy, indexPolicies, namespacesWithPolicies, policiesByNamespace } from '../evaluate/policies.ts'
import { readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { matchPolicySelector, sideOfDirection } from '../evaluate/selection.ts'
import { resolveDestination } from '../explain/resolve-ends.ts'
import { toExactLabels } from '../explain/selected-ends.ts'
import { type NetworkPolicyRule, networkRuleLabel, type Peer } from '../model/model.ts'
import { type KnownAddress, type KnownEnds, listIndexedPolicies, listKnownEnds } from '../reach/known-ends.ts'
import { matchesSelector, type Placeholder, type SelectorInUse } from '../reach/placeholders.ts'

/** An end that a request line can name. */
export interface RequestEnd extends RequestValue {
  type: 'workload' | 'selected' | 'named' | 'release' | 'fixed' | 'namespace'
  endpoint: Endpoint
}

/** The lists only offer a pod's node as a source, because a destination can be any node. */
export const canBeDestination = ({ text }: RequestValue): boolean => text !== NODE

/** Lists the known ends that a request can name, the most specific first. */
export function listRequestEnds(policies: readonly IndexedPolicy[], cluster: ManifestIndex): RequestEnd[] {
  const { workloads, selectedPods, placeholders, addresses } = runSync(listKnownEnds(policies, cluster))
  const pods = [...selectedPods, ...placeholders.filter(({ selector }) => selector)].map(({ pod }) => pod)
  const namespaces = [...new Set(['default', ...pods.map(({ namespace }) => namespace).filter(Boolean)])]
  const ends = [
    ...workloads.flatMap(toWorkloadEnd),
    ...selectedPods.flatMap(({ pod, indexed }) =>
      toPodsEnd(pod, { type: 'selected', detail: `selected by ${formatPolicyName(indexed)}` }, cluster),
    ),
    ...placeholders.flatMap(placeholder => toPlaceholderEnd(placeholder, namespaces, cluster)),
    ...cluster.gaps.flatMap(gap => toReleaseEnd(gap, cluster)),
    ...addresses.flatMap(address => toAddressEnd(address, cluster)),
    ...listWellKnownEnds(cluster),
    ...namespaces.flatMap(namespace => toPodsEnd({ namespace, labels: new Map() }, { type: 'namespace' }, cluster)),
  ]
  // If a selector gives the labels of a release's pods, these get a definite answer, and the release's name does not.
  const labels = new Set(ends.map(({ label }) => label))
  return distinctBy(ends, ({ text }) => text).filter(({ type, text }) => type !== 'release' || !labels.has(text))
}

export const parseRequestEnd = (text: string): End | undefined =>
  hasPlaceholder(text) ? undefined : readEndWithoutFiles(text)

export const resolveRequestEnd = (end: End, cluster: ManifestIndex): Endpoint =>
  resolveDestination({ from: end, to: end }, cluster).end

/** Returns nothing if a request cannot have the text, such as a name that a template fills in. */
function createEnd(value: Omit<RequestEnd, 'endpoint'>, cluster: ManifestIndex): RequestEnd[] {
  const end = parseRequestEnd(value.text)
  return end ? [{ ...value, endpoint: resolveRequestEnd(end, cluster) }] : []
}

const toWorkloadEnd = ({ workload, pod, title }: KnownEnds['workloads'][number]): RequestEnd[] =>
  parseRequestEnd(title) ? [{ type: 'workload', text: title, detail: workload.kind, endpoint: pod }] : []

/** Names pods by their labels. Without labels, they are any pod of the namespace. */
function toPodsEnd(
  { namespace, labels }: { namespace: string; labels: Labels },
  origin: Pick<RequestEnd, 'type' | 'detail'>,
  cluster: ManifestIndex,
): RequestEnd[] {
  const place = namespace === FILES_NAMESPACE ? {} : { namespace }
  if (labels.size > 0) {
    const label = formatByNameLabel(namespace, labels)
    const text = formatEnd({
      type: 'selector',
      ...place,
      podLabels: toExactLabels(labels, cluster.workloadsIn(namespace)),
    })
    const name = labels.get(APP_NAME_LABEL)
    return createEnd({ ...origin, text, ...(label && { label }), ...(name && { name }) }, cluster)
  }
  const text = formatEnd({ type: 'pod', ...place, podName: ANY_POD })
  return createEnd({ ...origin, text, label: `Any other pod in ${namespace}` }, cluster)
}

/**
 * Returns nothing if known pods match the selector, because they are better examples. If no known namespace matches it,
 * the end gives the namespace by its labels.
 */
function toPlaceholderEnd(placeholder: Placeholder, namespaces: string[], cluster: ManifestIndex): RequestEnd[] {
  const { pod, selector, knownPods } = placeholder
  if (!selector?.indexed || knownPods.length > 0) return []
  const { role, indexed, rule } = selector
  const isSelectedIn = (namespace: string) =>
    matchesSelector(selector, { ...pod, namespace, namespaceLabels: cluster.namespaceLabels(namespace) })
  const detail = rule ? formatRuleName(rule, indexed) : `${ROLE_WORDS[role]} ${formatPolicyName(indexed)}`
  const origin = { type: role === 'selected' ? role : 'named', detail } as const
  const namespace = (pod.namespace ? [pod.namespace] : namespaces).find(isSelectedIn)
  if (namespace !== undefined) return toPodsEnd({ ...pod, namespace }, origin, cluster)
  const pods: PodsInNamespace =
    pod.labels.size > 0
      ? { type: 'selector', podLabels: Object.fromEntries(pod.labels) }
      : { type: 'pod', podName: ANY_POD }
  const text = formatEnd({ ...pods, namespaceLabels: Object.fromEntries(pod.namespaceLabels) })
  return createEnd({ ...origin, text }, cluster)
}

const ROLE_WORDS: Partial<Record<SelectorInUse['role'], string>> = { selected: 'selected by', excluded: 'excluded by' }

/** Names the pods of an unread HelmRelease or Application after it. */
function toReleaseEnd(gap: Gap, cluster: ManifestIndex): RequestEnd[] {
  const namespace = destinationOf(gap)
  const podName = gap.applicationName
  if (namespace === undefined || podName === undefined || !mayAddObjects(gap)) return []
  const detail = `${gap.object?.kind ?? 'release'}, not read`
  return createEnd({ type: 'release', text: formatEnd({ type: 'pod', namespace, podName }), detail }, cluster)
}

function toAddressEnd({ address, range, indexed, rule }: KnownAddress, cluster: ManifestIndex): RequestEnd[] {
  const ruleName = formatRuleName(rule, indexed)
  const detail = address === range ? ruleName : `in ${displayText(range)}, ${ruleName}`
  const text = parseIp(address) ? address : formatHost({ type: 'host', host: address })
  return createEnd({ type: 'named', text, detail }, cluster)
}

/** Lists the ends that every cluster has. A workload or Service hides an end of the same name that has no namespace. */
function listWellKnownEnds(cluster: ManifestIndex): RequestEnd[] {
  const takenNames = new Set([...cluster.workloads, ...cluster.services].map(({ name }) => name))
  return [...WELL_KNOWN_ENDS].flatMap(([podName = '', { label, namespace, listensOn, end: aliasedEnd }]) => {
    const end: End = aliasedEnd ?? { type: 'pod', podName }
    if (label === undefined || (takenNames.has(podName) && namespace === undefined)) return []
    const text = formatEnd(takenNames.has(podName) ? { type: 'pod', namespace, podName } : end)
    const changes = listensOn && { sets: { port: `${listensOn.protocol} ${listensOn.port}` } }
    const endpoint =
      podName === NODE ? OWN_NODE : resolveRequestEnd(aliasedEnd ?? { type: 'pod', namespace, podName }, cluster)
    const keywords = [...WELL_KNOWN_ENDS].flatMap(([name = '', alias]) => (alias.end === end ? name : []))
    return [{ type: 'fixed', text, label, keywords, ...changes, endpoint }]
  })
}

const formatPolicyName = ({ policy, title }: IndexedPolicy): string => displayText(policy.metadata.name) || title

/** "egress rule 1 of db-policy" */
export const formatRuleName = (rule: NetworkPolicyRule, indexed: IndexedPolicy): string =>
  `${sideOfDirection(rule.direction)} ${networkRuleLabel(rule)} of ${formatPolicyName(indexed)}`

export const clusterOfContext = ({ deployed }: CheckContext): ManifestIndex => deployed?.().cluster ?? EMPTY_CLUSTER

/** Reads policy objects of any kind. A Cilium policy has one result for each spec. */
export function readIndexedPolicies(objects: readonly KubernetesObject[], context: CheckContext): IndexedPolicy[] {
  const read = (object: KubernetesObject) => readNetworkPolicyObject(object, context)
  const index = indexPolicies(policiesByNamespace(objects), read, clusterOfContext(context))
  return listIndexedPolicies(index, namespacesWithPolicies(objects))
}

export function selectsEnd(indexed: IndexedPolicy, end: Endpoint): boolean {
  if (end.type !== 'pod' || (indexed.namespace && indexed.namespace !== end.namespace)) return false
  // Selectors may ignore a pod with hostNetwork, but its labels still show which workload the policy is for.
  return holdsAsWritten(matchPolicySelector(indexed, end.hostNetwork ? { ...end, hostNetwork: false } : end))
}

export const isPeerEnd = (peer: Peer, { namespace, api }: IndexedPolicy, end: Endpoint): boolean =>
  holdsAsWritten(matchPeer(peer, end, { namespace, api }))

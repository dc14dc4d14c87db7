import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { EMPTY_CLUSTER, type ManifestIndex } from '../../../cluster/cluster.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { formatNamespacedName, isNamespaced } from '../../../objects/applied-to.ts'
import { canDifferFromText, type KubernetesObject } from '../../../objects/object.ts'
import type { LabelSelector, Labels } from '../../../objects/selectors.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { displayText, hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { isTemplateOutputAt } from '../../../yaml/template/written.ts'
import { readAdminPolicy } from '../model/admin/read.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import { type PolicyApi, policyApiOf } from '../model/kinds.ts'
import type { NetworkPolicy, Tier } from '../model/model.ts'
import type { PodEndpoint } from './endpoint.ts'
import { readCiliumPolicies } from './read-cilium.ts'
import { indexBySelector } from './selector-index.ts'

/** A policy and the object that it was read from. */
export interface IndexedPolicy {
  object: KubernetesObject
  policy: NetworkPolicy
  /** CLUSTER_WIDE if the policy can select pods in all namespaces. */
  namespace: string
  /**
   * The API whose semantics apply to the selectors and peers. In a Cilium cluster, this is "cilium" for NetworkPolicies
   * too.
   */
  api: PolicyApi
  tier: Tier
  /** Its incomplete parts can differ from what is written. */
  isTemplate: boolean
  /** A template may make it isolate in further directions. */
  hasOpenTypes: boolean
  /** "shop/default-deny", prefixed with the kind unless it is a NetworkPolicy. */
  title: string
  /** The position among the namespace's NetworkPolicies. For other kinds, the index of the spec in its object. */
  number: number
}

export const CLUSTER_WIDE = ''

/**
 * The partition key of all policies that are not NetworkPolicies. They are not split by namespace, because each can
 * affect how all other policies are evaluated.
 */
export const OTHER_KINDS = ''

export interface PolicyIndex {
  /** The NetworkPolicies of a namespace. */
  inNamespace(namespace: string): readonly IndexedPolicy[]
  /** Administrator policies by priority, and Cilium's policies. */
  adminAndCiliumPolicies: readonly IndexedPolicy[]
  /** The policies of all kinds that can apply to the pods of a namespace. */
  applicableIn(namespace: string): readonly IndexedPolicy[]
  /** A prefilter of `around`, in the same order: omits policies that certainly do not select the pod. */
  candidates(pod: PodEndpoint): readonly IndexedPolicy[]
  /** Cilium is assumed to be the network plugin, because the cluster has a Cilium policy, or Hubble saw the request. */
  isCilium: boolean
  /** The same policies, if the network plugin is Cilium. */
  withCilium(): PolicyIndex
  /** The patterns of all dns rules of Cilium. */
  lookups: readonly string[]
  /** The policies of other engines, which are not evaluated. */
  others: readonly OtherPolicy[]
}

/**
 * Returns a lookup of policy objects by partition key (`partitionOf`). Policies with a templated namespace are included
 * in every namespace.
 */
export function policiesByNamespace(
  objects: readonly KubernetesObject[],
): (namespace: string) => readonly KubernetesObject[] {
  const groups = Map.groupBy(objects, partitionOf)
  const open = [...groups].flatMap(([namespace, group]) => (hasPlaceholder(namespace) ? group : []))
  return key => [...(groups.get(key) ?? []), ...(key === OTHER_KINDS || hasPlaceholder(key) ? [] : open)]
}

/**
 * Indexes a cluster's policies by namespace and selector. `objectsIn` returns the NetworkPolicies of a namespace, which
 * are read lazily, or the admin and Cilium policies for the key OTHER_KINDS. `usesCilium` is set if a request shows the
 * network plugin.
 */
export function indexPolicies(
  objectsIn: (key: string) => readonly KubernetesObject[],
  read: (object: KubernetesObject) => NetworkPolicy,
  cluster: ManifestIndex = EMPTY_CLUSTER,
  usesCilium = false,
): PolicyIndex {
  const adminAndCiliumPolicies = objectsIn(OTHER_KINDS)
    .flatMap(cluster.memo(otherKindsIn))
    .sort((a, b) => priorityOfPolicy(a) - priorityOfPolicy(b))
  const isCilium = usesCilium || adminAndCiliumPolicies.some(({ api }) => api === 'cilium')
  const api = isCilium ? 'cilium' : 'kubernetes'
  const inNamespace = memoize((namespace: string) =>
    // An unknown namespace is "", which collides with the key OTHER_KINDS.
    namespace === OTHER_KINDS
      ? []
      : objectsIn(namespace).map((object, number) => toIndexed(object, read(object), api, number)),
  )
  const adminAndCiliumPoliciesFor = memoize((podNamespace: string) =>
    adminAndCiliumPolicies.filter(
      ({ namespace }) => namespace === CLUSTER_WIDE || namespace === podNamespace || hasPlaceholder(namespace),
    ),
  )
  const selectorIndexFor = memoize((namespace: string) => indexBySelector(inNamespace(namespace), knownLabels))
  const applicableIn = memoize((namespace: string) => [
    ...inNamespace(namespace),
    ...adminAndCiliumPoliciesFor(namespace),
  ])
  const acceptedPolicies = adminAndCiliumPolicies.filter(({ policy }) => policy.extension?.rejection === undefined)
  return {
    others: cluster.otherPolicies,
    inNamespace,
    adminAndCiliumPolicies,
    applicableIn,
    isCilium,
    withCilium: () => indexPolicies(objectsIn, read, cluster, true),
    lookups: [...new Set(acceptedPolicies.flatMap(dnsLookupsOfPolicy))],
    candidates: pod =>
      mayHaveOtherLabels(pod)
        ? applicableIn(pod.namespace)
        : selectorIndexFor(pod.namespace)(pod.labels)
            .toSorted((a, b) => a.number - b.number)
            .concat(adminAndCiliumPoliciesFor(pod.namespace)),
  }
}

/**
 * Returns a cached reader for admin and Cilium policies. The cache is per cluster, because peers resolve to its Nodes,
 * Services and CiliumCIDRGroups.
 */
const otherKindsIn = (cluster: ManifestIndex) =>
  memoizeByObject((object: KubernetesObject): IndexedPolicy[] => {
    const api = policyApiOf(object)
    const policies = api === 'admin' ? [readAdminPolicy(object, cluster.nodes)] : readCiliumPolicies(object, cluster)
    const namespace = isNamespaced(object) ? readPolicyNamespace(object) : CLUSTER_WIDE
    return policies.map((policy, i) => {
      const name =
        namespace === CLUSTER_WIDE ? displayText(nameOf(policy)) : formatNamespacedName(namespace, nameOf(policy))
      const title = `${object.kind} ${name}${policies.length > 1 && !policy.extension?.rejection ? ` (spec ${i + 1})` : ''}`
      return {
        ...toIndexed(object, policy, api, i),
        namespace,
        title,
        hasOpenTypes: canDifferFromText(object) && policy.open,
      }
    })
  })

export const priorityOfPolicy = ({ policy }: IndexedPolicy): number => policy.extension?.priority ?? 0

export const dnsLookupsOfPolicy = ({ policy }: IndexedPolicy): string[] =>
  policy.egress.flatMap(({ lookups }) => lookups ?? [])

export const isTemplatedSelector = ({ incomplete, matchLabels }: LabelSelector): boolean =>
  incomplete || hasPlaceholders(matchLabels)

/** Whether a template writes policyTypes, or the egress rules that its default depends on. */
const hasOpenTypes = ({ root }: KubernetesObject, { policyTypes }: NetworkPolicy): boolean =>
  policyTypes.some(hasPlaceholder) ||
  isTemplateOutputAt(root, 'spec', 'policyTypes') ||
  (policyTypes.length === 0 && (isTemplateOutputAt(root, 'spec') || isTemplateOutputAt(root, 'spec', 'egress')))

const hasPlaceholders = (labels: Labels): boolean => labels.values().some(hasPlaceholder)

/** The labels that a pod certainly needs. */
const knownLabels = ({ policy: { podSelector } }: IndexedPolicy): Labels =>
  isTemplatedSelector(podSelector) ? new Map() : podSelector.matchLabels

const mayHaveOtherLabels = ({ unknown, incomplete, labels, openKeys = [] }: PodEndpoint): boolean =>
  unknown || incomplete || openKeys.length > 0 || hasPlaceholders(labels)

const nameOf = ({ metadata: { name, generateName } }: NetworkPolicy): string =>
  name || (generateName && `${generateName}…`) || '(no name)'

function toIndexed(object: KubernetesObject, policy: NetworkPolicy, api: PolicyApi, number: number): IndexedPolicy {
  const namespace = namespaceOfPolicy(policy)
  return {
    object,
    policy,
    namespace,
    api,
    tier: policy.extension?.tier ?? 'NetworkPolicy',
    // A chart prints a placeholder for a value that is unknown, such as an encrypted one.
    isTemplate: canDifferFromText(object) || hasPlaceholder(object.document.text),
    hasOpenTypes: hasOpenTypes(object, policy),
    title: formatNamespacedName(namespace, nameOf(policy)),
    number,
  }
}

const partitionOf = (object: KubernetesObject): string =>
  policyApiOf(object) === 'kubernetes' ? readPolicyNamespace(object) : OTHER_KINDS

/** Returns the partition key for a namespace. All templated namespaces share one key. */
export const namespaceNeighborKey = (namespace: string): string => (hasPlaceholder(namespace) ? PLACEHOLDER : namespace)

export const policyPartitionKey = (object: KubernetesObject): string => namespaceNeighborKey(partitionOf(object))

/** The namespaces that have policies of their own. */
export const namespacesWithPolicies = (objects: readonly KubernetesObject[]): string[] => [
  ...new Set(
    objects.filter(object => policyApiOf(object) === 'kubernetes' || isNamespaced(object)).map(readPolicyNamespace),
  ),
]

/** The same namespace as in readPolicy, without reading the whole policy. */
export const readPolicyNamespace = ({ root, path }: KubernetesObject): string =>
  createReader(root, path).struct('metadata')?.text('namespace') || 'default'

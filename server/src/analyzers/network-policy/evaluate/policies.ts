import { groupBy } from '../../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { EMPTY_CLUSTER, type ManifestCluster } from '../../../cluster/cluster.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { formatNamespacedName, isNamespaced } from '../../../objects/applied-to.ts'
import { canDifferFromText, type KubernetesObject } from '../../../objects/object.ts'
import type { LabelSelector, Labels } from '../../../objects/selectors.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { displayText, hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { isTemplateOutputAt } from '../../../yaml/template/written.ts'
import { readAdminPolicy } from '../admin/read.ts'
import { readCiliumPolicies } from '../cilium/read.ts'
import { namespaceOfPolicy } from '../defaults.ts'
import { type PolicyApi, policyApiOf } from '../kinds.ts'
import type { NetworkPolicy, Tier } from '../model.ts'
import { indexBySelector } from '../selector-index.ts'
import type { PodEndpoint } from './endpoint.ts'

/** A policy and the object that it was read from. */
export interface IndexedPolicy {
  object: KubernetesObject
  policy: NetworkPolicy
  /** CLUSTER_WIDE if it can select pods in all of them. */
  namespace: string
  /** Whose meaning its selectors and peers have. Cilium also gives its own to NetworkPolicies. */
  api: PolicyApi
  tier: Tier
  /** Its incomplete parts can differ from what is written. */
  isTemplate: boolean
  /** A template may make it isolate in further directions. */
  hasOpenTypes: boolean
  /** "shop/default-deny"; the other kinds have their kind before it. */
  title: string
  /** Counts the policies of a namespace. */
  number: number
}

export const CLUSTER_WIDE = ''

/** The policies that are not NetworkPolicies have this key. One of them can change the meaning of all others. */
export const OTHER_KINDS = ''

export interface PolicyIndex {
  /** The NetworkPolicies of a namespace. */
  inNamespace(namespace: string): readonly IndexedPolicy[]
  /** Administrator policies by priority, and Cilium's policies. */
  ofOtherKinds: readonly IndexedPolicy[]
  /** Those of all kinds that can be about the pods of a namespace. */
  around(namespace: string): readonly IndexedPolicy[]
  /** Those of `around` that may select a pod, in the same order. The others certainly do not. */
  candidates(pod: PodEndpoint): readonly IndexedPolicy[]
  /** The cluster has a policy of Cilium, so this is taken to be its network plugin. */
  isCilium: boolean
  /** The patterns of all dns rules of Cilium. */
  lookups: readonly string[]
  /** Those of engines that are not evaluated. */
  others: readonly OtherPolicy[]
}

/** The objects by `partitionOf`. Those whose namespace a template fills in can be in any. */
export function policiesByNamespace(
  objects: readonly KubernetesObject[],
): (namespace: string) => readonly KubernetesObject[] {
  const groups = groupBy(objects, partitionOf)
  const open = [...groups].flatMap(([namespace, group]) => (hasPlaceholder(namespace) ? group : []))
  return key => [...(groups.get(key) ?? []), ...(key === OTHER_KINDS || hasPlaceholder(key) ? [] : open)]
}

/** Reads the NetworkPolicies of a namespace on first use. */
export function indexPolicies(
  objectsIn: (key: string) => readonly KubernetesObject[],
  read: (object: KubernetesObject) => NetworkPolicy,
  cluster: ManifestCluster = EMPTY_CLUSTER,
): PolicyIndex {
  const ofOtherKinds = objectsIn(OTHER_KINDS)
    .flatMap(cluster.memo(otherKindsIn))
    .sort((a, b) => priorityOfPolicy(a) - priorityOfPolicy(b))
  const isCilium = ofOtherKinds.some(({ api }) => api === 'cilium')
  const api = isCilium ? 'cilium' : 'kubernetes'
  const inNamespace = memoize((namespace: string) =>
    // A pod in an unknown namespace has the same key.
    namespace === OTHER_KINDS
      ? []
      : objectsIn(namespace).map((object, number) => toIndexed(object, read(object), api, number)),
  )
  const othersIn = memoize((podNamespace: string) =>
    ofOtherKinds.filter(
      ({ namespace }) => namespace === CLUSTER_WIDE || namespace === podNamespace || hasPlaceholder(namespace),
    ),
  )
  const bySelector = memoize((namespace: string) => indexBySelector(inNamespace(namespace), knownLabels))
  const around = memoize((namespace: string) => [...inNamespace(namespace), ...othersIn(namespace)])
  const effective = ofOtherKinds.filter(({ policy }) => policy.extension?.rejection === undefined)
  return {
    ...{ others: cluster.otherPolicies, inNamespace, ofOtherKinds, around, isCilium },
    lookups: [...new Set(effective.flatMap(dnsLookupsOfPolicy))],
    candidates: pod =>
      mayHaveOtherLabels(pod)
        ? around(pod.namespace)
        : bySelector(pod.namespace)(pod.labels)
            .toSorted((a, b) => a.number - b.number)
            .concat(othersIn(pod.namespace)),
  }
}

/** Their peers can be Nodes, Services and CiliumCIDRGroups, so they are read for one cluster. */
const otherKindsIn = (cluster: ManifestCluster) =>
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

const hasPlaceholders = (labels: Labels): boolean => [...labels.values()].some(hasPlaceholder)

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
    isTemplate: canDifferFromText(object),
    hasOpenTypes: hasOpenTypes(object, policy),
    title: formatNamespacedName(namespace, nameOf(policy)),
    number,
  }
}

const partitionOf = (object: KubernetesObject): string =>
  policyApiOf(object) === 'kubernetes' ? readPolicyNamespace(object) : OTHER_KINDS

/** All policies whose namespace a template fills in are neighbors. */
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

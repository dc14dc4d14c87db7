import { groupBy } from '../../../base/group-by.ts'
import { memoize } from '../../../base/memoize.ts'
import { EMPTY_CLUSTER, type ManifestCluster } from '../../../cluster/cluster.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { titleIn } from '../../../objects/applied-to.ts'
import { canDiffer, type KubernetesObject } from '../../../objects/object.ts'
import type { LabelSelector, Labels } from '../../../objects/selectors.ts'
import { readerOf } from '../../../objects/struct-reader.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { isOutputAt } from '../../../yaml/template/written.ts'
import { isolates, namespaceOf } from '../defaults.ts'
import type { Direction, NetworkPolicy } from '../model.ts'
import { bucketsBySelector } from '../selector-index.ts'
import type { PodEndpoint } from './endpoint.ts'

/** A policy and the object that it was read from. */
export interface IndexedPolicy {
  object: KubernetesObject
  policy: NetworkPolicy
  namespace: string
  /** Its incomplete parts can differ from what is written. */
  isTemplate: boolean
  /** A template may make it isolate in further directions. */
  hasOpenTypes: boolean
  /** "shop/default-deny" */
  title: string
  /** Counts the policies of a namespace. */
  number: number
}

export interface PolicyIndex {
  inNamespace(namespace: string): readonly IndexedPolicy[]
  /** Those in a namespace that isolate in a direction. */
  isolating(namespace: string, direction: Direction): readonly IndexedPolicy[]
  /** Those in the pod's namespace that may select it, in the same order. The others certainly do not. */
  candidates(pod: PodEndpoint): readonly IndexedPolicy[]
  /** Those of other engines. */
  others: readonly OtherPolicy[]
}

/** The objects by namespace. Those whose namespace a template fills in can be in any. */
export function policiesByNamespace(
  objects: readonly KubernetesObject[],
): (namespace: string) => readonly KubernetesObject[] {
  const groups = groupBy(objects, namespaceIn)
  const open = [...groups].flatMap(([namespace, group]) => (hasPlaceholder(namespace) ? group : []))
  return namespace => [...(groups.get(namespace) ?? []), ...(hasPlaceholder(namespace) ? [] : open)]
}

/** Reads the policies of a namespace on first use. */
export function indexPolicies(
  objectsIn: (namespace: string) => readonly KubernetesObject[],
  read: (object: KubernetesObject) => NetworkPolicy,
  { otherPolicies }: Pick<ManifestCluster, 'otherPolicies'> = EMPTY_CLUSTER,
): PolicyIndex {
  const inNamespace = memoize((namespace: string) =>
    objectsIn(namespace).map((one, number) => toIndexed(one, read(one), number)),
  )
  const bySelector = memoize((namespace: string) => bucketsBySelector(inNamespace(namespace), knownLabels))
  return {
    others: otherPolicies,
    inNamespace,
    isolating: (namespace, direction) => inNamespace(namespace).filter(({ policy }) => isolates(policy, direction)),
    candidates: pod =>
      mayHaveOtherLabels(pod)
        ? inNamespace(pod.namespace)
        : bySelector(pod.namespace)(pod.labels).toSorted((a, b) => a.number - b.number),
  }
}

export const isFilledIn = ({ incomplete, matchLabels }: LabelSelector): boolean =>
  incomplete || hasPlaceholders(matchLabels)

/** Whether a template writes policyTypes, or the egress rules that its default depends on. */
const hasOpenTypes = ({ root }: KubernetesObject, { policyTypes }: NetworkPolicy): boolean =>
  policyTypes.some(hasPlaceholder) ||
  isOutputAt(root, 'spec', 'policyTypes') ||
  (policyTypes.length === 0 && (isOutputAt(root, 'spec') || isOutputAt(root, 'spec', 'egress')))

const hasPlaceholders = (labels: Labels): boolean => [...labels.values()].some(hasPlaceholder)

/** The labels that a pod certainly needs. */
const knownLabels = ({ policy: { podSelector } }: IndexedPolicy): Labels =>
  isFilledIn(podSelector) ? new Map() : podSelector.matchLabels

const mayHaveOtherLabels = ({ unknown, incomplete, labels, openKeys = [] }: PodEndpoint): boolean =>
  unknown || incomplete || openKeys.length > 0 || hasPlaceholders(labels)

function toIndexed(object: KubernetesObject, policy: NetworkPolicy, number: number): IndexedPolicy {
  const { name, generateName } = policy.metadata
  const namespace = namespaceOf(policy)
  return {
    object,
    policy,
    namespace,
    isTemplate: canDiffer(object),
    hasOpenTypes: hasOpenTypes(object, policy),
    title: titleIn(namespace, name || (generateName && `${generateName}…`) || '(no name)'),
    number,
  }
}

/** The same namespace as in readPolicy, without reading the whole policy. */
export const namespaceIn = ({ root, path }: KubernetesObject): string =>
  readerOf(root, path).struct('metadata')?.text('namespace') || 'default'

/** The group of `Analyzer.partitionKey` for the policies of a namespace. */
export const neighborKey = (namespace: string): string => (hasPlaceholder(namespace) ? PLACEHOLDER : namespace)

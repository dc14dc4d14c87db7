import { groupBy } from '../../../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../../../base/memoize.ts'
import { EMPTY_CLUSTER, type ManifestCluster } from '../../../cluster/cluster.ts'
import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { VARYING_LABELS } from '../../../cluster/pod-labels.ts'
import { isInAnyChart, releaseOf } from '../../../cluster/release.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { type Cidr, parseCidr } from '../../../kubernetes/cidr.ts'
import { titleIn } from '../../../objects/applied-to.ts'
import { canDiffer, type KubernetesObject } from '../../../objects/object.ts'
import type { LabelSelector, Labels } from '../../../objects/selectors.ts'
import { readerOf } from '../../../objects/struct-reader.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { isOutputAt } from '../../../yaml/template/written.ts'
import { isolates, namespaceOf } from '../defaults.ts'
import { type Direction, type IPBlock, type NetworkPolicy, rulesForDirection } from '../model.ts'
import { bucketsBySelector } from '../selector-index.ts'
import type { Endpoint, PodEndpoint } from './ends.ts'

/** A policy and the object that it was read from. */
export interface IndexedPolicy {
  object: KubernetesObject
  policy: NetworkPolicy
  namespace: string
  /** Its partial parts can differ from what is written. */
  isTemplate: boolean
  /** "shop/default-deny" */
  title: string
  /** Counts the policies of a namespace. */
  number: number
}

export interface PolicyIndex {
  inNamespace(namespace: string): readonly IndexedPolicy[]
  /** Those in a namespace that isolate in a direction. */
  isolating(namespace: string, direction: Direction): readonly IndexedPolicy[]
  /** Those of them that may select a pod, in the same order. The others certainly do not. */
  around(pod: PodEndpoint, direction: Direction): readonly IndexedPolicy[]
  /** The isolating ones with a rule that may match the other end. Some are repeated. */
  admitting(namespace: string, direction: Direction, other: Endpoint): readonly IndexedPolicy[]
  /** Those of other engines. */
  others: readonly OtherPolicy[]
  /** Whether a template selects pods whose labels templates of the same chart fill in, and so no pods of other files. */
  selectsOwnPods(policy: IndexedPolicy): boolean
  blockOf(block: IPBlock): ParsedBlock
}

export interface ParsedBlock {
  cidr: Cidr | undefined
  /** By item number; undefined for invalid ranges. */
  except: (Cidr | undefined)[]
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
  { otherPolicies, workloads }: Pick<ManifestCluster, 'otherPolicies' | 'workloads'> = EMPTY_CLUSTER,
): PolicyIndex {
  const inNamespace = memoize((namespace: string) =>
    objectsIn(namespace).map((one, number) => placed(one, read(one), number)),
  )
  const isolating = memoizePair((namespace: string, direction: Direction) =>
    inNamespace(namespace).filter(({ policy }) => isolates(policy, direction)),
  )
  const possiblyIsolating = memoizePair((namespace: string, direction: Direction) =>
    inNamespace(namespace).filter(one => isolates(one.policy, direction) || hasOpenTypes(one)),
  )
  const bySelector = memoizePair((namespace: string, direction: Direction) =>
    bucketsBySelector(possiblyIsolating(namespace, direction), knownLabels),
  )
  const byPeer = memoizePair((namespace: string, direction: Direction) =>
    bucketsBySelector(
      possiblyIsolating(namespace, direction).flatMap(indexed =>
        labelsOfPeers(indexed, direction).map(labels => ({ indexed, labels })),
      ),
      ({ labels }) => labels,
    ),
  )
  const ownLabels = once(() => new Set(workloads.filter(hasOpenLabels).map(one => releaseOf(one.object.uri))))
  return {
    others: otherPolicies,
    selectsOwnPods: ({ object: { uri }, policy: { podSelector } }) =>
      isInAnyChart(uri) && isFilledIn(podSelector) && ownLabels().has(releaseOf(uri)),
    inNamespace,
    isolating,
    around: (pod, direction) =>
      mayHaveOtherLabels(pod)
        ? possiblyIsolating(pod.namespace, direction)
        : bySelector(pod.namespace, direction)(pod.labels).toSorted((a, b) => a.number - b.number),
    admitting: (namespace, direction, other) =>
      other.type === 'address' || mayHaveOtherLabels(other)
        ? possiblyIsolating(namespace, direction)
        : byPeer(namespace, direction)(other.labels).map(({ indexed }) => indexed),
    blockOf: memoizeByObject(({ cidr, except }) => ({ cidr: parseCidr(cidr), except: except.map(parseCidr) })),
  }
}

const memoizePair = <A, B, Truth>(ask: (a: A, b: B) => Truth): ((a: A, b: B) => Truth) => {
  const answersTo = memoize((a: A) => memoize((b: B) => ask(a, b)))
  return (a, b) => answersTo(a)(b)
}

const hasOpenLabels = ({ object, labels, incomplete }: Workload): boolean =>
  isInAnyChart(object.uri) && (incomplete || hasPlaceholders(labels))

export const isFilledIn = ({ incomplete, matchLabels }: LabelSelector): boolean =>
  incomplete || hasPlaceholders(matchLabels)

const isOpenSelector = (selector: LabelSelector): boolean =>
  isFilledIn(selector) || VARYING_LABELS.some(key => selector.matchLabels.has(key))

/** Whether a template writes policyTypes, or the egress rules that its default depends on. */
export const hasOpenTypes = ({ object: { root }, policy: { policyTypes } }: IndexedPolicy): boolean =>
  policyTypes.some(hasPlaceholder) ||
  isOutputAt(root, 'spec', 'policyTypes') ||
  (policyTypes.length === 0 && (isOutputAt(root, 'spec') || isOutputAt(root, 'spec', 'egress')))

const hasPlaceholders = (labels: Labels): boolean => [...labels.values()].some(hasPlaceholder)

/** The labels that a pod certainly needs. */
const knownLabels = ({ policy: { podSelector } }: IndexedPolicy): Labels =>
  isOpenSelector(podSelector) ? new Map() : podSelector.matchLabels

const mayHaveOtherLabels = ({ unknown, incomplete, labels }: PodEndpoint): boolean =>
  unknown || incomplete || hasPlaceholders(labels)

/** For each peer, the labels that a pod certainly needs. */
function labelsOfPeers({ policy, isTemplate }: IndexedPolicy, direction: Direction): Labels[] {
  const none: Labels = new Map()
  if (isTemplate || policy.incomplete) return [none]
  return rulesForDirection(policy, direction).flatMap(({ peers }) =>
    peers.length === 0
      ? [none]
      : peers.map(({ podSelector, ipBlock }) =>
          !podSelector || ipBlock || isOpenSelector(podSelector) ? none : podSelector.matchLabels,
        ),
  )
}

function placed(object: KubernetesObject, policy: NetworkPolicy, number: number): IndexedPolicy {
  const { name, generateName } = policy.metadata
  const namespace = namespaceOf(policy)
  return {
    object,
    policy,
    namespace,
    isTemplate: canDiffer(object),
    title: titleIn(namespace, name || (generateName && `${generateName}…`) || '(no name)'),
    number,
  }
}

/** The same namespace as in readPolicy, without reading the whole policy. */
export const namespaceIn = ({ root, path }: KubernetesObject): string =>
  readerOf(root, path).struct('metadata')?.text('namespace') || 'default'

/** The group of `Analyzer.partitionKey` for the policies of a namespace. */
export const neighborKey = (namespace: string): string => (hasPlaceholder(namespace) ? PLACEHOLDER : namespace)

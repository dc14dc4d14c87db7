import { memoize } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import type { Service, Workload } from '../../../cluster/workload.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { isFinalObject } from '../../../objects/object.ts'
import { type LabelSelector, type Labels, selectsLabels } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type IndexedPolicy, isTemplatedSelector, type PolicyIndex } from './policies.ts'
import { indexByLabels, indexBySelector } from './selector-index.ts'

/**
 * Indexes for finding objects by label, fast even in large files. Lookups by `Labels` are prefilters: they miss
 * nothing, but may return false positives.
 */
export interface PodLookup extends ClusterLookup {
  /** The policies whose matchLabels may be a subset of `labels`. Used to compare selectors with each other. */
  policies(namespace: string, labels: Labels): readonly IndexedPolicy[]
  policiesIn(namespace: string): readonly IndexedPolicy[]
  /** Whether a template or a patch decides which pods a policy of the namespace selects. */
  hasOpenSelectors(namespace: string): boolean
}

interface ClusterLookup {
  /** Namespaces with workloads. */
  namespaces: readonly string[]
  /** Whether a template or a gap may add or change workloads in the namespace. */
  hasIncomplete(namespace: string): boolean
  /** Whether a template or a patch may change the labels of a workload in the namespace. */
  hasOpenLabels(namespace: string): boolean
  /** Workloads whose pods the selector selects. */
  workloads(namespace: string, selector: LabelSelector): readonly Workload[]
  /** Workloads that the selector would select by their own labels, not those of their pods. */
  owners(namespace: string, selector: LabelSelector): readonly Workload[]
  /** Services that may send requests to pods with these labels. */
  services(namespace: string, labels: Labels): readonly Service[]
}

export const createPodLookup = (cluster: ManifestIndex, index: PolicyIndex): PodLookup => ({
  ...cluster.memo(lookupInCluster),
  policies: perNamespace(name =>
    indexBySelector(index.inNamespace(name), ({ policy }) => policy.podSelector.matchLabels),
  ),
  hasOpenSelectors: memoize(name =>
    index.inNamespace(name).some(({ policy }) => isTemplatedSelector(policy.podSelector)),
  ),
  policiesIn: name => index.inNamespace(name),
})

export function lookupInCluster(cluster: ManifestIndex): ClusterLookup {
  const namespaces = [...new Set(cluster.workloads.map(({ namespace }) => namespace))]
  const incomplete = new Set(cluster.workloads.flatMap(workload => (workload.incomplete ? [workload.namespace] : [])))
  return {
    namespaces,
    hasIncomplete: namespace => incomplete.has(namespace) || mayBeInGap(cluster, WORKLOAD_KINDS, namespace),
    hasOpenLabels: memoize(namespace => cluster.workloadsIn(namespace).some(mayGetOtherLabels)),
    workloads: perNamespace(name => indexByLabels(cluster.workloadsIn(name), ({ labels }) => labels)),
    owners: perNamespace(name => indexByLabels(cluster.workloadsIn(name), ({ metadata }) => metadata.labels)),
    services: perNamespace(name => indexBySelector(cluster.servicesIn(name), ({ selector }) => selector)),
  }
}

/**
 * Checks whether a template or patch may change a workload's labels. `incomplete` alone is not enough: a non-string
 * label also sets it, but is read as intended.
 */
const mayGetOtherLabels = ({ incomplete, object, labels }: Workload): boolean =>
  incomplete && (!isFinalObject(object) || [...labels].flat().some(hasPlaceholder))

/** Builds the index of a namespace on first use. */
function perNamespace<Asked extends unknown[], Result>(open: (namespace: string) => (...asked: Asked) => Result) {
  const indexOf = memoize(open)
  return (namespace: string, ...asked: Asked): Result => indexOf(namespace)(...asked)
}

/** Namespaces with workloads that a namespaceSelector selects. */
export function findSelectedNamespaces(
  selector: LabelSelector,
  { namespaces }: PodLookup,
  cluster: ManifestIndex,
): readonly string[] {
  const isSelected = (name: string) => selectsLabels(selector, cluster.namespaceLabels(name))
  const only = selector.matchLabels.get(NAMESPACE_NAME_LABEL)
  if (only !== undefined) return cluster.workloadsIn(only).length > 0 && isSelected(only) ? [only] : []
  return namespaces.filter(isSelected)
}

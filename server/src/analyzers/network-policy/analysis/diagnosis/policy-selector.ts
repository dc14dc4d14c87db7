/** Diagnoses why a policy selects no pods. Such a policy fails silently: the intended pods stay open. */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { WORKLOAD_KINDS } from '../../../../cluster/pod-places.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { isLabelKey, isLabelValue } from '../../../../kubernetes/names.ts'
import {
  type AddedLabels,
  hasUnknownChanges,
  type KubernetesObject,
  listSelectorAdditions,
} from '../../../../objects/object.ts'
import type { LabelSelector } from '../../../../objects/selectors.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { isSamePath } from '../../../../yaml/path.ts'
import { valueBelow } from '../../../../yaml/template/written.ts'
import { areInOneFile } from '../../../contract/context.ts'
import { joinShortList, quoteValue } from '../../../shared/quoting.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { selectPolicies } from '../../evaluate/selection.ts'
import { namespaceOfPolicy } from '../../model/defaults.ts'
import { type PolicyInCluster, runningPodOfWorkload } from '../pod-policies.ts'
import { formatLabelEntry, type Label } from './label-typo.ts'
import { asksForLabel, diagnosePodSelector, matchesNoWorkload, type PodSelectorMistake } from './pod-selector.ts'

export type PolicySelectorMistake =
  | PodSelectorMistake
  /** kustomize adds a label to the selector, but to no pod. */
  | { type: 'added-label'; label: Label; addedBy: AddedLabels }
  /** The policy is named after this workload, which has no policy of its own. */
  | { type: 'sameName'; workload: Workload }

/**
 * Returns the most likely mistake in spec.podSelector. A label added by kustomize takes precedence, because it masks
 * every other mismatch.
 */
export function diagnosePolicySelector(context: PolicyInCluster): PolicySelectorMistake | undefined {
  const { policy } = context
  if (policy.metadata.incomplete) return undefined
  const inSelector = () => diagnosePodSelector(policy.podSelector, [namespaceOfPolicy(policy)], context)
  const mistake = findAddedLabel(context) ?? inSelector()
  if (mistake && (mistake.type !== 'pod-typo' || mistake.isCertain)) return mistake
  const workload = findUnselectedSameNameWorkload(context)
  return workload ? { type: 'sameName', workload } : mistake
}

/**
 * Finds a label that kustomize adds to the selector, but that no pod has. Pods from operators or unread sources cannot
 * have it either, because kustomize does not label them.
 */
function findAddedLabel({ policy, object, cluster }: PolicyInCluster): PolicySelectorMistake | undefined {
  const isOnNoPod = (label: Label) => !cluster.memo(collectPodLabels).has(formatLabelEntry(label))
  const added = listAddedLabels(policy.podSelector, object).find(({ label }) => isOnNoPod(label))
  return added && { type: 'added-label', ...added }
}

/** Lists the labels that a selector only has because kustomize adds them. */
export function listAddedLabels({ matchLabels, path, incomplete }: LabelSelector, object: KubernetesObject) {
  if (incomplete) return []
  const isWritten = (key: string) => valueBelow(object.document.root ?? object.root, [...path, 'matchLabels', key])
  return listSelectorAdditions(object).flatMap(addedBy =>
    addedBy.added
      .filter(([key, value]) => matchLabels.get(key) === value && !isWritten(key))
      .map(label => ({ label, addedBy })),
  )
}

/**
 * Returns the end of the title for the fix that keeps a kustomization's labels out of selectors:
 * ' (NetworkPolicy "all" can then select every pod)', or "" if no selector consists only of added labels. The names are as
 * written, because a fix is only offered if it is the same in all overlays.
 */
export function formatEmptiedSelectors({ source }: AddedLabels, { policy, index }: PolicyInCluster): string {
  const isFixed = (addedBy: AddedLabels) =>
    source && addedBy.source?.object.uri === source.object.uri && isSamePath(addedBy.source.path, source.path)
  const emptied = index.inNamespace(namespaceOfPolicy(policy)).filter(({ policy: { podSelector }, object }) => {
    const added = listAddedLabels(podSelector, object)
    const addedKeys = new Set(added.map(({ label: [key] }) => key))
    const hasOwnLabels = podSelector.matchLabels.size > addedKeys.size || podSelector.matchExpressions.length > 0
    return !hasOwnLabels && added.some(({ addedBy }) => isFixed(addedBy))
  })
  if (emptied.length === 0) return ''
  const names = joinShortList(emptied.map(readWrittenName), 'and', quoteValue)
  return ` (${emptied.length > 1 ? 'NetworkPolicies' : 'NetworkPolicy'} ${names} can then select every pod)`
}

const readWrittenName = ({ object: { document, path } }: IndexedPolicy): string =>
  createReader(nodeAt(document.root, path), []).struct('metadata')?.text('name') ?? ''

const collectPodLabels = ({ workloads }: ManifestIndex): ReadonlySet<string> =>
  new Set(workloads.flatMap(({ labels }) => Array.from(labels, formatLabelEntry)))

/**
 * Guesses by name which workload a policy that selects no pods was intended for. The workload has the policy's name, or
 * the name in the selector's unmatched labels.
 */
export function findUnselectedSameNameWorkload(context: PolicyInCluster): Workload | undefined {
  const { policy, object, cluster, areTogether = areInOneFile } = context
  const { podSelector, metadata } = policy
  const namespace = namespaceOfPolicy(policy)
  if (hasUnknownChanges(object) || !hasValidLabels(podSelector)) return undefined
  if (!matchesNoWorkload(podSelector, [namespace], context)) return undefined
  const workloads = cluster.workloadsIn(namespace).filter(workload => !isFragment(workload))
  const lacksPolicy = (workload: Workload) =>
    !hasUnknownChanges(workload.object) && !hasPolicyOfItsOwn(workload, context)
  const sameNameWorkloads = workloads.filter(workload => workload.name === metadata.name)
  // An unread source may have the selected pods, so only accept a workload of the same name that is deployed with the
  // policy.
  if (mayBeInGap(cluster, WORKLOAD_KINDS, namespace))
    return sameNameWorkloads.find(workload => areTogether(object, workload.object) && lacksPolicy(workload))
  return (
    sameNameWorkloads.find(lacksPolicy) ??
    workloads.find(workload => asksForName(podSelector, workload) && lacksPolicy(workload))
  )
}

/**
 * Checks whether a workload is only a patch. Apart from Pods, Jobs and CronJobs, kube-apiserver rejects workloads
 * without pod labels.
 */
const isFragment = ({ kind, labels }: Workload): boolean =>
  labels.size === 0 && !['Pod', 'Job', 'CronJob'].includes(kind)

/** Invalid labels are reported separately. */
const hasValidLabels = ({ matchLabels }: LabelSelector): boolean =>
  [...matchLabels].every(([key, value]) => isLabelKey(key) && isLabelValue(value))

/** Whether each label that the pods lack has the name of their workload as its value: "app: ledger". */
function asksForName({ matchLabels }: LabelSelector, { name, labels }: Workload): boolean {
  const unmetLabels = [...matchLabels].filter(([key, value]) => labels.get(key) !== value)
  return unmetLabels.length > 0 && unmetLabels.every(([, value]) => value === name)
}

/** Checks whether a policy selects the workload by label. A default deny does not count. */
const hasPolicyOfItsOwn = (workload: Workload, context: PolicyInCluster): boolean =>
  selectPolicies(runningPodOfWorkload(workload, context), context.index).some(
    ({ indexed: { policy } }) => policy.podSelector.incomplete || asksForLabel(policy.podSelector),
  )

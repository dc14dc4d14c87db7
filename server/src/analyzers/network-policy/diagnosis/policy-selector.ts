/** Why a policy selects no pods. No error ever shows this, because the pods that it was written for stay open. */

import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { isLabelKey, isLabelValue } from '../../../kubernetes/names.ts'
import { type AddedLabels, hasUnknownChanges, listSelectorAdditions } from '../../../objects/object.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { valueBelow } from '../../../yaml/template/written.ts'
import { areInOneFile } from '../../context.ts'
import { namespaceOfPolicy } from '../defaults.ts'
import { selectPolicies } from '../evaluate/selection.ts'
import { type PolicyInCluster, runningPodOfWorkload } from '../pod-policies.ts'
import { formatLabelEntry, type Label } from './label-typo.ts'
import { asksForLabel, diagnosePodSelector, matchesNoWorkload, type PodSelectorMistake } from './pod-selector.ts'

export type PolicySelectorMistake =
  | PodSelectorMistake
  /** kustomize adds a label to the selector, but to no pod. */
  | { type: 'added-label'; label: Label; addedBy: AddedLabels }
  /** The policy has the name of this workload, which no policy is written for. */
  | { type: 'namesake'; workload: Workload }

/** The cause that explains most comes first: an added label also hides every other difference. */
export function diagnosePolicySelector(context: PolicyInCluster): PolicySelectorMistake | undefined {
  const { policy } = context
  if (policy.metadata.incomplete) return undefined
  const inSelector = () => diagnosePodSelector(policy.podSelector, [namespaceOfPolicy(policy)], context)
  const mistake = findAddedLabel(context) ?? inSelector()
  if (mistake && (mistake.type !== 'pod-typo' || mistake.isCertain)) return mistake
  const workload = findMissedNamesake(context)
  return workload ? { type: 'namesake', workload } : mistake
}

/** Gaps and operators cannot supply pods with this label, because kustomize does not label their pods. */
function findAddedLabel({ policy, object, cluster }: PolicyInCluster): PolicySelectorMistake | undefined {
  const { matchLabels, path, incomplete } = policy.podSelector
  if (incomplete) return undefined
  const isWritten = (key: string) => valueBelow(object.document.root ?? object.root, [...path, 'matchLabels', key])
  for (const addedBy of listSelectorAdditions(object)) {
    const label = addedBy.added.find(
      ([key, value]) =>
        matchLabels.get(key) === value &&
        !isWritten(key) &&
        !cluster.memo(collectPodLabels).has(formatLabelEntry([key, value])),
    )
    if (label) return { type: 'added-label', label, addedBy }
  }
  return undefined
}

const collectPodLabels = ({ workloads }: ManifestCluster): ReadonlySet<string> =>
  new Set(workloads.flatMap(({ labels }) => Array.from(labels, formatLabelEntry)))

/** The workload that a policy without pods was written for: it has the policy's name, or the name that the selector asks for. */
export function findMissedNamesake(context: PolicyInCluster): Workload | undefined {
  const { policy, object, cluster, areTogether = areInOneFile } = context
  const { podSelector, metadata } = policy
  const namespace = namespaceOfPolicy(policy)
  if (hasUnknownChanges(object) || !hasValidLabels(podSelector)) return undefined
  if (!matchesNoWorkload(podSelector, [namespace], context)) return undefined
  const workloads = cluster.workloadsIn(namespace).filter(workload => !isFragment(workload))
  const isOpen = (workload: Workload) => !hasUnknownChanges(workload.object) && !hasPolicyOfItsOwn(workload, context)
  const withSameName = workloads.filter(workload => workload.name === metadata.name)
  // A gap may have the pods, unless the policy comes with a workload of its name.
  if (mayBeInGap(cluster, WORKLOAD_KINDS, namespace))
    return withSameName.find(workload => areTogether(object, workload.object) && isOpen(workload))
  return withSameName.find(isOpen) ?? workloads.find(workload => asksForName(podSelector, workload) && isOpen(workload))
}

/** Other workloads need labels for their own selector. Without any, they are patches, which kube-apiserver would reject. */
const isFragment = ({ kind, labels }: Workload): boolean =>
  labels.size === 0 && !['Pod', 'Job', 'CronJob'].includes(kind)

/** An invalid label is an error of its own. */
const hasValidLabels = ({ matchLabels }: LabelSelector): boolean =>
  [...matchLabels].every(([key, value]) => isLabelKey(key) && isLabelValue(value))

/** Whether each label that the pods lack has the name of their workload as its value: "app: ledger". */
function asksForName({ matchLabels }: LabelSelector, { name, labels }: Workload): boolean {
  const unmetLabels = [...matchLabels].filter(([key, value]) => labels.get(key) !== value)
  return unmetLabels.length > 0 && unmetLabels.every(([, value]) => value === name)
}

/** A default deny does not count. */
const hasPolicyOfItsOwn = (workload: Workload, context: PolicyInCluster): boolean =>
  selectPolicies(runningPodOfWorkload(workload, context), context.index).some(
    ({ indexed: { policy } }) => policy.podSelector.incomplete || asksForLabel(policy.podSelector),
  )

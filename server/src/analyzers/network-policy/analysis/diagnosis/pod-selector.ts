/** Diagnoses why a podSelector matches no pods. Used for both spec.podSelector and peers. */
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { findNumberedLabels, labelsOfRunningPods, VARYING_LABELS } from '../../../../cluster/pod-labels.ts'
import { WORKLOAD_KINDS } from '../../../../cluster/pod-places.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { type LabelSelector, selectsAll } from '../../../../objects/selectors.ts'
import { isExclusion } from '../covers.ts'
import type { EvaluationContext } from '../pod-policies.ts'
import { findLabelTypo, isSingleTypo, type LabelTypo } from './label-typo.ts'

export type PodSelectorMistake =
  /** The selector matches the workload's own metadata.labels, but not its pod template. */
  | { type: 'owner'; workload: Workload }
  /** The job-name label `key` has this CronJob's name as its value, but the names of its Jobs have a numeric suffix. */
  | { type: 'cron-job'; workload: Workload; key: string }
  /** `isCertain`: the selector is unlikely to be intended for other pods. */
  | { type: 'pod-typo'; typo: LabelTypo; isCertain: boolean }

/** Whether a selector asks for a label, and certainly matches no workload that the files have in these namespaces. */
export function matchesNoWorkload(
  selector: LabelSelector,
  namespaces: readonly string[],
  { lookup }: EvaluationContext,
): boolean {
  if (!asksForLabel(selector) || VARYING_LABELS.some(key => selector.matchLabels.has(key))) return false
  return namespaces.every(name => !lookup.hasOpenLabels(name) && lookup.workloads(name, selector).length === 0)
}

/** Checks whether a selector requires a label. A selector that is empty or only excludes labels matches most pods. */
export const asksForLabel = (selector: LabelSelector): boolean =>
  !selector.incomplete &&
  !selectsAll(selector) &&
  (selector.matchLabels.size > 0 || !selector.matchExpressions.every(isExclusion))

/**
 * Returns the likely mistake in a podSelector that matches no workload. Without a near match it returns undefined,
 * because operators and other files may create the pods.
 */
export function diagnosePodSelector(
  selector: LabelSelector,
  namespaces: readonly string[],
  context: EvaluationContext,
): PodSelectorMistake | undefined {
  const { cluster, lookup } = context
  const populatedNamespaces = namespaces.filter(name => cluster.workloadsIn(name).length > 0)
  const cronJobMistake = findCronJobName(selector, populatedNamespaces, context)
  if (cronJobMistake) return cronJobMistake
  if (populatedNamespaces.length === 0 || !matchesNoWorkload(selector, populatedNamespaces, context)) return undefined
  // The selector may match the labels of a workload object, such as a Deployment, instead of its pod template.
  const owner = populatedNamespaces.flatMap(name => lookup.owners(name, selector)).find(({ kind }) => kind !== 'Pod')
  if (owner) return { type: 'owner', workload: owner }
  // Do not guess a typo if an unread source may have pods with similar labels. The check above is safe, because such
  // pods hardly have another workload's labels.
  if (populatedNamespaces.some(name => mayBeInGap(cluster, WORKLOAD_KINDS, name))) return undefined
  const typo = findLabelTypo(selector, listPodLabels(populatedNamespaces, context))
  return typo && { type: 'pod-typo', typo, isCertain: isSingleTypo(typo) }
}

/** Finds a job-name label whose value is the name of a CronJob, and that no Job or pod template has. */
function findCronJobName(
  { matchLabels, incomplete }: LabelSelector,
  namespaces: readonly string[],
  { cluster, lookup }: EvaluationContext,
): PodSelectorMistake | undefined {
  if (incomplete) return undefined
  for (const [key, value] of matchLabels) {
    if (!VARYING_LABELS.includes(key) || namespaces.some(name => lookup.hasOpenLabels(name))) continue
    const workloads = namespaces.flatMap(name => cluster.workloadsIn(name))
    const cronJob = workloads.find(workload => workload.name === value && findNumberedLabels(workload)?.has(key))
    const hasLabel = (workload: Workload) => labelsOfRunningPods(workload).labels.get(key) === value
    if (cronJob && !workloads.some(hasLabel)) return { type: 'cron-job', workload: cronJob, key }
  }
  return undefined
}

function* listPodLabels(namespaces: readonly string[], { cluster }: EvaluationContext) {
  for (const name of namespaces) for (const { labels } of cluster.workloadsIn(name)) yield labels
}

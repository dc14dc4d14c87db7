/** Why a podSelector matches no pods. It is the part that a policy's own selector and its peers have in common. */
import { mayBeInGap } from '../../../cluster/gap.ts'
import { findNumberedLabels, labelsOfRunningPods, VARYING_LABELS } from '../../../cluster/pod-labels.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { type LabelSelector, selectsAll } from '../../../objects/selectors.ts'
import { isExclusion } from '../lint/covers.ts'
import type { ClusterContext } from '../pod-policies.ts'
import { findLabelTypo, isSingleTypo, type LabelTypo } from './label-typo.ts'

export type PodSelectorMistake =
  /** It has the labels in this workload's own metadata, which its pods do not have. */
  | { type: 'owner'; workload: Workload }
  /** Its label `key` asks for a Job with the name of this CronJob, whose Jobs have a number after that name. */
  | { type: 'cron-job'; workload: Workload; key: string }
  /** `isCertain`: the labels can hardly be those of other pods. */
  | { type: 'pod-typo'; typo: LabelTypo; isCertain: boolean }

/** Whether a selector asks for a label, and certainly matches no workload that the files have in these namespaces. */
export function matchesNoWorkload(
  selector: LabelSelector,
  namespaces: readonly string[],
  { lookup }: ClusterContext,
): boolean {
  if (!asksForLabel(selector) || VARYING_LABELS.some(key => selector.matchLabels.has(key))) return false
  return namespaces.every(name => !lookup.hasOpenLabels(name) && lookup.workloads(name, selector).length === 0)
}

/** A selector that is empty or only excludes labels is for most pods. */
export const asksForLabel = (selector: LabelSelector): boolean =>
  !selector.incomplete &&
  !selectsAll(selector) &&
  (selector.matchLabels.size > 0 || !selector.matchExpressions.every(isExclusion))

/** undefined if the selector matches a workload, or nearly matches none: operators and other files may create its pods. */
export function diagnosePodSelector(
  selector: LabelSelector,
  namespaces: readonly string[],
  context: ClusterContext,
): PodSelectorMistake | undefined {
  const { cluster, lookup } = context
  const inhabited = namespaces.filter(name => cluster.workloadsIn(name).length > 0)
  const cronJobMistake = findCronJobName(selector, inhabited, context)
  if (cronJobMistake) return cronJobMistake
  if (inhabited.length === 0 || !matchesNoWorkload(selector, inhabited, context)) return undefined
  const owner = inhabited.flatMap(name => lookup.owners(name, selector)).find(({ kind }) => kind !== 'Pod')
  if (owner) return { type: 'owner', workload: owner }
  // A gap can have pods with similar labels, but hardly pods with the labels of another workload.
  if (inhabited.some(name => mayBeInGap(cluster, WORKLOAD_KINDS, name))) return undefined
  const typo = findLabelTypo(selector, listPodLabels(inhabited, context))
  return typo && { type: 'pod-typo', typo, isCertain: isSingleTypo(typo) }
}

/** Finds a job-name label whose value is the name of a CronJob, and that no Job or pod template has. */
function findCronJobName(
  { matchLabels, incomplete }: LabelSelector,
  namespaces: readonly string[],
  { cluster, lookup }: ClusterContext,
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

function* listPodLabels(namespaces: readonly string[], { cluster }: ClusterContext) {
  for (const name of namespaces) for (const { labels } of cluster.workloadsIn(name)) yield labels
}

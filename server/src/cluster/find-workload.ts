import { memoizeByObject } from '../base/memoize.ts'
import type { Labels } from '../objects/selectors.ts'
import type { Workload } from './workload.ts'

const workloadsByName = memoizeByObject((workloads: readonly Workload[]) => Map.groupBy(workloads, ({ name }) => name))

export const findNamedWorkload = (workloads: readonly Workload[], kind: string, name: string): Workload | undefined =>
  workloadsByName(workloads)
    .get(name)
    ?.find(workload => workload.kind === kind)

/**
 * Resolves a pod name to a workload. Tries a Pod with that name, then a workload with that name, then a workload that
 * generates such pod names ("web-0").
 */
export function findWorkloadOfPod(
  workloads: readonly Workload[],
  name: string,
): { workload: Workload; isWholeWorkload: boolean } | undefined {
  const pod = findNamedWorkload(workloads, 'Pod', name)
  if (pod) return { workload: pod, isWholeWorkload: false }
  const byName = workloadsByName(workloads)
  const sameNameWorkload = byName.get(name)?.[0]
  if (sameNameWorkload) return { workload: sameNameWorkload, isWholeWorkload: true }
  // Each suffix has one or two dashes.
  const candidates = [-1, -2].flatMap(end => byName.get(name.split('-').slice(0, end).join('-')) ?? [])
  const [owner] = candidates.filter(workload => isPodNameOf(name, workload)).sort(byLikelihood)
  return owner && { workload: owner, isWholeWorkload: false }
}

/**
 * Prefers the longest name, then CronJobs, because the pattern for a Deployment's hash also matches the end of a longer
 * name or a CronJob's timestamp.
 */
const byLikelihood = (a: Workload, b: Workload): number =>
  b.name.length - a.name.length || Number(b.kind === 'CronJob') - Number(a.kind === 'CronJob')

/** What controllers append to a workload's name for its pods: an ordinal, or hashes (util/rand). */
const SUFFIXES: Readonly<Record<string, RegExp>> = {
  StatefulSet: /^-\d{1,6}$/,
  ReplicaSet: /^-[0-9a-z]{5}$/,
  ReplicationController: /^-[0-9a-z]{5}$/,
  DaemonSet: /^-[0-9a-z]{5}$/,
  Job: /^-(?:\d{1,6}-)?[0-9a-z]{5}$/,
  CronJob: /^-\d{8,11}-[0-9a-z]{5}$/,
}

/** A Deployment, a Rollout and a DeploymentConfig create their pods through an object for each revision. */
const THROUGH_REVISION = /^-[0-9a-z]{1,10}-[0-9a-z]{5}$/

export const isPodNameOf = (podName: string, { kind, name }: Pick<Workload, 'kind' | 'name'>): boolean =>
  name !== '' && podName.startsWith(name) && suffixOf(kind).test(podName.slice(name.length))

const suffixOf = (kind: string): RegExp => (Object.hasOwn(SUFFIXES, kind) && SUFFIXES[kind]) || THROUGH_REVISION

/** Lists the workloads that a selector finds, as `kubectl -l` does. */
export const listWorkloadsWithLabels = (workloads: readonly Workload[], labels: Labels): Workload[] =>
  workloads.filter(workload => hasLabels(workload.labels, labels))

function hasLabels(labels: Labels, requiredLabels: Labels): boolean {
  for (const [key, value] of requiredLabels) if (labels.get(key) !== value) return false
  return true
}

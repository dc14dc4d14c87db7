import { memoizeByObject } from '../base/memoize.ts'
import { hasUnknownChanges } from '../objects/object.ts'
import type { Labels } from '../objects/selectors.ts'
import { fieldsOf } from '../yaml/fields.ts'
import { hasPlaceholder } from '../yaml/placeholder.ts'
import { createBranchFinder } from '../yaml/template/branches.ts'
import { valueBelow } from '../yaml/template/written.ts'
import type { Workload } from './workload.ts'

export const POD_NAME = 'statefulset.kubernetes.io/pod-name'
const POD_INDEX = 'apps.kubernetes.io/pod-index'
const JOB_NAMES = ['job-name', 'batch.kubernetes.io/job-name']

/** The labels that controllers add, with values that differ between the pods of a workload. */
const VARYING = new Map(Object.entries({ StatefulSet: [POD_NAME, POD_INDEX], CronJob: JOB_NAMES }))

export const VARYING_LABELS: readonly string[] = [...VARYING.values()].flat()

/** The labels with which the built-in controllers tell their pods and revisions apart. */
const CONTROLLER_LABELS: ReadonlySet<string> = new Set([
  ...VARYING_LABELS,
  'pod-template-hash',
  'pod-template-generation',
  'controller-revision-hash',
  'controller-uid',
  'batch.kubernetes.io/controller-uid',
  'batch.kubernetes.io/job-completion-index',
])

export const isControllerLabel = (key: string): boolean => CONTROLLER_LABELS.has(key)

/** Whether a Pod has the labels of a workload's template, and otherwise only those that controllers add. */
export const hasTemplateLabels = (pod: Workload, { labels }: Workload): boolean =>
  [...labels].every(([key, value]) => pod.labels.get(key) === value) &&
  pod.labels.keys().every(key => labels.has(key) || CONTROLLER_LABELS.has(key))

/**
 * Returns the runtime labels of a workload's pods, or of the pod `podName`, including labels that controllers add.
 * `openKeys` are the labels whose presence or value the files do not determine.
 */
export function labelsOfRunningPods(
  workload: Workload,
  podName?: string,
): { labels: Labels; openKeys: readonly string[] } {
  const added = addedLabels(workload, podName)
  const openKeys = conditionalKeys(workload)
  if (added.length > 0) return { labels: new Map([...workload.labels, ...added]), openKeys }
  return { labels: workload.labels, openKeys: [...openKeys, ...(VARYING.get(workload.kind) ?? [])] }
}

/** The labels whose values are a known prefix and a number, with that prefix. A CronJob names its Jobs NAME-MINUTES. */
export function findNumberedLabels({ kind, name, labels, object }: Workload): Labels | undefined {
  if (kind !== 'CronJob' || name === '' || hasPlaceholder(name) || hasUnknownChanges(object)) return undefined
  return new Map(JOB_NAMES.filter(key => !labels.has(key)).map(key => [key, `${name}-`]))
}

function addedLabels({ kind, name }: Workload, podName: string | undefined): [string, string][] {
  if (kind === 'Job') return JOB_NAMES.map(key => [key, name])
  if (kind !== 'StatefulSet' || podName === undefined) return []
  return Object.entries({ [POD_NAME]: podName, [POD_INDEX]: podName.slice(name.length + 1) })
}

/** The labels that a template only writes under a condition. */
const conditionalKeys = memoizeByObject(({ object: { root, path, document }, podPath }: Workload): string[] => {
  const metadata = document.template ? valueBelow(root, podPath.slice(path.length)) : undefined
  const labels = metadata && valueBelow(metadata, ['labels'])
  if (labels?.type !== 'mapping') return []
  const branchAt = createBranchFinder(document.text, [])
  const depth = branchAt(valueBelow(root, ['kind'])?.start ?? root.start).length
  return fieldsOf(labels).all.flatMap(({ key, entry }) => (branchAt(entry.start).length > depth ? [key] : []))
})

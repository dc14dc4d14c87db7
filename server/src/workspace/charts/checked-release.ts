/**
 * Provides the chart releases that rules check. Assumptions about a release, such as its namespace, must not cause
 * diagnostics.
 */

import { mayContainSupportedObject } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { withTextAt } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { resolvePath } from '../files/paths.ts'
import { type Resource, readObjectName } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from './chart-target.ts'

export interface CheckedRelease {
  target: Target
  /** The arguments of --set that enable the template. */
  toggles: readonly string[]
  /** True if the user configured no values for the chart. */
  hasDefaultValues: boolean
}

/**
 * Lists the releases in which the file at `path` is checked: the default release, plus releases that enable disabled
 * policy templates. For a template, only that template is enabled. Values and helpers can affect any template, so for
 * those files each template is enabled in turn.
 */
export function* listCheckedReleases(
  chart: InstallableChart,
  releaseOptions: ReleaseOptions,
  path = '',
): Task<CheckedRelease[]> {
  const release = yield* chart.deploy(releaseOptions)
  const { namespace = releaseOptions.namespace, values = [], set = [] } = chart.definition
  const affectsAllTemplates =
    /(?:^|\/)(?:values\.yaml|_[^/]*)$/.test(path) || values.some(valuesFile => resolvePath(valuesFile) === path)
  const disabledTemplates = release.silent.filter(
    file => (affectsAllTemplates || file.path === path) && mayPrintSupportedObject(file),
  )
  const enabledReleases = yield* mapTask(disabledTemplates, release.withTemplate)
  const togglesByRelease = new Map([[release, [] as readonly string[]]])
  for (const enabled of enabledReleases) if (enabled) togglesByRelease.set(enabled.target, enabled.set)
  return Array.from(togglesByRelease, ([target, toggles]) => ({
    target: namespace === undefined ? inAnyNamespace(target) : target,
    toggles,
    hasDefaultValues: values.length + set.length === 0,
  }))
}

/** Cached, because it is called for each file of a chart, and CRD templates can be megabytes long. */
const mayPrintSupportedObject = memoizeByObject((file: ChartFile) => mayContainSupportedObject(file.text(), analyzers))

/**
 * Removes the assumed release namespace from all objects, so that they are checked like plain files that can be applied
 * to any namespace.
 */
const inAnyNamespace = memoizeByObject(
  (release: ChartTarget): Target => ({
    ...release,
    resources: release.resources.map(resource =>
      readObjectName(resource.object).namespace === release.namespace ? withoutNamespace(resource) : resource,
    ),
  }),
)

const withoutNamespace = ({ object, ...resource }: Resource): Resource => ({
  ...resource,
  object: createKubernetesObject({ ...object, root: withTextAt(object.root, ['metadata', 'namespace'], '') }),
})

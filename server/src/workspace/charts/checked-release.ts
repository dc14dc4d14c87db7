/**
 * Provides the chart releases that rules check. Assumptions about a release, such as its namespace, must not cause
 * diagnostics.
 */

import { mayContainSupportedObject } from '../../analyzers/find-analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { withTextAt } from '../../objects/changed-tree.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { isInsideFolder, resolvePath } from '../files/paths.ts'
import { type Resource, readObjectName } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import type { ChartTarget, InstallableChart, ReleaseOptions } from './chart-target.ts'
import { findFileKinds } from './template-kinds.ts'

export interface CheckedRelease {
  target: Target
  /** The arguments of --set that enable the template. */
  toggles: readonly string[]
  /** True if only one template was rendered, so that rules must not look at other objects. */
  isAlone: boolean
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
  const disabledTemplates = release.silent.filter(
    file => isAffectedBy(file, path, chart) && mayPrintSupportedObject(file),
  )
  const enabledReleases = yield* mapTask(disabledTemplates, release.withTemplate)
  const togglesByRelease = new Map([[release, [] as readonly string[]]])
  for (const enabled of enabledReleases) if (enabled) togglesByRelease.set(enabled.target, enabled.set)
  return Array.from(togglesByRelease, ([target, set]) => toCheckedRelease({ target, set }, chart, releaseOptions))
}

/**
 * Renders each policy template that the file at `path` can affect alone, with the switches that enable each of its lines.
 * Unpacked copies of remote charts are skipped, because their authors are elsewhere.
 */
export function* listSwitchedTemplates(
  chart: InstallableChart,
  releaseOptions: ReleaseOptions,
  path: string,
): Task<CheckedRelease[]> {
  const { files, vendoredFolders } = chart.chart
  const isVendored = (file: ChartFile) => vendoredFolders.some(folder => isInsideFolder(file.path, folder))
  const templates = files.filter(file => isAffectedBy(file, path, chart) && isPolicyTemplate(file) && !isVendored(file))
  const release = yield* chart.deploy(releaseOptions)
  const switched = (yield* mapTask(templates, release.trySwitches)).flat()
  return switched.map(variant => ({ ...toCheckedRelease(variant, chart, releaseOptions), isAlone: true }))
}

const isAffectedBy = (template: ChartFile, path: string, { definition: { values = [] } }: InstallableChart): boolean =>
  template.path === path ||
  /(?:^|\/)(?:values\.yaml|_[^/]*)$/.test(path) ||
  values.some(valuesFile => resolvePath(valuesFile) === path)

function toCheckedRelease(
  { target, set: toggles }: { target: ChartTarget; set: readonly string[] },
  { definition }: InstallableChart,
  releaseOptions: ReleaseOptions,
): CheckedRelease {
  const { namespace = releaseOptions.namespace, values = [], set = [] } = definition
  return {
    target: namespace === undefined ? inAnyNamespace(target) : target,
    toggles,
    isAlone: false,
    hasDefaultValues: values.length + set.length === 0,
  }
}

const POLICY_KINDS = [...ROLES_AND_BINDINGS, ...NETWORK_POLICY_KINDS, 'CSIDriver']

/** A template whose kinds are unknown counts if it has a key of a role, binding or network policy. */
const isPolicyTemplate = memoizeByObject(
  (file: ChartFile): boolean =>
    findFileKinds(file)?.some(kind => POLICY_KINDS.includes(kind)) ??
    /^ *(?:verbs|roleRef|podSelector|endpointSelector):/m.test(file.text()),
)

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

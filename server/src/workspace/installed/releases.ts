/** Renders a release of any installer: a HelmRelease, an Application, a helm command, or an item of a helmfile. */

import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { onceTask, type Task } from '../../base/task.ts'
import { type GapInput, placeNear } from '../../cluster/gap.ts'
import { CONNECTION_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { ChartFile, Release } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { type InstalledChart, installRelease } from '../charts/install.ts'
import { type UnknownValues, withUnknownValues } from '../charts/unknown-values.ts'
import { inputsOfValues } from '../targets/gap-inputs.ts'
import { type Resource, withAssumptions } from '../targets/resource.ts'
import type { Applied, Context } from './application.ts'

interface ReleaseSettings
  extends Omit<Release, 'kubernetesVersion'>,
    Pick<InstalledChart, 'inlineValues' | 'installer'> {
  title: string
  /** The missing or encrypted sources of values. */
  unknown: readonly UnknownValues[]
  /** The sources that set a single unknown value, which is rendered as a placeholder. */
  unknownTexts?: readonly UnknownValues[]
  /** The data that a diff compares to detect changes to the unknown values. */
  unknownInputs?: readonly GapInput[]
  assumed?: readonly string[]
  /** Cache dependencies. The release is only rendered again if they or its files change. */
  inputs: readonly unknown[]
}

/** A source of values that cannot be read is a gap, and makes the objects uncertain that it can change. */
export function installChart(
  chart: Chart,
  settings: ReleaseSettings,
  { project, kubernetesVersion, apis = [], reuse }: Pick<Context, 'project' | 'kubernetesVersion' | 'apis' | 'reuse'>,
): Task<Applied> {
  const {
    inlineValues,
    installer,
    title,
    unknown,
    unknownTexts = [],
    unknownInputs = [],
    assumed = [],
    inputs,
    ...release
  } = settings
  const valuesFiles = release.values.flatMap(layer => ('file' in layer ? layer.file : []))
  const files: ChartFile[] = [...chart.files, ...(release.defaults ?? []), ...valuesFiles]
  return reuse('chart', [chart, ...files, ...inputs, ...unknown.map(source => source.title), ...apis], () =>
    onceTask(function* (): Task<Applied> {
      const rendered = yield* installRelease(chart, { ...release, kubernetesVersion, apis }, project.fileAt, {
        inlineValues,
        installer,
      })
      // A placeholder cannot add objects. But if it ends up in a policy, a diff needs a gap to compare its source.
      const printed = unknownTexts.length > 0 && rendered.resources.some(isPolicyWithPlaceholder) ? unknownTexts : []
      const { resources, gaps, releases, assumptions, absentApis, findSkippedApis } = withUnknownValues(rendered, {
        title,
        namespace: release.namespace,
        unknown: [...unknown, ...printed.map(source => ({ ...source, kinds: [] }))],
        unknownInputs: installer ? unknownInputs : [...unknownInputs, ...inputsOfValues(release.values)],
      })
      const object = inlineValues?.object
      return {
        resources: resources.map(resource => withAssumptions(resource, [...assumptions, ...assumed])),
        gaps: gaps.map(gap => placeNear({ ...gap, ...(object && { object }) }, [release.namespace])),
        files: files.map(({ path }) => path),
        releases,
        apiLookups: [{ absentApis, findSkippedApis }],
      }
    }),
  )()
}

const isPolicyWithPlaceholder = ({ object }: Resource): boolean =>
  [...CONNECTION_POLICY_KINDS, ...ROLES_AND_BINDINGS].includes(object.kind ?? '') &&
  hasPlaceholder(object.document.text)

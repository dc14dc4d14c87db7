/** "helmCharts" of a kustomization: kustomize 5.8, plugin/builtin/helmchartinflationgenerator. */

import type { RemoteChart } from '../../api/download.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { completedTask, mapTask, onceTask, type Task } from '../../base/task.ts'
import type { Gap, GapCause } from '../../cluster/gap.ts'
import { scopeOfDestination } from '../../cluster/gap.ts'
import { parseRemoteChart } from '../../helm/remote-chart.ts'
import type { ValuesLayer } from '../../helm/types.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Charts } from '../charts/find-charts.ts'
import { readInlineValues } from '../charts/inline-values.ts'
import { installRelease } from '../charts/install.ts'
import type { FileAt } from '../charts/rendered-objects.ts'
import { fieldInputs, inputsOfValues, versionInput } from '../gap-inputs.ts'
import { structAt } from '../gitops/kinds.ts'
import type { SourceFile } from '../source-file.ts'
import { type Kustomization, resolvePath } from './kustomization.ts'
import { type Build, createGapForSource, withAssumptions } from './resource.ts'

interface HelmChartItem {
  item: StructReader
  /** The local folder in which kustomize looks for the chart before downloading it. */
  folder: string
  remote: RemoteChart | undefined
  valuesFiles: readonly string[]
}

export const listHelmChartItems = memoizeByObject(({ object }: Kustomization): HelmChartItem[] => {
  const written = createReader(object.root, [])
  const inFolder = (path: string) => resolvePath(object.uri, `../${path}`)
  const home = structAt(written, 'helmGlobals').text('chartHome') || 'charts'
  return written.structs('helmCharts').map(item => {
    const [name, version] = [item.text('name'), item.text('version')]
    const below = version !== '' && item.text('repo') !== '' ? `${name}-${version}/${name}` : name
    const valuesFiles = [item.text('valuesFile'), ...item.texts('additionalValuesFiles')].filter(Boolean)
    const remote = parseRemoteChart(item.text('repo'), name, version)
    return { item, remote, folder: inFolder(`${home}/${below}`), valuesFiles: valuesFiles.map(inFolder) }
  })
})

/** Lists the files of a kustomization's local or downloaded charts, and its values files. */
export const listHelmChartFiles = (kustomization: Kustomization, charts: Charts): string[] =>
  listHelmChartItems(kustomization).flatMap(({ folder, remote, valuesFiles }) => {
    const chart = charts.at(folder) ?? charts.downloaded(remote)
    return [...(chart?.files ?? []).map(({ path }) => path), ...valuesFiles]
  })

type Files = { charts: Charts; fileAt: FileAt }

/** Renders each item of "helmCharts". An item becomes a gap if its chart or values are unavailable. */
export function inflateCharts(
  kustomization: Kustomization,
  files: Files,
  kubernetesVersion: string,
  reuse: Reuse,
): Task<Build[]> {
  const { object, folder } = kustomization
  return mapTask(listHelmChartItems(kustomization).entries(), ([index, chartItem]) => {
    const { item, remote } = chartItem
    const chart = files.charts.at(chartItem.folder) ?? files.charts.downloaded(remote)
    const valuesFiles = chartItem.valuesFiles.flatMap(path => files.fileAt(path) ?? [])
    const values = listValuesLayers(item, valuesFiles, kustomization, files.fileAt)
    const onlyGap = (detail: string, cause: GapCause = { type: 'unsupported' }) =>
      completedTask<Build>({ resources: [], gaps: [createChartGap(item, { detail, cause }, values, object)] })
    if (!chart) return onlyGap('', { type: 'remote', source: remote })
    if (valuesFiles.length < chartItem.valuesFiles.length) return onlyGap(' (its values are not in these files)')
    if (!['', 'override'].includes(item.text('valuesMerge'))) return onlyGap(' (valuesMerge is not supported)')

    const name = item.text('releaseName') || 'release-name'
    const namespace = item.text('namespace') || kustomization.namespace || 'default'
    const inflate = function* (): Task<Build> {
      const release = { name, namespace, kubernetesVersion, values, skipCrds: !item.bool('includeCRDs') }
      const { resources, gaps, assumptions } = yield* installRelease(chart, release, files.fileAt, {
        keepsNamespaces: true,
        inlineValues: { object, path: [...item.path, 'valuesInline'] },
      })
      const inflated = resources.map(resource => withAssumptions({ ...resource, isInflated: true }, assumptions))
      return { resources: inflated, gaps }
    }
    return reuse(`helm ${folder} ${index} ${namespace}`, [chart, object, ...valuesFiles], () => onceTask(inflate))()
  })
}

/**
 * Creates a gap, the record that some objects are unknown, for a "helmCharts" item that cannot be rendered. Answers
 * that these objects could change then say "depends on the chart redis", followed by `detail`.
 */
function createChartGap(
  chartItem: StructReader,
  { detail, cause }: { detail: string; cause: GapCause },
  values: readonly ValuesLayer[],
  kustomizationObject: KubernetesObject,
): Gap {
  // `whichrule diff` cannot compare unknown objects, so it compares the `inputs` that determine them: the chart
  // version, the values (which include "valuesInline"), and the item's remaining fields.
  const remainingFields = chartItem.keys().filter(key => key !== 'version' && key !== 'valuesInline')
  return {
    ...createGapForSource(
      `the chart ${chartItem.text('name')}${detail}`,
      cause,
      scopeOfDestination(chartItem.text('namespace')),
    ),
    object: kustomizationObject,
    inputs: [
      versionInput(chartItem.text('version')),
      ...fieldInputs(kustomizationObject, chartItem.path, remainingFields),
      ...inputsOfValues(values),
    ],
  }
}

/**
 * Lists the values of a "helmCharts" item, lowest precedence first: "valuesFile", "valuesInline",
 * "additionalValuesFiles".
 */
function listValuesLayers(
  item: StructReader,
  files: readonly SourceFile[],
  { object }: Kustomization,
  fileAt: FileAt,
): ValuesLayer[] {
  const path = [...item.path, 'valuesInline']
  const inline = nodeAt(object.root, path)
  const layers: ValuesLayer[] = files.map(file => ({ file }))
  return inline
    ? layers.toSpliced(item.text('valuesFile') === '' ? 0 : 1, 0, readInlineValues(object, path, inline, { fileAt }))
    : layers
}

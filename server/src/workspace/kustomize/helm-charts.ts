/** "helmCharts" of a kustomization: kustomize 5.8, plugin/builtin/helmchartinflationgenerator. */

import type { RemoteChart } from '../../api/download.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { completedTask, mapTask, onceTask, type Task } from '../../base/task.ts'
import { parseRemoteChart } from '../../helm/remote-chart.ts'
import type { ValuesLayer } from '../../helm/types.ts'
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
import { type Build, createGapForSource } from './resource.ts'

interface HelmChartItem {
  item: StructReader
  /** kustomize takes the chart from here, and only downloads it if it is missing. */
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

/** The files of the charts that are at hand, and their values. */
export const listHelmChartFiles = (by: Kustomization, charts: Charts): string[] =>
  listHelmChartItems(by).flatMap(({ folder, remote, valuesFiles }) => {
    const chart = charts.at(folder) ?? charts.downloaded(remote)
    return [...(chart?.files ?? []).map(({ path }) => path), ...valuesFiles]
  })

type Files = { charts: Charts; fileAt: FileAt }

export function inflateCharts(by: Kustomization, files: Files, kubernetesVersion: string, reuse: Reuse): Task<Build[]> {
  return mapTask(listHelmChartItems(by).entries(), ([index, { item, folder, remote, valuesFiles }]) => {
    const name = item.text('name')
    const namespace = item.text('namespace') || undefined
    const chart = files.charts.at(folder) ?? files.charts.downloaded(remote)
    const layers = valuesFiles.flatMap(path => files.fileAt(path) ?? [])
    const inputs = [
      versionInput(item.text('version')),
      ...fieldInputs(
        by.object,
        item.path,
        item.keys().filter(key => key !== 'version' && key !== 'valuesInline'),
      ),
      ...inputsOfValues(valuesOf(item, layers, by, files.fileAt)),
    ]
    const asGap = (cause = '') =>
      completedTask<Build>({
        resources: [],
        gaps: [
          {
            ...createGapForSource(`the chart ${name}${cause}`),
            namespace,
            object: by.object,
            inputs,
            ...(!chart && { remote }),
          },
        ],
      })
    if (!chart) return asGap()
    if (layers.length < valuesFiles.length) return asGap(' (its values are not in these files)')
    if (!['', 'override'].includes(item.text('valuesMerge'))) return asGap(' (valuesMerge is not supported)')
    const release = {
      name: item.text('releaseName') || 'release-name',
      namespace: namespace ?? (by.namespace || 'default'),
      kubernetesVersion,
      values: valuesOf(item, layers, by, files.fileAt),
    }
    const inflate = function* (): Task<Build> {
      const { resources, gaps, assumptions } = yield* installRelease(chart, release, files.fileAt, {
        keepsNamespaces: true,
        inlineValues: { object: by.object, path: [...item.path, 'valuesInline'] },
      })
      return { resources: resources.map(resource => ({ ...resource, isInflated: true })), gaps, assumptions }
    }
    return reuse(`helm ${by.folder} ${index} ${release.namespace}`, [chart, by.object, ...layers], () =>
      onceTask(inflate),
    )()
  })
}

/** "valuesInline" overrides "valuesFile", and "additionalValuesFiles" override both. */
function valuesOf(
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

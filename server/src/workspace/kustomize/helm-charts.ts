/**
 * Renders the charts that a kustomization lists under "helmCharts". Mirrors kustomize 5.8,
 * plugin/builtin/helmchartinflationgenerator.
 */

import type { Doubt } from '../../api/doubt.ts'
import { formatDoubtSentence } from '../../api/doubt.ts'
import type { Reuse } from '../../base/reuse.ts'
import { completedTask, mapTask, onceTask, type Task } from '../../base/task.ts'
import { type Gap, type GapCause, scopeOfDestination } from '../../cluster/gap.ts'
import type { ValuesLayer } from '../../helm/model/types.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Charts } from '../charts/find-charts.ts'
import { readInlineValues } from '../charts/inline-values.ts'
import { installRelease } from '../charts/install.ts'
import type { FileAt, SourceFile } from '../files/source-file.ts'
import { listHelmChartItems } from '../project/generator-inputs.ts'
import type { Kustomization } from '../project/kustomization.ts'
import { fieldInputs, identifyChart, inputsOfValues, versionInput } from '../targets/gap-inputs.ts'
import { type Build, withAssumptions } from '../targets/resource.ts'
import { nameSource } from '../targets/source-name.ts'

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
    const onlyGap = (doubt: Doubt, cause: GapCause = { type: 'unsupported' }) =>
      completedTask<Build>({ resources: [], gaps: [createChartGap(item, { doubt, cause }, values, object)] })
    if (!chart) return onlyGap({ why: 'missing' }, { type: 'remote', source: remote })
    if (valuesFiles.length < chartItem.valuesFiles.length) return onlyGap({ why: 'missing', about: 'a values file' })
    if (!['', 'override'].includes(item.text('valuesMerge')))
      return onlyGap({ why: 'not-evaluated', about: 'valuesMerge' })

    const name = item.text('releaseName') || 'release-name'
    const namespace = item.text('namespace') || kustomization.namespace || 'default'
    const inflate = function* (): Task<Build> {
      const release = { name, namespace, kubernetesVersion, values, skipCrds: !item.bool('includeCRDs') }
      const { resources, gaps, releases, assumptions } = yield* installRelease(chart, release, files.fileAt, {
        isWithoutCluster: true,
        inlineValues: { object, path: [...item.path, 'valuesInline'] },
      })
      const inflated = resources.map(resource => withAssumptions({ ...resource, isInflated: true }, assumptions))
      return { resources: inflated, gaps, releases }
    }
    return reuse(`helm ${folder} ${index} ${namespace}`, [chart, object, ...valuesFiles], () => onceTask(inflate))()
  })
}

/** Creates the gap for a "helmCharts" item that cannot be rendered. */
function createChartGap(
  chartItem: StructReader,
  { doubt, cause }: { doubt: Doubt; cause: GapCause },
  values: readonly ValuesLayer[],
  kustomizationObject: KubernetesObject,
): Gap {
  // `whichrule diff` cannot compare unknown objects, so it compares the `inputs` that determine them: the chart
  // version, the values (which include "valuesInline"), and the item's remaining fields.
  const remainingFields = chartItem.keys().filter(key => key !== 'version' && key !== 'valuesInline')
  const name = chartItem.text('name')
  return {
    id: `chart ${name} ${formatDoubtSentence(doubt)}`,
    title: `the chart ${name}`,
    ...identifyChart(name, name),
    ...doubt,
    cause,
    scope: scopeOfDestination(chartItem.text('namespace')),
    object: kustomizationObject,
    at: chartItem.path,
    ...(cause.type === 'remote' && { name: nameSource({ type: 'chart', name }) }),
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

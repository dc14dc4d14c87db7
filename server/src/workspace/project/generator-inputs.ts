/** Reads the generators and the "helmCharts" of a kustomization, and lists the files that they need. */

import type { RemoteChart } from '../../api/download.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { parseRemoteChart } from '../../helm/load/remote-chart.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Charts } from '../charts/find-charts.ts'
import { resolvePath } from '../files/paths.ts'
import { type Kustomization, listKustomizationInputs } from './kustomization.ts'

const GENERATORS = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' }

export function splitAssignment(text: string): [string, string] {
  const [key = '', ...rest] = text.split('=')
  return [key, rest.join('=')]
}

export const readGenerators = memoizeByObject(({ object }: Kustomization) => {
  const written = createReader(object.root, [])
  const at = (path: string) => resolvePath(object.uri, `../${path}`)
  return Object.entries(GENERATORS).flatMap(([key, kind]) =>
    written.items(key).map(({ node }) => {
      const item = createReader(node, [])
      const files = item.texts('files').map(splitAssignment)
      const options = [written.struct('generatorOptions'), item.struct('options')]
      return {
        item,
        kind,
        options: options.filter(option => option !== undefined),
        hash: options.some(option => option?.bool('disableNameSuffixHash')) ? '' : `-${PLACEHOLDER}`,
        envs: [...item.texts('envs'), item.text('env')].filter(Boolean).map(at),
        files: files.map(([key, path]) => ({ key: key.replace(/.*\//, ''), path: at(path || key) })),
      }
    }),
  )
})

export const listGeneratorFiles = (kustomization: Kustomization): string[] =>
  readGenerators(kustomization).flatMap(({ envs, files }) => [...envs, ...files.map(({ path }) => path)])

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
    const name = item.text('name')
    const version = item.text('version')
    const below = version !== '' && item.text('repo') !== '' ? `${name}-${version}/${name}` : name
    const valuesFiles = [item.text('valuesFile'), ...item.texts('additionalValuesFiles')].filter(Boolean)
    const remote = parseRemoteChart(item.text('repo'), name, version)
    return { item, remote, folder: inFolder(`${home}/${below}`), valuesFiles: valuesFiles.map(inFolder) }
  })
})

/** A local path that a build reads. */
export interface BuildReference {
  path: string
  /** A manifest can also be the folder of a kustomization. Data, such as values, can matter without having objects. */
  type: 'manifest' | 'data' | 'chart'
}

/** Lists everything local that kustomize reads for one kustomization. Every search for the files of a build uses it. */
export function listBuildReferences(kustomization: Kustomization): BuildReference[] {
  const charts = listHelmChartItems(kustomization)
  const dataFiles = [...listGeneratorFiles(kustomization), ...charts.flatMap(({ valuesFiles }) => valuesFiles)]
  return [
    ...listKustomizationInputs(kustomization).map(path => ({ path, type: 'manifest' as const })),
    ...dataFiles.map(path => ({ path, type: 'data' as const })),
    ...charts.map(({ folder }) => ({ path: folder, type: 'chart' as const })),
  ]
}

/** Lists the files of a kustomization's local or downloaded charts, and its values files. */
export const listHelmChartFiles = (kustomization: Kustomization, charts: Charts): string[] =>
  listHelmChartItems(kustomization).flatMap(({ folder, remote, valuesFiles }) => {
    const chart = charts.at(folder) ?? charts.downloaded(remote)
    return [...(chart?.files ?? []).map(({ path }) => path), ...valuesFiles]
  })

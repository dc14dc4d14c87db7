/** Finds the charts among the files. Nothing is parsed before a chart is needed. */
import { memoize, once } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { type Chart, loadChart } from '../../helm/chart.ts'
import type { ChartFiles } from '../../helm/types.ts'
import { pathOf, withFolders } from '../kustomize/kustomization.ts'
import type { SourceFile } from '../source-file.ts'

export interface Charts {
  /** Those with a Chart.yaml. */
  folders: ReadonlySet<string>
  /** The same object as long as its files are the same. */
  at(folder: string): Chart | undefined
  /** Whether only Helm reads the file. Others in the folder of a chart can be applied as they are. */
  isOfChart(path: string): boolean
}

export const CHART_FILE = 'Chart.yaml'

export const isChartFile = (path: string): boolean => `/${path}`.endsWith(`/${CHART_FILE}`)

const OF_CHART = /^(?:templates\/|crds\/|Chart\.yaml$|values\.yaml$)/

/** The start of the paths in a folder. */
export const prefixOf = (folder: string): string => (folder === '' ? '' : `${folder}/`)

/** The folders in which a Chart.yaml would make this file part of a chart or of its subcharts. */
export const chartFoldersAround = (path: string): string[] =>
  [...new Set(['', ...withFolders(path)])].filter(folder => {
    const inner = path.slice(prefixOf(folder).length)
    return OF_CHART.test(inner.replace(/^(?:charts\/[^/]+\/)+/, ''))
  })

export function findCharts(files: ReadonlyMap<string, SourceFile>, reuse: Reuse): Charts {
  const chartFiles = [...files.values()].filter(({ path }) => isChartFile(path))
  const folders = new Set(chartFiles.map(({ path }) => pathOf(path, '..')))
  const around = (path: string) => ['', ...withFolders(path)].filter(folder => folders.has(folder))
  const all = once(() => [...files.values()])
  const source: ChartFiles = {
    at: path => files.get(path),
    below: memoize(folder => {
      const prefix = prefixOf(folder)
      return all().filter(({ path }) => path.startsWith(prefix) && !path.startsWith('../', prefix.length))
    }),
    charts: () => chartFiles,
  }
  return {
    folders,
    at: memoize(folder => {
      const chart = folders.has(folder) ? loadChart(folder, source) : undefined
      return chart && reuse(`chart ${folder}`, chart.files, () => chart)
    }),
    isOfChart: path =>
      folders.size > 0 && around(path).some(folder => OF_CHART.test(path.slice(prefixOf(folder).length))),
  }
}

/** The folders of the charts that can be installed, and that no other one takes in. */
export function topCharts({ folders, at }: Charts): string[] {
  const taken = new Set([...folders].flatMap(folder => at(folder)?.subchartFolders ?? []))
  return [...folders].filter(folder => !taken.has(folder) && at(folder)?.isLibrary === false)
}

/** Guesses which files are values files of a chart, such as values-prod.yaml or ci/rbac.yaml. Nothing declares this. */

import { isKustomization } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { prefilter } from '../../base/prefilter.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { listAncestorFolders } from '../files/paths.ts'
import type { Charts } from './find-charts.ts'

/** Most JSON files are something else, so their name must say "values". */
const VALUES_FILE = /\.ya?ml$|\bvalues(?!\.schema\.)\b[^/]*\.json$/

/**
 * Guesses whether a file is a values file of a chart. Inside the chart's folder, the chart must read at least one of
 * its top-level keys. Outside all charts, it must read more than half, unless the file is named after it.
 */
export function isValuesFileOf(
  chart: Chart,
  file: ChartFile,
  { charts }: { charts: Charts },
  isNamedAfterChart = false,
): boolean {
  const { path } = file
  if (!VALUES_FILE.test(path) || charts.isOfChart(path) || isKustomization(path)) return false
  const chartAround = listAncestorFolders(path).find(folder => charts.folders.has(folder))
  if (chartAround === undefined) return findShareOfKeys(chart, file) > (isNamedAfterChart ? 0 : 1 / 2)
  return chartAround === chart.folder && findShareOfKeys(chart, file) > 0
}

/** Returns the fraction of a file's top-level keys that a chart reads, or 0 for a manifest. */
export function findShareOfKeys(chart: Chart, file: ChartFile): number {
  const keys = mayBeValues(file.text()) ? listTopKeys(file).filter(key => !isForAnchors(key)) : []
  if (keys.length === 0 || (keys.includes('apiVersion') && keys.includes('kind'))) return 0
  return keys.filter(key => listChartKeys(chart).has(key)).length / keys.length
}

/** By convention, such a key only holds YAML anchors. */
const isForAnchors = (key: string): boolean => /^(?:x-|[._])/.test(key)

/** Rules out manifests without parsing them, because a repository can have thousands. */
const mayBeValues = prefilter((text: string) => !(/^apiVersion:/m.test(text) && /^kind:/m.test(text)))

/** After a syntax error, the tree can lack keys, so these come from the text. */
const listTopKeys = memoizeByObject((file: ChartFile): string[] =>
  parseStream(file.text()).documents.flatMap(({ document }) =>
    document.problems.length > 0
      ? (document.text.match(/^[\w.-]+(?=:)/gm) ?? [])
      : createReader(document.root, []).keys(),
  ),
)

/**
 * Lists a chart's top-level value keys. Templates are searched too, because they can read keys that values.yaml lacks.
 */
const listChartKeys = memoizeByObject((chart: Chart): ReadonlySet<string> => {
  const files = [...chart.loaded.files]
  const declared = files.flatMap(([path, file]) => (path === 'values.yaml' ? listTopKeys(file) : []))
  const used = files.flatMap(([path, file]) =>
    path.startsWith('templates/') ? Array.from(file.text().matchAll(/\.Values\.(\w+)/g), ([, key = '']) => key) : [],
  )
  return new Set([...declared, ...used, ...chart.dependencies, 'global'])
})

/** Guesses which files are values files of a chart, such as values-prod.yaml or ci/rbac.yaml. Nothing declares this. */

import { fileNameOfPath, isKustomization } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { prefilter } from '../../base/prefilter.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { hasNameAsWords, isInsideFolder, listAncestorFolders } from '../files/paths.ts'
import type { Charts } from './find-charts.ts'

/** Most JSON files are something else, so their name must say "values". */
const VALUES_FILE = /\.ya?ml$|\bvalues(?!\.schema\.)\b[^/]*\.json$/

interface ChartsOfProject {
  charts: Charts
  pathFromConfiguration(path: string): string
}

/** Whether a chart reads enough of a file's top-level keys. Inside the chart's folder, one is enough. */
export function fitsChart(file: ChartFile, chart: Chart, project: ChartsOfProject): boolean {
  const { path } = file
  const { charts } = project
  if (!VALUES_FILE.test(path) || charts.isOfChart(path) || isKustomization(path)) return false
  const chartAround = listAncestorFolders(path).find(folder => charts.folders.has(folder))
  if (chartAround !== undefined && chartAround !== chart.folder) return false
  const isNamed = () => chartAround !== undefined || isNamedAfter(project.pathFromConfiguration(path), chart)
  return mayBeValues(file.text()) && hasKeysOfChart(listTopKeys(file), listChartKeys(chart), isNamed)
}

/** A chart must read more than half of the keys, unless the path of their file names it. */
export function hasKeysOfChart(
  fileKeys: readonly string[],
  chartKeys: ReadonlySet<string>,
  isNamed: () => boolean,
): boolean {
  const keys = fileKeys.filter(key => !isForAnchors(key))
  const readCount = keys.filter(key => chartKeys.has(key)).length
  const isManifest = keys.includes('apiVersion') && keys.includes('kind')
  return !isManifest && readCount > 0 && (readCount > keys.length / 2 || isNamed())
}

/** shop-prod.yaml and shop/prod.yaml name the chart shop. A folder shop-redis is another chart's, and a hidden one a tool's. */
export function isNamedAfter(path: string, chart: Pick<Chart, 'name' | 'folder'>): boolean {
  const folders = path.split('/')
  const fileName = folders.pop() ?? ''
  if (folders.some(folder => /^\.[^.]/.test(folder))) return false
  return listChartNames(chart).some(name => folders.includes(name) || hasNameAsWords(fileName, name))
}

const listChartNames = ({ name, folder }: Pick<Chart, 'name' | 'folder'>): string[] =>
  [name, fileNameOfPath(folder)].filter(Boolean)

/**
 * Answers "whose values file is this?". Most charts read `image` and `service`, so a file can fit several. It is then for those that
 * its path names, or else for the nearest. shop-db.yaml names the chart shop-db, and not shop.
 */
export function findChartsForValuesFile(file: ChartFile, charts: readonly Chart[], project: ChartsOfProject): Chart[] {
  const folders = listAncestorFolders(file.path)
  const enclosing = folders.find(folder => project.charts.folders.has(folder))
  const candidates = enclosing === undefined ? charts : [project.charts.at(enclosing) ?? []].flat()
  const fitting = [...new Set(candidates)].filter(chart => fitsChart(file, chart, project))
  const path = project.pathFromConfiguration(file.path)
  const named = fitting.filter(chart => listChartNames(chart).some(name => hasNameAsWords(path, name)))
  const isPartOfName = ({ name }: Chart) => named.some(each => each.name !== name && hasNameAsWords(each.name, name))
  const meant = named.length > 0 ? named.filter(chart => !isPartOfName(chart)) : fitting
  const nearest = folders.find(folder => meant.some(chart => isInsideFolder(chart.folder, folder))) ?? ''
  return meant.filter(chart => isInsideFolder(chart.folder, nearest))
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

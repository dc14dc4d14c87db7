import { toFolderPrefix } from '../../workspace/charts/find-charts.ts'
import { isKustomization, resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SourceFile } from '../../workspace/source-file.ts'

/**
 * The files that may have values for a chart: the YAML files without an object in its folder, and those outside of all charts
 * that share most of their keys with its values.yaml.
 */
export function findValuesFiles(snapshot: Snapshot, folder: string): SourceFile[] {
  const { charts, fileAt } = snapshot.project()
  const defaults = fileAt(`${toFolderPrefix(folder)}values.yaml`)
  const known = new Set([
    ...(defaults ? topKeysOf(defaults) : []),
    ...(charts.at(folder)?.dependencies ?? []),
    'global',
  ])
  const findChartAbove = (path: string): string | undefined => {
    const parent = resolvePath(path, '..')
    if (charts.folders.has(parent)) return parent
    return parent.includes('/') ? findChartAbove(parent) : undefined
  }
  return [...snapshot.files.values()].filter(file => {
    const { path } = file
    if (!/\.ya?ml$/.test(path) || charts.isOfChart(path) || isKustomization(path)) return false
    const chartAbove = findChartAbove(path)
    if (chartAbove !== folder && chartAbove !== undefined) return false
    const keys = topKeysOf(file)
    if (keys.includes('apiVersion')) return false
    // This is a heuristic. In the chart's folder, one key of the chart is enough. Elsewhere, most keys must be.
    const knownCount = keys.filter(key => known.has(key)).length
    return knownCount > (chartAbove === folder ? 0 : keys.length / 2)
  })
}

/** Without parsing, because there can be thousands of files. */
const topKeysOf = (file: SourceFile): string[] => file.text().match(/^[\w-]+(?=:(?:\s|$))/gm) ?? []

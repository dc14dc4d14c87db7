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
  const homeOf = (path: string): string | undefined => {
    const above = resolvePath(path, '..')
    return charts.folders.has(above) ? above : above.includes('/') ? homeOf(above) : undefined
  }
  return [...snapshot.files.values()].filter(file => {
    const { path } = file
    const home = /\.ya?ml$/.test(path) && !charts.isOfChart(path) && !isKustomization(path) && homeOf(path)
    if (home !== folder && home !== undefined) return false
    const keys = topKeysOf(file)
    const count = keys.filter(key => known.has(key)).length
    return !keys.includes('apiVersion') && count > (home === folder ? 0 : keys.length / 2)
  })
}

/** Without parsing, because there can be thousands of files. */
const topKeysOf = (file: SourceFile): string[] => file.text().match(/^[\w-]+(?=:(?:\s|$))/gm) ?? []

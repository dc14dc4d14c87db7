/** What is read next to the files that PATH names, because their objects cannot be understood without it. */

import { posix, resolve } from 'node:path'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoize } from '../base/memoize.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { decodeText } from '../node/files/decode.ts'
import { isFileAt } from '../node/files/walk.ts'
import { CHART_FILE, chartFoldersAround, isChartFile } from '../workspace/charts/find-charts.ts'
import { KUSTOMIZATION_FILES, pathOf } from '../workspace/kustomize/kustomization.ts'
import { fileOfText, type SourceFile } from '../workspace/source-file.ts'
import type { InputFile } from './files.ts'

/**
 * The kustomizations in the folders of the files and above them, up to the current folder. Without them, a patch that is
 * checked alone looks like an object with missing fields.
 */
export function kustomizationsAround(reader: ChartReader, uris: readonly string[], cwd: string): SourceFile[] {
  const known = new Set(uris)
  const folders = new Set(uris.flatMap(foldersAbove))
  return [...folders]
    .flatMap(folder => KUSTOMIZATION_FILES.map(name => posix.join(folder, name)))
    .filter(uri => !known.has(uri))
    .flatMap(uri => {
      try {
        const path = resolve(cwd, uri)
        if (reader.tree.typeAt(path) !== 'file') return []
        const problem = reader.checkPath(path)
        if (problem) return reader.skip(uri, problem)
        return fileOfText({ uri, text: decodeText(reader.tree.read(path, INPUT_LIMITS.foundFileBytes)).text })
      } catch {
        return []
      }
    })
}

function foldersAbove(uri: string): string[] {
  const folder = posix.dirname(uri)
  const isTop = folder === '.' || folder === '/' || posix.basename(folder) === '..'
  return isTop || posix.isAbsolute(uri) ? [folder] : [folder, ...foldersAbove(folder)]
}

/** All files of the charts that these belong to. `inPath` are those of the charts in a folder that PATH names. */
export function chartsAround(files: readonly InputFile[], reader: ChartReader, cwd: string) {
  const isChart = memoize((folder: string) => isFileAt(reader.tree, resolve(cwd, folder, CHART_FILE)))
  const onDisk = files.filter(({ path }) => path !== undefined)
  const inPath = onDisk.flatMap(({ uri, depth = 0 }) => (isChartFile(uri) && depth > 0 ? pathOf(uri, '..') : []))
  const around = onDisk.flatMap(({ uri }) => chartFoldersAround(pathOf(uri)).filter(isChart))
  return {
    all: [...new Set([...inPath, ...around])].flatMap(reader.filesIn),
    inPath: inPath.flatMap(reader.filesIn),
  }
}

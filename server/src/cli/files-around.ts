/**
 * Finds the kustomizations and charts that enclose the files in PATH. They are loaded as context, to interpret patches
 * and templates.
 */

import { posix, resolve } from 'node:path'
import { distinctBy } from '../base/distinct-by.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoize } from '../base/memoize.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { decodeText } from '../node/files/decode.ts'
import type { FileTree } from '../node/files/tree.ts'
import { isFileAt } from '../node/files/walk.ts'
import { CHART_FILE, chartFoldersAround } from '../workspace/charts/chart-paths.ts'
import { isChartFile } from '../workspace/charts/find-charts.ts'
import { KUSTOMIZATION_FILES, resolvePath } from '../workspace/kustomize/kustomization.ts'
import { fileOfText, type SourceFile } from '../workspace/source-file.ts'
import type { InputFile } from './files.ts'
import type { TextFile } from './text-file.ts'

/**
 * The kustomizations in the folders of the files and above them, up to the current folder. Without them, a patch that is
 * checked alone looks like an object with missing fields.
 */
export function findEnclosingKustomizations(
  reader: ChartReader,
  files: readonly TextFile[],
  cwd: string,
): SourceFile[] {
  const uris = files.flatMap(({ uri, path }) => (path === undefined ? [] : uri))
  const inputUris = new Set(uris)
  const folders = new Set(uris.map(uri => posix.dirname(uri)))
  for (const folder of folders) if (!isTop(folder)) folders.add(posix.dirname(folder))
  return [...folders]
    .flatMap(folder => kustomizationNamesIn(reader.tree, resolve(cwd, folder)).map(name => posix.join(folder, name)))
    .filter(uri => !inputUris.has(uri))
    .flatMap(uri => {
      try {
        const path = resolve(cwd, uri)
        if (reader.tree.typeAt(path) !== 'file') return []
        const problem = reader.checkPath(path)
        if (problem) return reader.skip(uri, problem)
        return fileOfText({ uri, text: decodeText(reader.tree.read(path, INPUT_LIMITS.smallFileBytes)).text })
      } catch {
        return []
      }
    })
}

function kustomizationNamesIn(tree: FileTree, folder: string): string[] {
  try {
    return tree.entries(folder).flatMap(({ name }) => (KUSTOMIZATION_FILES.includes(name) ? name : []))
  } catch {
    // A folder can allow reading its files, but not listing them.
    return KUSTOMIZATION_FILES
  }
}

const isTop = (folder: string): boolean => folder === '.' || posix.basename(folder) === '..' || posix.isAbsolute(folder)

/**
 * Lists all files of the charts that contain any of `files`. `inputPaths` is the subset for charts that were found by
 * searching a folder on the command line (`depth` > 0).
 */
export function findEnclosingChartFiles(files: readonly InputFile[], reader: ChartReader, cwd: string) {
  const isChart = memoize((folder: string) => isFileAt(reader.tree, resolve(cwd, folder, CHART_FILE)))
  const diskFiles = files.filter(({ path }) => path !== undefined)
  const searchedCharts = diskFiles.flatMap(({ uri, depth = 0 }) =>
    isChartFile(uri) && depth > 0 ? resolvePath(uri, '..') : [],
  )
  // The templates of one folder all belong to the same charts.
  const samples = distinctBy(diskFiles, ({ uri }) =>
    /(?:Chart|values)\.yaml$/.test(uri) ? uri : resolvePath(uri, '..'),
  )
  const enclosingCharts = samples.flatMap(({ uri }) => chartFoldersAround(resolvePath(uri)).filter(isChart))
  return {
    files: [...new Set([...searchedCharts, ...enclosingCharts])].flatMap(reader.filesIn),
    inPath: searchedCharts.flatMap(reader.filesIn),
  }
}

/**
 * Finds the files outside of PATH that a command needs: the kustomizations and charts that enclose its files, to interpret
 * patches and templates, and the bases and dependencies that its kustomizations and charts are built from.
 */

import { basename, dirname, join, posix, resolve } from 'node:path'
import { distinctBy } from '../base/distinct-by.ts'
import {
  CHART_FILE,
  chartFoldersAround,
  isChartFile,
  isKustomization,
  KUSTOMIZATION_FILES,
} from '../base/file-names.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoize } from '../base/memoize.ts'
import { prefilter } from '../base/prefilter.ts'
import { realPathOf } from '../node/files/boundary.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { decodeText } from '../node/files/decode.ts'
import type { FileTree } from '../node/files/tree.ts'
import { isFileAt, joinChildPath } from '../node/files/walk.ts'
import { resolvePath } from '../workspace/files/paths.ts'
import { fileOfText, type SourceFile } from '../workspace/files/source-file.ts'
import type { InputFile } from './files.ts'
import { parseKustomizationInputs } from './kustomize-files.ts'
import { kustomizeFileAt, readTargetFiles, type TargetFiles } from './target-files.ts'
import type { Terminal } from './terminal.ts'
import { readInputFiles, type TextFile } from './text-file.ts'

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

/** The files outside of PATH that kustomizations and charts are built from. */
export interface BuildFiles {
  read: TextFile[]
  ignored: InputFile[]
  /** Unreadable files, and the files of a chart that are only read if the build needs them. */
  others: SourceFile[]
}

export interface BuildSearch {
  /** The absolute paths of the folders in PATH. */
  folders: readonly string[]
  /** The absolute paths of all files that the command line names or contains. */
  listedPaths: ReadonlySet<string | undefined>
  isIgnored(file: InputFile): boolean
  reader: ChartReader
  terminal: Terminal
}

export const isInFolders = (path: string, folders: readonly string[]): boolean =>
  folders.some(folder => joinChildPath(path, '').startsWith(joinChildPath(folder, '')))

const hasChartDependencies = (uri: string): boolean => isChartFile(uri) || posix.basename(uri) === 'requirements.yaml'

/** A reference can only leave `folders` with enough ".." steps, so a search of a whole repository parses nothing here. */
const mayLeaveFolders = prefilter((path: string, text: string, folders: readonly string[]): boolean => {
  const steps = text.split('\n').reduce((most, line) => Math.max(most, line.split('..').length - 1), 0)
  return !isInFolders(resolve(dirname(path), '../'.repeat(steps)), folders)
})

/** Checks for a kustomization or chart that may be built from files outside of `folders`. */
export const mayNeedOtherFiles = ({ uri, path, text }: TextFile, folders: readonly string[]): boolean =>
  path !== undefined && (isKustomization(uri) || hasChartDependencies(uri)) && mayLeaveFolders(path, text, folders)

/**
 * Reads the bases, components, patches and file:// dependencies of the kustomizations and charts among `files`,
 * transitively. Missing and remote sources are skipped here, and become gaps in the build.
 */
export async function readBuildFiles(files: readonly TextFile[], search: BuildSearch): Promise<BuildFiles> {
  const { folders, listedPaths, isIgnored, reader, terminal } = search
  const build: BuildFiles = { read: [], ignored: [], others: [] }
  const visitedPaths = new Set<string>()
  const isNew = ({ path }: { path: string }) => {
    if (listedPaths.has(path) || isInFolders(path, folders)) return false
    // Links can form a cycle of folders.
    const realPath = join(realPathOf(reader.tree, dirname(path)), basename(path))
    return !visitedPaths.has(realPath) && visitedPaths.add(realPath)
  }
  const toInput = (uri: string) => ({ uri, path: resolve(terminal.cwd, uri), limit: INPUT_LIMITS.foundFileBytes })
  for (let referrers = files; referrers.length > 0; ) {
    const references = referrers
      .filter(file => mayNeedOtherFiles(file, folders))
      .map(file => listReferencedFiles(file, search))
    const inputs = references.flatMap(({ manifests }) => manifests.map(toInput)).filter(isNew)
    const { read, unread } = await readInputFiles(
      inputs.filter(file => !isIgnored(file)),
      terminal,
    )
    build.read = build.read.concat(read)
    build.ignored = build.ignored.concat(inputs.filter(isIgnored))
    build.others = [...build.others, ...unread, ...references.flatMap(({ others }) => others)]
    // A chart is loaded with its transitive dependencies.
    referrers = read.filter(({ uri }) => isKustomization(uri))
  }
  return build
}

type ReferencedFiles = Pick<TargetFiles, 'manifests' | 'others'>

function listReferencedFiles(file: TextFile, search: BuildSearch): ReferencedFiles {
  const { reader, folders, terminal } = search
  if (!isKustomization(file.uri)) return listDependencyFiles(resolvePath(file.uri, '..'), search)
  const origin = dirname(resolve(terminal.cwd, file.uri))
  const files: ReferencedFiles = { manifests: [], others: [] }
  for (const path of parseKustomizationInputs(file.uri, file.text)) {
    if (isInFolders(resolve(terminal.cwd, path), folders)) continue
    const uri = kustomizeFileAt(reader.tree, path, terminal.cwd)
    const problem = reader.checkPath(resolve(terminal.cwd, uri ?? path), origin)
    if (problem) files.others.push(reader.skip(path, problem))
    else if (uri !== undefined) files.manifests.push(uri)
  }
  return files
}

/** Omits the charts that can only replace a missing dependency, because they would become targets of their own. */
function listDependencyFiles(helm: string, { reader, folders, terminal: { cwd } }: BuildSearch): ReferencedFiles {
  const dependencies = (reader.load(helm)?.chart.subchartFolders ?? [])
    .map(folder => resolve(cwd, folder))
    .filter(folder => !isInFolders(folder, folders))
  if (dependencies.length === 0) return { manifests: [], others: [] }
  const { manifests, others } = readTargetFiles({ helm }, reader, cwd)
  const isOfDependency = (uri: string) => isInFolders(resolve(cwd, uri), dependencies)
  return { manifests: manifests.filter(isOfDependency), others: others.filter(({ uri }) => isOfDependency(uri)) }
}

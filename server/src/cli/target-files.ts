import { posix, resolve } from 'node:path'
import type { TargetDefinition } from '../api/target.ts'
import { CHART_FILE, chartFoldersAround, isManifestFileName, KUSTOMIZATION_FILES } from '../base/file-names.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { decodeText } from '../node/files/decode.ts'
import type { FileTree } from '../node/files/tree.ts'
import { isFileAt } from '../node/files/walk.ts'
import type { SourceFile } from '../workspace/files/source-file.ts'
import { isEntryFile } from '../workspace/project/project.ts'
import { findEntryPointFiles } from './cluster-files.ts'
import { CommandError, MissingError, type OnMissing, unlessMissing } from './command.ts'
import { parseKustomizationInputs } from './kustomize-files.ts'
import { formatTargetSource, type NamedTarget } from './target.ts'

/** The files that a target is built from. */
export interface TargetFiles {
  definition: TargetDefinition
  /** Files that are checked like the files in PATH. */
  manifests: string[]
  /** Files that are only read if the build needs them. */
  others: SourceFile[]
  /** The files in `others` whose problems are not reported, such as a chart that replaces a missing dependency. */
  foreign: SourceFile[]
}

const ABOUT_OPTION = { startsWithOption: true }

export function loadChartOrThrow(folder: string, reader: ChartReader) {
  const loaded = reader.load(folder)
  if (!loaded) throw new MissingError(`helm ${folder || '.'}: this folder has no ${CHART_FILE}.`, '', ABOUT_OPTION)
  return loaded
}

/**
 * Collects the files of a chart or kustomization. `manifests` are checked, `others` are read if the build needs them,
 * and problems in `foreign` files are not reported. Throws if the folder may not be read.
 */
export function readTargetFiles(
  { outside: boundaryErrors, ...definition }: NamedTarget,
  reader: ChartReader,
  cwd: string,
  onMissing?: OnMissing,
): TargetFiles {
  const { helm, kustomize } = definition
  const folder = helm ?? kustomize ?? ''
  const checkBoundary = (uri: string) =>
    boundaryErrors?.get(uri) ?? reader.checkPath(resolve(cwd, uri), resolve(cwd, uri))
  const problem = checkBoundary(folder)
  if (problem) throw new CommandError(`${formatTargetSource(definition)}: ${problem.message}.`, '', ABOUT_OPTION)
  if (helm === undefined) return filesToBuild(definition, reader, cwd)
  const loadedChart = loadChartOrThrow(helm, reader)
  const readValues = (uri: string): SourceFile[] => {
    const problem = checkBoundary(uri)
    if (problem) return [reader.skip(uri, problem)]
    if (reader.tree.typeAt(resolve(cwd, uri)) === 'file') return [reader.fileAt(uri)]
    throw new MissingError(`values ${uri}: no such file.`, '', ABOUT_OPTION)
  }
  const values = definition.values?.flatMap(uri => unlessMissing(uri, () => readValues(uri), onMissing))
  const chartFolders = new Set([helm, ...loadedChart.chart.subchartFolders])
  const belongsToChart = ({ path }: SourceFile) => chartFoldersAround(path).some(folder => chartFolders.has(folder))
  const manifests = loadedChart.files.filter(
    file => belongsToChart(file) && isManifestFileName(file.uri) && isRead(file),
  )
  return {
    definition: { ...definition, ...(values && { values: values.map(({ uri }) => uri) }) },
    manifests: manifests.map(({ uri }) => uri),
    others: [...loadedChart.files, ...(values ?? [])],
    foreign: loadedChart.files.filter(file => !belongsToChart(file)),
  }
}

const isRead = ({ unreadReason }: SourceFile): boolean => unreadReason === undefined

/** Collects the files of a --kustomize target, which is a Flux or Argo CD entry point or a kustomization. */
function filesToBuild(definition: TargetDefinition, reader: ChartReader, cwd: string): TargetFiles {
  const { kustomize: folder = '' } = definition
  const { manifests, skipped } = listKustomizationFiles(reader, folder, cwd)
  const isPlainFolder = manifests.length === 0 && reader.tree.typeAt(resolve(cwd, folder)) === 'folder'
  const startFiles = isPlainFolder
    ? reader.filesIn(folder).filter(({ uri }) => isManifestFileName(uri))
    : manifests.map(reader.fileAt)
  const gitOpsFiles = startFiles.some(isEntryFile) ? findEntryPointFiles(definition, reader, cwd) : undefined
  if (gitOpsFiles) return { definition, ...gitOpsFiles, foreign: gitOpsFiles.others }
  if (manifests.length > 0) return { definition, manifests, others: skipped, foreign: skipped }
  throw new MissingError(
    `kustomize ${folder || '.'}: this folder has no kustomization.yaml, and no entry point of Flux or Argo CD.`,
    '',
    ABOUT_OPTION,
  )
}

const kustomizationIn = (tree: FileTree, folder: string, cwd: string): string | undefined =>
  KUSTOMIZATION_FILES.map(name => posix.join(folder, name)).find(uri => isFileAt(tree, resolve(cwd, uri)))

/** The file that kustomize reads for a path: the file itself, or the kustomization of the folder. */
export const kustomizeFileAt = (tree: FileTree, path: string, cwd: string): string | undefined =>
  isFileAt(tree, resolve(cwd, path)) ? path : kustomizationIn(tree, path, cwd)

/**
 * Lists the files that kustomize reads to build a folder, transitively. Missing and remote resources are skipped here,
 * and become gaps in the build.
 */
export function listKustomizationFiles(reader: ChartReader, folder: string, cwd: string) {
  const manifests = new Set<string>()
  const skipped: SourceFile[] = []
  const add = (path: string) => {
    const uri = kustomizeFileAt(reader.tree, path, cwd)
    const problem = reader.checkPath(resolve(cwd, uri ?? path), resolve(cwd, folder))
    if (problem) skipped.push(reader.skip(path, problem))
    else if (uri !== undefined) manifests.add(uri)
  }
  const top = kustomizationIn(reader.tree, folder, cwd)
  if (top !== undefined) add(top)
  for (const uri of manifests) {
    if (!KUSTOMIZATION_FILES.includes(posix.basename(uri))) continue
    const { text } = decodeText(reader.tree.read(resolve(cwd, uri), INPUT_LIMITS.namedFileBytes))
    for (const path of parseKustomizationInputs(uri, text)) add(path)
  }
  return { manifests: [...manifests], skipped }
}

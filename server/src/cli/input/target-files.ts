import { existsSync } from 'node:fs'
import { posix, resolve } from 'node:path'
import type { TargetDefinition } from '../../api/target.ts'
import { CHART_FILE, isChartFile, isKustomization, isManifestFileName } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { runSync } from '../../base/task.ts'
import type { ChartReader } from '../../node/files/chart-files.ts'
import { toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import { getDownloads } from '../../workspace/files/downloads.ts'
import { listAncestorFolders, resolvePath } from '../../workspace/files/paths.ts'
import { fileOfText, type SourceFile } from '../../workspace/files/source-file.ts'
import { findEntryPoints } from '../../workspace/installed/entry-points.ts'
import { createBuildState, isEntryFile, readProject } from '../../workspace/project/project.ts'
import { CommandError, MissingError, type OnMissing, unlessMissing } from '../arguments/command.ts'
import { type BuildFiles, findBuildFiles, listChartFiles, listKustomizationFiles } from './build-files.ts'
import { openUserCache } from './cache.ts'
import { formatTargetSource, type NamedTarget } from './target.ts'

/** The files that a target is built from. */
export interface TargetFiles extends BuildFiles {
  definition: TargetDefinition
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
  loadChartOrThrow(helm, reader)
  const readValues = (uri: string): SourceFile[] => {
    const problem = checkBoundary(uri)
    if (problem) return [reader.skip(uri, problem)]
    if (reader.tree.typeAt(resolve(cwd, uri)) === 'file') return [reader.fileAt(uri)]
    throw new MissingError(`values ${uri}: no such file.`, '', ABOUT_OPTION)
  }
  const values = definition.values?.flatMap(uri => unlessMissing(uri, () => readValues(uri), onMissing))
  const { manifests, others, foreign } = listChartFiles(helm, reader)
  return {
    definition: { ...definition, ...(values && { values: values.map(({ uri }) => uri) }) },
    manifests,
    others: [...others, ...foreign, ...(values ?? [])],
    foreign,
  }
}

/** Collects the files of a --kustomize target, which is a Flux or Argo CD entry point or a kustomization. */
function filesToBuild(definition: TargetDefinition, reader: ChartReader, cwd: string): TargetFiles {
  const { kustomize: folder = '' } = definition
  const { manifests, others } = listKustomizationFiles(folder, reader, cwd)
  const isPlainFolder = manifests.length === 0 && reader.tree.typeAt(resolve(cwd, folder)) === 'folder'
  const startFiles = isPlainFolder
    ? reader.filesIn(folder).filter(({ uri }) => isManifestFileName(uri))
    : manifests.map(reader.fileAt)
  const gitOpsFiles = startFiles.some(isEntryFile) ? findEntryPointFiles(definition, reader, cwd) : undefined
  if (gitOpsFiles) return { definition, ...gitOpsFiles, foreign: gitOpsFiles.others }
  if (manifests.length > 0) return { definition, manifests, others, foreign: others }
  throw new MissingError(
    `kustomize ${folder || '.'}: this folder has no kustomization.yaml, and no entry point of Flux or Argo CD.`,
    '',
    ABOUT_OPTION,
  )
}

/**
 * Finds the nearest ancestor with .git. The fallback is the current folder, or `folder` itself if it is outside of the
 * current folder.
 */
function repositoryAround(folder: string, cwd: string): string {
  const isOutside = folder.split('/')[0] === '..' || posix.isAbsolute(folder)
  const around = listAncestorFolders(`${folder}/.`).filter(ancestor => !isOutside || ancestor !== '')
  return around.find(ancestor => existsSync(resolve(cwd, ancestor, '.git'))) ?? (isOutside ? folder : '')
}

const withObjects = memoizeByObject((file: SourceFile) =>
  file.unreadReason === undefined ? fileOfText({ uri: file.uri, text: file.text() }) : file,
)

/**
 * Returns the manifests that the Flux or Argo CD entry point in the folder `definition.kustomize` deploys; undefined
 * if there is none. Its paths are relative to the repository root, so the whole repository is searched. `others` are
 * loaded without objects, as chart files or to show which paths exist.
 */
function findEntryPointFiles(definition: TargetDefinition, reader: ChartReader, cwd: string) {
  const repositoryFiles = reader.filesIn(repositoryAround(definition.kustomize ?? '', cwd))
  const chartFolders = new Set(
    repositoryFiles.flatMap(({ path }) => (isChartFile(path) ? resolvePath(path, '..') : [])),
  )
  // kustomize accepts any file name.
  const kustomizations = repositoryFiles.flatMap(({ uri, text }) => (isKustomization(uri) ? { uri, text: text() } : []))
  const otherNames = findBuildFiles(kustomizations, { reader, cwd, isKnown: isManifestFileName })
  const isManifest = ({ uri }: SourceFile) => isManifestFileName(uri) || otherNames.manifests.includes(uri)
  const files = repositoryFiles.filter(
    file =>
      isManifest(file) ||
      otherNames.others.includes(file) ||
      listAncestorFolders(file.path).some(folder => chartFolders.has(folder)),
  )
  const project = readProject(
    files.map(file => (isManifest(file) ? withObjects(file) : file)),
    getDownloads(openUserCache()),
    createBuildState(),
  )
  const settings = {
    definitions: [definition],
    kubernetesVersion: toReleaseOptions({}).kubernetesVersion,
    structure: {},
  }
  const { entryPoints } = runSync(findEntryPoints(project, settings, createReuse()))
  if (entryPoints.length === 0) return undefined
  const isDeployed = (file: SourceFile) =>
    file.unreadReason === undefined && isManifest(file) && entryPoints.some(target => target.files.has(file.path))
  return {
    manifests: files.filter(isDeployed).map(({ uri }) => uri),
    others: files.filter(file => !isDeployed(file) || project.charts.isOfChart(file.path)),
  }
}

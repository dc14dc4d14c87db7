/**
 * Finds the files that a Flux or Argo CD entry point deploys. Its paths are relative to the repository root, so the
 * whole repository is searched.
 */

import { existsSync } from 'node:fs'
import { posix, resolve } from 'node:path'
import type { TargetDefinition } from '../api/target.ts'
import { isChartFile, isKustomization, isManifestFileName } from '../base/file-names.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { createReuse } from '../base/reuse.ts'
import { runSync } from '../base/task.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { toReleaseOptions } from '../workspace/charts/chart-target.ts'
import { getDownloads } from '../workspace/files/downloads.ts'
import { listAncestorFolders, resolvePath } from '../workspace/files/paths.ts'
import { fileOfText, type SourceFile } from '../workspace/files/source-file.ts'
import { findEntryPoints } from '../workspace/gitops/entry-points.ts'
import { readProject } from '../workspace/project/project.ts'
import { findBuildFiles } from './build-files.ts'
import { openUserCache } from './cache.ts'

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
 * Returns the manifests that the Flux or Argo CD installation in the folder `definition.kustomize` deploys; undefined
 * if there is none. `others` are loaded without objects, as chart files or to show which paths exist.
 */
export function findEntryPointFiles(definition: TargetDefinition, reader: ChartReader, cwd: string) {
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
    createReuse(),
  )
  const settings = {
    definitions: [definition],
    kubernetesVersion: toReleaseOptions({}).kubernetesVersion,
    structure: {},
  }
  const { entryPoints: installations } = runSync(findEntryPoints(project, settings, createReuse()))
  if (installations.length === 0) return undefined
  const isDeployed = (file: SourceFile) =>
    file.unreadReason === undefined && isManifest(file) && installations.some(target => target.files.has(file.path))
  return {
    manifests: files.filter(isDeployed).map(({ uri }) => uri),
    others: files.filter(file => !isDeployed(file) || project.charts.isOfChart(file.path)),
  }
}

/** The files that a cluster of Flux or Argo CD reaches. Its paths start at the top of the repository, so all of that is searched. */

import { existsSync } from 'node:fs'
import { posix, resolve } from 'node:path'
import type { TargetDefinition } from '../api/target.ts'
import { isManifestFileName } from '../base/file-names.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { createReuse } from '../base/reuse.ts'
import { runSync } from '../base/task.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { toReleaseOptions } from '../workspace/charts/chart-target.ts'
import { isChartFile } from '../workspace/charts/find-charts.ts'
import { getDownloads } from '../workspace/downloads.ts'
import { findEntryPoints } from '../workspace/gitops/entry-points.ts'
import { foldersAround } from '../workspace/gitops/repository.ts'
import { resolvePath } from '../workspace/kustomize/kustomization.ts'
import { readProject } from '../workspace/project.ts'
import { fileOfText, type SourceFile } from '../workspace/source-file.ts'
import { openUserCache } from './cache.ts'
import { findOtherKustomizeFiles } from './kustomize-files.ts'

/** The nearest folder with .git, up to the current one. Outside of the current folder, there has to be one. */
function repositoryAround(folder: string, cwd: string): string {
  const isOutside = folder.split('/')[0] === '..' || posix.isAbsolute(folder)
  const around = foldersAround(`${folder}/.`).filter(ancestor => !isOutside || ancestor !== '')
  return around.find(ancestor => existsSync(resolve(cwd, ancestor, '.git'))) ?? (isOutside ? folder : '')
}

const withObjects = memoizeByObject((file: SourceFile) =>
  file.unreadReason === undefined ? fileOfText({ uri: file.uri, text: file.text() }) : file,
)

/** undefined if no entry point starts in the folder. The `others` have no objects, and only show which paths exist. */
export function findEntryPointFiles(definition: TargetDefinition, reader: ChartReader, cwd: string) {
  const repositoryFiles = reader.filesIn(repositoryAround(definition.kustomize ?? '', cwd))
  const charts = new Set(repositoryFiles.flatMap(({ path }) => (isChartFile(path) ? resolvePath(path, '..') : [])))
  const kustomizeFiles = findOtherKustomizeFiles(repositoryFiles, file => file.text())
  const isManifest = (file: SourceFile) => isManifestFileName(file.path) || kustomizeFiles.has(file)
  const files = repositoryFiles.filter(
    file => isManifest(file) || foldersAround(file.path).some(folder => charts.has(folder)),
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
  const { entryPoints: deployed } = runSync(findEntryPoints(project, settings, createReuse()))
  if (deployed.length === 0) return undefined
  const isReached = (file: SourceFile) =>
    file.unreadReason === undefined && isManifest(file) && deployed.some(target => target.files.has(file.path))
  return {
    manifests: files.filter(isReached).map(({ uri }) => uri),
    others: files.filter(file => !isReached(file) || project.charts.isOfChart(file.path)),
  }
}

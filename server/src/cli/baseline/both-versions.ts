/** File system queries that cover both the baseline and the current files. */

import { join, relative } from 'node:path'
import { CHART_FILE, chartFoldersAround, isJsonnetFile, isManifestFileName } from '../../base/file-names.ts'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import type { FileTree, SkipReason } from '../../node/files/tree.ts'
import { type FoundFile, isFileAt, joinChildPath, listFilesBelow } from '../../node/files/walk.ts'
import { VERSIONS, type Versions } from '../../objects/changes.ts'
import type { FilesToCheck } from '../input/load-input.ts'
import type { Baseline } from './baseline.ts'

export interface ReadVersions extends Versions<FilesToCheck> {
  baseline: Baseline
  /** The folders that the directory walk skipped in either version. */
  skippedFolders: ReadonlyMap<string, SkipReason>
}

export const relativeUriOfPath = (path: string, cwd: string): string => withForwardSlashes(relative(cwd, path))

/** Lists the files below a folder in either version, without the paths that Git ignores. */
export function listAllFilesInBothVersions(folder: string, versions: ReadVersions): FoundFile[] {
  const { isSamePlace } = versions.baseline
  if (isSamePlace(folder)) return []
  return VERSIONS.flatMap(version => {
    const { tree, checkPath } = versions[version].reader
    const entries: FileTree['entries'] = path =>
      tree.entries(path).filter(({ name }) => !isSamePlace(joinChildPath(path, name)))
    return tree.typeAt(folder) === 'folder' ? listFilesBelow({ ...tree, entries }, folder, checkPath) : []
  })
}

/** Like `listAllFilesInBothVersions`, but only lists the files that a tool reads when it is given the folder. */
export const listFilesInBothVersions = (folder: string, versions: ReadVersions): FoundFile[] =>
  listAllFilesInBothVersions(folder, versions).filter(({ path, isFile }) => !isFile || isReadInFolder(path, versions))

/** Whether kubectl, Helm, Flux or Argo CD reads a file because it is in their folder. */
export const isReadInFolder = (path: string, versions: ReadVersions): boolean =>
  isManifestFileName(path) || isJsonnetFile(path) || isRenderedByHelm(path, versions)

/** Checks whether Helm uses a file to render a chart. crds/ is excluded, because no answer reads those definitions. */
export function isRenderedByHelm(path: string, versions: ReadVersions): boolean {
  const hasChart = (folder: string) =>
    VERSIONS.some(version => isFileAt(versions[version].reader.tree, join(folder, CHART_FILE)))
  const uri = withForwardSlashes(path)
  const folders = [...chartFoldersAround(uri), ...(/^(.*)\/charts\/[^/]+\.tgz$/.exec(uri)?.slice(1) ?? [])]
  return folders.some(folder => folder !== '' && !uri.startsWith(`${folder}/crds/`) && hasChart(folder))
}

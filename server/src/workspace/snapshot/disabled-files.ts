/** Finds the files that are not applied to any cluster. */

import { isKustomization } from '../../base/file-names.ts'
import { runSync } from '../../base/task.ts'
import { folderPath, isInsideFolder, resolvePath } from '../files/paths.ts'
import type { Project } from '../project/project.ts'
import { isEnabled, isEntryPoint, type Target } from '../targets/target.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * Creates a predicate for disabled files, for use with `snapshot.memo`. A file is disabled if no target applies it,
 * because a kustomization omits it or names it only in a comment, or because it belongs to an unused component or
 * application.
 */
export function createDisabledTest(snapshot: Snapshot): (uri: string) => boolean {
  const project = snapshot.project()
  const { built } = runSync(snapshot.targets())
  const readFiles = new Set(built.flatMap(({ files }) => [...files]))
  const findFolder = ({ path }: Target) =>
    folderPath(snapshot.settings.targets?.find(({ name }) => name === path)?.kustomize ?? path)
  const usedFiles = new Set(
    built.filter(isEnabled).flatMap(target => listUsedFiles(target, findFolder(target), project)),
  )
  return uri => {
    const path = resolvePath(uri)
    return readFiles.has(path) && !usedFiles.has(path) && !project.charts.isOfChart(path)
  }
}

/**
 * Lists the files that a target really applies. `files` also contains its optional parts, which are only read to report
 * their effect. `root` is its folder, which differs from its path if the configuration names it.
 */
function listUsedFiles(target: Target, root: string, project: Project): string[] {
  const { files, resources } = target
  const listPaths = (isOptional: boolean) =>
    resources.flatMap(({ object, optional }) =>
      (optional !== undefined) === isOptional ? resolvePath(object.uri) : [],
    )
  const optionalFiles = new Set(listPaths(true))
  const optionalParts = [...new Set(resources.flatMap(({ optional }) => optional ?? []))]
  // Other kustomizations include a kustomization by its folder, and so do the applications of an entry point.
  const isUsedFolder = (folder: string) =>
    folder === root ||
    project.isIncluded(folder) ||
    (isEntryPoint(target) && !optionalParts.some(part => isInsideFolder(folder, part)))
  const isUsed = (path: string) =>
    isKustomization(path) ? isUsedFolder(resolvePath(path, '..')) : !optionalFiles.has(path) && !project.isLeftOut(path)
  return [...listPaths(false), ...[...files].filter(isUsed)]
}

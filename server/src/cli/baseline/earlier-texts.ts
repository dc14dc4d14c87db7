/** Most changes only edit manifests. The earlier version then has the same files, and need not be searched for again. */

import { resolve } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { createChartReader } from '../../node/files/chart-files.ts'
import type { FilesToCheck } from '../files-to-check.ts'
import type { FileGroup } from '../group.ts'
import { readInputFiles } from '../text-file.ts'
import type { Baseline } from './baseline.ts'

/** The current files with the texts of the baseline. undefined if the baseline can have other files. */
export async function withEarlierTexts(current: FilesToCheck, baseline: Baseline): Promise<FilesToCheck | undefined> {
  if (baseline.findChangeExtent() === 'paths' || !current.groups.every(isFoundByPaths)) return undefined
  const { cwd, tree } = baseline
  const isEdited = (path: string) => !tree.isShared?.(path) && !baseline.isFromDisk(path)
  if (current.groups.some(({ around }) => around.some(({ uri }) => isEdited(resolve(cwd, uri))))) return undefined

  const edited = current.groups
    .flatMap(group => group.files)
    .flatMap(({ uri, path }) =>
      path !== undefined && isEdited(path) ? { uri, path, limit: INPUT_LIMITS.foundFileBytes } : [],
    )
  // After a lookup of their types, one run of Git reads all of them.
  for (const { path } of edited) tree.typeAt(path)
  const { read, unread } = await readInputFiles(edited, baseline)
  if (unread.length > 0) return undefined

  const earlierFiles = new Map(read.map(file => [file.uri, file]))
  const groups = current.groups.map(group => ({
    ...group,
    files: group.files.map(file => earlierFiles.get(file.uri) ?? file),
  }))
  return { ...current, groups, reader: createChartReader(tree, cwd, current.reader.checkPath, () => {}) }
}

/** The files of a defined target depend on what its kustomizations and charts say. */
const isFoundByPaths = ({ input, config }: FileGroup): boolean =>
  input !== 'options' && config?.config.targets === undefined

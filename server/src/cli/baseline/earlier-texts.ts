/** Most changes only edit manifests. The earlier version then has the same files, and need not be searched for again. */

import { resolve } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { createChartReader } from '../../node/files/chart-files.ts'
import { decodeText } from '../../node/files/decode.ts'
import type { FilesToCheck } from '../files-to-check.ts'
import type { FileGroup } from '../group.ts'
import type { TextFile } from '../text-file.ts'
import type { Baseline } from './baseline.ts'

/** The current files with the texts of the baseline. undefined if the baseline can have other files. */
export function withEarlierTexts(current: FilesToCheck, baseline: Baseline): FilesToCheck | undefined {
  if (baseline.findChangeExtent() === 'paths' || !current.groups.every(isFoundByPaths)) return undefined
  const { cwd, tree } = baseline
  const isEdited = (path: string) => !tree.isShared?.(path) && !baseline.isFromDisk(path)
  if (current.groups.some(({ around }) => around.some(({ uri }) => isEdited(resolve(cwd, uri))))) return undefined

  const toEarlier = (file: TextFile): TextFile =>
    file.path !== undefined && isEdited(file.path)
      ? { ...file, ...decodeText(tree.read(file.path, INPUT_LIMITS.foundFileBytes)) }
      : file
  try {
    const groups = current.groups.map(group => ({ ...group, files: group.files.map(toEarlier) }))
    return { ...current, groups, reader: createChartReader(tree, cwd, current.reader.checkPath, () => {}) }
  } catch {
    // The search reports a file that cannot be read, or makes a gap of it.
    return undefined
  }
}

/** The files of a defined deployment depend on what its kustomizations and charts say. */
const isFoundByPaths = ({ input, config }: FileGroup): boolean =>
  input !== 'options' && config?.config.deployments === undefined

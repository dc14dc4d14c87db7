/** Limits the total size of the files found in folders, because they are all in memory at once. */

import { resolve } from 'node:path'
import { CHART_FILE, chartFoldersAround } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import { isFileAt } from '../../node/files/walk.ts'
import { createManifestSizeLimiter } from '../../workspace/files/manifests.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Terminal } from '../terminal/terminal.ts'

const describeTotal = (what: string, limit: number): string =>
  `the ${what} in the folders have more than ${limit / 1_000_000} MB in total`

/** Creates a function that charges a file to the budget, or returns the reason why the file does not fit. */
export function createInputBudget({
  tree,
  cwd,
}: Pick<Terminal, 'tree' | 'cwd'>): (uri: string, text: string) => string | undefined {
  const isChart = memoize((folder: string) => isFileAt(tree, resolve(cwd, folder, CHART_FILE)))
  const hasRoomForManifest = createManifestSizeLimiter()
  let total = 0
  return (uri, text) => {
    if (total + text.length > INPUT_LIMITS.foundFilesLength)
      return describeTotal('files', INPUT_LIMITS.foundFilesLength)
    // A chart file is not charged to the shared manifest budget, but must not exceed that limit alone.
    const hasRoom = chartFoldersAround(resolvePath(uri)).some(isChart)
      ? createManifestSizeLimiter()
      : hasRoomForManifest
    if (!hasRoom(uri, text)) return describeTotal('manifests', INPUT_LIMITS.manifestsLength)
    total += text.length
    return undefined
  }
}

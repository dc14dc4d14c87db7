/** Limits what is read from folders in total, because all of it is in memory at the same time. */

import { resolve } from 'node:path'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoize } from '../base/memoize.ts'
import { isFileAt } from '../node/files/walk.ts'
import { CHART_FILE, chartFoldersAround } from '../workspace/charts/chart-paths.ts'
import { resolvePath } from '../workspace/kustomize/kustomization.ts'
import { createManifestRoom } from '../workspace/manifest-room.ts'
import type { Terminal } from './terminal.ts'

const describeTotal = (what: string, limit: number): string =>
  `the ${what} in the folders have more than ${limit / 1_000_000} MB in total`

/** Returns a function that counts a text, or says why there is no room for it. */
export function createInputBudget({
  tree,
  cwd,
}: Pick<Terminal, 'tree' | 'cwd'>): (uri: string, text: string) => string | undefined {
  const isChart = memoize((folder: string) => isFileAt(tree, resolve(cwd, folder, CHART_FILE)))
  const hasRoomForManifest = createManifestRoom()
  let total = 0
  return (uri, text) => {
    if (total + text.length > INPUT_LIMITS.foundFilesLength)
      return describeTotal('files', INPUT_LIMITS.foundFilesLength)
    // A file of a chart does not count for the others, but it has to fit on its own.
    const hasRoom = chartFoldersAround(resolvePath(uri)).some(isChart) ? createManifestRoom() : hasRoomForManifest
    if (!hasRoom(uri, text)) return describeTotal('manifests', INPUT_LIMITS.manifestsLength)
    total += text.length
    return undefined
  }
}

/** Limits the total size of the input files, because they are all in memory at once. */

import { resolve } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { CHART_FILE, chartFoldersAround } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import { isFileAt } from '../../node/files/walk.ts'
import { createManifestSizeLimiter } from '../../workspace/files/manifests.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { findSourcesOverMemory } from './memory.ts'

const describeTotal = (what: string, limit: number): string =>
  `the ${what} in the folders have more than ${limit / 1_000_000} MB in total`

interface InputBudget {
  /** Charges a file that was found in a folder, or returns the reason why it does not fit. */
  charge(uri: string, text: string): string | undefined
  /** Returns the files that cannot be parsed in the available memory, with the reason. */
  findOverMemory<T extends SourceText>(files: readonly T[]): Map<T, string>
}

/** A chart's file is not charged to the budgets that manifests share, but must not exceed them alone. */
export function createInputBudget({ tree, cwd }: Pick<Terminal, 'tree' | 'cwd'>): InputBudget {
  const isChart = memoize((folder: string) => isFileAt(tree, resolve(cwd, folder, CHART_FILE)))
  const isInChart = (uri: string) => chartFoldersAround(resolvePath(uri)).some(isChart)
  const hasRoomForManifest = createManifestSizeLimiter()
  let total = 0
  return {
    charge(uri, text) {
      if (total + text.length > INPUT_LIMITS.foundFilesLength)
        return describeTotal('files', INPUT_LIMITS.foundFilesLength)
      const hasRoom = isInChart(uri) ? createManifestSizeLimiter() : hasRoomForManifest
      if (!hasRoom(uri, text)) return describeTotal('manifests', INPUT_LIMITS.manifestsLength)
      total += text.length
      return undefined
    },
    findOverMemory(files) {
      const groups = Map.groupBy(files, ({ uri }) => (isInChart(uri) ? uri : '')).values()
      return new Map([...groups].flatMap(group => [...findSourcesOverMemory(group)]))
    },
  }
}

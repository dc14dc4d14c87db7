/** Without a release, the charts that an unread installer names would still answer with their default values. */

import { fileNameOfPath } from '../base/file-names.ts'
import type { ChartFile } from '../helm/model/types.ts'
import type { InstalledRelease, Unknown } from './plan.ts'

/** The charts whose folder's name is a word of a text that cannot be evaluated, or ends a path in it. */
export function findMentionedCharts(text: string, chartFolders: Iterable<string>): string[] {
  const names = new Set(text.match(/[\w./\\-]+/g)?.map(path => path.split(/[/\\]/).findLast(name => name !== '')))
  return [...chartFolders].filter(folder => names.has(fileNameOfPath(folder)))
}

export const toUnreadRelease = (folder: string, file: ChartFile, unknown: readonly Unknown[]): InstalledRelease => ({
  origin: { file, start: 0, end: 0 },
  chart: { type: 'local', folder },
  name: undefined,
  namespace: undefined,
  values: [],
  unknown: unknown.map(part => ({ ...part, isUnreadPart: true })),
})

/** Decides which targets a query is about if .whichrule.yaml configures some. */

import type { ExplainOptions } from '../../api/explanation.ts'
import { runSync } from '../../base/task.ts'
import { folderPath, resolvePath } from '../files/paths.ts'
import { isPlain, type Target } from '../targets/target.ts'
import { type Snapshot, snapshotForTarget } from './snapshot.ts'

export interface QueryScope extends Pick<ExplainOptions, 'target' | 'openFile'> {
  /** The URI of the file that asks the query in a comment. */
  askingFile?: string | undefined
}

/**
 * Returns the snapshot in which a query is answered. It has only the configured targets, so that no others are built. If the
 * user selects another target, or asks in a file that only other targets apply, it has the discovered targets instead.
 */
export function snapshotForQuery(given: Snapshot, scope: QueryScope): Snapshot {
  const snapshot = snapshotForTarget(given, scope)
  const { targets: definitions, only } = snapshot.settings
  if (definitions === undefined || only !== undefined) return snapshot
  const configured = snapshot.withDefinitions(definitions, 'configured')
  const discovered = snapshot.withDefinitions(undefined)
  return !hasAskedTarget(configured, scope) && hasAskedTarget(discovered, scope) ? discovered : configured
}

/** Checks whether a snapshot has the selected target, or else a chart, overlay or entry point with the file that asks. */
function hasAskedTarget(snapshot: Snapshot, { target, openFile, askingFile = openFile }: QueryScope): boolean {
  if (typeof target === 'string') {
    const { built, charts } = runSync(snapshot.targets())
    return [...built, ...charts].some(({ path }) => path === folderPath(target) || snapshot.nameOf(path) === target)
  }
  if (askingFile === undefined) return false
  const { built, charts } = runSync(snapshot.targets())
  const hasFile = ({ files }: Pick<Target, 'files'>) => files.has(resolvePath(askingFile))
  return charts.some(hasFile) || built.some(candidate => !isPlain(candidate) && hasFile(candidate))
}

/** Lists the names of the configured targets if a query in this snapshot is only about them. */
export const listAskedTargetNames = ({ settings: { targets = [], only } }: Snapshot): string[] =>
  only === 'configured' ? targets.flatMap(({ name }) => name ?? []) : []

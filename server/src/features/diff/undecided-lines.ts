/** Finds the changes to a chart that its rendered objects do not show, however the chart is installed. */

import type { NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Versions } from '../../objects/changes.ts'
import { findUndecidedStatementsInRelease } from '../../workspace/charts/changed-statements.ts'
import type { PolicyLine } from '../../workspace/charts/policy-lines.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { listChangedReleases } from './changed-releases.ts'
import { findHiddenLines } from './hidden-lines.ts'
import type { Comparison } from './inputs/comparison.ts'

/** Each completes the phrase "LINE, which ...". */
const REASONS = {
  isUndecided: 'depends on other values or on the cluster',
  isCut: 'depends on other values or on the cluster, or was not tried because the change is too large',
  isOff: 'is turned off in every installation in these files',
  isReplaced: 'reads a changed default that every installation in these files replaces',
  fails: 'belongs to a template that cannot be rendered',
  callsLibrary: 'calls a missing library that can read a changed value',
}

/** A changed statement whose effect no comparison shows. */
export interface UndecidedStatement extends PolicyLine, Pick<NotCompared, 'target' | 'needsDownload'> {
  why: keyof typeof REASONS
}

/**
 * Finds the statements in which a changed template or value meets `lookup`, `.Capabilities`, `.Release.IsUpgrade` or a random
 * value, and the changed lines of policies that no release shows. Each release is searched with its own values.
 */
export function* findUndecidedStatementsInDiff(
  snapshots: Versions<Snapshot>,
  comparisons: readonly Comparison[],
): Task<UndecidedStatement[]> {
  const { nameOf } = snapshots.after
  const releases = listChangedReleases(snapshots, comparisons)
  const undecided = yield* mapTask(releases, function* ({ release, target, findStatements }) {
    const changed = findStatements()
    const statements = changed ? yield* findUndecidedStatementsInRelease(changed, release) : []
    return statements.map(placed => ({ placed, target, why: 'isUndecided' as const }))
  })
  return [...undecided.flat(), ...(yield* findHiddenLines(releases))].map(({ target, ...line }) => ({
    ...line,
    target: nameOf(target.path),
    ...(line.why === 'callsLibrary' && { needsDownload: true }),
  }))
}

/** Names the first line of each file that has changed statements whose effect is unknown. */
export function describeUndecidedLines(statements: readonly UndecidedStatement[], { nameOf }: Snapshot): NotCompared[] {
  return distinctBy(statements, ({ placed }) => placed.file.path).map(({ placed, offset, why, ...fields }) => {
    const name = `${nameOf(placed.file.path)}:${findFirstLine({ placed, offset })}`
    return { ...fields, ...describeUncomparedLine(name, why) }
  })
}

/** `name` is FILE:LINE. */
export const describeUncomparedLine = (name: string, why: keyof typeof REASONS) => ({
  reason: `${name}, which ${REASONS[why]}`,
  sharedCause: { id: REASONS[why], name },
})

/** Returns the 1-based line. A template's text node starts with the preceding line break, which is skipped. */
function findFirstLine({ placed: { file, statement }, offset = statement.start }: PolicyLine): number {
  const text = file.text()
  return lineAt(lineStartsOf(text), offset + Math.max(text.slice(offset, statement.end).search(/\S/), 0)) + 1
}

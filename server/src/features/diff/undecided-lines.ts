/** Finds the changes to a chart that its rendered objects do not show, however the chart is installed. */

import type { NotCompared, UncomparedChange } from '../../api/diff.ts'
import type { Doubt } from '../../api/doubt.ts'
import { formatDoubtedSource } from '../../api/doubt.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Versions } from '../../objects/changes.ts'
import { findUndecidedStatementsInRelease } from '../../workspace/charts/changed-statements.ts'
import type { PolicyLine } from '../../workspace/charts/policy-lines.ts'
import { formatLine } from '../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { listChangedReleases } from './changed-releases.ts'
import { findHiddenLines } from './hidden-lines.ts'
import { isFileUnchanged } from './inputs/changed-files.ts'
import type { Comparison } from './inputs/comparison.ts'
import { actionOnFile, describeTemplate, toNotCompared } from './omissions/omission.ts'

const DOUBTS = {
  isUndecided: { why: 'unknown-value', about: 'other values or the cluster' },
  isCut: { why: 'over-limit', message: 'the change is too large to try all values' },
  isOff: { why: 'disabled' },
  isReplaced: { why: 'replaced' },
  fails: { why: 'cannot-render' },
  callsLibrary: { why: 'not-downloaded', about: 'the library that reads it' },
} as const satisfies Record<string, Doubt>

/** A changed statement whose effect no comparison shows. */
export interface UndecidedStatement extends PolicyLine, Pick<NotCompared, 'target' | 'needsDownload'> {
  why: keyof typeof DOUBTS
  /** The files of its target. */
  files: ReadonlySet<string>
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
    files: target.files,
    ...(line.why === 'callsLibrary' && { needsDownload: true }),
  }))
}

/** Names the first line of each file that has changed statements whose effect is unknown. */
export function describeUndecidedLines(
  statements: readonly UndecidedStatement[],
  snapshots: Versions<Snapshot>,
): NotCompared[] {
  return distinctBy(statements, ({ placed }) => placed.file.path).map(({ placed, offset, why, files, ...fields }) => {
    const { path } = placed.file
    const text = placed.file.text()
    const version = snapshots.after.project().fileAt(path)?.text() === text ? 'after' : 'before'
    const hint = { path, line: findFirstLine({ placed, offset }), version } as const
    const line = formatLine(hint, snapshots.after)
    const change: UncomparedChange = isFileUnchanged(path, snapshots)
      ? { action: 'changes', subject: `a value that ${line} reads` }
      : { action: actionOnFile(path, snapshots), subject: describeTemplate(text) ?? 'a template' }
    const reason = formatDoubtedSource(line, DOUBTS[why])
    return toNotCompared({ ...fields, ...DOUBTS[why], reason, change, hints: [hint], paths: [files] }, snapshots)
  })
}

/** Returns the 0-based line. A template's text node starts with the preceding line break, which is skipped. */
function findFirstLine({ placed: { file, statement }, offset = statement.start }: PolicyLine): number {
  const text = file.text()
  return lineAt(lineStartsOf(text), offset + Math.max(text.slice(offset, statement.end).search(/\S/), 0))
}

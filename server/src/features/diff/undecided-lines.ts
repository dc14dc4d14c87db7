/** Finds the changes to a chart that its rendered objects do not show, however the chart is installed. */

import type { NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { otherVersion, type Version, type Versions } from '../../objects/changes.ts'
import { findChangedStatements, findUndecidedStatementsInRelease } from '../../workspace/charts/changed-statements.ts'
import type { PlacedStatement } from '../../workspace/charts/chart-target.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { findChangedInputKeys, inputsOfValues } from '../../workspace/targets/gap-inputs.ts'
import { type ChartRelease, listReleases } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { Comparison } from './comparison.ts'
import { createCounterpartReader } from './moved-charts.ts'

/** A changed statement whose effect no comparison shows. */
export interface UndecidedStatement extends Pick<NotCompared, 'target' | 'needsDownload'> {
  placed: PlacedStatement
  /** The search for values used up its budget, so the statement may not have been tried. */
  isCut?: boolean
}

/** A release that only one side of a comparison has in this form. */
interface ChangedRelease {
  release: ChartRelease
  counterpart: ChartRelease | undefined
  version: Version
  target: Target
}

/**
 * Finds the statements in which a changed template or value meets `lookup`, `.Capabilities`, `.Release.IsUpgrade` or a random
 * value. Each release of each comparison is searched with its own values.
 */
export function* findUndecidedStatementsInDiff(
  snapshots: Versions<Snapshot>,
  comparisons: readonly Comparison[],
): Task<UndecidedStatement[]> {
  const { nameOf } = snapshots.after
  // Removed lines only exist in the old version. The new one comes first, so that its line numbers are printed.
  const changedReleases = (['after', 'before'] as const).flatMap(version =>
    comparisons.flatMap(comparison => listChangedReleases(comparison, version)),
  )
  const results = yield* mapTask(
    distinctBy(changedReleases, ({ release }) => release),
    function* ({ release, counterpart, version, target }) {
      const keys = counterpart && findChangedInputKeys(listValues(counterpart), listValues(release))
      const changed = findChangedStatements(release.chart, createCounterpartReader(version, snapshots), keys)
      const statements = changed ? yield* findUndecidedStatementsInRelease(changed, release) : []
      return statements.map(placed => ({ placed, target: nameOf(target.path) }))
    },
  )
  return results.flat()
}

function listChangedReleases(comparison: Comparison, version: Version): ChangedRelease[] {
  const otherReleases = listReleases(comparison[otherVersion(version)])
  return comparison[version].flatMap(target =>
    (target.releases ?? [])
      .filter(release => !otherReleases.includes(release))
      .map(release => ({ release, counterpart: findCounterpart(release, otherReleases), version, target })),
  )
}

/** Finds the release of the same name, preferably in the same namespace. */
function findCounterpart({ release }: ChartRelease, candidates: readonly ChartRelease[]): ChartRelease | undefined {
  const namesakes = candidates.filter(candidate => candidate.release.name === release.name)
  return namesakes.find(candidate => candidate.release.namespace === release.namespace) ?? namesakes[0]
}

const listValues = ({ release: { defaults = [], values } }: ChartRelease) =>
  inputsOfValues([...defaults.map(file => ({ file })), ...values])

/** Names the first line of each file that has changed statements whose effect is unknown. */
export function describeUndecidedLines(statements: readonly UndecidedStatement[], { nameOf }: Snapshot): NotCompared[] {
  return distinctBy(statements, ({ placed }) => placed.file.path).map(({ placed, isCut, ...fields }) => {
    const limit = isCut ? ', or was not tried because the change is too large' : ''
    const id = `depends on other values or on the cluster${limit}`
    const name = `${nameOf(placed.file.path)}:${findFirstLine(placed)}`
    return { ...fields, reason: `${name}, which ${id}`, sharedCause: { id, name } }
  })
}

/** Returns a statement's 1-based line. A template's text node starts with the preceding line break, which is skipped. */
function findFirstLine({ file, statement: { start, end } }: PlacedStatement): number {
  const text = file.text()
  return lineAt(lineStartsOf(text), start + Math.max(text.slice(start, end).search(/\S/), 0)) + 1
}

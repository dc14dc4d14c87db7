/**
 * Finds the changed lines of policies that no release shows. Nothing is rendered with other values for them, so they cannot
 * cause a danger that no installation has.
 */

import { mapTask, type Task } from '../../base/task.ts'
import { failedTemplateOf, needsValues } from '../../cluster/gap.ts'
import { isChart, type PlacedStatement } from '../../workspace/charts/chart-target.ts'
import {
  listEditedPolicyLines,
  listLibraryCalls,
  listPolicyReaders,
  type PolicyLine,
} from '../../workspace/charts/policy-lines.ts'
import { keepReached, sortPolicyLines } from '../../workspace/charts/reached-lines.ts'
import type { Target } from '../../workspace/targets/target.ts'
import type { ChangedRelease } from './changed-releases.ts'

/** Why a release does not show the change of a line. */
export type Hiding = 'isOff' | 'isReplaced' | 'fails' | 'callsLibrary'

interface HiddenLine extends PolicyLine {
  why: Hiding
  target: Target
}

/** What one release does with the changed lines. */
interface Outcome {
  shown: readonly PlacedStatement[]
  hidden: readonly HiddenLine[]
}

export function* findHiddenLines(releases: readonly ChangedRelease[]): Task<HiddenLine[]> {
  const kept = releases.filter(({ isInBothVersions }) => isInBothVersions)
  // For a chart that is a target by itself, toggles.ts enables the changed lines, and lists the rest.
  const installed = kept.filter(({ target }) => !isChart(target))
  const installedCharts = new Set(installed.map(({ release }) => release.chart.folder))
  const outcomes = yield* mapTask(
    kept.filter(({ release }) => installedCharts.has(release.chart.folder)),
    runChangedLines,
  )
  const shown = new Set(outcomes.flatMap(outcome => outcome.shown))
  const libraryCalls = yield* mapTask(kept, listCallsOfMissingLibrary)
  return [
    ...kept.flatMap(listLinesOfFailedTemplates),
    ...outcomes.flatMap(({ hidden }) => hidden).filter(({ placed, target }) => !shown.has(placed) && !isChart(target)),
    ...libraryCalls.flat(),
  ]
}

function* runChangedLines({ release, version, target, findStatements }: ChangedRelease): Task<Outcome> {
  const changed = findStatements()
  if (!changed) return { shown: [], hidden: [] }
  const { off, replaced, shown } = yield* sortPolicyLines(changed, release, version === 'after')
  return {
    shown,
    hidden: [
      ...off.map(line => ({ ...line, target, why: 'isOff' as const })),
      ...replaced.map(line => ({ ...line, target, why: 'isReplaced' as const })),
    ],
  }
}

/** Lists the changed helpers and values of the templates that fail in both versions. A gap reports a change of their own text. */
function listLinesOfFailedTemplates({ comparison, target, changedKeys, findStatements }: ChangedRelease): HiddenLine[] {
  const failedBefore = listFailedTemplates(comparison.before)
  const failed = listFailedTemplates(comparison.after).filter(text => failedBefore.includes(text))
  const changed = failed.length > 0 ? findStatements() : undefined
  if (!changed) return []
  const { graph, listDefaultKeys } = changed
  return [...listEditedPolicyLines(changed), ...listPolicyReaders([...listDefaultKeys(), ...changedKeys], graph)]
    .filter(({ placed }) => [...graph.pathTo(placed).templates].some(file => failed.includes(file.text())))
    .map(line => ({ ...line, target, why: 'fails' }))
}

/** A template that only lacks a required value or a library is rendered without it. */
const listFailedTemplates = (targets: readonly Target[]): string[] =>
  targets
    .flatMap(({ gaps }) => gaps)
    .filter(gap => !needsValues(gap) && !(gap.cause.type === 'failure' && gap.cause.needsDependency))
    .flatMap(gap => failedTemplateOf(gap) ?? [])

/** If the library may print whole objects or rules, its gap already lists every changed value. */
function* listCallsOfMissingLibrary({
  release,
  target,
  changedKeys,
  findStatements,
}: ChangedRelease): Task<HiddenLine[]> {
  const lacksLibrary = target.gaps.some(({ cause }) => cause.type === 'dependency' && !cause.readsAllValues)
  const changed = lacksLibrary && release.chart.missingSources.length > 0 ? findStatements() : undefined
  if (!changed) return []
  const isOfDependency = (key: string) => release.chart.dependencies.includes(key.replace(/\..*/, ''))
  const keys = [...changed.listDefaultKeys(), ...changedKeys].filter(key => !isOfDependency(key))
  const calls = yield* keepReached(listLibraryCalls(keys, changed.graph), release, changed.graph)
  return calls.map(line => ({ ...line, target, why: 'callsLibrary' }))
}

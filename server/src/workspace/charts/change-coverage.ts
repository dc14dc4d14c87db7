/**
 * Finds the chart values under which each changed template line runs, so that a diff can render the chart with them.
 * Lines for which no such values are found are reported.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import type { PlacedStatement } from '../../helm/analysis/call-graph.ts'
import { type CoveringValues, coverStatements } from '../../helm/analysis/cover.ts'
import type { Release } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import {
  type ChartCounterpart,
  findChangedStatements,
  listCoverageGoals,
  listReleaseComparisons,
} from './changed-statements.ts'

export interface ChangeCoverage {
  /** The toggles of each further rendering. No value is made up. */
  renderings: CoveringValues[]
  /** The changed statements that depend on other values, or on the release's name or namespace. */
  missed: PlacedStatement[]
  /** Set if the search used up its budget, so that `missed` also has statements that were not tried. */
  isCut?: boolean
}

/**
 * Finds the toggles under which a chart executes its changed template statements, so that a diff also sees changes
 * behind a disabled "if".
 */
export function* coverChanges(chart: Chart, release: Release, counterpart: ChartCounterpart): Task<ChangeCoverage> {
  const changed = findChangedStatements(chart, counterpart)
  if (!changed) return { renderings: [], missed: [] }
  const budget = { steps: INPUT_LIMITS.valueSearchSteps }
  const coverage = yield* coverStatements(chart.loaded, release, listCoverageGoals(changed), chart.budget, budget)
  return {
    // A diff names the first values that show an entry, and these should have no unrelated toggle.
    renderings: coverage.renderings.toSorted((a, b) => a.set.length - b.set.length),
    missed: [...listReleaseComparisons(changed), ...coverage.unreached],
    isCut: budget.steps < 0,
  }
}

/**
 * Finds the renderings that a diff needs to cover a chart's changed lines, and reports the lines that stay uncovered.
 */

import { mapTask, type Task } from '../../base/task.ts'
import { failedTemplateOf, type Gap } from '../../cluster/gap.ts'
import type { PlacedStatement } from '../../helm/call-graph.ts'
import type { Chart } from '../../helm/chart.ts'
import { type CoveringValues, coverStatements } from '../../helm/cover.ts'
import type { Release } from '../../helm/types.ts'
import {
  type ChangedStatements,
  type CounterpartOf,
  findChangedStatements,
  findPlacesDecidedByCluster,
  listAccessSites,
  listCoverageGoals,
  listStatementsBeyondValues,
  listUpgradeReads,
} from './changed-statements.ts'

export interface ChangeCoverage {
  renderings: ReleaseVariant[]
  /** The changed statements that no rendering covers. A statement is listed once per cause. */
  missed: { targetStatement: PlacedStatement; cause: MissCause }[]
}

/** An additional rendering of a release: with more values, as an upgrade, or both. */
export interface ReleaseVariant extends CoveringValues {
  isUpgrade: boolean
}

/**
 * - `cluster`: the statement depends on the cluster, the release or a random value.
 * - `failure`: its template fails with the release's own values.
 * - `values`: it only depends on values, and none were found that enable it.
 */
export type MissCause = 'cluster' | 'failure' | 'values'

/** An upgrade without additional values. */
const PLAIN_UPGRADE: ReleaseVariant = {
  set: [],
  assignments: [],
  targetStatements: [],
  isMadeUp: false,
  enablesTarget: true,
  isUpgrade: true,
}

/**
 * Finds renderings that execute the statements that differ from another version of the chart. `gaps` comes from
 * rendering the release without additional values.
 */
export function* coverChanges(
  { chart, release, gaps }: { chart: Chart; release: Release; gaps: readonly Gap[] },
  counterpartOf: CounterpartOf,
): Task<ChangeCoverage> {
  const changed = findChangedStatements(chart, counterpartOf)
  if (!changed) return { renderings: [], missed: [] }
  const needsUpgrade = listUpgradeReads(changed).length > 0
  const install = yield* coverRelease(changed, chart, release)
  const upgrades = yield* mapTask(needsUpgrade ? [{ ...release, isUpgrade: true }] : [], upgrade =>
    coverRelease(changed, chart, upgrade),
  )
  const coverages = [install, ...upgrades]
  const unreached = install.unreached.filter(targetStatement =>
    upgrades.every(({ unreached }) => unreached.includes(targetStatement)),
  )
  const ofCluster = [
    ...coverages.flatMap(({ decidedByCluster }) => decidedByCluster),
    ...listStatementsBeyondValues(changed, unreached),
  ]
  const failedTemplates = new Set(gaps.map(failedTemplateOf))
  const isInFailedTemplate = (targetStatement: PlacedStatement) =>
    listAccessSites(targetStatement, changed.graph).some(({ file }) => failedTemplates.has(file.text()))
  return {
    renderings: [...(needsUpgrade ? [PLAIN_UPGRADE] : []), ...coverages.flatMap(({ renderings }) => renderings)],
    missed: [
      ...ofCluster.map(targetStatement => ({ targetStatement, cause: 'cluster' as const })),
      ...unreached.map(targetStatement => ({
        targetStatement,
        cause: isInFailedTemplate(targetStatement) ? ('failure' as const) : ('values' as const),
      })),
    ],
  }
}

function* coverRelease(changed: ChangedStatements, chart: Chart, release: Release) {
  const coverage = yield* coverStatements(chart.loaded, release, listCoverageGoals(changed), chart.budget)
  return {
    renderings: coverage.renderings.map(values => ({ ...values, isUpgrade: release.isUpgrade === true })),
    unreached: coverage.unreached,
    decidedByCluster: yield* findPlacesDecidedByCluster(changed, chart, release, coverage),
  }
}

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
 * Finds values under which a chart executes its changed template statements, so that a diff also sees changes behind a
 * disabled "if". `missed` lists the statements that could not be covered, with the cause. `counterpartOf` returns the
 * other version of a file, and `gaps` has the failures of rendering without additional values.
 */
export function* coverChanges(
  { chart, release, gaps }: { chart: Chart; release: Release; gaps: readonly Gap[] },
  counterpartOf: CounterpartOf,
): Task<ChangeCoverage> {
  const changedStatements = findChangedStatements(chart, counterpartOf)
  if (!changedStatements) return { renderings: [], missed: [] }
  const needsUpgrade = listUpgradeReads(changedStatements).length > 0
  const installCoverage = yield* coverRelease(changedStatements, chart, release)
  const upgradeCoverages = yield* mapTask(needsUpgrade ? [{ ...release, isUpgrade: true }] : [], upgrade =>
    coverRelease(changedStatements, chart, upgrade),
  )
  const coverages = [installCoverage, ...upgradeCoverages]
  const unreached = installCoverage.unreached.filter(targetStatement =>
    upgradeCoverages.every(({ unreached }) => unreached.includes(targetStatement)),
  )
  const clusterDependentStatements = [
    ...coverages.flatMap(({ decidedByCluster }) => decidedByCluster),
    ...listStatementsBeyondValues(changedStatements, unreached),
  ]
  const failedTemplates = new Set(gaps.map(failedTemplateOf))
  const isInFailedTemplate = (targetStatement: PlacedStatement) =>
    listAccessSites(targetStatement, changedStatements.graph).some(({ file }) => failedTemplates.has(file.text()))
  return {
    renderings: [...(needsUpgrade ? [PLAIN_UPGRADE] : []), ...coverages.flatMap(({ renderings }) => renderings)],
    missed: [
      ...clusterDependentStatements.map(targetStatement => ({ targetStatement, cause: 'cluster' as const })),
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

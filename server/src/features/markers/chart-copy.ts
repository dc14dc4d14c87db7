/**
 * Most operators maintain a manual copy of their generated role in a Helm chart. When that copy is outdated, the
 * chart's users get a 403.
 */

import {
  createGrantTest,
  splitGrantedRules,
  withoutResourceNames,
} from '../../analyzers/rbac/analysis/markers/permissions.ts'
import { indexRbac } from '../../analyzers/rbac/evaluate/rbac-index.ts'
import type { IndexedRole } from '../../analyzers/rbac/model/model.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { GrantedRule } from '../../api/request.ts'
import { isSkippedByGo } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { failedTemplateOf } from '../../cluster/gap.ts'
import { type ChartTarget, compareChartVersions, toReleaseOptions } from '../../workspace/charts/chart-target.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { appliedObjects } from '../../workspace/targets/target.ts'
import { type GeneratedRole, listGeneratedRoles } from './generated-roles.ts'

export interface ChartCopy {
  generated: GeneratedRole
  release: ChartTarget
  /** The roles that the chart binds to service accounts. */
  roles: readonly IndexedRole[]
}

/**
 * A chart is assumed to belong to the operator if it grants at least this share of the generated role's permissions.
 */
const MIN_GRANTED_SHARE = 0.5

/** Finds, for each role that controller-gen generates, the chart that grants most of its permissions. */
export function* findChartCopies(snapshot: Snapshot, options: CheckOptions): Task<ChartCopy[]> {
  const generatedRoles = snapshot.memo(listGeneratedRoles)
  const releases = generatedRoles.length > 0 ? yield* renderChartsWithRoles(snapshot, options) : []
  return generatedRoles.flatMap(generatedRole => {
    const permissions = permissionsOfRole(generatedRole)
    const countGranted = (release: ChartTarget) => permissions.filter(createChartTest(release)).length
    const [release] = releases.toSorted(
      (a, b) => countGranted(b) - countGranted(a) || compareChartVersions(b.chart, a.chart),
    )
    return release && countGranted(release) >= MIN_GRANTED_SHARE * permissions.length
      ? { generated: generatedRole, release, roles: boundRoles(release) }
      : []
  })
}

function* renderChartsWithRoles(snapshot: Snapshot, options: CheckOptions): Task<ChartTarget[]> {
  const { charts } = yield* snapshot.targets()
  const withRoles = charts.filter(({ chart }) =>
    chart.files.some(file => file.path.includes('templates/') && file.text().includes('Role')),
  )
  const shipped = withRoles.filter(({ path }) => !isSkippedByGo(`${snapshot.nameOf(path)}/`))
  return yield* mapTask(shipped, chart => chart.deploy(toReleaseOptions(options)))
}

/**
 * Splits a role into single permissions. resourceNames are ignored, because charts put the release name into object
 * names.
 */
const permissionsOfRole = ({ role }: GeneratedRole): GrantedRule[] =>
  splitGrantedRules(role.model.rules.map(withoutResourceNames))

/**
 * Returns the roles that a chart binds to service accounts. Roles meant for people, such as those for "view" and
 * "edit", do not help the operator.
 */
const boundRoles = memoizeByObject((release: ChartTarget): IndexedRole[] => {
  const index = indexRbac(appliedObjects(release).filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind)))
  const bindings = index.bindings.filter(({ model }) => model.subjects.some(({ kind }) => kind === 'ServiceAccount'))
  const granted = bindings.map(index.roleOf)
  return [
    ...new Set(
      granted.flatMap(({ role, rules }) => [role, ...rules.map(({ from }) => from)].flatMap(source => source ?? [])),
    ),
  ]
})

export const createChartTest = memoizeByObject((release: ChartTarget) =>
  createGrantTest(boundRoles(release).flatMap(({ model }) => model.rules.map(withoutResourceNames))),
)

/** Finds the generated role's permissions that no chart in the repository grants, even with its toggles enabled. */
export function* findMissingInCharts(
  { generated: generatedRole }: ChartCopy,
  snapshot: Snapshot,
  options: CheckOptions,
): Task<GrantedRule[]> {
  const releases = yield* renderChartsWithRoles(snapshot, options)
  const withoutGranted = (permissions: readonly GrantedRule[], release: ChartTarget) =>
    permissions.filter(permission => !createChartTest(release)(permission))
  let missingPermissions = releases.reduce(withoutGranted, permissionsOfRole(generatedRole))
  for (const release of releases) {
    if (missingPermissions.length === 0) break
    const { renderings, unreached: unreachedStatements } = yield* release.coverKinds(ROLES_AND_BINDINGS)
    for (const { set } of renderings)
      if (missingPermissions.length > 0)
        missingPermissions = withoutGranted(missingPermissions, yield* release.withValues(set))
    // Template code that could not be enabled or rendered may still grant the permission.
    const unknownTexts = [
      ...unreachedStatements.map(({ file, statement }) => file.text().slice(statement.start, statement.end)),
      ...release.gaps.flatMap(gap => failedTemplateOf(gap) ?? []),
    ]
    missingPermissions = missingPermissions.filter(
      ({ resources = [] }) => !unknownTexts.some(text => resources.some(name => text.includes(name))),
    )
  }
  return missingPermissions
}

/**
 * Edits kubebuilder markers together with their generated role. Otherwise the next controller-gen run would undo the
 * edit.
 */

import type { ObjectEdit } from '../../analyzers/contract/candidate-edit.ts'
import { joinGrantedRules } from '../../analyzers/rbac/analysis/join-rules.ts'
import { isEffectiveMarker } from '../../analyzers/rbac/analysis/markers/parse.ts'
import { createGrantTest, splitGrantedRules } from '../../analyzers/rbac/analysis/markers/permissions.ts'
import { addToMarkers, formatMarker, scoreMarkerCloseness } from '../../analyzers/rbac/analysis/markers/write.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { GrantedRule } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { FileEdit } from '../fix/source-edits/file-edit.ts'
import { type ChartCopy, createChartTest, findChartCopies } from './chart-copy.ts'
import {
  findGeneratedRole,
  formatMarkerPlace,
  type GeneratedRole,
  type LocatedMarker,
  listMarkers,
  RUN_GENERATOR,
  rulesOfMarkers,
} from './generated-roles.ts'

/**
 * Returns the parts of `rules` that no marker grants yet, each with the most similar existing marker as its insertion
 * point.
 */
function planMarkers(rules: readonly GrantedRule[], { markers }: Pick<GeneratedRole, 'markers'>) {
  const isMarked = createGrantTest(rulesOfMarkers(markers))
  const perFile = Map.groupBy(markers, ({ file }) => file)
  const countIn = ({ file }: LocatedMarker) => perFile.get(file)?.length ?? 0
  return joinGrantedRules(splitGrantedRules(rules).filter(permission => !isMarked(permission))).flatMap(rule => {
    const [neighbor] = markers
      .toReversed()
      .sort(
        (a, b) =>
          scoreMarkerCloseness(rule, b.marker) - scoreMarkerCloseness(rule, a.marker) || countIn(b) - countIn(a),
      )
    return neighbor ? { rule, neighbor } : []
  })
}

export const editMarkers = (rules: readonly GrantedRule[], generated: Pick<GeneratedRole, 'markers'>): FileEdit[] =>
  planMarkers(rules, generated).map(({ rule, neighbor: { file, marker } }) => ({
    uri: file.uri,
    ...addToMarkers(rule, marker, file.text()),
  }))

/**
 * Returns the manual steps that remain after rules were added to roles, such as running controller-gen. `snapshot` is
 * the state before the edit.
 */
export function* adviseOnMarkers(
  edits: readonly ObjectEdit[],
  snapshot: Snapshot,
  options: CheckOptions,
): Task<string[]> {
  const extensions = edits.flatMap(edit =>
    'object' in edit && edit.addedRules ? { object: edit.object, rules: edit.addedRules } : [],
  )
  if (extensions.length === 0) return []
  const chartCopies = yield* findChartCopies(snapshot, options)
  const notes = extensions.flatMap(({ object, rules }) => {
    const generatedRole = findGeneratedRole(object, snapshot)
    if (!generatedRole)
      return chartCopies
        .filter(copy => isInChartOf(copy, object))
        .flatMap(copy => printMarkers(rules, copy.generated, snapshot))
    const outdatedCopies = chartCopies.filter(
      copy => copy.generated === generatedRole && !splitGrantedRules(rules).every(createChartTest(copy.release)),
    )
    return [
      `${generatedRole.role.title} is generated from markers. ${RUN_GENERATOR}.`,
      ...outdatedCopies.map(
        ({ release }) => `The chart ${snapshot.nameOf(release.path)} has a copy of this role, which is not changed.`,
      ),
    ]
  })
  return [
    ...new Set([
      ...notes,
      ...nameIgnoredMarkers(
        extensions.flatMap(({ rules }) => rules),
        snapshot,
      ),
    ]),
  ]
}

function nameIgnoredMarkers(rules: readonly GrantedRule[], snapshot: Snapshot): string[] {
  const ignored = snapshot.memo(listMarkers).filter(({ marker }) => !isEffectiveMarker(marker))
  const cause = ignored.find(({ marker }) => splitGrantedRules(rules).some(createGrantTest([marker.rule])))
  return cause
    ? [
        `The marker at ${formatMarkerPlace(cause, snapshot)} asks for this, but has no effect. "whichrule check" shows why.`,
      ]
    : []
}

const isInChartOf = ({ release }: ChartCopy, object: KubernetesObject): boolean =>
  installedChartOf(object)?.chart === release.chart

const printMarkers = (rules: readonly GrantedRule[], generated: GeneratedRole, snapshot: Snapshot): string[] =>
  planMarkers(rules, generated).map(
    ({ rule, neighbor }) =>
      `The operator also needs this marker, after ${formatMarkerPlace(neighbor, snapshot)}: ${formatMarker(rule, { marker: neighbor.marker, text: neighbor.file.text() })}`,
  )

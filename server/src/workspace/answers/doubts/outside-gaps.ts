/** Finds the unread sources that are in no row, and that the files tie to a query. */

import type { Task } from '../../../base/task.ts'
import {
  canScopeHold,
  destinationOf,
  type Gap,
  listNamespacesInValues,
  mayAddObjects,
  scopeOfDestination,
} from '../../../cluster/gap.ts'
import { isChart } from '../../charts/chart-target.ts'
import { isSamplePath } from '../../project/test-data.ts'
import { ANYWHERE, listPolicyKinds } from '../../target-selection/contents.ts'
import { joinTargets } from '../../target-selection/joined-targets.ts'
import { findBuildErrors } from '../../target-selection/relevance.ts'
import { areAlternatives, isEnabled, isEntryPoint, isTestData, type Target } from '../../targets/target.ts'
import { type QueryContext, toSelectionQuery } from '../context.ts'
import { listEndNamespaces, listEnds } from '../ends.ts'
import { findGapConditions } from '../gaps.ts'
import type { Condition, Row } from '../rows.ts'
import { canSetInstall, isUnexpandedSet } from './unexpanded-sets.ts'

/** Evaluates the gaps of a row again, as if it had those of other targets too. */
export function* findOutsideGaps<T>(context: QueryContext<T>, row: Row<T>): Task<Condition[]> {
  const { snapshot, selection, query } = context
  const { targets, parts } = row.cluster
  const others = (yield* listOtherTargets(context, row))
    .map(target => ({
      target,
      gaps: [...listUnreadFor(target, row, context), ...listFailuresFor(target, row, context)],
    }))
    .filter(({ gaps }) => gaps.length > 0)
    .map(({ target, gaps }) => ({ ...target, resources: [], gaps: gaps.map(withoutGuessedKinds) }))
  if (others.length === 0) return []
  return findGapConditions(
    { ...row, cluster: joinTargets(snapshot, [...targets, ...others], parts) },
    selection,
    query,
    snapshot,
  )
}

/** A source that can have any policy is not known to have one that overrides a rule, such as an AdminNetworkPolicy. */
const withoutGuessedKinds = (gap: Gap): Gap =>
  gap.scope.kinds?.includes('NetworkPolicy') && gap.scope.kinds.includes('Role')
    ? { ...gap, scope: { ...gap.scope, kinds: undefined } }
    : gap

/** Lists the targets that can share a cluster with a row. Another row, or another entry point, is an alternative to it. */
export function* listOtherTargets<T>({ snapshot, selection }: QueryContext<T>, { cluster }: Row<T>): Task<Target[]> {
  const used = new Set(selection.clusters.flatMap(({ targets }) => targets.map(({ path }) => path)))
  return [...(yield* snapshot.targets()).built, ...selection.failed.filter(isChart)].filter(
    target =>
      target.gaps.length > 0 &&
      isEnabled(target) &&
      !isTestData(target) &&
      !used.has(target.path) &&
      !cluster.targets.some(member => areAlternatives(member, target)) &&
      !(isEntryPoint(target) && cluster.targets.some(isEntryPoint)) &&
      cluster.targets.some(({ path }) => !isSamplePath(`${target.path}/`, snapshot.settings, path)),
  )
}

/** A source counts if its destination is the namespace of an end, or if it is an ApplicationSet that can install the row. */
function listUnreadFor<T>(source: Target, { cluster }: Row<T>, { snapshot, query }: QueryContext<T>): Gap[] {
  const namespaces = listEndNamespaces(cluster.targets, listEnds(query, cluster.targets))
  return source.gaps.filter(gap => {
    if (!mayAddObjects(gap)) return false
    if (gap.isForAnyRow) return true
    const isAtEnd = [destinationOf(gap) ?? ANYWHERE, ...listNamespacesInValues(gap)].some(name =>
      namespaces.includes(name),
    )
    // What an entry point builds in a way that is not evaluated stays in the cluster of its folder.
    if (!isUnexpandedSet(gap)) return isAtEnd && !(isEntryPoint(source) && gap.cause.type === 'unsupported')
    // A configured target says how it is installed.
    if (snapshot.settings.only === 'configured') return false
    const canReach = canScopeHold(gap.scope, {
      namespaces: query.namespaces.length > 0 ? query.namespaces : [ANYWHERE],
    })
    return isAtEnd || (canReach && cluster.targets.some(target => canSetInstall(gap, target)))
  })
}

/** A build that fails counts if its text has the kind of a policy, and the namespace of an end. */
function listFailuresFor<T>(target: Target, { cluster }: Row<T>, { snapshot, query }: QueryContext<T>): Gap[] {
  const failures = isEntryPoint(target) ? [] : findBuildErrors(toSelectionQuery(query), target)
  if (failures.length === 0) return []
  const texts = [...target.files].flatMap(path => snapshot.project().fileAt(path)?.text() ?? [])
  const listValues = (field: RegExp) => texts.flatMap(text => Array.from(text.matchAll(field), ([, value]) => value))
  const kinds = listValues(/\bkind: *["']?(\w+)/g)
  if (!listPolicyKinds(query.analyzer.id).some(kind => kind !== 'Namespace' && kinds.includes(kind))) return []
  const written = listValues(/\bnamespace: *["']?([\w-]+)/g)
  return listEndNamespaces(cluster.targets, listEnds(query, cluster.targets))
    .filter(namespace => written.includes(namespace))
    .flatMap(namespace => failures.map(gap => ({ ...gap, scope: scopeOfDestination(namespace, gap.scope) })))
}

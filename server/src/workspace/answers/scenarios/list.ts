/**
 * The one list of scenarios. A result is only definite if every scenario gives it too. One with another result gets a row, so
 * the answer says which result holds where.
 */

import { distinctBy } from '../../../base/distinct-by.ts'
import { moveToFront } from '../../../base/move-to-front.ts'
import { completedTask, concatTask, mapTask, type Task } from '../../../base/task.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import { isAboutConnections, isAccessQuery, isFinalValue, type QueryContext, type ScenarioRow } from '../context.ts'
import { chooseShownRow, evaluateRows } from '../evaluate-rows.ts'
import { hasVerdict, isDefinite, keepRowsWithFile, type Row } from '../rows.ts'
import { guessAbsentTargets } from './absent-targets.ts'
import { guessAddOnApis } from './add-on-apis.ts'
import { guessLoneTargets } from './lone-targets.ts'
import { guessNamedToggles } from './named-toggles.ts'
import { guessOtherNamespaces } from './namespaces.ts'
import { guessOmittedTargets, namePods } from './omitted-targets.ts'
import { guessSkippedReleases } from './optional-releases.ts'
import { guessOtherCharts } from './other-charts.ts'
import {
  effectsOf,
  type NamedScenario,
  runTrials,
  type Trial,
  type TrialResults,
  type TriedScenario,
} from './trials.ts'
import { guessValuesFiles } from './values-files.ts'
import { guessValuesSets } from './values-sets.ts'

type ListTrials = <T>(context: QueryContext<T>, rows: readonly Row<T>[]) => Task<Trial[]>

const OF_VALUES: readonly ListTrials[] = [guessValuesFiles, guessValuesSets, guessNamedToggles, guessAddOnApis]

/** Lists what else the files may install. What the user has selected or observed is not varied. */
function listScenarios<T>({ snapshot, query, options }: QueryContext<T>): readonly ListTrials[] {
  if (query.type === 'mount' || query.isInstallationKnown) return []
  // A pasted denial can still come from a target that was left out.
  if (query.isObserved) return [guessOmittedTargets]
  // To pick a target says nothing about the APIs of its cluster, or the branches that its script takes.
  if (options.target !== undefined || snapshot.settings.input === 'options')
    return [guessOmittedTargets, guessAddOnApis, guessSkippedReleases]
  return [guessOmittedTargets, ...OF_VALUES, guessSkippedReleases, guessPlacements, guessNeighbors, guessLoneTargets]
}

/** Returns the context with a cluster for each scenario that changes the result. */
export function* withScenarios<T>(context: QueryContext<T>): Task<QueryContext<T>> {
  const { selection, query } = context
  const lists = listScenarios(context)
  if (selection.isEmpty || lists.length === 0) return context
  const allRows = yield* evaluateRows(context, query.isObserved ? selection.likeliest : selection.clusters)
  const rows = keepRowsWithFile(allRows, query.askingFile)
  if (!hasOneVerdict(context, rows)) return context

  const shown = chooseShownRow(rows, context)
  const known = query.type === 'list' ? moveToFront(rows, row => row === shown) : rows
  const { value } = known[0] as Row<T>
  const differing: TriedScenario<T>[] = []
  let isComplete = selection.isComplete
  for (const listTrials of lists) {
    const { tried, untried } = yield* runTrials(context, known, yield* listTrials(context, rows))
    const varied = yield* varyScenarios(context, tried, [...known, ...differing])
    const forRows = [...tried, ...varied.tried].filter(({ effect }) => effect !== 'note')
    if (forRows.some(({ effect }) => effect)) differing.push(...forRows)
    // The answer to a request is now a table, and a longer one would not help. A list needs the entries of all scenarios.
    if (differing.length > 0 && isAccessQuery(query)) return addRows(context, differing, value)
    isComplete &&= untried + varied.untried === 0
  }
  const searched = { ...context, selection: { ...selection, isComplete } }
  return differing.length > 0 ? addRows(searched, differing, value) : searched
}

/** What a request varies in a row that a list only has as a scenario. */
const VARIATIONS: Partial<Record<NamedScenario['type'], readonly ListTrials[]>> = {
  'lone target': OF_VALUES,
  'other copy': [(context, rows) => completedTask(rows.flatMap(row => guessAbsentTargets(context, row)))],
}

/** Only a list of connections needs this, because another target can deny what a variation opens. In RBAC, no target can. */
function* varyScenarios<T>(
  context: QueryContext<T>,
  scenarios: readonly TriedScenario<T>[],
  known: readonly Pick<Row<T>, 'cluster' | 'value'>[],
): Task<TrialResults<T>> {
  const results = yield* mapTask(isAboutConnections(context.query) ? scenarios : [], function* (scenario) {
    const rows = [{ ...scenario, name: scenario.title ?? '' }]
    const trials = yield* concatTask(VARIATIONS[scenario.type] ?? [], listTrials => listTrials(context, rows))
    return yield* runTrials(context, [scenario, ...known], trials)
  })
  return {
    // The varied scenario keeps its name, and is only a row if it differs itself.
    tried: results.flatMap(({ tried }) => tried).flatMap(({ original, ...each }) => (each.effect ? each : [])),
    untried: results.reduce((sum, { untried }) => sum + untried, 0),
  }
}

function hasOneVerdict<T>({ query }: QueryContext<T>, rows: readonly Row<T>[]): boolean {
  if (!isAccessQuery(query) || rows.every(({ value }) => query.isAllowed(value))) return true
  const words = new Set(rows.map(row => (hasVerdict(row) ? query.verdictWordOf(row.value) : 'depends')))
  return words.size === 1 && !words.has('depends')
}

/** Only a definite verdict on a connection rests on where its ends are, and on what else is installed there. */
const restsOnPlacement = <T>({ query, selection }: QueryContext<T>, rows: readonly Row<T>[]): boolean =>
  isAboutConnections(query) &&
  selection.selected.length === 0 &&
  rows.every(
    row => (isDefinite(row) || !isAccessQuery(query) || query.assumesDenial) && !isFinalValue(query, row.value),
  )

function* guessPlacements<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  return context.query.type === 'connection' && restsOnPlacement(context, rows)
    ? yield* guessOtherNamespaces(context, rows[0] as Row<T>)
    : []
}

/** A request varies its first row, which can be any row of a list that has the same pods. */
function* guessNeighbors<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  if (!restsOnPlacement(context, rows)) return []
  const isList = context.query.type === 'list'
  const shown = isList ? chooseShownRow(rows, context) : (rows[0] as Row<T>)
  const pods = namePods(isList ? shown.cluster.targets : [])
  const hasSamePods = ({ cluster }: Row<T>) =>
    pods.size > 0 && pods.symmetricDifference(namePods(cluster.targets)).size === 0
  return yield* concatTask(new Set([shown, ...rows.filter(hasSamePods)]), function* (row) {
    return [
      ...(yield* guessOtherCharts(context, row, { namesRow: row !== shown })),
      ...guessAbsentTargets(context, row),
    ]
  })
}

function addRows<T>(context: QueryContext<T>, tried: readonly TriedScenario<T>[], known: T): QueryContext<T> {
  const { selection, query } = context
  // Two releases of one chart can have one title.
  const differingFirst = [...tried.filter(({ effect }) => effect), ...tried.filter(({ effect }) => !effect)]
  const scenarios = distinctBy(differingFirst, ({ title, cluster }) => title ?? cluster)
  const listClusters = (isWanted: (each: TriedScenario<T>) => boolean) =>
    scenarios.filter(isWanted).map(({ cluster }) => cluster)
  const first = listClusters(({ effect }) => effect === 'first row')
  const last = listClusters(({ effect }) => effect === 'last row')
  // The table also lists the values files that agree, so that each environment finds its row.
  const isListed = ({ effect, type }: TriedScenario<T>) => effect !== undefined || type === 'values file'
  const agreeing = listClusters(each => !each.effect && isListed(each))
  const rows = new Map<JoinedTargets, ScenarioRow>()
  for (const each of scenarios.filter(isListed)) {
    const { cluster, title: name, effect, original, scenario, absent } = each
    const { remedy, onlyDenies } = effectsOf(each)
    if (original) rows.set(original.cluster, { name: original.name })
    rows.set(cluster, { name, isAdded: true, scenario, onlyDenies, absent, remedy: effect && remedy })
  }
  // A list is for the default values. And one values file that allows a request does not lead several that deny it.
  const startsWithDefault = !isAccessQuery(query) || (!query.isAllowed(known) && agreeing.length > first.length)
  const clusters = startsWithDefault
    ? [...selection.clusters, ...agreeing, ...first, ...last]
    : [...first, ...agreeing, ...selection.clusters, ...last]
  const likeliest = [...first, ...selection.likeliest, ...last]
  return { ...context, scenarios: rows, selection: { ...selection, clusters, likeliest } }
}

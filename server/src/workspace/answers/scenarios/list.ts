/**
 * The one list of scenarios. A result is only definite if every scenario gives it too. One with another result gets a row, so
 * the answer says which result holds where.
 */

import { distinctBy } from '../../../base/distinct-by.ts'
import type { Task } from '../../../base/task.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import { isAccessQuery, isFinalValue, type QueryContext, type ScenarioRow } from '../context.ts'
import { evaluateRows } from '../evaluate-rows.ts'
import { hasVerdict, isDefinite, keepRowsWithFile, type Row } from '../rows.ts'
import { guessAbsentTargets } from './absent-targets.ts'
import { guessAddOnApis } from './add-on-apis.ts'
import { guessOtherNamespaces } from './namespaces.ts'
import { guessOmittedTargets } from './omitted-targets.ts'
import { guessOtherCharts } from './other-charts.ts'
import { findScenarioRemedy, runTrials, type Trial, type TriedScenario } from './trials.ts'
import { guessValuesFiles } from './values-files.ts'
import { guessValuesSets } from './values-sets.ts'

type ListTrials = <T>(context: QueryContext<T>, rows: readonly Row<T>[]) => Task<Trial[]>

/** The first list that changes the verdict ends the search. Then the answer is a table, and a longer one would not help. */
const TRIAL_LISTS: readonly ListTrials[] = [
  guessOmittedTargets,
  guessValuesFiles,
  guessValuesSets,
  guessAddOnApis,
  guessPlacements,
  guessNeighbors,
]

/** Returns the context with a cluster for each scenario that changes the verdict. */
export function* withOtherRows<T>(context: QueryContext<T>): Task<QueryContext<T>> {
  const { snapshot, selection, query, options } = context
  const isPicked = options.target !== undefined || snapshot.settings.input === 'options'
  // What the user has selected or observed is not varied. A pasted denial can still come from a target that was left out.
  const lists = isPicked || query.isObserved || query.isInstallationKnown ? [guessOmittedTargets] : TRIAL_LISTS
  if (selection.isEmpty || query.type === 'mount' || (lists.length === 1 && selection.addable.length === 0))
    return context
  const allRows = yield* evaluateRows(context, query.isObserved ? selection.likeliest : selection.clusters)
  const rows = keepRowsWithFile(allRows, query.askingFile)
  if (!hasOneVerdict(context, rows)) return context

  const known = rows.map(({ value }) => value)
  let isComplete = selection.isComplete
  for (const listTrials of lists) {
    const { tried, untried } = yield* runTrials(context, known, yield* listTrials(context, rows))
    const forRows = tried.filter(({ effect }) => effect !== 'note')
    if (forRows.some(({ effect }) => effect)) return addRows(context, forRows, known[0] as T)
    isComplete &&= untried === 0
  }
  return { ...context, selection: { ...selection, isComplete } }
}

function hasOneVerdict<T>({ query }: QueryContext<T>, rows: readonly Row<T>[]): boolean {
  if (!isAccessQuery(query) || rows.every(({ value }) => query.isAllowed(value))) return true
  const words = new Set(rows.map(row => (hasVerdict(row) ? query.verdictWordOf(row.value) : 'depends')))
  return words.size === 1 && !words.has('depends')
}

/** Only a definite verdict on a connection rests on where its ends are, and on what else is installed there. */
const restsOnPlacement = <T>({ query, selection }: QueryContext<T>, rows: readonly Row<T>[]): boolean =>
  query.type === 'connection' &&
  selection.selected.length === 0 &&
  rows.every(row => (isDefinite(row) || query.assumesDenial) && !isFinalValue(query, row.value))

function* guessPlacements<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  return restsOnPlacement(context, rows) ? yield* guessOtherNamespaces(context, rows[0] as Row<T>) : []
}

function* guessNeighbors<T>(context: QueryContext<T>, rows: readonly Row<T>[]): Task<Trial[]> {
  if (!restsOnPlacement(context, rows)) return []
  const [first] = rows as [Row<T>]
  return [...(yield* guessOtherCharts(context, first)), ...guessAbsentTargets(context, first)]
}

function addRows<T>(context: QueryContext<T>, tried: readonly TriedScenario<T>[], known: T): QueryContext<T> {
  const { selection, query } = context
  const scenarios = distinctBy(tried, ({ title, cluster }) => title ?? cluster)
  const listClusters = (isWanted: (each: TriedScenario<T>) => boolean) =>
    scenarios.filter(isWanted).map(({ cluster }) => cluster)
  const first = listClusters(({ effect }) => effect === 'first row')
  const last = listClusters(({ effect }) => effect === 'last row')
  // The table also lists the values files that agree, so that each environment finds its row.
  const isListed = ({ effect, type }: TriedScenario<T>) => effect !== undefined || type === 'values file'
  const agreeing = listClusters(each => !each.effect && isListed(each))
  const rows = new Map<JoinedTargets, ScenarioRow>()
  for (const each of scenarios.filter(isListed)) {
    const { cluster, title: name, effect, original, scenario } = each
    if (original) rows.set(original.cluster, { name: original.name })
    rows.set(cluster, { name, isAdded: true, scenario, remedy: effect && findScenarioRemedy(each) })
  }
  // A list is for the default values. And one values file that allows a request does not lead several that deny it.
  const startsWithDefault = !isAccessQuery(query) || (!query.isAllowed(known) && agreeing.length > first.length)
  const clusters = startsWithDefault
    ? [...selection.clusters, ...agreeing, ...first, ...last]
    : [...first, ...agreeing, ...selection.clusters, ...last]
  const likeliest = [...first, ...selection.likeliest, ...last]
  return { ...context, scenarios: rows, selection: { ...selection, clusters, likeliest } }
}

/**
 * The one way to change a guess and ask again. `runTrials` evaluates scenarios, and `EFFECTS` says what a different verdict
 * does to the answer.
 */

import type { Remedy } from '../../../api/explanation.ts'
import type { ValuesToggle } from '../../../api/target.ts'
import { titleOfTarget } from '../../../api/target-names.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { completedTask, concatTask, type Task } from '../../../base/task.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import type { Scenario } from '../../targets/scenario.ts'
import { hasSameOutcome, isAccessQuery, type QueryContext, type SnapshotQuery } from '../context.ts'
import type { Row } from '../rows.ts'
import { buildScenario } from './build.ts'

export interface NamedScenario {
  type: keyof typeof EFFECTS
  scenario: Scenario
  /** The name of its row, or what a note says after "With". A row without one is named after its targets. */
  title?: string
  /** The name of what it leaves out. */
  absent?: string
  /** The row that it varies, with a name that states the original guess: "charts/shop with the default values". */
  original?: Pick<Row<unknown>, 'cluster' | 'name'>
}

/** Lists the scenarios for one changed guess. That can render a chart, so it only runs within the cap. */
export type Trial = () => Task<readonly NamedScenario[]>

export const toTrial =
  (...scenarios: NamedScenario[]): Trial =>
  () =>
    completedTask(scenarios)

export type Effect = 'first row' | 'last row' | 'note'

interface Effects {
  /** The effect of another verdict if the files allow the request, and that of another list. */
  afterTick: Effect
  afterCross?: Effect
  /** True if a scenario also counts when it has no verdict. */
  countsUnknown?: boolean
  /** True if what else it allows is ignored, so that no policy drops out. */
  onlyDenies?: boolean
  remedy?: Remedy
}

export const createRemedy = (id: Remedy['id'], action: string): Remedy => ({
  id,
  text: `To get a definite answer, ${action}`,
})

export const NAME_BOTH_ENDS = 'write both ends with their namespaces, as NAMESPACE/NAME'

const LIST_VALUES = createRemedy(
  'configure-targets',
  `list the chart with its values under "targets" in ${CONFIG_FILE}`,
)

const LIST_TARGETS = createRemedy(
  'configure-targets',
  `list what you install under "targets" in ${CONFIG_FILE}, with the namespace of each chart`,
)

const JOIN_TARGETS = createRemedy(
  'join-targets',
  `include them in one kustomization, or list what you do not install under "ignore" in ${CONFIG_FILE}`,
)

const TIE_FOLDERS = createRemedy(
  'configure-targets',
  `apply both folders with one kustomization or script, or list the one that you do not install under "ignore" in ${CONFIG_FILE}`,
)

/** A scenario comes first if it is more often right than the guess that it replaces. */
const EFFECTS = {
  'values file': {
    afterTick: 'first row',
    afterCross: 'first row',
    countsUnknown: true,
    remedy: LIST_VALUES,
  },
  'named toggle': { afterTick: 'first row', afterCross: 'first row', remedy: LIST_VALUES },
  'add-on API': {
    afterTick: 'last row',
    afterCross: 'last row',
    remedy: createRemedy(
      'configure-targets',
      `list the chart with its "apiVersions" under "targets" in ${CONFIG_FILE}`,
    ),
  },
  namespace: {
    afterTick: 'first row',
    afterCross: 'first row',
    remedy: createRemedy('name-namespaces', NAME_BOTH_ENDS),
  },
  'omitted target': { afterTick: 'first row', countsUnknown: true, remedy: JOIN_TARGETS },
  'other copy': { afterTick: 'first row', remedy: JOIN_TARGETS },
  'allowing target': { afterTick: 'last row', afterCross: 'last row', remedy: JOIN_TARGETS },
  'chart in the configured namespace': { afterTick: 'first row', afterCross: 'first row', remedy: LIST_TARGETS },
  'other target': { afterTick: 'last row', afterCross: 'last row', remedy: LIST_TARGETS },
  'absent target': { afterTick: 'last row', afterCross: 'last row', remedy: LIST_TARGETS },
  'lone target': { afterTick: 'last row', afterCross: 'last row', remedy: LIST_TARGETS },
  'skipped release': { afterTick: 'last row', afterCross: 'last row', remedy: LIST_TARGETS },
  'absent folder': { afterTick: 'last row', onlyDenies: true, remedy: TIE_FOLDERS },
  /** What the files turn off, test data, and what a selection leaves out. */
  'not installed': { afterTick: 'note', afterCross: 'note' },
} as const satisfies Record<string, Effects>

export const effectsOf = ({ type }: NamedScenario): Effects => EFFECTS[type]

export interface TriedScenario<T> extends NamedScenario, Omit<Row<T>, 'name'> {
  /** Undefined if the scenario does not change the answer. */
  effect: Effect | undefined
}

export interface TrialResults<T> {
  tried: TriedScenario<T>[]
  /** The number of trials beyond the cap. */
  untried: number
}

/** Keeps the first scenario of each trial that differs from the `known` results, or else its first. */
export function* runTrials<T>(
  context: QueryContext<T>,
  known: readonly Result<T>[],
  trials: readonly Trial[],
): Task<TrialResults<T>> {
  const tried = yield* concatTask(trials.slice(0, INPUT_LIMITS.scenarios), function* (trial) {
    const agreeing: TriedScenario<T>[] = []
    for (const named of yield* trial()) {
      const result = yield* context.ask(yield* buildScenario(context, named.scenario))
      const effect = yield* chooseEffect(EFFECTS[named.type], result, known, context.query)
      if (effect) return [{ ...named, ...result, effect }]
      // A guess that could not be applied leaves the row as it was.
      if (result.cluster !== named.original?.cluster) agreeing.push({ ...named, ...result, effect })
    }
    return agreeing.slice(0, 1)
  })
  return { tried, untried: Math.max(trials.length - INPUT_LIMITS.scenarios, 0) }
}

type Result<T> = Pick<Row<T>, 'cluster' | 'value'>

/** Two lists are compared by the ends that they share, so only the row that a scenario varies can show that nothing differs. */
function findClosest<T>(known: readonly Result<T>[], { cluster }: Result<T>): Result<T> | undefined {
  const paths = new Set(cluster.targets.map(({ path }) => path))
  const countShared = (row: Result<T>) => row.cluster.targets.filter(({ path }) => paths.has(path)).length
  return known.toSorted((a, b) => countShared(b) - countShared(a))[0]
}

function* chooseEffect<T>(
  effects: Effects,
  result: Result<T>,
  knownResults: readonly Result<T>[],
  query: SnapshotQuery<T>,
): Task<Effect | undefined> {
  const { value } = result
  const known = knownResults.map(each => each.value)
  if (known.some(each => query.isSame(each, value))) return undefined
  const closest = findClosest(knownResults, result)
  if (closest && (yield* hasSameOutcome(query, closest.value, value))) return undefined
  if (closest && effects.onlyDenies && query.deniesMore && !(yield* query.deniesMore(closest.value, value)))
    return undefined
  if (!isAccessQuery(query)) return effects.afterTick
  const word = query.verdictWordOf(value)
  // For a path to cluster-admin, "depends" is a possible path, which the list of all paths also shows.
  if (word === 'depends' && !effects.countsUnknown && !query.followsAccounts) return undefined
  // `allow` tells two denials apart, although they have one verdict.
  if (known.some(each => query.verdictWordOf(each) === word)) return undefined
  return known.every(query.isAllowed) ? effects.afterTick : effects.afterCross
}

export interface ScenarioNote {
  text: string
  toggle?: ValuesToggle | undefined
}

/** Tries what the files do not install, and returns notes such as "With networkPolicy.enabled=true: denied". */
export function* describeScenarios<T>(
  context: QueryContext<T>,
  row: Row<T>,
  candidates: readonly Omit<NamedScenario, 'type'>[],
): Task<ScenarioNote[]> {
  const { query } = context
  const trials = candidates.map(candidate => toTrial({ ...candidate, type: 'not installed' }))
  return (yield* runTrials(context, [row], trials)).tried.flatMap(({ effect, title, value, scenario }) => {
    const guess = scenario.guesses.at(-1)
    const toggle = guess?.type === 'toggle' ? { target: guess.target, set: guess.set } : undefined
    return effect && isAccessQuery(query) ? { text: `With ${title}: ${query.verdictWordOf(value)}`, toggle } : []
  })
}

/** "charts/shop with values-prod.yaml" */
export const extendRowName = (name: string, addition: string): string =>
  `${titleOfTarget(name)} ${name.includes(' with ') ? 'and' : 'with'} ${addition}`

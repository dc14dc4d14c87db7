/**
 * The one way to change a guess and ask again. The other files of this folder list readings, `tryReadings` evaluates
 * them, and `EFFECTS` says what a different verdict does to the answer.
 */

import { titleOfTarget } from '../../../api/answer-notes.ts'
import type { Remedy } from '../../../api/explanation.ts'
import type { ValuesToggle } from '../../../api/target.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { moveToFront } from '../../../base/move-to-front.ts'
import { completedTask, concatTask, mapTask, type Task } from '../../../base/task.ts'
import { CONFIG_FILE } from '../../../config/config.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import { isAccessQuery, type QueryContext, type SnapshotQuery } from '../context.ts'
import type { Row } from '../rows.ts'

/** A cluster that differs from a row in one guess. */
export interface Reading {
  type: keyof typeof EFFECTS
  cluster: JoinedTargets
  /** The name of its row, or what a note says after "With". A row without one is named after its targets. */
  title?: string
  /** The row that it varies, with a name that states the original guess: "charts/shop with the default values". */
  original?: Pick<Row<unknown>, 'cluster' | 'name'>
  /** The values that a chart was rendered with to enable a template or rule. */
  toggle?: ValuesToggle | undefined
  /** The paths of the row's targets that it leaves out. */
  absentPaths?: readonly string[]
}

/** Builds the readings for one changed guess. That can render a chart, so it only runs within the cap. */
export type Guess = () => Task<readonly Reading[]>

export const toGuess =
  (...readings: Reading[]): Guess =>
  () =>
    completedTask(readings)

export type Effect = 'first row' | 'last row' | 'note'

interface Effects {
  /** The effect of another verdict if the files allow the request, and that of another list. */
  afterTick: Effect
  afterCross?: Effect
  /** True if a reading also counts when it has no verdict. */
  countsUnknown?: boolean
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

/** A reading comes first if it is more often right than the guess that it replaces. */
const EFFECTS = {
  'values file': {
    afterTick: 'first row',
    afterCross: 'first row',
    countsUnknown: true,
    remedy: LIST_VALUES,
  },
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
  'allowing target': { afterTick: 'last row', afterCross: 'last row', remedy: JOIN_TARGETS },
  'chart in the configured namespace': { afterTick: 'first row', afterCross: 'first row', remedy: LIST_TARGETS },
  'other target': { afterTick: 'last row', afterCross: 'last row', remedy: LIST_TARGETS },
  'absent target': { afterTick: 'last row', afterCross: 'last row', remedy: LIST_TARGETS },
  /** What the files turn off, test data, and what a selection leaves out. */
  'not installed': { afterTick: 'note', afterCross: 'note' },
} as const satisfies Record<string, Effects>

export const findReadingRemedy = ({ type }: Reading): Remedy | undefined => (EFFECTS[type] as Effects).remedy

type Result<T> = Omit<Row<T>, 'name'>

export interface TriedReading<T> extends Reading, Result<T> {
  /** Undefined if the reading does not change the answer. */
  effect: Effect | undefined
}

interface TriedReadings<T> {
  readings: TriedReading<T>[]
  /** The number of guesses beyond the cap. */
  untried: number
}

/** Compares the readings of each guess with the results that the answer has, and keeps the first one that differs, or else its first. */
export function* tryReadings<T>(
  { query, ask }: QueryContext<T>,
  known: readonly T[],
  guesses: readonly Guess[],
): Task<TriedReadings<T>> {
  const tried = guesses.slice(0, INPUT_LIMITS.readings)
  const readings = yield* concatTask(tried, function* (guess) {
    const results = yield* mapTask(yield* guess(), function* (reading) {
      const result = yield* ask(reading.cluster)
      return { ...reading, ...result, effect: chooseEffect(EFFECTS[reading.type], result.value, known, query) }
    })
    return moveToFront(results, ({ effect }) => effect !== undefined).slice(0, 1)
  })
  return { readings, untried: guesses.length - tried.length }
}

function chooseEffect<T>(effects: Effects, value: T, known: readonly T[], query: SnapshotQuery<T>): Effect | undefined {
  const isSame = (query.type === 'list' && query.hasSameOutcome) || query.isSame
  if (known.some(each => isSame(each, value))) return undefined
  if (!isAccessQuery(query)) return effects.afterTick
  const word = query.verdictWordOf(value)
  // For a path to cluster-admin, "depends" is a possible path, which the list of all paths also shows.
  if (word === 'depends' && !effects.countsUnknown && !query.followsAccounts) return undefined
  // `allow` tells two denials apart, although they have one verdict.
  if (known.some(each => query.verdictWordOf(each) === word)) return undefined
  return known.every(query.isAllowed) ? effects.afterTick : effects.afterCross
}

export type ReadingNote = { text: string } & Pick<Reading, 'toggle'>

/** Tries what the files do not install, and returns notes such as "With networkPolicy.enabled=true: denied". */
export function* describeReadings<T>(
  context: QueryContext<T>,
  row: Row<T>,
  candidates: readonly Omit<Reading, 'type'>[],
): Task<ReadingNote[]> {
  const { query } = context
  const guesses = candidates.map(candidate => toGuess({ ...candidate, type: 'not installed' }))
  const { readings } = yield* tryReadings(context, [row.value], guesses)
  return readings.flatMap(({ effect, title, value, toggle }) =>
    effect === 'note' && isAccessQuery(query) ? { text: `With ${title}: ${query.verdictWordOf(value)}`, toggle } : [],
  )
}

/** "charts/shop with values-prod.yaml" */
export const extendRowName = (name: string, addition: string): string =>
  `${titleOfTarget(name)} ${name.includes(' with ') ? 'and' : 'with'} ${addition}`

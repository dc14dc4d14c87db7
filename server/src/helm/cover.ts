/** Finds values with which a chart runs certain statements, like the inputs of tests that cover changed code. */

import { distinctBy } from '../base/distinct-by.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import type { Task } from '../base/task.ts'
import { buildCallGraph, isControlStatement, type PathToStatement, type PlacedStatement } from './call-graph.ts'
import { type Budget, createRenderBudget, RenderError } from './failure.ts'
import type { LoadedChart } from './load.ts'
import { attemptWithinRepository, type RepositoryBudget } from './repository-budget.ts'
import type { Statement } from './template/parse.ts'
import { type Assignment, type BranchTrace, traceBranches } from './trace-branches.ts'
import type { ChartFile, Release } from './types.ts'

export interface CoverageGoal {
  targetStatement: PlacedStatement
  /** The values that decide it are wanted too: for a condition those of its other branch, and for an action its booleans. */
  needsBothBranches: boolean
  /** It has not changed itself, so nothing is missed if no values reach it. */
  isOptional?: boolean
}

export interface Coverage {
  renderings: CoveringValues[]
  /** The statements for which no values were found, or not all were tried. */
  unreached: PlacedStatement[]
}

/** The values for one further rendering. */
export interface CoveringValues {
  /** The arguments of --set. */
  set: string[]
  /** The same, by path and value. */
  assignments: readonly Assignment[]
  /** The statements that the values are for. */
  targetStatements: PlacedStatement[]
  isMadeUp: boolean
  /** The values make a target run, or make its condition true. Otherwise they only disable the block of a target. */
  enablesTarget: boolean
}

/** Values that change the result of a statement that already runs. */
interface Flip {
  assignments: readonly Assignment[]
  disablesBlock: boolean
}

/** undefined if a template fails with these values. */
type Trace = (assignments: readonly Assignment[], templates: ReadonlySet<ChartFile>) => BranchTrace | undefined

interface Attempt {
  assignments: readonly Assignment[]
  trace: BranchTrace
}

/** Once the budget of the whole search is used up, its steps are negative, and the remaining goals are not reached. */
export function* coverStatements(
  chart: LoadedChart,
  release: Release,
  goals: readonly CoverageGoal[],
  repository: RepositoryBudget,
  search: Budget = { steps: Number.POSITIVE_INFINITY },
): Task<Coverage> {
  const graph = buildCallGraph(chart)
  const successes: Attempt[] = []
  const renderings = new Map<string, CoveringValues>()
  const unreached: PlacedStatement[] = []
  const undecided: PlacedStatement[] = []
  const addRendering = (
    assignments: readonly Assignment[],
    targetStatement: PlacedStatement,
    enablesTarget: boolean,
  ) => {
    const set = assignments.map(formatAssignment)
    const rendering = renderings.get(set.join()) ?? {
      set,
      assignments,
      targetStatements: [],
      isMadeUp: assignments.some(({ isMadeUp }) => isMadeUp),
      enablesTarget,
    }
    if (set.length > 0) renderings.set(set.join(), rendering)
    rendering.targetStatements.push(targetStatement)
    rendering.enablesTarget ||= enablesTarget
  }

  for (const { targetStatement, needsBothBranches, isOptional = false } of goals) {
    // The statements of one branch would all repeat the same search.
    const isHopeless = unreached.some(
      failed => failed.file === targetStatement.file && isSameBranch(failed, targetStatement),
    )
    const hasRoom = renderings.size < INPUT_LIMITS.alternatives
    const path = graph.pathTo(targetStatement)
    const trace = createTrace(chart, release, repository, search)
    const known = successes.find(attempt => attempt.trace.reached.has(targetStatement.statement))
    const success = known ?? (hasRoom && !isHopeless ? yield* reach(targetStatement.statement, path, trace) : undefined)
    if (!success) {
      if (!isOptional) unreached.push(targetStatement)
      continue
    }
    if (!known) successes.push(success)
    addRendering(success.assignments, targetStatement, true)
    if (!needsBothBranches) continue
    const flips = hasRoom ? yield* flipsOf(targetStatement.statement, success, path, trace) : undefined
    if (!flips && !isOptional) undecided.push(targetStatement)
    for (const { assignments, disablesBlock } of flips ?? [])
      addRendering(assignments, targetStatement, isOptional || !disablesBlock)
  }
  return { renderings: [...renderings.values()], unreached: [...unreached, ...undecided] }
}

const isSameBranch = (a: PlacedStatement, b: PlacedStatement): boolean =>
  a.definition === b.definition && a.parent?.control === b.parent?.control && a.parent?.branch === b.parent?.branch

export const formatAssignment = ({ path, text }: Assignment): string => `${path}=${text}`

/** All attempts for one statement share their steps. */
function createTrace(chart: LoadedChart, release: Release, repository: RepositoryBudget, search: Budget): Trace {
  const budget = createRenderBudget()
  return (assignments, templates) => {
    if (budget.steps < 0 || search.steps < 0) return undefined
    const stepsBefore = budget.steps
    const values = [...release.values, ...assignments.map(assignment => ({ set: formatAssignment(assignment) }))]
    const result = attemptWithinRepository(repository, budget, () =>
      traceBranches(chart, { ...release, values }, templates),
    )
    search.steps -= stepsBefore - budget.steps
    return result instanceof RenderError ? undefined : result
  }
}

/** The assignments with one more, for each alternative whose value is not set yet. */
const extensionsOf = (assignments: readonly Assignment[], alternatives: readonly Assignment[]): Assignment[][] =>
  distinctBy(alternatives, formatAssignment)
    .filter(alternative => !assignments.some(({ path }) => path === alternative.path))
    .map(alternative => [...assignments, alternative])

/** A best-first search. It goes on from the values that pass the most conditions on the way, and of these from the fewest. */
function* reach(
  targetStatement: Statement,
  { templates, branches }: PathToStatement,
  trace: Trace,
): Task<Attempt | undefined> {
  const queue: { assignments: readonly Assignment[]; progress: number }[] = [{ assignments: [], progress: 0 }]
  for (let tries = 0; tries < INPUT_LIMITS.alternatives; tries++) {
    const next = queue.sort((a, b) => b.progress - a.progress || a.assignments.length - b.assignments.length).shift()
    if (!next) break
    const { assignments } = next
    const result = trace(assignments, templates)
    yield
    if (!result) continue
    if (result.reached.has(targetStatement)) return { assignments: markMadeUp(assignments, result), trace: result }
    const onTheWay = result.decisions.filter(({ control }) => branches.has(control))
    const passed = new Set(
      onTheWay.flatMap(({ control, branch }) => (branches.get(control)?.has(branch) ? control : [])),
    )
    const blocking = distinctBy(
      onTheWay.filter(({ control }) => !passed.has(control)),
      ({ control }) => control,
    )
    const isOff = result.reached.size === 0
    const alternatives = isOff ? result.ofDependencies : blocking.flatMap(decision => decision.alternatives())
    const progress = passed.size + (isOff ? 0 : 1)
    queue.push(...extensionsOf(assignments, alternatives).map(extended => ({ assignments: extended, progress })))
  }
  return undefined
}

/** `true` is no real value for a missing key that the template also prints, such as a host name. */
const markMadeUp = (assignments: readonly Assignment[], { usedAsValues }: BranchTrace): Assignment[] =>
  assignments.map(assignment =>
    assignment.isNew && usedAsValues.has(assignment.path) ? { ...assignment, isMadeUp: true } : assignment,
  )

/** undefined if there are too many values to try. */
function* flipsOf(statement: Statement, start: Attempt, path: PathToStatement, trace: Trace): Task<Flip[] | undefined> {
  if (isControlStatement(statement)) return yield* flip(statement, start, path, trace)
  return extensionsOf(start.assignments, start.trace.togglesOf(statement)).map(assignments => ({
    assignments,
    disablesBlock: false,
  }))
}

/** `and` and `or` hide their later operands, so the values that change a branch are followed by those that change it back. */
const FLIPS_IN_A_ROW = 2

/** The values with which a condition takes its other branch. */
function* flip(
  control: Statement,
  start: Attempt,
  { templates }: PathToStatement,
  trace: Trace,
): Task<Flip[] | undefined> {
  const decisionIn = ({ decisions }: BranchTrace) => decisions.find(decision => decision.control === control)
  const flips: Flip[] = []
  const queue = [{ assignments: start.assignments, decision: decisionIn(start.trace), earlier: new Set<string>() }]
  let tries = 0
  for (const { assignments, decision, earlier } of queue) {
    if (!decision || assignments.length - start.assignments.length >= FLIPS_IN_A_ROW) continue
    const alternatives = decision.alternatives()
    const paths = new Set([...earlier, ...alternatives.map(({ path }) => path)])
    for (const extended of extensionsOf(
      assignments,
      alternatives.filter(({ path }) => !earlier.has(path)),
    )) {
      if (++tries > INPUT_LIMITS.alternatives) return undefined
      const result = trace(extended, templates)
      const changed = result && decisionIn(result)
      if (changed && changed.branch !== decision.branch)
        flips.push({ assignments: extended, disablesBlock: changed.branch === 'otherwise' && !hasElse(control) })
      queue.push({ assignments: extended, decision: changed, earlier: paths })
      yield
    }
  }
  return flips
}

const hasElse = (statement: Statement): boolean => isControlStatement(statement) && statement.otherwise.length > 0

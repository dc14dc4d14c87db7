/** Searches for values that make a chart run given statements, like generating test inputs to cover changed code. */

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
  /** Also search for values that change the statement's result: a condition's other branch, or an action's booleans. */
  needsBothBranches: boolean
  /** The statement itself is unchanged, so it is not reported if no values reach it. */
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
  /** The --set arguments in structured form. */
  assignments: readonly Assignment[]
  /** The statements that the values are for. */
  targetStatements: PlacedStatement[]
  isMadeUp: boolean
  /** The values make a target statement run, or make its condition true. If false, they only disable its block. */
  enablesTarget: boolean
}

/** Values that change the result of a statement that already runs. */
interface Flip {
  assignments: readonly Assignment[]
  disablesBlock: boolean
}

/**
 * Runs templates with extra assignments and records their branches; undefined if a template fails or the budget is
 * exhausted.
 */
type Trace = (assignments: readonly Assignment[], templates: ReadonlySet<ChartFile>) => BranchTrace | undefined

interface Attempt {
  assignments: readonly Assignment[]
  trace: BranchTrace
}

/** The results for the goals that were searched so far. */
interface CoverageProgress {
  /** The attempts that reached a goal. Later goals can reuse them. */
  successes: Attempt[]
  /** Keyed by the joined --set arguments. */
  renderings: Map<string, CoveringValues>
  unreached: PlacedStatement[]
  /** The statements that run, but for which not all values that could change their result were tried. */
  undecided: PlacedStatement[]
}

/**
 * Finds sets of --set arguments that together run every goal statement: "rbac.create=true" for a line inside `if
 * .Values.rbac.create`. Earlier sets are reused where possible. Once `searchBudget` is used up, the remaining searches
 * fail, and their goals are reported as unreached.
 */
export function* coverStatements(
  chart: LoadedChart,
  release: Release,
  goals: readonly CoverageGoal[],
  repositoryBudget: RepositoryBudget,
  searchBudget: Budget = { steps: Number.POSITIVE_INFINITY },
): Task<Coverage> {
  const graph = buildCallGraph(chart)
  const progress: CoverageProgress = { successes: [], renderings: new Map(), unreached: [], undecided: [] }
  for (const goal of goals) {
    const path = graph.pathTo(goal.targetStatement)
    const trace = createTrace(chart, release, repositoryBudget, searchBudget)
    yield* coverGoal(progress, goal, path, trace)
  }
  return { renderings: [...progress.renderings.values()], unreached: [...progress.unreached, ...progress.undecided] }
}

/**
 * Searches for --set arguments that make one template statement run, and records them in `progress`. With
 * `needsBothBranches`, it also records arguments that flip the statement's condition. A failed search is only recorded
 * if the goal is not optional.
 */
function* coverGoal(
  progress: CoverageProgress,
  { targetStatement, needsBothBranches, isOptional = false }: CoverageGoal,
  path: PathToStatement,
  trace: Trace,
): Task<void> {
  const { statement } = targetStatement
  const canAddRendering = progress.renderings.size < INPUT_LIMITS.alternatives
  let successfulAttempt = progress.successes.find(attempt => attempt.trace.reached.has(statement))
  if (!successfulAttempt && canAddRendering && !isInUnreachedBranch(progress, targetStatement)) {
    successfulAttempt = yield* findValuesToReach(statement, path, trace)
    if (successfulAttempt) progress.successes.push(successfulAttempt)
  }
  if (!successfulAttempt) {
    if (!isOptional) progress.unreached.push(targetStatement)
    return
  }
  addRendering(progress, successfulAttempt.assignments, targetStatement, true)
  if (!needsBothBranches) return

  const flips = canAddRendering ? yield* findFlips(statement, successfulAttempt, path, trace) : undefined
  if (!flips && !isOptional) progress.undecided.push(targetStatement)
  for (const { assignments, disablesBlock } of flips ?? [])
    addRendering(progress, assignments, targetStatement, isOptional || !disablesBlock)
}

/**
 * Records that the chart must be rendered with these --set assignments to cover a statement. Without assignments, the
 * default rendering already covers it. `enablesTarget` is false if the assignments only disable the statement's block.
 */
function addRendering(
  { renderings }: CoverageProgress,
  assignments: readonly Assignment[],
  targetStatement: PlacedStatement,
  enablesTarget: boolean,
): void {
  if (assignments.length === 0) return
  const setArguments = assignments.map(formatAssignment)
  const rendering = renderings.get(setArguments.join()) ?? {
    set: setArguments,
    assignments,
    targetStatements: [],
    isMadeUp: assignments.some(({ isMadeUp }) => isMadeUp),
    enablesTarget,
  }
  renderings.set(setArguments.join(), rendering)
  rendering.targetStatements.push(targetStatement)
  rendering.enablesTarget ||= enablesTarget
}

/** Checks whether the search already failed for a statement of the same branch, and so would fail again. */
const isInUnreachedBranch = ({ unreached }: CoverageProgress, statement: PlacedStatement): boolean =>
  unreached.some(failed => failed.file === statement.file && isSameBranch(failed, statement))

const isSameBranch = (a: PlacedStatement, b: PlacedStatement): boolean =>
  a.definition === b.definition && a.parent?.control === b.parent?.control && a.parent?.branch === b.parent?.branch

export const formatAssignment = ({ path, text }: Assignment): string => `${path}=${text}`

/**
 * Returns a function that renders templates with extra --set assignments, and reports which branches ran. It returns
 * undefined if rendering fails or a budget is used up. All its calls share one render budget.
 */
function createTrace(
  chart: LoadedChart,
  release: Release,
  repositoryBudget: RepositoryBudget,
  searchBudget: Budget,
): Trace {
  const budget = createRenderBudget()
  return (assignments, templates) => {
    if (budget.steps < 0 || searchBudget.steps < 0) return undefined
    const stepsBefore = budget.steps
    const values = [...release.values, ...assignments.map(assignment => ({ set: formatAssignment(assignment) }))]
    const result = attemptWithinRepository(repositoryBudget, budget, () =>
      traceBranches(chart, { ...release, values }, templates),
    )
    searchBudget.steps -= stepsBefore - budget.steps
    return result instanceof RenderError ? undefined : result
  }
}

/** Returns one extended copy of `assignments` for each alternative whose path is not set yet. */
const extensionsOf = (assignments: readonly Assignment[], alternatives: readonly Assignment[]): Assignment[][] =>
  distinctBy(alternatives, formatAssignment)
    .filter(alternative => !assignments.some(({ path }) => path === alternative.path))
    .map(alternative => [...assignments, alternative])

/**
 * Finds values that make a statement run, by best-first search. Prefers the candidates that pass the most conditions on
 * the path to the statement, and then those with the fewest assignments.
 */
function* findValuesToReach(
  targetStatement: Statement,
  { templates, branches }: PathToStatement,
  trace: Trace,
): Task<Attempt | undefined> {
  const queue: { assignments: readonly Assignment[]; progress: number }[] = [{ assignments: [], progress: 0 }]
  for (let tries = 0; tries < INPUT_LIMITS.alternatives; tries++) {
    const candidate = queue
      .sort((a, b) => b.progress - a.progress || a.assignments.length - b.assignments.length)
      .shift()
    if (!candidate) break
    const { assignments } = candidate
    const result = trace(assignments, templates)
    yield
    if (!result) continue
    if (result.reached.has(targetStatement)) return { assignments: markMadeUp(assignments, result), trace: result }
    const decisionsOnPath = result.decisions.filter(({ control }) => branches.has(control))
    const passedConditions = new Set(
      decisionsOnPath.flatMap(({ control, branch }) => (branches.get(control)?.has(branch) ? control : [])),
    )
    const blockingDecisions = distinctBy(
      decisionsOnPath.filter(({ control }) => !passedConditions.has(control)),
      ({ control }) => control,
    )
    const isSubchartDisabled = result.reached.size === 0
    const alternatives = isSubchartDisabled
      ? result.subchartToggles
      : blockingDecisions.flatMap(decision => decision.alternatives())
    const progress = passedConditions.size + (isSubchartDisabled ? 0 : 1)
    queue.push(
      ...extensionsOf(assignments, alternatives).map(extendedAssignments => ({
        assignments: extendedAssignments,
        progress,
      })),
    )
  }
  return undefined
}

/**
 * Marks an assignment as made up if its key is new and the template also uses it as data. For example, `true` is not a
 * realistic host name.
 */
const markMadeUp = (assignments: readonly Assignment[], { usedAsValues }: BranchTrace): Assignment[] =>
  assignments.map(assignment =>
    assignment.isNew && usedAsValues.has(assignment.path) ? { ...assignment, isMadeUp: true } : assignment,
  )

/** Finds values that change the result of a statement that already runs; undefined if there are too many to try. */
function* findFlips(
  statement: Statement,
  start: Attempt,
  path: PathToStatement,
  trace: Trace,
): Task<Flip[] | undefined> {
  if (isControlStatement(statement)) return yield* flipCondition(statement, start, path, trace)
  return extensionsOf(start.assignments, start.trace.togglesOf(statement)).map(assignments => ({
    assignments,
    disablesBlock: false,
  }))
}

/** `and` and `or` short-circuit, so one changed value can expose further operands. A second round tries those. */
const FLIPS_IN_A_ROW = 2

/**
 * Finds values that make a condition take its other branch, by breadth-first search; undefined if there are too many to
 * try.
 */
function* flipCondition(
  control: Statement,
  start: Attempt,
  { templates }: PathToStatement,
  trace: Trace,
): Task<Flip[] | undefined> {
  const decisionIn = ({ decisions }: BranchTrace) => decisions.find(decision => decision.control === control)
  const flips: Flip[] = []
  const queue = [{ assignments: start.assignments, decision: decisionIn(start.trace), earlier: new Set<string>() }]
  let tries = 0
  for (const { assignments, decision, earlier: triedValuePaths } of queue) {
    if (!decision || assignments.length - start.assignments.length >= FLIPS_IN_A_ROW) continue
    const alternatives = decision.alternatives()
    const paths = new Set([...triedValuePaths, ...alternatives.map(({ path }) => path)])
    for (const extendedAssignments of extensionsOf(
      assignments,
      alternatives.filter(({ path }) => !triedValuePaths.has(path)),
    )) {
      if (++tries > INPUT_LIMITS.alternatives) return undefined
      const result = trace(extendedAssignments, templates)
      const newDecision = result && decisionIn(result)
      if (newDecision && newDecision.branch !== decision.branch)
        flips.push({
          assignments: extendedAssignments,
          disablesBlock: newDecision.branch === 'otherwise' && !hasElse(control),
        })
      queue.push({ assignments: extendedAssignments, decision: newDecision, earlier: paths })
      yield
    }
  }
  return flips
}

const hasElse = (statement: Statement): boolean => isControlStatement(statement) && statement.otherwise.length > 0

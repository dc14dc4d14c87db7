/**
 * Finds chart changes whose effect depends on the cluster or on randomness (`lookup`, `.Capabilities`, `randAlpha`). It
 * uses taint tracking to follow such values while the chart is rendered. The rendered output alone is not enough,
 * because it shows only one of the possible results, as `helm template` does.
 */

import type { Task } from '../../base/task.ts'
import type { LoadedChart } from '../load/load.ts'
import { createRenderBudget, RenderError } from '../model/failure.ts'
import { attemptWithinRepository, type RepositoryBudget } from '../model/repository-budget.ts'
import type { Release } from '../model/types.ts'
import { type Dict, isDict, type Value } from '../model/value.ts'
import { planRendering, runTemplate } from '../render/plan.ts'
import type { Tracer } from '../template/execute.ts'
import type { Pipeline, Statement } from '../template/parse.ts'

export interface Changes {
  /** The statements on changed lines. */
  edited: ReadonlySet<Statement>
  /** The statements that may read a changed value or file. */
  reading: ReadonlySet<Statement>
  /** Whether a statement is written in a template, and is not part of a text that `tpl` runs. */
  isWritten(statement: Statement): boolean
}

/** The taint flags of a result. */
interface Dependence {
  readsCluster?: boolean
  /** The cluster is read by a text that `tpl` runs. */
  readsInTpl?: boolean
  isChanged?: boolean
  /** A single statement depends on both a change and a cluster read. */
  isUndecided?: boolean
}

/** Nearly all results have no flag, and share this object. */
const NONE: Dependence = {}

function join(a = NONE, b = NONE): Dependence {
  if (a === NONE || b === NONE) return a === NONE ? b : a
  return {
    readsCluster: a.readsCluster || b.readsCluster,
    readsInTpl: a.readsInTpl || b.readsInTpl,
    isChanged: a.isChanged || b.isChanged,
    isUndecided: a.isUndecided || b.isUndecided,
  }
}

const READS_CLUSTER: Dependence = { readsCluster: true }

const UNPREDICTABLE_FUNCTION =
  /^(?:lookup|getHostByName|now|ago|shuffle|uuidv4|htpasswd|bcrypt|encryptAES|rand.*|gen.*)$/

/** These functions do not read a whole map. They pass it along, or access single keys, which are tracked separately. */
const PASSING_FUNCTION = /^(?:include|tpl|dict|list|set|unset|index|get|dig)$/

const WRITING_FUNCTION = /^(?:set|unset|merge\w*|mustMerge\w*)$/

/** The fields of .Release and .Capabilities. They are recognized by their names, which copies of these objects keep. */
const FIELDS_OF_CLUSTER = [
  ['IsUpgrade', 'IsInstall', 'Revision'],
  ['APIVersions', 'KubeVersion', 'HelmVersion'],
]

const CLUSTER_FIELD_NAMES = new Set(FIELDS_OF_CLUSTER.flat())

/** Stands for all keys of a map. */
const ANY_KEY = Symbol('any key')

/** A statement that is running. */
interface Activation {
  statement: Statement
  /** The taint from the statement's own operands. */
  direct: Dependence
  /** The taint from the templates that the statement included. */
  included: Dependence
  /** The taint from the enclosing conditions and calls. */
  context: Dependence
  /** The condition has been evaluated, so nested statements belong to a branch and not to an include. */
  isInBranch: boolean
}

/**
 * Finds the template statements whose result depends on both `changes` and the live cluster (as with `lookup`), so that
 * an offline rendering cannot show the effect of the changes. Follows variables, maps and includes. Returns undefined
 * if the step budget runs out.
 */
export function* findUndecidedStatements(
  chart: LoadedChart,
  release: Release,
  changes: Changes,
  repositoryBudget: RepositoryBudget,
): Task<ReadonlySet<Statement> | undefined> {
  const budget = createRenderBudget()
  const follower = new ReadFollower(changes)
  const renderInputs = attemptWithinRepository(repositoryBudget, budget, () => {
    const plan = planRendering(chart, release)
    return { templates: plan.templates, definitions: plan.definitions() }
  })
  // The normal rendering already reports a failing chart or template as a gap.
  if (renderInputs instanceof RenderError) return follower.undecided
  for (const template of renderInputs.templates) {
    if (budget.steps < 0) break
    attemptWithinRepository(repositoryBudget, budget, () =>
      runTemplate(template, renderInputs.definitions, {
        onRead: (dict, key) => follower.onRead(dict, key),
        tracer: follower,
      }),
    )
    follower.running.length = 0
    yield
  }
  return budget.steps < 0 ? undefined : follower.undecided
}

/**
 * Propagates taint through statements, variables and map entries while templates run, and collects the undecided
 * statements.
 */
class ReadFollower implements Tracer {
  readonly undecided = new Set<Statement>()
  readonly running: Activation[] = []
  private readonly ofVariables = new WeakMap<object, Dependence[]>()
  private readonly ofEntries = new WeakMap<Dict, Map<string | symbol, Dependence>>()
  private readonly changes: Changes

  constructor(changes: Changes) {
    this.changes = changes
  }

  private get current(): Activation {
    return this.running.at(-1) as Activation
  }

  private add(dependence: Dependence | undefined): void {
    if (dependence) this.current.direct = join(this.current.direct, dependence)
  }

  /** Returns the taint of the current statement's result so far, from its operands and its included templates. */
  private summarize(): Dependence {
    const { statement, direct, included } = this.current
    const { edited, reading, isWritten } = this.changes
    const combined = join(direct, included)
    const isChanged = direct.isChanged || edited.has(statement) || reading.has(statement)
    if (combined === NONE && !isChanged) return NONE
    const isClusterDependent = this.isClusterDependent(combined)
    return {
      readsCluster: combined.readsCluster,
      readsInTpl: combined.readsInTpl || (combined.readsCluster && !isWritten(statement)),
      isChanged,
      isUndecided: combined.isUndecided || (isChanged && isClusterDependent),
    }
  }

  /**
   * Checks whether a cluster read counts for the current statement. An unedited include that is passed a changed value,
   * such as an image, can print a whole workload. Its included statements are judged individually, so only reads in
   * its operands or in a text that `tpl` runs count for the include itself.
   */
  private isClusterDependent(combined: Dependence): boolean | undefined {
    const { statement, direct } = this.current
    const isUneditedInclude = isInclude(statement) && !this.changes.edited.has(statement)
    return isUneditedInclude ? direct.readsCluster || combined.readsInTpl : combined.readsCluster
  }

  onStatement(statement: Statement): void {
    const outer = this.running.at(-1)
    const context = join(outer?.context, outer?.isInBranch ? join(outer.direct, outer.included) : outer?.direct)
    this.running.push({ statement, direct: NONE, included: NONE, context, isInBranch: false })
  }

  onBranch(): void {
    const dependence = this.summarize()
    this.current.direct = dependence
    this.current.isInBranch = true
  }

  onStatementEnd(statement: Statement): void {
    const dependence = this.summarize()
    this.running.pop()
    // An assignment has no effect until its variable is used.
    if (statement.type === 'action' && statement.pipeline.slots.length > 0) return
    if (dependence.isUndecided) this.undecided.add(statement)
    const caller = dependence === NONE ? undefined : this.running.findLast(({ isInBranch }) => !isInBranch)
    if (caller) caller.included = join(caller.included, { ...dependence, isChanged: false })
  }

  onDot(): void {
    if (!this.changes.edited.has(this.current.statement)) return
    const source = this.running.slice(0, -1).findLast(({ statement }) => statement.type !== 'if')
    if (source?.direct.readsCluster) this.add(READS_CLUSTER)
  }

  onVariable(scope: object, slot: number): void {
    this.add(this.ofVariables.get(scope)?.[slot])
  }

  onAssignment(scope: object, { slots, isAssignment }: Pipeline): void {
    const variables = this.ofVariables.get(scope) ?? []
    this.ofVariables.set(scope, variables)
    const dependence = isAssignment ? this.summarizeWrite() : this.summarize()
    for (const slot of slots) variables[slot] = isAssignment ? join(variables[slot], dependence) : dependence
  }

  /** Whether a variable or a map is overwritten also depends on the conditions around the statement. */
  private summarizeWrite(): Dependence {
    const { readsCluster, isUndecided } = this.current.context
    return join(this.summarize(), { readsCluster, isUndecided })
  }

  onRead(dict: Dict, key: string): void {
    if (CLUSTER_FIELD_NAMES.has(key) && listFieldsOfCluster(dict).includes(key)) this.add(READS_CLUSTER)
    this.add(this.ofEntries.get(dict)?.get(key))
    this.add(this.ofEntries.get(dict)?.get(ANY_KEY))
  }

  onCall(name: string, args: readonly Value[]): void {
    if (UNPREDICTABLE_FUNCTION.test(name)) this.add(READS_CLUSTER)
    for (const dict of PASSING_FUNCTION.test(name) ? [] : args.filter(isDict)) {
      if (listFieldsOfCluster(dict).length > 0) this.add(READS_CLUSTER)
      for (const dependence of this.ofEntries.get(dict)?.values() ?? []) this.add(dependence)
    }
    const [dict, key] = args
    if (WRITING_FUNCTION.test(name) && isDict(dict)) this.write(dict, typeof key === 'string' ? key : ANY_KEY)
  }

  private write(dict: Dict, key: string | symbol): void {
    const dependence = this.summarizeWrite()
    if (!dependence.readsCluster) return
    const entries = this.ofEntries.get(dict) ?? new Map<string | symbol, Dependence>()
    this.ofEntries.set(dict, entries.set(key, join(entries.get(key), dependence)))
  }
}

const listFieldsOfCluster = (dict: Dict): readonly string[] =>
  FIELDS_OF_CLUSTER.find(fields => fields.every(field => dict.has(field))) ?? []

function isInclude(statement: Statement): boolean {
  const head = statement.type === 'action' ? statement.pipeline.commands[0]?.head : undefined
  return statement.type === 'template' || (head?.type === 'function' && head.name === 'include')
}

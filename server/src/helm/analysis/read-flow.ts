/** Follows the reads of unset values through conditions, helpers and variables, to know which of them lead to `required` or `fail`. */

import type { Dict } from '../model/value.ts'
import type { Tracer } from '../template/execute.ts'
import type { Statement } from '../template/parse.ts'

export interface ValueRead {
  dict: Dict
  key: string
}

/** Reads, and the groups of reads of other statements and variables. A variable that a loop extends then needs no copies. */
type Reads = (ValueRead | Reads)[]

interface RunningStatement {
  statement: Statement
  /** The reads of the statement itself. */
  ownReads: ValueRead[]
  /** Also those of its variables and helpers. */
  reads: Reads
  /** The reads of a helper that may still be running. They do not lead to a stop in that helper. */
  helperReads: Reads
  /** True once its condition is evaluated. The statements of its body are then no part of the condition. */
  isInBody: boolean
}

/** Lists the reads that are not in `visited`, and adds them to it. */
function flattenNewReads(root: Reads, visited: Set<ValueRead | Reads>): ValueRead[] {
  const pending = [...root]
  const reads: ValueRead[] = []
  for (let item = pending.pop(); item; item = pending.pop()) {
    if (visited.has(item)) continue
    visited.add(item)
    if (!Array.isArray(item)) reads.push(item)
    else for (const inner of item) pending.push(inner)
  }
  return reads
}

interface ReadFlow {
  tracer: Tracer
  onUnsetRead(read: ValueRead): void
  /** Returns the reads that have led to the stop, apart from those of earlier stops. */
  onStop(): ValueRead[]
  /** Ends the statements that a failure has left running. */
  onExit(): void
}

/** `onUse` gets each read, unless an action only prints its value through `required`. */
export function followReads(onUse: (read: ValueRead) => void): ReadFlow {
  const running: RunningStatement[] = []
  const readsOfVariables = new WeakMap<object, Reads[]>()
  const reported = new Set<ValueRead | Reads>()
  const add = (reads: ValueRead | Reads | undefined) => void (reads && running.at(-1)?.reads.push(reads))
  const listDecidingReads = (): Reads => running.flatMap(({ reads }) => reads)
  const endHelpers = () => running.at(-1)?.helperReads.splice(0).forEach(add)
  const tracer: Tracer = {
    onStatement: statement =>
      void running.push({ statement, ownReads: [], reads: [], helperReads: [], isInBody: false }),
    onStatementEnd() {
      endHelpers()
      const ended = running.pop()
      ended?.ownReads.forEach(onUse)
      const caller = running.at(-1)
      if (caller && !caller.isInBody && ended?.reads.length) caller.helperReads.push(ended.reads)
    },
    onCall: endHelpers,
    onBranch() {
      endHelpers()
      Object.assign(running.at(-1) ?? {}, { isInBody: true })
    },
    onVariable: (scope, slot) => add(readsOfVariables.get(scope)?.[slot]),
    onAssignment(scope, { slots }) {
      endHelpers()
      const variables = readsOfVariables.get(scope) ?? []
      readsOfVariables.set(scope, variables)
      for (const slot of slots) variables[slot] = [variables[slot] ?? [], listDecidingReads()]
    },
  }
  return {
    tracer,
    onUnsetRead(read) {
      running.at(-1)?.ownReads.push(read)
      add(read)
    },
    onStop() {
      const current = running.at(-1)
      if (current?.statement.type === 'action' && current.statement.pipeline.slots.length === 0) current.ownReads = []
      return flattenNewReads(listDecidingReads(), reported)
    },
    onExit: () => running.flatMap(({ ownReads }) => ownReads).forEach(onUse),
  }
}

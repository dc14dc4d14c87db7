/** Follows the reads of unset values through conditions, helpers and variables, to know which of them lead to `required` or `fail`. */

import type { Dict } from '../model/value.ts'
import type { Tracer } from '../template/execute.ts'
import type { Statement } from '../template/parse.ts'

export interface ValueRead {
  dict: Dict
  key: string
}

interface RunningStatement {
  statement: Statement
  /** The reads of the statement itself. */
  ownReads: ValueRead[]
  /** Also those of its variables and helpers. */
  reads: Set<ValueRead>
  /** The reads of a helper that may still be running. They do not lead to a stop in that helper. */
  helperReads: ValueRead[]
  /** True once its condition is evaluated. The statements of its body are then no part of the condition. */
  isInBody: boolean
}

export interface ReadFlow {
  tracer: Tracer
  onUnsetRead(read: ValueRead): void
  /** Returns the reads that have led to the stop. */
  onStop(): ValueRead[]
  /** Ends the statements that a failure has left running. */
  onExit(): void
}

/** `onUse` gets each read, unless an action only prints its value through `required`. */
export function followReads(onUse: (read: ValueRead) => void): ReadFlow {
  const running: RunningStatement[] = []
  const readsOfVariables = new WeakMap<object, Set<ValueRead>[]>()
  const add = (read: ValueRead) => void running.at(-1)?.reads.add(read)
  const listDecidingReads = () => running.flatMap(({ reads }) => [...reads])
  const endHelpers = () => running.at(-1)?.helperReads.splice(0).forEach(add)
  const tracer: Tracer = {
    onStatement: statement =>
      void running.push({ statement, ownReads: [], reads: new Set(), helperReads: [], isInBody: false }),
    onStatementEnd() {
      endHelpers()
      const ended = running.pop()
      ended?.ownReads.forEach(onUse)
      const caller = running.at(-1)
      if (caller && !caller.isInBody) for (const read of ended?.reads ?? []) caller.helperReads.push(read)
    },
    onCall: endHelpers,
    onBranch() {
      endHelpers()
      Object.assign(running.at(-1) ?? {}, { isInBody: true })
    },
    onVariable: (scope, slot) => readsOfVariables.get(scope)?.[slot]?.forEach(add),
    onAssignment(scope, { slots }) {
      endHelpers()
      const variables = readsOfVariables.get(scope) ?? []
      readsOfVariables.set(scope, variables)
      for (const slot of slots) variables[slot] = new Set([...(variables[slot] ?? []), ...listDecidingReads()])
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
      return listDecidingReads()
    },
    onExit: () => running.flatMap(({ ownReads }) => ownReads).forEach(onUse),
  }
}

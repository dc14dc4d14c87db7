/** Follows the keys of unset values through conditions, helpers and variables, to know which of them lead to `required` or `fail`. */

import type { Tracer } from '../template/execute.ts'
import type { Statement } from '../template/parse.ts'

interface RunningStatement {
  statement: Statement
  /** The keys that the statement itself has looked up. */
  readKeys: string[]
  /** Also those of its variables and helpers. */
  keys: Set<string>
  /** True once its condition is evaluated. The statements of its body are then no part of the condition. */
  isInBody: boolean
}

export interface KeyFlow {
  tracer: Tracer
  onUnsetRead(key: string): void
  /** Returns the keys that have led to the stop. */
  onStop(): string[]
  /** Ends the statements that a failure has left running. */
  onExit(): void
}

/** `onUse` gets each key, unless an action only prints its value through `required`. */
export function followKeys(onUse: (key: string) => void): KeyFlow {
  const running: RunningStatement[] = []
  const keysOfVariables = new WeakMap<object, Set<string>[]>()
  const add = (key: string) => void running.at(-1)?.keys.add(key)
  const listDecidingKeys = () => running.flatMap(({ keys }) => [...keys])
  const tracer: Tracer = {
    onStatement: statement => void running.push({ statement, readKeys: [], keys: new Set(), isInBody: false }),
    onStatementEnd() {
      const ended = running.pop()
      ended?.readKeys.forEach(onUse)
      if (!running.at(-1)?.isInBody) ended?.keys.forEach(add)
    },
    onBranch: () => void Object.assign(running.at(-1) ?? {}, { isInBody: true }),
    onVariable: (scope, slot) => keysOfVariables.get(scope)?.[slot]?.forEach(add),
    onAssignment(scope, { slots }) {
      const variables = keysOfVariables.get(scope) ?? []
      keysOfVariables.set(scope, variables)
      for (const slot of slots) variables[slot] = new Set([...(variables[slot] ?? []), ...listDecidingKeys()])
    },
  }
  return {
    tracer,
    onUnsetRead(key) {
      running.at(-1)?.readKeys.push(key)
      add(key)
    },
    onStop() {
      const current = running.at(-1)
      if (current?.statement.type === 'action' && current.statement.pipeline.slots.length === 0) current.readKeys = []
      return listDecidingKeys()
    },
    onExit: () => running.flatMap(({ readKeys }) => readKeys).forEach(onUse),
  }
}

/** Tells an endless recursion, at which Helm fails too, from one that is only deeper than Whichrule's limit. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { type Result, toPlainValue } from '../functions/signature.ts'
import { failAtLimit, failRendering } from '../model/failure.ts'
import { MAP_CHANGERS } from '../model/inputs.ts'
import { isDict, isList, type Value } from '../model/value.ts'
import type { Statement } from './parse.ts'

/** One run of a template. */
export interface Call {
  body: readonly Statement[]
  dot: Result
  caller: Call | undefined
  /** A map was changed since the run began, so the same argument can give another result. */
  hasChangedMap?: boolean
}

export function noteFunctionCall(innermost: Call | undefined, name: string): void {
  if (!MAP_CHANGERS.has(name)) return
  for (let call = innermost; call && !call.hasChangedMap; call = call.caller) call.hasChangedMap = true
}

export function failAtDepthLimit(innermost: Call | undefined): never {
  if (innermost && repeatsCaller(innermost)) failRendering('a helper includes itself without end')
  failAtLimit(`it includes more than ${INPUT_LIMITS.chart.depth} levels of templates`)
}

function repeatsCaller({ body, dot, caller }: Call): boolean {
  for (let call = caller; call && !call.hasChangedMap; call = call.caller)
    if (call.body === body && isSameArgument(toPlainValue(call.dot), toPlainValue(dot))) return true
  return false
}

/** `dict` and `list` create a new argument for each call, so their items are compared. */
function isSameArgument(a: Value, b: Value): boolean {
  if (isList(a) && isList(b)) return a.length === b.length && a.every((item, i) => item === b[i])
  if (isDict(a) && isDict(b))
    return a.size === b.size && [...a].every(([key, { value }]) => b.get(key)?.value === value)
  return a === b
}

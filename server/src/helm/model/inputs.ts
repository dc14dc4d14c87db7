/** Records what one run of a template reads from its scope, and tells whether another scope has the same there. */

import { copyItem, isUnreadCopy } from './copy.ts'
import { attemptWithBudget, RenderError } from './failure.ts'
import { type Dict, type Item, isDict, isList, type List, NIL_LIST, type Value } from './value.ts'

type Collection = Dict | List

/** `from` and `to` are the indexes of the maps and lists that the run has reached. The scope has index 0. */
export type Input =
  | { type: 'scalar'; from: number; key: string; value: Value | undefined }
  | { type: 'collection'; from: number; key: string; to: number; shape: string }
  | { type: 'content'; from: number; copy: Value }

/** These only pass their arguments along, or test their shape. Any function that is not named here reads all of its arguments. */
const PASSING_FUNCTIONS: ReadonlySet<string> = new Set(
  'dict list tuple default empty coalesce all any not ternary kindOf kindIs typeOf typeIs'.split(' '),
)

/** Beyond this, comparing the inputs would take longer than running the template. */
const MOST_STEPS = 10_000

export const isCollection = (value: unknown): value is Collection => isDict(value) || isList(value)

/** What a template can tell without reading an entry: the truth and the type. */
const describeShape = (value: Collection): string =>
  isDict(value)
    ? `map ${value.size > 0} ${value.type} ${value.isStruct}`
    : `list ${value.length > 0} ${value.type} ${value === NIL_LIST}`

export class InputRecorder {
  private readonly inputs: Input[] = []
  private readonly reached = new Map<Collection, { index: number; keys: Set<string>; hasContent?: boolean }>()
  private readonly budget = { steps: MOST_STEPS }

  constructor(scope: Dict) {
    this.reached.set(scope, { index: 0, keys: new Set() })
  }

  /** Returns undefined if the run has read too much. */
  finish(): readonly Input[] | undefined {
    return this.budget.steps < 0 ? undefined : this.inputs
  }

  readKey(dict: Dict, key: string): void {
    const owner = this.reached.get(dict)
    if (!owner || owner.keys.has(key)) return
    owner.keys.add(key)
    const value = dict.get(key)?.value
    if (!isCollection(value)) return void this.inputs.push({ type: 'scalar', from: owner.index, key, value })
    const target = this.reached.get(value) ?? { index: this.reached.size, keys: new Set() }
    this.reached.set(value, target)
    this.inputs.push({ type: 'collection', from: owner.index, key, to: target.index, shape: describeShape(value) })
  }

  /** Reads a value at every depth. A map that the run has made is no input, but can contain some. */
  readContent(value: Value): void {
    const pending = new Set([value])
    for (const each of pending) {
      if (this.budget.steps < 0 || !isCollection(each) || this.readIfInput(each)) continue
      this.budget.steps -= isDict(each) ? each.size : each.length
      for (const item of each.values()) if (!isUnreadCopy(item) && isCollection(item.value)) pending.add(item.value)
    }
  }

  /** For an operation that only moves the entries of a collection. Returns false if the run has made that collection. */
  readIfInput(value: Value): boolean {
    const known = isCollection(value) ? this.reached.get(value) : undefined
    if (!known || known.hasContent) return known !== undefined
    known.hasContent = true
    const copy = attemptWithBudget(this.budget, () => copyItem({ value }).value)
    if (copy instanceof RenderError) this.budget.steps = -1
    else this.inputs.push({ type: 'content', from: known.index, copy })
    return true
  }

  /** Call it before the function or method runs. */
  readArguments(name: string, args: readonly Value[]): void {
    if (PASSING_FUNCTIONS.has(name)) return
    const [first = null, ...others] = args
    if (name === 'index' || name === 'get' || name === 'hasKey') this.readPath(first, others)
    else if (name === 'dig') this.readPath(args.at(-1) ?? null, args.slice(0, -2))
    else if (name === 'set' || name === 'unset' || name === 'append') this.readIfInput(first)
    else for (const arg of args) this.readContent(arg)
  }

  private readPath(value: Value, [key, ...keys]: readonly Value[]): void {
    if (isDict(value) && typeof key === 'string') {
      this.readKey(value, key)
      this.readPath(value.get(key)?.value ?? null, keys)
    } else if (key !== undefined) this.readContent(value)
  }
}

export function hasSameInputs(inputs: readonly Input[], scope: Dict): boolean {
  const reached: Collection[] = [scope]
  const isSame = (input: Input): boolean => {
    const owner = reached[input.from] as Collection
    if (input.type === 'content') return isSameValue(input.copy, owner)
    const value = (owner as Dict).get(input.key)?.value
    if (input.type === 'scalar') return Object.is(value, input.value)
    if (!isCollection(value)) return false
    reached[input.to] ??= value
    return reached[input.to] === value && describeShape(value) === input.shape
  }
  return attemptWithBudget({ steps: MOST_STEPS }, () => inputs.every(isSame)) === true
}

function isSameItem(a: Item, b: Item | undefined): boolean {
  if (a === b) return true
  if (isUnreadCopy(a) && isUnreadCopy(b) && a.original === b.original && a.dropsNulls === b.dropsNulls) return true
  return b !== undefined && isSameValue(a.value, b.value)
}

function isSameValue(a: Value, b: Value): boolean {
  if (!isCollection(a) || !isCollection(b)) return Object.is(a, b)
  if (describeShape(a) !== describeShape(b)) return false
  if (isList(a)) return isList(b) && a.length === b.length && a.every((item, i) => isSameItem(item, b[i]))
  return isDict(b) && a.size === b.size && [...a].every(([key, item]) => isSameItem(item, b.get(key)))
}

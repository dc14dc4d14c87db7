/** Records what one run of a template reads from its scope, and tells whether another scope has the same there. */

import { copyItem, isUnreadCopy } from './copy.ts'
import { attemptWithBudget, RenderError, spendSteps } from './failure.ts'
import { type Dict, type Item, isDict, isList, type List, NIL_LIST, type Value } from './value.ts'

type Collection = Dict | List

/** `from` and `to` are the indexes of the maps and lists that the run has reached. The scope has index 0. */
export type Input =
  | { type: 'scalar'; from: number; key: string; value: Value | undefined }
  | { type: 'collection'; from: number; key: string; to: number; shape: string }
  | { type: 'keys'; from: number; places: ReadonlyMap<string, Item['place']> }
  | { type: 'content'; from: number; copy: Value }

/** These only pass their arguments along, or test their shape. Any function that is not named here reads all of its arguments. */
const PASSING_FUNCTIONS: ReadonlySet<string> = new Set(
  'list tuple default empty coalesce all any not ternary kindOf kindIs typeOf typeIs'.split(' '),
)

/** These move or count the entries of their first argument, and pass the other arguments along. */
const SHALLOW_FUNCTIONS: ReadonlySet<string> = new Set('set unset append omit pick len AsMap'.split(' '))

export const MAP_CHANGERS: ReadonlySet<string> = new Set([
  'set',
  'unset',
  'merge',
  'mustMerge',
  'mergeOverwrite',
  'mustMergeOverwrite',
])

/** Beyond this, comparing the inputs would take longer than running the template. */
const RECORDING_STEPS = 3_000

export const isDictOrList = (value: unknown): value is Collection => isDict(value) || isList(value)

/** What a template can tell without reading an entry: the truth and the type. */
function describeShape(value: Collection): string {
  if (isDict(value)) return (value.size > 0 ? 'map' : 'empty map') + (value.type ?? '')
  return value === NIL_LIST ? 'nil' : (value.length > 0 ? 'list' : 'empty list') + (value.type ?? '')
}

export class InputRecorder {
  private readonly inputs: Input[] = []
  private readonly reached = new Map<Collection, { index: number; keys: Set<string>; depth?: 'entries' | 'content' }>()
  private readonly budget = { steps: RECORDING_STEPS }
  private mayWrite = false

  constructor(scope: Dict) {
    this.reached.set(scope, { index: 0, keys: new Set() })
  }

  /** The number of entries that were copied. */
  get cost(): number {
    return RECORDING_STEPS - this.budget.steps
  }

  /** Returns undefined if the run has read too much, or has changed what it read. */
  finish(): readonly Input[] | undefined {
    const isUsable = this.budget.steps >= 0 && (!this.mayWrite || hasSameInputs(this.inputs, [...this.reached.keys()]))
    return isUsable ? this.inputs : undefined
  }

  readKey(dict: Dict, key: string): void {
    const owner = this.reached.get(dict)
    if (!owner || owner.keys.has(key)) return
    owner.keys.add(key)
    const value = dict.get(key)?.value
    if (!isDictOrList(value)) return void this.inputs.push({ type: 'scalar', from: owner.index, key, value })
    const target = this.reached.get(value) ?? { index: this.reached.size, keys: new Set() }
    this.reached.set(value, target)
    this.inputs.push({ type: 'collection', from: owner.index, key, to: target.index, shape: describeShape(value) })
  }

  /** Reads a value at every depth. A map that the run has made is no input, but can contain some. */
  readContent(value: Value): void {
    const pending = new Set([value])
    for (const each of pending) {
      if (this.budget.steps < 0 || !isDictOrList(each) || this.copyIfInput(each)) continue
      this.budget.steps -= isDict(each) ? each.size : each.length
      for (const item of each.values()) if (!isUnreadCopy(item) && isDictOrList(item.value)) pending.add(item.value)
    }
  }

  /** For an operation that only moves the entries of a collection. */
  readEntries(value: Value): void {
    if (!isDict(value)) return void this.copyIfInput(value)
    const known = this.reached.get(value)
    if (!known || known.depth) return
    known.depth = 'entries'
    this.budget.steps -= value.size
    const places = new Map(Array.from(value, ([key, { place }]) => [key, place]))
    this.inputs.push({ type: 'keys', from: known.index, places })
    for (const key of value.keys()) this.readKey(value, key)
  }

  /** Returns false if the run has made the collection. */
  private copyIfInput(value: Value): boolean {
    const known = isDictOrList(value) ? this.reached.get(value) : undefined
    if (!known || known.depth === 'content') return known !== undefined
    known.depth = 'content'
    const copy = attemptWithBudget(this.budget, () => copyItem({ value }).value)
    if (copy instanceof RenderError) this.budget.steps = -1
    else this.inputs.push({ type: 'content', from: known.index, copy })
    return true
  }

  /** `merge (dict "a" 1) .` only looks below the keys that several maps have. */
  private readMerged(values: readonly Value[]): void {
    const dicts = [...new Set(values.filter(isDict))]
    for (const dict of dicts) this.readEntries(dict)
    const entries = dicts.flatMap(dict => [...dict])
    this.budget.steps -= entries.length
    for (const namesakes of Map.groupBy(entries, ([key]) => key).values()) {
      const inner = new Set(namesakes.length > 1 ? namesakes.map(([, { value }]) => value).filter(isDict) : [])
      if (inner.size > 1) for (const dict of inner) this.readContent(dict)
    }
  }

  /** Call it before the function or method runs. */
  readArguments(name: string, args: readonly Value[]): void {
    if (PASSING_FUNCTIONS.has(name)) return
    this.mayWrite ||= MAP_CHANGERS.has(name)
    const [first = null, ...others] = args
    if (name === 'index' || name === 'get' || name === 'hasKey' || name === 'Get') this.readPath(first, others)
    else if (name === 'dict') for (const key of args.filter((_, i) => i % 2 === 0)) this.readContent(key)
    else if (name === 'dig') this.readPath(args.at(-1) ?? null, args.slice(0, -2))
    else if (SHALLOW_FUNCTIONS.has(name)) this.readEntries(first)
    else if (MAP_CHANGERS.has(name)) this.readMerged(args)
    else for (const arg of args) this.readContent(arg)
  }

  private readPath(value: Value, [key, ...keys]: readonly Value[]): void {
    if (isDict(value) && typeof key === 'string') {
      this.readKey(value, key)
      this.readPath(value.get(key)?.value ?? null, keys)
    } else if (key !== undefined) this.readContent(value)
  }
}

/** `reached` starts with the scope. The other maps and lists are added as the inputs lead to them. */
export function hasSameInputs(inputs: readonly Input[], reached: Collection[]): boolean {
  const isSame = (input: Input): boolean => {
    const owner = reached[input.from] as Collection
    if (input.type === 'content') return isSameValue(input.copy, owner)
    if (input.type === 'keys') return hasKeys(owner as Dict, input.places)
    const value = (owner as Dict).get(input.key)?.value
    if (input.type === 'scalar') return Object.is(value, input.value)
    if (!isDictOrList(value)) return false
    reached[input.to] ??= value
    return reached[input.to] === value && describeShape(value) === input.shape
  }
  return attemptWithBudget({ steps: RECORDING_STEPS }, () => inputs.every(isSame)) === true
}

const hasKeys = (dict: Dict, places: ReadonlyMap<string, Item['place']>): boolean =>
  dict.size === places.size && [...dict].every(([key, { place }]) => places.has(key) && places.get(key) === place)

/** The places count too, because the source map of the output has them. */
function isSameItem(a: Item, b: Item | undefined): boolean {
  spendSteps(1)
  if (a === b) return true
  if (!b || a.place !== b.place) return false
  if (isUnreadCopy(a) && isUnreadCopy(b) && a.original === b.original && a.dropsNulls === b.dropsNulls) return true
  return isSameValue(a.value, b.value)
}

function isSameValue(a: Value, b: Value): boolean {
  if (!isDictOrList(a) || !isDictOrList(b)) return Object.is(a, b)
  if (describeShape(a) !== describeShape(b)) return false
  if (isList(a)) return isList(b) && a.length === b.length && a.every((item, i) => isSameItem(item, b[i]))
  return isDict(b) && a.size === b.size && [...a].every(([key, item]) => isSameItem(item, b.get(key)))
}

import type { Change, Json } from '../change.ts'
import type { Path } from '../path.ts'

type JsonMap = { [key: string]: Json }

const isMap = (value: Json): value is JsonMap => typeof value === 'object' && value !== null && !Array.isArray(value)

export function isSameJson(a: Json, b: Json): boolean {
  if (Array.isArray(a))
    return Array.isArray(b) && a.length === b.length && a.every((item, i) => isSameJson(item, b[i] ?? null))
  if (!isMap(a)) return a === b
  if (!isMap(b)) return false
  const keys = Object.keys(a)
  return (
    keys.length === Object.keys(b).length &&
    keys.every(key => Object.hasOwn(b, key) && isSameJson(a[key] ?? null, b[key] ?? null))
  )
}

/**
 * Diffs two collections into the changes that turn `from` into `to`, so that unchanged parts keep their text and
 * comments. Returns undefined for scalars, different types, an empty list, or mappings without a common key.
 */
export function changesBetweenValues(path: Path, from: Json, to: Json): Change[] | undefined {
  if (Array.isArray(from) && Array.isArray(to)) return from.length && to.length ? diffLists(path, from, to) : undefined
  if (!isMap(from) || !isMap(to)) return undefined
  return Object.keys(from).some(key => Object.hasOwn(to, key)) ? diffMaps(path, from, to) : undefined
}

function diffMaps(path: Path, from: JsonMap, to: JsonMap): Change[] {
  const changes: Change[] = []
  for (const [key, value] of Object.entries(to)) {
    if (!Object.hasOwn(from, key)) changes.push({ op: 'insert', path, key, value })
    else if (!isSameJson(from[key] ?? null, value)) changes.push({ op: 'set', path: [...path, key], value })
  }
  const gone = Object.keys(from).filter(key => !Object.hasOwn(to, key))
  return [...changes, ...gone.map((key): Change => ({ op: 'remove', path: [...path, key] }))]
}

/** Keeps the common items at both ends of the lists. The items between are changed, added or removed one by one. */
function diffLists(path: Path, from: Json[], to: Json[]): Change[] {
  const minLength = Math.min(from.length, to.length)
  let prefixLength = 0
  while (prefixLength < minLength && isSameJson(from[prefixLength] ?? null, to[prefixLength] ?? null)) prefixLength++
  let suffixLength = 0
  while (
    suffixLength < minLength - prefixLength &&
    isSameJson(from.at(-1 - suffixLength) ?? null, to.at(-1 - suffixLength) ?? null)
  )
    suffixLength++
  const oldItems = from.slice(prefixLength, from.length - suffixLength)
  const newItems = to.slice(prefixLength, to.length - suffixLength)
  const replacedCount = Math.min(oldItems.length, newItems.length)
  const insertPosition = suffixLength > 0 ? { index: prefixLength + oldItems.length } : {}
  return [
    ...newItems
      .slice(0, replacedCount)
      .map((value, i): Change => ({ op: 'set', path: [...path, prefixLength + i], value })),
    ...newItems.slice(replacedCount).map((value): Change => ({ op: 'append', path, value, ...insertPosition })),
    ...oldItems
      .slice(replacedCount)
      .map((_, i): Change => ({ op: 'remove', path: [...path, prefixLength + replacedCount + i] })),
  ]
}

import { findLastIndexBefore } from '../../base/search.ts'
import { deref } from '../fields.ts'
import { lineAt } from '../lines.ts'
import { hasPlaceholder, PLACEHOLDER } from '../placeholder.ts'
import { type Collection, childrenOf, type Item, isCollection, type Node, type ScalarNode } from '../tree.ts'
import type { LinePart, Masked } from './mask.ts'
import { pairTemplateRegions, type Regions } from './regions.ts'

type ColumnAt = (offset: number) => number

/** A collection, and the part of the text where a line can belong to it. */
interface CollectionRange {
  node: Collection
  from: number
  limit: number
  /** The branch of the entry or item that contains the collection. */
  branch: number
  root: boolean
}

const isMissing = (node: Node): node is ScalarNode =>
  node.type === 'scalar' && node.start === node.end && node.style === 'plain' && node.value === null

/** Template lines with output in a part of the text. */
function* linesIn(lines: readonly LinePart[], from: number, limit: number): Generator<LinePart> {
  for (let i = findLastIndexBefore(lines, from - 1) + 1; i < lines.length; i++) {
    const line = lines[i] as LinePart
    if (line.start >= limit) return
    yield line
  }
}

/**
 * Whether some of the collection's children are in a branch that does not contain the collection, or are repeated by a
 * loop.
 */
function isConditional({ node, branch, root }: CollectionRange, regions: Regions): boolean {
  const branches = childrenOf(node).map(child => regions.at(child.start))
  const [first] = branches
  const whole = root && first !== undefined && !first.loop && branches.every(({ id }) => id === first.id)
  return !whole && branches.some(({ id }) => id !== branch)
}

/** Whether a part in brackets, or in the place of a key, can produce any number of entries. */
function holdsPlaceholders({ node }: CollectionRange, lines: readonly LinePart[]): boolean {
  if (node.type === 'mapping' && node.entries.some(({ key }) => key.type === 'scalar' && hasPlaceholder(key.text)))
    return true
  if (!node.flow) return false
  const whole = ({ value }: Item): boolean =>
    value.type === 'scalar' && value.style === 'plain' && value.text === PLACEHOLDER
  if (node.type === 'sequence' && node.items.some(whole)) return true
  return !linesIn(lines, node.start, node.end).next().done
}

/**
 * Turns a missing value into a placeholder if a template line below it can render the value. Returns those template
 * lines.
 */
function fillMissing({ node, limit }: CollectionRange, lines: readonly LinePart[], columnAt: ColumnAt): LinePart[] {
  const filled: LinePart[] = []
  const children = childrenOf(node)
  children.forEach((child, i) => {
    if (!isMissing(child.value)) return
    const column = columnAt(child.start)
    for (const line of linesIn(lines, child.value.end, children[i + 1]?.start ?? limit)) {
      if (line.kind !== 'output' || line.column < column) continue
      child.value.text = PLACEHOLDER
      child.value.value = PLACEHOLDER
      filled.push(line)
    }
  })
  return filled
}

/** The template lines that write to block scalars among the children. */
function linesOfScalars({ node }: CollectionRange, lines: readonly LinePart[]): LinePart[] {
  return childrenOf(node).flatMap(({ value }) =>
    value.type === 'scalar' && value.end > value.start ? [...linesIn(lines, value.start, value.end)] : [],
  )
}

/** The places of the collections in a collection. */
function placesIn({ node, limit }: CollectionRange, regions: Regions): CollectionRange[] {
  const children = childrenOf(node)
  return children.flatMap((child, i) => {
    const value = child.value
    if (!isCollection(value)) return []
    const from = 'key' in child ? child.key.end : child.start
    const branch = regions.at(child.start).id
    return [{ node: value, from, limit: children[i + 1]?.start ?? limit, branch, root: false }]
  })
}

/**
 * Marks list items as open if their trailing entries are shared. When "if" and "else" each start an item, the entries
 * after "end" belong to both, but the parser attaches them only to the last item.
 */
function openAlternativeItems({ node }: CollectionRange, regions: Regions): void {
  if (node.type !== 'sequence') return
  // A branch has a higher id than those around it.
  let outer = Number.POSITIVE_INFINITY
  for (const { start, value } of [...node.items].reverse()) {
    const { id } = regions.at(start)
    if (id <= outer) outer = Number.POSITIVE_INFINITY
    if (value.type !== 'mapping') continue
    if (id > outer) markOutput({ node: value })
    const end = regions.at(value.entries.at(-1)?.start ?? start).id
    if (end < id) outer = end
  }
}

function markOutput({ node }: Pick<CollectionRange, 'node'>): void {
  node.open = true
  node.hasOutput = true
}

/** The most steps for finding the collections of template lines. */
const MAX_STEPS = 1_000_000

/**
 * Marks the collections that each template output line may extend: any collection in the line's column, and the nearest
 * enclosing collection.
 */
function openForLines(
  places: readonly CollectionRange[],
  lines: readonly LinePart[],
  filled: Set<LinePart>,
  columnAt: ColumnAt,
) {
  const nearest = new Map<LinePart, { place: CollectionRange; column: number }>()
  let steps = 0
  for (const place of places) {
    if (place.node.flow) continue
    const column = columnAt(childrenOf(place.node)[0]?.start ?? place.node.start)
    for (const line of linesIn(lines, place.from, place.limit)) {
      if (++steps > MAX_STEPS) {
        markOutput(place)
        break
      }
      if (line.kind !== 'output') continue
      if (column === line.column) markOutput(place)
      if (filled.has(line)) continue
      const known = nearest.get(line)
      if (known === undefined || (column > known.column && column <= line.column)) nearest.set(line, { place, column })
    }
  }
  for (const { place } of nearest.values()) markOutput(place)
}

/** Marks the collections of a new tree that template parts can extend. `lineStarts` are those of the masked text. */
export function markOpenCollections(
  root: Node | undefined,
  { text, parts, lines }: Masked,
  lineStarts: readonly number[],
): void {
  const top = deref(root)
  if (top === undefined || !isCollection(top)) return
  const columnAt: ColumnAt = offset => offset - (lineStarts[lineAt(lineStarts, offset)] ?? 0)
  const regions = pairTemplateRegions(parts)
  const places: CollectionRange[] = []
  const filled = new Set<LinePart>()
  const scalars = new Set<LinePart>()
  const waiting: CollectionRange[] = [{ node: top, from: 0, limit: text.length, branch: 0, root: true }]
  for (let place = waiting.pop(); place; place = waiting.pop()) {
    places.push(place)
    if (isConditional(place, regions)) place.node.open = true
    openAlternativeItems(place, regions)
    if (holdsPlaceholders(place, lines)) markOutput(place)
    for (const line of fillMissing(place, lines, columnAt)) filled.add(line)
    for (const line of linesOfScalars(place, lines)) scalars.add(line)
    for (const inner of placesIn(place, regions)) waiting.push(inner)
  }
  openForLines(
    places,
    lines.filter(line => !scalars.has(line)),
    filled,
    columnAt,
  )
}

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
  const valueLines: LinePart[] = []
  const children = childrenOf(node)
  children.forEach((child, i) => {
    if (!isMissing(child.value)) return
    const column = columnAt(child.start)
    for (const line of linesIn(lines, child.value.end, children[i + 1]?.start ?? limit)) {
      if (line.kind !== 'output' || line.column < column) continue
      child.value.text = PLACEHOLDER
      child.value.value = PLACEHOLDER
      valueLines.push(line)
    }
  })
  return valueLines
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
 * Marks list items that may have more entries than were parsed. When "if" and "else" each start an item, the entries
 * after "end" belong to both, but the parser attaches them only to the last item.
 */
function openAlternativeItems({ node }: CollectionRange, regions: Regions): void {
  if (node.type !== 'sequence') return
  // The branch that contains the shared entries, or Infinity if there are none. A nested branch has a higher id.
  let sharedBranchId = Number.POSITIVE_INFINITY
  for (const { start, value } of [...node.items].reverse()) {
    const { id: itemBranchId } = regions.at(start)
    if (itemBranchId <= sharedBranchId) sharedBranchId = Number.POSITIVE_INFINITY
    if (value.type !== 'mapping') continue
    if (itemBranchId > sharedBranchId) markOutput({ node: value })
    const lastEntryBranchId = regions.at(value.entries.at(-1)?.start ?? start).id
    if (lastEntryBranchId < itemBranchId) sharedBranchId = lastEntryBranchId
  }
}

function markOutput({ node }: Pick<CollectionRange, 'node'>): void {
  node.open = true
  node.hasOutput = true
}

/** The most steps for finding the collections of template lines. */
const MAX_STEPS = 1_000_000

/**
 * Marks the collections that a line such as "{{ toYaml .rules | nindent 2 }}" may extend: any collection in its output
 * column, and the nearest enclosing collection. The latter is skipped for `valueLines`, which supply a missing value.
 */
function openForLines(
  collections: readonly CollectionRange[],
  lines: readonly LinePart[],
  valueLines: Set<LinePart>,
  columnAt: ColumnAt,
) {
  const nearestByLine = new Map<LinePart, { place: CollectionRange; column: number }>()
  let steps = 0
  for (const collection of collections) {
    if (collection.node.flow) continue
    const column = columnAt(childrenOf(collection.node)[0]?.start ?? collection.node.start)
    for (const line of linesIn(lines, collection.from, collection.limit)) {
      if (++steps > MAX_STEPS) {
        markOutput(collection)
        break
      }
      if (line.kind !== 'output') continue
      if (column === line.column) markOutput(collection)
      if (valueLines.has(line)) continue
      const nearestSoFar = nearestByLine.get(line)
      if (nearestSoFar === undefined || (column > nearestSoFar.column && column <= line.column))
        nearestByLine.set(line, { place: collection, column })
    }
  }
  for (const { place: collection } of nearestByLine.values()) markOutput(collection)
}

/**
 * Sets `open` on the mappings and lists in which a template may add or omit children. `lineStarts` refer to the masked
 * text.
 */
export function markOpenCollections(
  root: Node | undefined,
  { text, parts, lines }: Masked,
  lineStarts: readonly number[],
): void {
  const rootNode = deref(root)
  if (rootNode === undefined || !isCollection(rootNode)) return
  const columnAt: ColumnAt = offset => offset - (lineStarts[lineAt(lineStarts, offset)] ?? 0)
  const regions = pairTemplateRegions(parts)
  const collections: CollectionRange[] = []
  const valueLines = new Set<LinePart>()
  const scalarLines = new Set<LinePart>()
  const pendingCollections: CollectionRange[] = [{ node: rootNode, from: 0, limit: text.length, branch: 0, root: true }]
  for (let collection = pendingCollections.pop(); collection; collection = pendingCollections.pop()) {
    collections.push(collection)
    if (isConditional(collection, regions)) collection.node.open = true
    openAlternativeItems(collection, regions)
    if (holdsPlaceholders(collection, lines)) markOutput(collection)
    for (const line of fillMissing(collection, lines, columnAt)) valueLines.add(line)
    for (const line of linesOfScalars(collection, lines)) scalarLines.add(line)
    for (const childCollection of placesIn(collection, regions)) pendingCollections.push(childCollection)
  }
  openForLines(
    collections,
    lines.filter(line => !scalarLines.has(line)),
    valueLines,
    columnAt,
  )
}

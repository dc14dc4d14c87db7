import { isEntry } from '../change-target.ts'
import { keyName } from '../key.ts'
import { type Child, type Collection, childrenOf, isCollection, type Node, type ScalarNode } from '../tree.ts'
import type { DocumentPart } from './document-part.ts'
import { columnOfOffset, indentOfLine, lineStart, startsLine } from './lines.ts'
import { canBePlain, type Quote } from './quote.ts'

/**
 * The formatting observed in a document (see `DocumentStyle`). The maps are indexed by YAML key, with "" as the
 * fallback.
 */
export interface Sample {
  step?: number
  dash?: number
  gap?: number
  space?: string
  multilineMaps?: boolean
  multilineLists?: boolean
  keys?: Quote
  items: Map<string, Quote>
  values: Map<string, Quote>
  brackets: Map<string, boolean>
}

/** The number of nodes that are examined. */
const MAX_SAMPLED_NODES = 120

interface Seen {
  node: Node
  /** The key of the entry that contains it, directly or as an item. */
  key: string
  isItem: boolean
  /** The offset of the entry or the dash; undefined for the first node. */
  holder: number | undefined
}

/**
 * Samples the formatting of `collection` and then of its ancestors, so that the nearest example of each style property
 * wins. `key` is the key that `collection` appears under. `outerDocument` is set if the text was cut out of a larger
 * document.
 */
export function sampleStyleAround(
  { text, around: outerDocument }: DocumentPart,
  collection: Collection,
  key: string,
  ancestors: readonly Collection[],
): Sample {
  const sample: Sample = { items: new Map(), values: new Map(), brackets: new Map() }
  const visitedNodes = new Set<Node>()
  let nodeBudget = MAX_SAMPLED_NODES
  const searchRoots = [
    ...(outerDocument?.above ?? []).map(node => ({ node, text: outerDocument?.text ?? '' })),
    ...[...ancestors, collection].map(node => ({ node, text })),
  ]
  for (const { node, text } of searchRoots.reverse()) {
    const stack: Seen[] = [{ node, key: node === collection ? key : '', isItem: false, holder: undefined }]
    for (let next = stack.pop(); next && nodeBudget-- > 0; next = stack.pop()) {
      sampleNode(text, next, sample)
      if (visitedNodes.has(next.node)) continue
      visitedNodes.add(next.node)
      stack.push(...below(next, nodeBudget))
    }
  }
  return sample
}

/** The last children, but no more than will be examined. */
function below({ node, key }: Seen, most: number): Seen[] {
  if (!isCollection(node)) return []
  return childrenOf(node)
    .slice(-Math.max(most, 1))
    .map(child => ({ node: child.value, holder: child.start, ...keyOfChild(child, key) }))
}

const keyOfChild = (child: Child, key: string) =>
  isEntry(child) ? { key: keyName(child.key), isItem: false } : { key, isItem: true }

function sampleNode(text: string, seen: Seen, sample: Sample): void {
  const { node } = seen
  if (node.type === 'scalar') sampleScalar(node, seen, sample)
  const first = isCollection(node) ? childrenOf(node)[0] : undefined
  if (!isCollection(node) || !first) return
  if (isEntry(first) && first.key.type === 'scalar') sample.keys ??= quoteIn(first.key)
  if (node.type === 'sequence' && first.value.type === 'scalar') recordIfFirst(sample.brackets, seen.key, node.flow)
  if (node.flow) sampleFlow(text, node, first, sample)
  else sampleBlock(text, first, seen, sample)
}

function sampleScalar(node: ScalarNode, { key, isItem, holder }: Seen, sample: Sample): void {
  // A string that needs quotes says nothing about the author's preference.
  if (holder === undefined || typeof node.value !== 'string' || !canBePlain(node.value, false)) return
  recordIfFirst(isItem ? sample.items : sample.values, key, quoteIn(node))
}

/**
 * Records a flow collection's line breaks, indentation and space after colons in `sample`, unless they are already set.
 */
function sampleFlow(text: string, node: Collection, firstChild: Child, sample: Sample): void {
  // Avoids searching for the line start, which is slow if the whole file is one line.
  const isMultiline = /[\r\n]/.test(text.slice(node.start, firstChild.start))
  if (node.type === 'mapping') sample.multilineMaps ??= isMultiline
  else if (node.items.some(item => isCollection(item.value))) sample.multilineLists ??= isMultiline
  if (isMultiline && sample.step === undefined) {
    const indentWidth = columnOfOffset(text, firstChild.start) - indentOfLine(text, lineStart(text, node.start))
    if (indentWidth > 0) sample.step = indentWidth
  }
  if (isEntry(firstChild) && firstChild.value.start > firstChild.key.end) {
    sample.space ??= text[firstChild.value.start - 1] === ':' ? '' : ' '
  }
}

function sampleBlock(text: string, first: Child, { holder }: Seen, sample: Sample): void {
  const column = columnOfOffset(text, first.start)
  const owner = holder === undefined ? undefined : columnOfOffset(text, holder)
  if (!isEntry(first)) {
    const { start } = first.value
    if (start > first.start + 1 && lineStart(text, start) <= first.start) sample.gap ??= start - first.start
    if (owner !== undefined) sample.dash ??= Math.max(0, column - owner)
  } else if (owner !== undefined && startsLine(text, first.start)) sample.step ??= Math.max(1, column - owner)
}

function recordIfFirst<T>(map: Map<string, T>, key: string, value: T): void {
  for (const sampleKey of [key, '']) if (!map.has(sampleKey)) map.set(sampleKey, value)
}

const quoteIn = (node: ScalarNode): Quote => (node.style === 'single' || node.style === 'double' ? node.style : 'plain')

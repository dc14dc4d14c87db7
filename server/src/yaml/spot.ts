import { findLastIndexBefore } from '../base/search.ts'
import { keyName } from './key.ts'
import type { Path } from './path.ts'
import type { MappingNode, Node, SequenceNode, Span } from './tree.ts'

/** The smallest part of a tree at a position: a key, a scalar, alias, {} or [], or the dash before an item. */
export interface Spot {
  path: Path
  part: 'key' | 'value' | 'dash'
  span: Span
}

/**
 * Finds the key or value at a cursor offset, with its field path. Returns undefined in indentation, comments and
 * brackets.
 */
export function spotAt(root: Node | undefined, offset: number): Spot | undefined {
  const path: (string | number)[] = []
  let node = root
  while (node?.type === 'mapping' || node?.type === 'sequence') {
    if (isEmptyFlow(node)) break
    const step: PathStep | undefined =
      node.type === 'mapping' ? stepIntoMapping(node, offset) : stepIntoList(node, offset)
    if (step === undefined) return undefined
    path.push(step.step)
    if ('part' in step) return { path, part: step.part, span: step.span }
    node = step.node
  }
  return node !== undefined && isOn(node, offset) ? { path, part: 'value', span: spanOf(node) } : undefined
}

const isEmptyFlow = (node: MappingNode | SequenceNode): boolean =>
  node.flow && (node.type === 'mapping' ? node.entries : node.items).length === 0

type PathStep = { step: string | number } & ({ node: Node } | { part: 'key' | 'dash'; span: Span })

function stepIntoMapping({ entries }: MappingNode, offset: number): PathStep | undefined {
  const entry = entries[findLastIndexBefore(entries, offset)]
  if (entry === undefined || offset > entry.end) return undefined
  const step = keyName(entry.key)
  return isOn(entry.key, offset) ? { step, part: 'key', span: spanOf(entry.key) } : { step, node: entry.value }
}

function stepIntoList({ items, flow }: SequenceNode, offset: number): PathStep | undefined {
  const step = findLastIndexBefore(items, offset)
  const item = items[step]
  if (item === undefined || offset > item.end) return undefined
  const isOnDash = !flow && offset <= item.start + 1 && offset < item.value.start
  return isOnDash
    ? { step, part: 'dash', span: { start: item.start, end: item.start + 1 } }
    : { step, node: item.value }
}

const isOn = ({ start, end }: Span, offset: number): boolean => start <= offset && offset <= end && end > start

const spanOf = ({ start, end }: Span): Span => ({ start, end })

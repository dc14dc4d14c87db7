/** JSON patches (RFC 6902), as kustomize 5.8 applies them with evanphx/json-patch 4. */

import { createScalarNode } from '../../objects/changed-tree.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode, Node, SequenceNode } from '../../yaml/tree.ts'

/** No field of a Kubernetes object is nested more deeply, so a longer path is hostile. */
export const MAX_PATH_LENGTH = 50

/** An operation that changes one place. "copy" and "move" consist of these. */
export interface PatchOperation {
  op: 'add' | 'replace' | 'remove'
  pointer: string
  /** undefined for "remove". */
  value: Node | undefined
}

interface PatchResult {
  root: MappingNode
  /** The path whose value the operation has written or removed. */
  written: Path
  /** The list items whose index changed. */
  moved: { from: Path; to: Path }[]
}

/** A patch operation, with the state that it accumulates while descending the tree. */
interface Operation extends PatchOperation, Pick<PatchResult, 'moved'> {
  written: (string | number)[]
}

/** The index shift that each operation causes for later list items. */
const SHIFTS = { add: 1, replace: 0, remove: -1 }

const splitPointer = (pointer: string): string[] =>
  pointer
    .split('/')
    .slice(1)
    .map(step => step.replaceAll('~1', '/').replaceAll('~0', '~'))

/** Returns the index that a step names in a list of this length. A negative number counts from the end. */
function readIndex(step: string, length: number): number | undefined {
  const index = Number(step) + (step.startsWith('-') ? length : 0)
  return /^-?\d+$/.test(step) && index >= 0 && index < length ? index : undefined
}

/** Follows a pointer as far as its steps exist. `node` is only set if all of them do. */
export function followPointer(root: MappingNode, pointer: string): { path: Path; node: Node | undefined } {
  const path: (string | number)[] = []
  let node: Node | undefined = root
  for (const step of splitPointer(pointer)) {
    const index: number | undefined = node?.type === 'sequence' ? readIndex(step, node.items.length) : undefined
    if (node?.type === 'sequence') node = index === undefined ? undefined : deref(node.items[index]?.value)
    else node = node?.type === 'mapping' ? deref(fieldOf(node, step)?.value) : undefined
    if (!node) break
    path.push(index ?? step)
  }
  return { path, node }
}

/** Applies one operation. Returns undefined if its path does not exist. */
export function applyJsonPatch(root: MappingNode, given: PatchOperation): PatchResult | undefined {
  const steps = splitPointer(given.pointer)
  if (given.pointer === '' && given.op === 'replace' && given.value?.type === 'mapping')
    return { root: given.value, written: [], moved: [] }
  if (steps.length === 0 || steps.length > MAX_PATH_LENGTH) return undefined
  const operation: Operation = { ...given, written: [], moved: [] }
  const changed = changeNode(root, steps, operation)
  return changed?.type === 'mapping' ? { root: changed, written: operation.written, moved: operation.moved } : undefined
}

function changeNode(node: Node | undefined, steps: readonly string[], operation: Operation): Node | undefined {
  if (node?.type === 'mapping') return changeMapping(node, steps, operation)
  return node?.type === 'sequence' ? changeList(node, steps, operation) : undefined
}

/**
 * Applies an operation below a mapping, and returns a copy. Unlike in the RFC, "replace" adds a missing key. The steps are
 * recorded in `operation.written`, so that a problem can point to the patch.
 */
function changeMapping(
  mapping: MappingNode,
  [key = '', ...rest]: readonly string[],
  operation: Operation,
): Node | undefined {
  const isLast = rest.length === 0
  const field = fieldOf(mapping, key)
  if (!field && operation.op === 'remove') return undefined
  operation.written.push(key)
  const child = isLast ? operation.value : changeNode(deref(field?.value), rest, operation)
  if (!child && !isLast) return undefined
  const entries = fieldsOf(mapping).all.flatMap(sibling => (sibling.key === key ? [] : [sibling.entry]))
  if (child) entries.push({ start: 0, end: 0, key: createScalarNode(key), value: child })
  return { ...mapping, entries }
}

/**
 * Applies an operation below a list, and returns a copy. Items that shift are recorded in `operation.moved`, so that they
 * can still be found in their file.
 */
function changeList(
  list: SequenceNode,
  [step = '', ...rest]: readonly string[],
  operation: Operation,
): Node | undefined {
  const { op, written, moved } = operation
  const isLast = rest.length === 0
  const shift = isLast ? SHIFTS[op] : 0
  // Only an insertion can name the place after the last item.
  const index =
    shift > 0 ? readIndex(step === '-' ? '-1' : step, list.items.length + 1) : readIndex(step, list.items.length)
  if (index === undefined) return undefined
  const firstMoved = shift < 0 ? index + 1 : index
  for (let i = firstMoved; shift !== 0 && i < list.items.length; i++)
    moved.push({ from: [...written, i], to: [...written, i + shift] })
  written.push(index)
  const child = isLast ? operation.value : changeNode(deref(list.items[index]?.value), rest, operation)
  if (!child && !isLast) return undefined
  const added = child ? [{ start: 0, end: 0, value: child }] : []
  return { ...list, items: list.items.toSpliced(index, shift > 0 ? 0 : 1, ...added) }
}

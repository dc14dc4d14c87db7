import { createScalarNode, textOfField } from '../../objects/changed-tree.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode, Node, SequenceNode } from '../../yaml/tree.ts'

/** No field of a Kubernetes object is nested more deeply, so a longer path is hostile. */
export const MAX_PATH_LENGTH = 50

export interface PatchResult {
  root: MappingNode
  /** The path whose value the operation has written or removed. */
  written: Path
  /** The list items whose index changed. */
  moved: { from: Path; to: Path }[]
}

/** A patch operation, with the state that it accumulates while descending the tree. */
interface Operation extends Omit<PatchResult, 'root' | 'written'> {
  op: string
  /** undefined for "remove". */
  value: Node | undefined
  written: (string | number)[]
}

/** The index shift that each operation causes for later list items. */
const SHIFTS: Readonly<Record<string, number>> = { add: 1, replace: 0, remove: -1 }

/**
 * Applies one JSON patch operation (RFC 6902). Returns undefined if the path does not exist, and for the unsupported
 * "copy" and "move".
 */
export function applyJsonPatch(root: MappingNode, fields: MappingNode): PatchResult | undefined {
  const op = textOfField(fields, 'op')
  const steps = textOfField(fields, 'path').split('/').slice(1)
  if (!Object.hasOwn(SHIFTS, op) || steps.length > MAX_PATH_LENGTH) return undefined
  const value = op === 'remove' ? undefined : fieldOf(fields, 'value')?.value
  const operation: Operation = { op, value, written: [], moved: [] }
  const changed = changeNode(root, steps, operation)
  return changed?.type === 'mapping' ? { root: changed, written: operation.written, moved: operation.moved } : undefined
}

function changeNode(node: Node | undefined, steps: readonly string[], operation: Operation): Node | undefined {
  if (node?.type === 'mapping') return changeMapping(node, steps, operation)
  return node?.type === 'sequence' ? changeList(node, steps, operation) : undefined
}

/**
 * Applies a JSON patch operation (RFC 6902) below a mapping, and returns a copy. Returns undefined if the path does not
 * exist. The steps are recorded in `operation.written`, so that a problem can point to the patch.
 */
function changeMapping(
  mapping: MappingNode,
  [step = '', ...rest]: readonly string[],
  operation: Operation,
): Node | undefined {
  const isLast = rest.length === 0
  const key = step.replaceAll('~1', '/').replaceAll('~0', '~')
  operation.written.push(key)
  const child = isLast ? operation.value : changeNode(deref(fieldOf(mapping, key)?.value), rest, operation)
  if (!child && !isLast) return undefined
  const entries = fieldsOf(mapping).all.flatMap(field => (field.key === key ? [] : [field.entry]))
  if (child) entries.push({ start: 0, end: 0, key: createScalarNode(key), value: child })
  return { ...mapping, entries }
}

/**
 * Applies a JSON patch operation (RFC 6902) below a list, and returns a copy. Returns undefined if the path does not
 * exist. Items that shift are recorded in `operation.moved`, so that they can still be found in their file.
 */
function changeList(
  list: SequenceNode,
  [step = '', ...rest]: readonly string[],
  operation: Operation,
): Node | undefined {
  const { op, written, moved } = operation
  const isLast = rest.length === 0
  const index = step === '-' ? list.items.length : Number(step)
  if (!(index >= 0 && index <= list.items.length)) return undefined
  const shift = isLast ? (SHIFTS[op] ?? 0) : 0
  const firstMoved = shift < 0 ? index + 1 : index
  for (let i = firstMoved; shift !== 0 && i < list.items.length; i++)
    moved.push({ from: [...written, i], to: [...written, i + shift] })
  written.push(index)
  const child = isLast ? operation.value : changeNode(deref(list.items[index]?.value), rest, operation)
  if (!child && !isLast) return undefined
  const added = child ? [{ start: 0, end: 0, value: child }] : []
  return { ...list, items: list.items.toSpliced(index, shift > 0 ? 0 : 1, ...added) }
}

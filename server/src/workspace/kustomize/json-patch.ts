import { createScalarNode, textOfField } from '../../objects/changed-tree.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode, Node } from '../../yaml/tree.ts'

/** No field of an object is further down. */
export const MAX_PATH_LENGTH = 50

export interface PatchResult {
  root: MappingNode
  /** The path whose value the operation has written or removed. */
  written: Path
  /** The items of a list that have another index than before. */
  moved: { from: Path; to: Path }[]
}

/**
 * One operation of a JSON patch (RFC 6902). undefined if the path does not exist, and for "copy" and "move".
 */
export function applyJsonPatch(root: MappingNode, operation: MappingNode): PatchResult | undefined {
  const op = textOfField(operation, 'op')
  const value = op === 'remove' ? undefined : fieldOf(operation, 'value')?.value
  const steps = textOfField(operation, 'path').split('/').slice(1)
  if (!['add', 'replace', 'remove'].includes(op) || steps.length > MAX_PATH_LENGTH) return undefined
  const written: (string | number)[] = []
  const moved: PatchResult['moved'] = []

  function change(node: Node | undefined, [step = '', ...rest]: readonly string[]): Node | undefined {
    const isLast = rest.length === 0
    if (node?.type === 'mapping') {
      const key = step.replaceAll('~1', '/').replaceAll('~0', '~')
      written.push(key)
      const inner = isLast ? value : change(deref(fieldOf(node, key)?.value), rest)
      const entries = fieldsOf(node).all.flatMap(field => (field.key === key ? [] : [field.entry]))
      if (inner) entries.push({ start: 0, end: 0, key: createScalarNode(key), value: inner })
      return inner || isLast ? { ...node, entries } : undefined
    }
    if (node?.type !== 'sequence') return undefined
    const index = step === '-' ? node.items.length : Number(step)
    if (!(index >= 0 && index <= node.items.length)) return undefined
    const shift = !isLast || op === 'replace' ? 0 : op === 'add' ? 1 : -1
    for (let i = shift < 0 ? index + 1 : index; shift !== 0 && i < node.items.length; i++)
      moved.push({ from: [...written, i], to: [...written, i + shift] })
    written.push(index)
    const inner = isLast ? value : change(deref(node.items[index]?.value), rest)
    const added = inner ? [{ start: 0, end: 0, value: inner }] : []
    const items = node.items.toSpliced(index, isLast && op === 'add' ? 0 : 1, ...added)
    return inner || isLast ? { ...node, items } : undefined
  }

  const changed = change(root, steps)
  return changed?.type === 'mapping' ? { root: changed, written, moved } : undefined
}

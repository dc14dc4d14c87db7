import { scalar, textOfField } from '../../objects/changed-tree.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode, Node } from '../../yaml/tree.ts'

/** No field of an object is further down. */
const MAX_PATH_LENGTH = 50

/**
 * One operation of a JSON patch (RFC 6902), and the path whose value it has written. undefined if the path does not exist,
 * and for "copy" and "move".
 */
export function jsonPatch(root: MappingNode, operation: MappingNode): { root: MappingNode; written: Path } | undefined {
  const op = textOfField(operation, 'op')
  const value = op === 'remove' ? undefined : fieldOf(operation, 'value')?.value
  const steps = textOfField(operation, 'path').split('/').slice(1)
  if (!['add', 'replace', 'remove'].includes(op) || steps.length > MAX_PATH_LENGTH) return undefined
  const written: (string | number)[] = []

  function change(node: Node | undefined, [step = '', ...rest]: readonly string[]): Node | undefined {
    const isLast = rest.length === 0
    if (node?.type === 'mapping') {
      const key = step.replaceAll('~1', '/').replaceAll('~0', '~')
      written.push(key)
      const inner = isLast ? value : change(deref(fieldOf(node, key)?.value), rest)
      const entries = fieldsOf(node).all.flatMap(field => (field.key === key ? [] : [field.entry]))
      if (inner) entries.push({ start: 0, end: 0, key: scalar(key), value: inner })
      return inner || isLast ? { ...node, entries } : undefined
    }
    if (node?.type !== 'sequence') return undefined
    const index = step === '-' ? node.items.length : Number(step)
    if (!(index >= 0 && index <= node.items.length)) return undefined
    // If later items get other numbers, the whole list differs from the one in the file.
    if (!isLast || op === 'replace' || index === node.items.length) written.push(index)
    const inner = isLast ? value : change(deref(node.items[index]?.value), rest)
    const added = inner ? [{ start: 0, end: 0, value: inner }] : []
    const items = node.items.toSpliced(index, isLast && op === 'add' ? 0 : 1, ...added)
    return inner || isLast ? { ...node, items } : undefined
  }

  const changed = change(root, steps)
  return changed?.type === 'mapping' ? { root: changed, written } : undefined
}

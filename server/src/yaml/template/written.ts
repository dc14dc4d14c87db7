import { valueNodeAt } from '../change-target.ts'
import { deref } from '../fields.ts'
import type { Path } from '../path.ts'
import { hasPlaceholder } from '../placeholder.ts'
import { isCollection, type Node } from '../tree.ts'

/** The value below these keys, also through an alias. */
export const valueBelow = (root: Node, keys: Path): Node | undefined => deref(valueNodeAt(root, keys))

/** Whether a template's output is the value below these keys, or adds entries or items to it. */
export function isTemplateOutputAt(root: Node, ...keys: Path): boolean {
  const node = valueBelow(root, keys)
  if (node?.type === 'scalar') return hasPlaceholder(node.text)
  return node !== undefined && isCollection(node) && node.hasOutput === true
}

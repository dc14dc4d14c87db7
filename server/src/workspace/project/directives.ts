import type { KubernetesObject } from '../../objects/object.ts'
import { keyName } from '../../yaml/key.ts'
import type { Entry, MappingNode, Node } from '../../yaml/tree.ts'

/** "$patch", "$retainKeys" and others, which say how to merge a patch. */
const isDirective = ({ key }: Entry): boolean => keyName(key).startsWith('$')

export const hasPatchDirective = ({ document, root }: KubernetesObject): boolean =>
  document.text.slice(root.start, root.end).includes('$patch') && holdsDirective(root)

const holdsDirective = (node: Node): boolean =>
  node.type === 'mapping'
    ? node.entries.some(entry => isDirective(entry) || holdsDirective(entry.value))
    : node.type === 'sequence' && node.items.some(({ value }) => holdsDirective(value))

/**
 * Converts a patch into a partial object, whose mappings can get more fields from other files. List items count as
 * complete, because kustomize replaces the lists of policies, roles and bindings instead of merging them.
 */
export function toPartialMapping(root: MappingNode): MappingNode {
  const entries = root.entries.filter(entry => !isDirective(entry))
  return {
    ...root,
    open: true,
    entries: entries.map(entry => ({ ...entry, value: withoutDirectives(entry.value) })),
  }
}

function withoutDirectives(node: Node): Node {
  if (node.type === 'mapping') return toPartialMapping(node)
  if (node.type !== 'sequence') return node
  const isPart = (value: Node): value is MappingNode => value.type === 'mapping' && holdsDirective(value)
  return {
    ...node,
    items: node.items.map(item => (isPart(item.value) ? { ...item, value: toPartialMapping(item.value) } : item)),
  }
}

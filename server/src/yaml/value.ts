import { deref, type Fields, fieldsOf } from './fields.ts'
import type { Node } from './tree.ts'

type JsonContainer = Record<string, unknown> | unknown[]

function put(container: JsonContainer, key: string | number, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(container, key, { value, writable: true, enumerable: true, configurable: true })
  } else (container as Record<string | number, unknown>)[key] = value
}

/**
 * The value as sigs.k8s.io/yaml returns it as JSON; a missing node is null. A node with several aliases becomes one
 * shared object. `onMapping` is called with the fields of each mapping.
 */
export function nodeToValue(root: Node | undefined, onMapping: (fields: Fields) => void = () => {}): unknown {
  const containers = new Map<Node, JsonContainer>()
  const unfilledNodes: Node[] = []
  const convertNode = (node: Node | undefined): unknown => {
    const resolvedNode = deref(node)
    if (resolvedNode === undefined) return null
    if (resolvedNode.type === 'scalar') return resolvedNode.value
    const existingContainer = containers.get(resolvedNode)
    if (existingContainer) return existingContainer
    const container: JsonContainer = resolvedNode.type === 'mapping' ? {} : []
    containers.set(resolvedNode, container)
    unfilledNodes.push(resolvedNode)
    return container
  }
  const result = convertNode(root)
  for (let node = unfilledNodes.pop(); node; node = unfilledNodes.pop()) {
    const container = containers.get(node) as JsonContainer
    if (node.type === 'mapping') {
      const fields = fieldsOf(node)
      onMapping(fields)
      for (const { key, value } of fields.all) put(container, key, convertNode(value))
    } else if (node.type === 'sequence')
      for (const { value } of node.items) (container as unknown[]).push(convertNode(value))
  }
  return result
}

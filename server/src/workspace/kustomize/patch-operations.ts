/** Applies the operations of a JSON patch to a resource, and records what each of them has addressed and written. */

import { changeFieldAt, textOfField, withTextFields } from '../../objects/changed-tree.ts'
import { findWrittenPlace, type KubernetesObject, type PatchedValue } from '../../objects/object.ts'
import type { Json } from '../../yaml/change.ts'
import { isSameJson } from '../../yaml/edit/difference.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { atValue, type Path } from '../../yaml/path.ts'
import type { MappingNode, Node, SequenceNode } from '../../yaml/tree.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { type Resource, withRenameRecorded, withRoot, withUnknownChange } from '../targets/resource.ts'
import { canFieldMatter } from './field-effects.ts'
import { applyJsonPatch, followPointer, type PatchOperation } from './json-patch.ts'
import { type Patch, withPatchRecorded } from './read-patches.ts'

type Origin = Omit<PatchedValue, 'path'>

/** Applies a JSON patch. If an operation fails on a field that matters, the resource has an unknown change by `folder`. */
export function applyOperations(resource: Resource, { items }: SequenceNode, patch: Patch, folder: string): Resource {
  let current = resource
  for (const [i, item] of items.entries()) {
    const fields = deref(item.value)
    if (fields?.type !== 'mapping') return withUnknownChange(resource, folder)
    const changed = applyOperation(current.object, fields, { object: patch.object, at: [...patch.at, i, 'value'] })
    const pointer = textOfField(fields, 'path')
    current = withPatchRecorded(current, patch, {
      folder,
      operation: `${textOfField(fields, 'op')} ${pointer}`,
      paths: listAddressedPaths(current.object.root, fields),
      hasFailed: !changed,
    })
    // Only the last object is kept, because creating one for each operation is slow.
    if (changed) current = { ...current, object: { ...current.object, ...changed } }
    else if (canFieldMatter(resource, pointer))
      return withUnknownChange({ ...resource, appliedPatches: current.appliedPatches }, folder)
  }
  const { appliedPatches, object } = current
  return withRenameRecorded(resource, withRoot({ ...resource, appliedPatches }, object.root, object.patches ?? []))
}

/** Lists the existing places that an operation refers to. The item before which it inserts is not among them. */
function listAddressedPaths(root: MappingNode, fields: MappingNode): Path[] {
  const pointer = textOfField(fields, 'path')
  const inserts = ['add', 'copy', 'move'].includes(textOfField(fields, 'op'))
  const pointers = [inserts ? pointer.slice(0, pointer.lastIndexOf('/')) : pointer, textOfField(fields, 'from')]
  return pointers.map(each => followPointer(root, each).path)
}

type Content = Pick<KubernetesObject, 'root' | 'patches'>

/** Returns undefined if kustomize fails at the operation. `origin` is the place of its value. */
function applyOperation(object: KubernetesObject, fields: MappingNode, origin: Origin): Content | undefined {
  const op = textOfField(fields, 'op')
  const pointer = textOfField(fields, 'path')
  const value = fieldOf(fields, 'value')?.value
  if (op === 'test')
    return isSameJson(toJson(followPointer(object.root, pointer).node), toJson(value)) ? object : undefined
  if (op === 'add' || op === 'replace') return write(object, { op, pointer, value }, origin)
  if (op === 'remove') return write(object, { op, pointer, value: undefined }, origin)
  if (op !== 'copy' && op !== 'move') return undefined
  const from = textOfField(fields, 'from')
  const source = followPointer(object.root, from)
  // A missing key is copied as null, but only in the last step.
  const isNull =
    source.path.length === from.split('/').length - 2 && nodeAt(object.root, source.path)?.type === 'mapping'
  if (!source.node && !isNull) return undefined
  const rest = op === 'move' ? write(object, { op: 'remove', pointer: from, value: undefined }, origin) : object
  return (
    rest && write({ ...object, ...rest }, { op: 'add', pointer, value: source.node }, findOrigin(object, source.path))
  )
}

const toJson = (node: Node | undefined): Json => (node ? (nodeToValue(node) as Json) : null)

/** Changes one place, and updates the object's source map with the new value and the list items that shifted. */
function write(object: KubernetesObject, operation: PatchOperation, origin: Origin): Content | undefined {
  const root = operation.pointer.startsWith('/metadata/annotations') ? withAnnotations(object.root) : object.root
  const result = applyJsonPatch(root, operation)
  if (!result) return undefined
  const origins = [
    { ...origin, path: result.written },
    ...result.moved.map(({ from, to }) => ({ ...findOrigin(object, from), path: to })),
  ]
  const replacedPaths = new Set(origins.map(({ path }) => path.join('/')))
  const keptOrigins = (object.patches ?? []).filter(({ path }) => !replacedPaths.has(path.join('/')))
  return { root: result.root, patches: [...keptOrigins, ...origins] }
}

/** While it patches an object, kustomize has annotations of its own in it. */
const withAnnotations = (root: MappingNode): MappingNode =>
  nodeAt(root, ['metadata', 'annotations'])?.type === 'mapping'
    ? root
    : changeFieldAt(root, ['metadata', 'annotations'], () => withTextFields(undefined, []))

/** Finds the place where the value at a path of a patched object is written. */
function findOrigin(object: KubernetesObject, path: Path): Origin {
  const source = findWrittenPlace(object, atValue([...object.path, ...path]))
  return { object: source.object, at: source.at.path }
}

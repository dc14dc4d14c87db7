import { textOfField } from '../../objects/changed-tree.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode, Node, SequenceNode } from '../../yaml/tree.ts'

/** The lists that answers depend on and that are merged item by item, with their patchMergeKey. All others are replaced. */
const MERGE_KEYS: readonly (readonly [list: RegExp, key: string])[] = [
  [/\b(?:containers|initContainers|volumes)$/, 'name'],
  [/\bvolumeMounts$/, 'mountPath'],
  [/ontainers\.\d+\.ports$/, 'containerPort'],
  [/^spec\.ports$/, 'port'],
]

export const readPatchDirective = (node: Node | undefined): string =>
  node?.type === 'mapping' ? textOfField(node, '$patch') : ''

/** The state accumulated during a merge. */
interface Merge {
  /** The paths of the values that come from the patch. */
  written: Path[]
  /** False if the patch triggers a kustomize quirk that is not modeled here. */
  isPredictable: boolean
}

/**
 * Applies a strategic merge patch (kustomize 5.7, kyaml/yaml/merge2). Returns undefined if kustomize's result cannot be
 * predicted.
 */
export function applyMergePatch(
  root: MappingNode,
  patch: MappingNode,
): { root: MappingNode; written: Path[] } | undefined {
  const merge: Merge = { written: [], isPredictable: true }
  const merged = mergeMappings(root, patch, [], merge)
  return merge.isPredictable ? { root: merged, written: merge.written } : undefined
}

function mergeNodes(old: Node | undefined, patch: Node, path: Path, merge: Merge): Node {
  if (patch.type === 'mapping') return mergeMappings(old, patch, path, merge)
  if (patch.type === 'sequence') return mergeLists(old, patch, path, merge)
  merge.written.push(path)
  return patch
}

/**
 * Merges a mapping of a strategic merge patch into the old one. null and "$patch: delete" remove a field, and "$patch:
 * replace" drops the old mapping. The fields that identify the object are not changed.
 */
function mergeMappings(oldNode: Node | undefined, patch: MappingNode, path: Path, merge: Merge): MappingNode {
  const isMerged = oldNode?.type === 'mapping' && (path.length === 0 || readPatchDirective(patch) !== 'replace')
  if (!isMerged) merge.written.push(path)
  const entries = new Map(isMerged ? fieldsOf(oldNode).all.map(({ key, entry }) => [key, entry]) : [])
  for (const { key, entry } of fieldsOf(patch).all) {
    const value = deref(entry.value)
    if (!value || key.startsWith('$') || IDENTITY.includes([...path, key].join('.'))) continue
    const isDeleted = readPatchDirective(value) === 'delete' || (value.type === 'scalar' && value.value === null)
    if (isDeleted) entries.delete(key)
    else entries.set(key, { ...entry, value: mergeNodes(deref(entries.get(key)?.value), value, [...path, key], merge) })
  }
  return { ...(isMerged ? oldNode : patch), entries: [...entries.values()] }
}

function mergeLists(old: Node | undefined, patch: SequenceNode, path: Path, merge: Merge): SequenceNode {
  if (patch.items.some(({ value }) => hasMisplacedDirective(value))) merge.isPredictable = false
  const items = patch.items.filter(({ value }) => readPatchDirective(value) !== 'replace')
  const mergeKey = MERGE_KEYS.find(([list]) => list.test(path.join('.')))?.[1]
  if (mergeKey !== undefined && old?.type === 'sequence' && items.length === patch.items.length)
    return mergeItemsByKey(old, patch, { path, mergeKey }, merge)
  merge.written.push(path)
  return { ...patch, items }
}

/**
 * Merges two lists whose items have a merge key. The items of the patch come first, and then the old ones that it does
 * not name.
 */
function mergeItemsByKey(
  oldList: SequenceNode,
  patch: SequenceNode,
  { path, mergeKey }: { path: Path; mergeKey: string },
  merge: Merge,
): SequenceNode {
  const identifyItem = (node: Node | undefined) => (node?.type === 'mapping' && textOfField(node, mergeKey)) || node
  const oldItems = new Map(oldList.items.map(item => [identifyItem(deref(item.value)), item]))
  // Ports use the protocol as a second merge key. If only some ports set it, kustomize drops changes or ports.
  const protocols = new Set(
    [...oldList.items, ...patch.items].map(({ value }) => createReader(value, []).text('protocol')),
  )
  if (protocols.size > 1 || oldItems.size < oldList.items.length) merge.isPredictable = false
  const patchedItems = patch.items.flatMap((item, i) => {
    const value = deref(item.value)
    const oldValue = deref(oldItems.get(identifyItem(value))?.value)
    oldItems.delete(identifyItem(value))
    if (!value || readPatchDirective(value) === 'delete') return []
    return { ...item, value: mergeNodes(oldValue, value, [...path, i], merge) }
  })
  return { ...oldList, items: [...patchedItems, ...oldItems.values()] }
}

/**
 * Checks whether a list item misuses "$patch". "replace" must be the item's only field, and any other directive needs a
 * merge key next to it.
 */
function hasMisplacedDirective(item: Node): boolean {
  const directive = readPatchDirective(item)
  const isAlone = item.type === 'mapping' && item.entries.length === 1
  return directive !== '' && (directive === 'replace') !== isAlone
}

/** These fields identify the object to patch, and are not merged. */
const IDENTITY = ['apiVersion', 'kind', 'metadata.name', 'metadata.namespace']

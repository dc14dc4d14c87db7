import { textOfField } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { Item, MappingNode, Node, SequenceNode } from '../../yaml/tree.ts'

/**
 * The lists that are merged item by item, by the end of their path without indexes, with their merge keys. A list without
 * keys is merged by value. All other lists are replaced. Source: the schema of Kubernetes 1.21.2 in kustomize 5.8.1,
 * kyaml/openapi/kubernetesapi.
 */
const MERGE_KEYS: readonly (readonly [list: RegExp, keys: readonly string[]])[] = [
  [/(?:^|\.)metadata\.finalizers$|^spec\.podCIDRs$/, []],
  [/(?:^|\.)metadata\.ownerReferences$/, ['uid']],
  [/^(?:webhooks|secrets|spec\.drivers)$/, ['name']],
  [/\bspec\.(?:containers|initContainers|ephemeralContainers|volumes|imagePullSecrets)$/, ['name']],
  [/\bspec\.hostAliases$/, ['ip']],
  [/\bspec\.topologySpreadConstraints$/, ['topologyKey', 'whenUnsatisfiable']],
  [/ontainers\.env$/, ['name']],
  [/ontainers\.volumeMounts$/, ['mountPath']],
  [/ontainers\.volumeDevices$/, ['devicePath']],
  [/\.(?:containers|initContainers)\.ports$/, ['containerPort', 'protocol']],
  [/^spec\.ports$/, ['port', 'protocol']],
]

/** The API versions of that schema. In any other object, such as a custom resource, all lists are replaced. */
const VERSIONS_WITH_SCHEMA = new Set([
  'v1',
  'apps/v1',
  'policy/v1',
  ...['v1', 'v2beta1', 'v2beta2'].map(version => `autoscaling/${version}`),
  ...['v1', 'v1beta1'].flatMap(version => [
    `batch/${version}`,
    ...'admissionregistration apiextensions apiregistration certificates coordination discovery networking node rbac.authorization scheduling storage'
      .split(' ')
      .map(group => `${group}.k8s.io/${version}`),
  ]),
])

export const readPatchDirective = (node: Node | undefined): string =>
  node?.type === 'mapping' ? textOfField(node, '$patch') : ''

/** The paths of a value in the result, in the old object, and in the patch. They differ if a list is reordered. */
interface Paths {
  merged: Path
  old: Path
  patch: Path
}

const pathsOfField = ({ merged, old, patch }: Paths, key: string): Paths => ({
  merged: [...merged, key],
  old: [...old, key],
  patch: [...patch, key],
})

/** A value at `path` in the result, which is at `from` in the patch or the old object. */
interface MergedValue {
  path: Path
  source: 'patch' | 'old'
  from: Path
}

/** The state accumulated during a merge. */
interface Merge {
  /** The values that the patch wrote, and the list items that it moved. Outer values come first. */
  values: MergedValue[]
  /** False if the patch triggers a kustomize quirk that is not modeled here. */
  isPredictable: boolean
  hasSchema: boolean
}

/**
 * Applies a strategic merge patch (kustomize 5.7, kyaml/yaml/merge2). Returns undefined if kustomize's result cannot be
 * predicted.
 */
export function applyMergePatch(
  { root, apiVersion = '' }: KubernetesObject,
  patch: MappingNode,
): { root: MappingNode; values: MergedValue[] } | undefined {
  const merge: Merge = { values: [], isPredictable: true, hasSchema: VERSIONS_WITH_SCHEMA.has(apiVersion) }
  const merged = mergeMappings(root, patch, { merged: [], old: [], patch: [] }, merge)
  return merge.isPredictable ? { root: merged, values: merge.values } : undefined
}

function recordPatchValue({ merged, patch }: Paths, merge: Merge): void {
  merge.values.push({ path: merged, source: 'patch', from: patch })
}

function mergeNodes(old: Node | undefined, patch: Node, paths: Paths, merge: Merge): Node {
  if (patch.type === 'mapping') return mergeMappings(old, patch, paths, merge)
  if (patch.type === 'sequence') return mergeLists(old, patch, paths, merge)
  recordPatchValue(paths, merge)
  return patch
}

/**
 * Merges a mapping of a strategic merge patch into the old one. null and "$patch: delete" remove a field, and "$patch:
 * replace" drops the old mapping. The fields that identify the object are not changed.
 */
function mergeMappings(oldNode: Node | undefined, patch: MappingNode, paths: Paths, merge: Merge): MappingNode {
  const isMerged = oldNode?.type === 'mapping' && (paths.merged.length === 0 || readPatchDirective(patch) !== 'replace')
  if (!isMerged) recordPatchValue(paths, merge)
  const entries = new Map(isMerged ? fieldsOf(oldNode).all.map(({ key, entry }) => [key, entry]) : [])
  for (const { key, entry } of fieldsOf(patch).all) {
    const value = deref(entry.value)
    if (!value || key.startsWith('$') || IDENTITY.includes([...paths.merged, key].join('.'))) continue
    const isDeleted = readPatchDirective(value) === 'delete' || (value.type === 'scalar' && value.value === null)
    if (isDeleted) entries.delete(key)
    else
      entries.set(key, {
        ...entry,
        value: mergeNodes(deref(entries.get(key)?.value), value, pathsOfField(paths, key), merge),
      })
  }
  return { ...(isMerged ? oldNode : patch), entries: [...entries.values()] }
}

function mergeLists(old: Node | undefined, patch: SequenceNode, paths: Paths, merge: Merge): SequenceNode {
  if (patch.items.some(({ value }) => hasMisplacedDirective(value))) merge.isPredictable = false
  const items = patch.items.filter(({ value }) => readPatchDirective(value) !== 'replace')
  const fieldPath = paths.merged.filter(step => typeof step === 'string').join('.')
  const mergeKeys = merge.hasSchema ? MERGE_KEYS.find(([list]) => list.test(fieldPath))?.[1] : undefined
  if (mergeKeys && old?.type === 'sequence' && items.length === patch.items.length)
    return mergeItemsByKey(old, patch, { paths, mergeKeys }, merge)
  recordPatchValue(paths, merge)
  return { ...patch, items }
}

/** Merges two lists whose items have a merge key. */
function mergeItemsByKey(
  oldList: SequenceNode,
  patch: SequenceNode,
  { paths, mergeKeys }: { paths: Paths; mergeKeys: readonly string[] },
  merge: Merge,
): SequenceNode {
  const items = orderItems(oldList, patch, mergeKeys, merge).map(({ item, oldIndex, patchIndex }, index) => {
    const merged = [...paths.merged, index]
    const old = [...paths.old, oldIndex ?? index]
    if (oldIndex !== undefined && oldIndex !== index) merge.values.push({ path: merged, source: 'old', from: old })
    if (patchIndex === undefined) return item
    const oldValue = oldIndex === undefined ? undefined : deref(oldList.items[oldIndex]?.value)
    const itemPaths = { merged, old, patch: [...paths.patch, patchIndex] }
    return { ...item, value: mergeNodes(oldValue, item.value, itemPaths, merge) }
  })
  return { ...oldList, items }
}

/** An item of the patch, or an old item that the patch does not name. */
interface IndexedItem {
  item: Item
  oldIndex: number | undefined
  patchIndex?: number
}

/**
 * Lists the items of a merged list in order: those of the patch, and then the other old ones. But if the items have a second
 * merge key, such as a port's protocol, only new items come first, and all old ones keep their order (kustomize 5.8.1).
 */
function orderItems(
  oldList: SequenceNode,
  patch: SequenceNode,
  [mergeKey = '', secondKey = '']: readonly string[],
  merge: Merge,
): IndexedItem[] {
  function identifyItem(node: Node | undefined) {
    if (node?.type === 'scalar') return node.text
    return (node?.type === 'mapping' && textOfField(node, mergeKey)) || node
  }
  const oldItems = new Map(oldList.items.map((item, oldIndex) => [identifyItem(deref(item.value)), { item, oldIndex }]))
  // If the items differ in the second key, kustomize can drop changes or items.
  const secondValues = new Set(
    [...oldList.items, ...patch.items].map(({ value }) => createReader(value, []).text(secondKey)),
  )
  if (secondValues.size > 1 || oldItems.size < oldList.items.length) merge.isPredictable = false
  const patchItems: IndexedItem[] = []
  const patchedKeys = new Set<unknown>()
  for (const [patchIndex, item] of patch.items.entries()) {
    const value = deref(item.value)
    const key = identifyItem(value)
    // If the patch repeats a key, only its first item counts.
    if (patchedKeys.has(key)) continue
    patchedKeys.add(key)
    const oldIndex = oldItems.get(key)?.oldIndex
    oldItems.delete(key)
    if (value && readPatchDirective(value) !== 'delete')
      patchItems.push({ item: { ...item, value }, oldIndex, patchIndex })
  }
  const items = [...patchItems, ...oldItems.values()]
  return secondValues.has('') ? items : items.toSorted((a, b) => (a.oldIndex ?? -1) - (b.oldIndex ?? -1))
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

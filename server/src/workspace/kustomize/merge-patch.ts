import { textOfField } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { MappingNode, Node, SequenceNode } from '../../yaml/tree.ts'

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

/** The state accumulated during a merge. */
interface Merge {
  /** The paths of the values that come from the patch. */
  written: Path[]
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
): { root: MappingNode; written: Path[] } | undefined {
  const merge: Merge = { written: [], isPredictable: true, hasSchema: VERSIONS_WITH_SCHEMA.has(apiVersion) }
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
  const fieldPath = path.filter(step => typeof step === 'string').join('.')
  const mergeKeys = merge.hasSchema ? MERGE_KEYS.find(([list]) => list.test(fieldPath))?.[1] : undefined
  if (mergeKeys && old?.type === 'sequence' && items.length === patch.items.length)
    return mergeItemsByKey(old, patch, { path, mergeKeys }, merge)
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
  { path, mergeKeys: [mergeKey = '', secondKey = ''] }: { path: Path; mergeKeys: readonly string[] },
  merge: Merge,
): SequenceNode {
  function identifyItem(node: Node | undefined) {
    if (node?.type === 'scalar') return node.text
    return (node?.type === 'mapping' && textOfField(node, mergeKey)) || node
  }
  const oldItems = new Map(oldList.items.map(item => [identifyItem(deref(item.value)), item]))
  // If the items differ in the second key, such as a port's protocol, kustomize can drop changes or items.
  const secondValues = new Set(
    [...oldList.items, ...patch.items].map(({ value }) => createReader(value, []).text(secondKey)),
  )
  if (secondValues.size > 1 || oldItems.size < oldList.items.length) merge.isPredictable = false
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

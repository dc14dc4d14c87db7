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

/**
 * A strategic merge patch: kustomize 5.7, kyaml/yaml/merge2. `written`: the paths of the values that come from the patch.
 * undefined where kustomize does not do what the patch says.
 */
export function applyMergePatch(
  root: MappingNode,
  patch: MappingNode,
): { root: MappingNode; written: Path[] } | undefined {
  let isKnown = true
  const written: Path[] = []

  function mergeMappings(old: Node | undefined, patch: MappingNode, path: Path): MappingNode {
    const isMerged = old?.type === 'mapping' && (path.length === 0 || readPatchDirective(patch) !== 'replace')
    if (!isMerged) written.push(path)
    const entries = new Map(isMerged ? fieldsOf(old).all.map(({ key, entry }) => [key, entry]) : [])
    for (const { key, entry } of fieldsOf(patch).all) {
      const value = deref(entry.value)
      if (!value || key.startsWith('$') || IDENTITY.includes([...path, key].join('.'))) continue
      if (readPatchDirective(value) === 'delete' || (value.type === 'scalar' && value.value === null))
        entries.delete(key)
      else entries.set(key, { ...entry, value: merge(deref(entries.get(key)?.value), value, [...path, key]) })
    }
    return { ...(isMerged ? old : patch), entries: [...entries.values()] }
  }

  function mergeLists(old: Node | undefined, patch: SequenceNode, path: Path): SequenceNode {
    const added = patch.items.filter(({ value }) => readPatchDirective(value) !== 'replace')
    if (
      patch.items.some(
        ({ value }) => readPatchDirective(value) !== '' && (readPatchDirective(value) === 'replace') !== isAlone(value),
      )
    )
      isKnown = false
    const key = MERGE_KEYS.find(([list]) => list.test(path.join('.')))?.[1]
    if (key === undefined || old?.type !== 'sequence' || added.length < patch.items.length) {
      written.push(path)
      return { ...patch, items: added }
    }
    const keyOf = (node: Node | undefined) => (node?.type === 'mapping' && textOfField(node, key)) || node
    const items = new Map(old.items.map(item => [keyOf(deref(item.value)), item]))
    // The protocol is a second key of ports. If only some have one, kustomize drops changes or ports.
    const protocols = new Set([...old.items, ...added].map(({ value }) => createReader(value, []).text('protocol')))
    if (protocols.size > 1 || items.size < old.items.length) isKnown = false
    const first = added.flatMap((item, i) => {
      const value = deref(item.value)
      const before = deref(items.get(keyOf(value))?.value)
      items.delete(keyOf(value))
      return value && readPatchDirective(value) !== 'delete'
        ? [{ ...item, value: merge(before, value, [...path, i]) }]
        : []
    })
    return { ...old, items: [...first, ...items.values()] }
  }

  function merge(old: Node | undefined, patch: Node, path: Path): Node {
    if (patch.type === 'mapping') return mergeMappings(old, patch, path)
    if (patch.type === 'sequence') return mergeLists(old, patch, path)
    written.push(path)
    return patch
  }

  const merged = mergeMappings(root, patch, [])
  return isKnown ? { root: merged, written } : undefined
}

const isAlone = (directive: Node): boolean => directive.type === 'mapping' && directive.entries.length === 1

/** These fields only say which object a patch is for. */
const IDENTITY = ['apiVersion', 'kind', 'metadata.name', 'metadata.namespace']

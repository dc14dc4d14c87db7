import type { Doubt } from '../../api/doubt.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { textOfField, withTextAt } from '../../objects/changed-tree.ts'
import type { PatchedValue } from '../../objects/object.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { replaceScalars } from '../../yaml/edit/replace-scalars.ts'
import { fieldsOf } from '../../yaml/fields.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { MappingNode, Node, ScalarNode } from '../../yaml/tree.ts'
import { isReadKind } from '../targets/conflicts.ts'
import { type Resource, withNameForgotten, withRoot, withUnknownChange } from '../targets/resource.ts'
import { changeFields, hasFields, isNamespacedForKustomize, LABEL_FIELDS } from './field-specs.ts'
import { overridesLabelsInPart } from './labels.ts'
import { applyMergePatch, readPatchDirective } from './merge-patch.ts'
import { applyOperations } from './patch-operations.ts'
import { isPatchTarget } from './patch-target.ts'
import { type Patch, withPatchRecorded } from './read-patches.ts'

const isOldBoolean = ({ value, text }: ScalarNode) => typeof value === 'boolean' && !/^(?:true|false)$/i.test(text)

/**
 * Converts the YAML 1.1 booleans "yes", "no", "on" and "off" to strings. kustomize reads YAML 1.2, and prints these
 * words in quotes.
 */
export const withWordsAsStrings = memoizeByObject((root: MappingNode) =>
  replaceScalars(root, node => (isOldBoolean(node) ? { ...node, value: node.text } : node)),
)

/**
 * Applies a strategic merge patch or JSON patch to a resource. Returns undefined if the patch deletes the resource. If
 * the patch or its target cannot be evaluated, marks the resource as changed in an unknown way by `folder`.
 */
export function applyPatch(given: Resource, patch: Patch, folder: string): Resource | undefined {
  const { root, item } = patch
  const patchTarget = item.struct('target')
  const isSelected = patchTarget ? isPatchTarget(patchTarget, given) : isNamedBy(root, given)
  if (isSelected === false) return given
  if (isSelected && readPatchDirective(root) === 'delete') return undefined
  if (isSelected && root?.type === 'sequence') return applyOperations(given, root, patch, folder)
  const resource = withPatchRecorded(given, patch, { folder })
  const isMerge = isSelected && root?.type === 'mapping' && readPatchDirective(root) === ''
  if (!isMerge) return withUnknownChange(resource, folder, doubtOfPatch(patch.unreadPath))
  const mergeResult = applyMergePatch(resource.object, withWordsAsStrings(root))
  if (!mergeResult || overwritesSharedLabel(resource, root)) return withUnknownChange(resource, folder)
  const sources = { patch, old: { object: resource.object, at: resource.object.path } }
  const valueOrigins = mergeResult.values.map(({ path, source, from }) => ({
    path,
    object: sources[source].object,
    at: [...sources[source].at, ...from],
  }))
  return withPatchedValues(resource, withIdentityOf(root, mergeResult.root, structAt(item, 'options')), valueOrigins)
}

/** Checks whether a patch overwrites a label that kustomize has added in several places, which then share its value. */
function overwritesSharedLabel({ labels, object }: Resource, patch: MappingNode): boolean {
  if (labels.length === 0 || !hasFields(object, [...LABEL_FIELDS.templates, ...LABEL_FIELDS.selectors])) return false
  const patchedLabels: [string, string][] = []
  changeFields(patch, object, Object.values(LABEL_FIELDS).flat(), node => {
    if (node?.type === 'mapping')
      patchedLabels.push(...fieldsOf(node).all.map(({ key }): [string, string] => [key, textOfField(node, key)]))
    return node
  })
  return overridesLabelsInPart(labels, [{ to: 'objects', added: patchedLabels }])
}

/** Copies the patch's kind and name to the object, if allowKindChange or allowNameChange is set. */
function withIdentityOf(patch: MappingNode, root: MappingNode, options: StructReader): MappingNode {
  const fields = createReader(patch, [])
  const withKind = options.bool('allowKindChange') ? withTextAt(root, ['kind'], fields.text('kind')) : root
  return options.bool('allowNameChange')
    ? withTextAt(withKind, ['metadata', 'name'], structAt(fields, 'metadata').text('name'))
    : withKind
}

/** Returns the kind and name in a patch without a target, if no resource matches them. kustomize then fails. */
export function findMissingPatchTarget({ root, item }: Patch, resources: readonly Resource[]): string | undefined {
  if (item.given('target') || root?.type !== 'mapping' || resources.some(resource => isNamedBy(root, resource)))
    return undefined
  const kind = textOfField(root, 'kind')
  // Objects of other kinds may exist without having been loaded.
  if (!isReadKind(kind)) return undefined
  const name = structAt(createReader(root, []), 'metadata').text('name')
  const apiVersion = textOfField(root, 'apiVersion')
  const hasOtherVersion = resources.some(
    ({ object, names }) =>
      object.kind === kind && object.apiVersion !== apiVersion && names.some(old => old.name === name),
  )
  return `${kind} ${name}${hasOtherVersion ? ` with apiVersion "${apiVersion}"` : ''}`
}

/**
 * Applies a patch without recording the previous name, as kustomize does for "patchesJson6902". References to that name
 * are not updated.
 */
export function applyPatchWithoutNameHistory(resource: Resource, patch: Patch, folder: string): Resource | undefined {
  const after = applyPatch(resource, patch, folder)
  return after && withNameForgotten(resource, after)
}

/** Checks whether a patch without a target matches a resource, by its apiVersion, its kind and any current or earlier name. */
function isNamedBy(patch: Node | undefined, { object, names }: Resource): boolean {
  if (patch?.type !== 'mapping' || textOfField(patch, 'kind') !== object.kind) return false
  const apiVersions = [textOfField(patch, 'apiVersion'), object.apiVersion ?? '']
  if (apiVersions[0] !== apiVersions[1] && !apiVersions.some(hasPlaceholder)) return false
  const metadata = createReader(patch, []).struct('metadata')
  const name = metadata?.text('name')
  const namespace = metadata?.text('namespace') || 'default'
  return (
    names.some(knownName => knownName.name === name) &&
    (!isNamespacedForKustomize(object) || names.some(knownName => (knownName.namespace || 'default') === namespace))
  )
}

const withPatchedValues = (resource: Resource, root: MappingNode, values: readonly PatchedValue[]): Resource =>
  withRoot(resource, root, [...(resource.object.patches ?? []), ...values])

export const doubtOfPatch = (unreadPath: string | undefined): Doubt | undefined =>
  unreadPath === undefined ? undefined : { why: 'missing', about: `the patch ${unreadPath}` }

import { memoizeByObject, memoizeLast } from '../../base/memoize.ts'
import { textOfField, withTextAt } from '../../objects/changed-tree.ts'
import { findWrittenPlace, type KubernetesObject, type PatchedValue } from '../../objects/object.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { createTextObject } from '../../objects/text-object.ts'
import type { Json } from '../../yaml/change.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { isSameJson } from '../../yaml/edit/difference.ts'
import { replaceScalars } from '../../yaml/edit/replace-scalars.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { atValue, type Path } from '../../yaml/path.ts'
import type { MappingNode, Node, ScalarNode, SequenceNode } from '../../yaml/tree.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { mayHaveDeployer } from '../files/deployers.ts'
import { withoutPlaceholders } from '../files/literal.ts'
import { resolvePath } from '../files/paths.ts'
import type { Kustomization } from '../project/kustomization.ts'
import type { Project } from '../project/project.ts'
import { isReadKind } from '../targets/conflicts.ts'
import {
  type Resource,
  withNameForgotten,
  withRenameRecorded,
  withRoot,
  withUnknownChange,
} from '../targets/resource.ts'
import { changeFields, hasFields, isNamespacedForKustomize, LABEL_FIELDS } from './field-specs.ts'
import { applyJsonPatch, type PatchResult } from './json-patch.ts'
import { overridesLabelsInPart } from './labels.ts'
import { applyMergePatch, readPatchDirective } from './merge-patch.ts'
import { isPatchTarget } from './patch-target.ts'

/** An item of "patches", "replacements" or "transformers": one document in a file or in the kustomization. */
export interface Patch {
  /** The path of the patch file if it is missing or too large, so that the patch may apply to any object. */
  unreadPath?: string | undefined
  /** undefined if it cannot be read. */
  root: Node | undefined
  /** The item, with "target" and "options". */
  item: StructReader
  /** The object that contains the patch's text, at the path `at`. */
  object: KubernetesObject
  at: Path
}

interface PatchSources extends Pick<Project, 'documentsAt' | 'read'> {
  /** The objects that the kustomization in a folder builds. */
  builtAt?(path: string): readonly KubernetesObject[] | undefined
}

/** Yields the patches in one field of a kustomization. It is lazy, because many items can name the same large file. */
export function* readPatches(
  { object }: Pick<Kustomization, 'object'>,
  key: string,
  project: PatchSources,
  list = createReader(object.root, []),
): Generator<Patch> {
  for (const { node, path } of list.items(key)) {
    const item = createReader(node, path)
    const text = node.type === 'scalar' ? node.text : item.text('patch') || item.text('path')
    const isInline = /[:\n]/.test(text)
    const builtObjects = isInline ? undefined : project.builtAt?.(resolvePath(object.uri, `../${text}`))
    if (builtObjects) {
      for (const builtObject of builtObjects) yield { root: builtObject.root, item, object: builtObject, at: [] }
      continue
    }
    const documents = isInline ? parseInlinePatch(text, object, path) : readPatchFile(text, object, project)
    // The editor stores files without supported objects as empty text. Such a patch only matters if it has a target.
    if (documents.every(({ document }) => document.text === '')) {
      const isUnread = text !== '' && documents.length === 0
      yield { root: text === '' ? node : undefined, item, object, at: path, unreadPath: isUnread ? text : undefined }
    }
    for (const patchDocument of documents) yield* toPatches(patchDocument, item)
  }
}

/**
 * Reads the inline patch of a PatchTransformer, which has the same fields as an item of "patches". One with "path" is
 * not read, because that file is no known input of the build.
 */
export const readPatchOfTransformer = memoizeByObject(({ root, object, at }: Patch): Patch[] => {
  const transformer = createReader(root, at)
  return parseInlinePatch(transformer.text('patch'), object, [...at, 'patch']).flatMap(document =>
    toPatches(document, transformer),
  )
})

type PatchDocument = Pick<Patch, 'object' | 'at'> & { document: YamlDocument }

/** Flux adds the same patches to hundreds of Kustomizations. */
const parsePatchText = memoizeLast(text => parseStream(text), 200)

const parseInlinePatch = (text: string, object: KubernetesObject, at: Path): PatchDocument[] =>
  parsePatchText(text).documents.map(({ document }) => ({
    document: object.document.template ? document : withoutPlaceholders(document),
    object,
    at,
  }))

const readPatchFile = (
  path: string,
  kustomization: KubernetesObject,
  { documentsAt, read }: Pick<Project, 'documentsAt' | 'read'>,
): PatchDocument[] =>
  documentsAt(resolvePath(kustomization.uri, `../${path}`)).map(({ uri, document }) => ({
    // As in `Project.resourcesAt`, variables in Flux and Argo CD objects are literal text.
    document: mayHaveDeployer(document.document.text)
      ? withoutPlaceholders(document.document)
      : read(document.document),
    object: createTextObject(uri, document),
    at: [],
  }))

/** Converts a document into one patch, or into one patch per item if it is a List. */
function toPatches({ document: { root, problems }, object, at }: PatchDocument, item: StructReader): Patch[] {
  if (!root || root.type === 'scalar') return []
  if (problems.length > 0 || isDeepTree(root)) return [{ root: undefined, item, object, at }]
  const fields = createReader(root, at)
  if (!fields.text('kind').endsWith('List')) return [{ root, item, object, at }]
  return fields.items('items').map(({ node, path }) => ({ root: node, item, object, at: path }))
}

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
export function applyPatch(resource: Resource, patch: Patch, folder: string): Resource | undefined {
  const { root, item } = patch
  const patchTarget = item.struct('target')
  const isSelected = patchTarget ? isPatchTarget(patchTarget, resource) : isNamedBy(root, resource)
  if (isSelected === false) return resource
  if (isSelected && readPatchDirective(root) === 'delete') return undefined
  if (isSelected && root?.type === 'sequence')
    return applyOperations(resource, root, patch) ?? withUnknownChange(resource, folder)
  const isMerge = isSelected && root?.type === 'mapping' && readPatchDirective(root) === ''
  if (!isMerge) return withUnknownChange(resource, folder, patch.unreadPath)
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

/** Runs the operation "test" of a JSON patch. kustomize fails if a field does not have the value that a patch tests. */
function passesTest(root: MappingNode, operation: MappingNode): boolean {
  const steps = textOfField(operation, 'path').split('/').slice(1)
  const path = steps.map(step => (/^\d+$/.test(step) ? Number(step) : step.replaceAll('~1', '/').replaceAll('~0', '~')))
  const [actual, expected] = [nodeAt(root, path), fieldOf(operation, 'value')?.value].map(node =>
    node ? nodeToValue(node) : null,
  )
  return isSameJson(actual as Json, expected as Json)
}

/** Returns the kind and name in a patch without a target, if no resource matches them. kustomize then fails. */
export function findMissingPatchTarget({ root, item }: Patch, resources: readonly Resource[]): string | undefined {
  if (item.given('target') || root?.type !== 'mapping' || resources.some(resource => isNamedBy(root, resource)))
    return undefined
  const kind = textOfField(root, 'kind')
  // Objects of other kinds may exist without having been loaded.
  return isReadKind(kind) ? `${kind} ${structAt(createReader(root, []), 'metadata').text('name')}` : undefined
}

/**
 * Applies a patch without recording the previous name, as kustomize does for "patchesJson6902". References to that name
 * are not updated.
 */
export function applyPatchWithoutNameHistory(resource: Resource, patch: Patch, folder: string): Resource | undefined {
  const after = applyPatch(resource, patch, folder)
  return after && withNameForgotten(resource, after)
}

/** Checks whether a patch without a target matches a resource, by its kind and any current or earlier name. */
function isNamedBy(patch: Node | undefined, { object, names }: Resource): boolean {
  if (patch?.type !== 'mapping' || textOfField(patch, 'kind') !== object.kind) return false
  const metadata = createReader(patch, []).struct('metadata')
  const name = metadata?.text('name')
  const namespace = metadata?.text('namespace') || 'default'
  return (
    names.some(knownName => knownName.name === name) &&
    (!isNamespacedForKustomize(object) || names.some(knownName => (knownName.namespace || 'default') === namespace))
  )
}

/** Applies a JSON patch, and records where each value is written. undefined if an operation fails on a field that matters. */
function applyOperations(resource: Resource, { items }: SequenceNode, { object, at }: Patch): Resource | undefined {
  let { root } = resource.object
  let valueOrigins = resource.object.patches ?? []
  for (const [i, item] of items.entries()) {
    const operation = deref(item.value)
    if (operation?.type !== 'mapping') return undefined
    if (textOfField(operation, 'op') === 'test') {
      if (passesTest(root, operation)) continue
      return undefined
    }
    const result = applyJsonPatch(root, operation)
    if (!result && !canFieldMatter(resource, textOfField(operation, 'path'))) continue
    if (!result) return undefined
    root = result.root
    valueOrigins = recordOrigins(resource, valueOrigins, result, {
      path: result.written,
      object,
      at: [...at, i, 'value'],
    })
  }
  return withRenameRecorded(resource, withRoot(resource, root, valueOrigins))
}

/**
 * Updates an object's source map after a JSON patch operation. Each origin maps a field path to the place where its
 * value is written. Adds the new value and the list items that shifted, replacing earlier origins for the same paths.
 */
function recordOrigins(
  { object }: Resource,
  origins: readonly PatchedValue[],
  { moved }: PatchResult,
  newOrigin: PatchedValue,
): PatchedValue[] {
  const objectBeforeOperation = { ...object, patches: origins }
  const movedItemOrigins = moved.map(({ from, to }) => {
    const source = findWrittenPlace(objectBeforeOperation, atValue([...objectBeforeOperation.path, ...from]))
    return { path: to, object: source.object === objectBeforeOperation ? object : source.object, at: source.at.path }
  })
  const replacedPaths = new Set([newOrigin, ...movedItemOrigins].map(({ path }) => path.join('/')))
  return [...origins.filter(({ path }) => !replacedPaths.has(path.join('/'))), newOrigin, ...movedItemOrigins]
}

const withPatchedValues = (resource: Resource, root: MappingNode, values: readonly PatchedValue[]): Resource =>
  withRoot(resource, root, [...(resource.object.patches ?? []), ...values])

/** Fields that no rule or answer reads. */
const FIELDS_WITHOUT_EFFECT = /ontainers[./].*?[./]resources\b|^.?spec[./]replicas/

/** Whether an answer can depend on a field, whose path has slashes or dots. Annotations only matter on roles and StorageClasses. */
export function canFieldMatter({ object: { kind = '' } }: Resource, path: string): boolean {
  if (FIELDS_WITHOUT_EFFECT.test(path.slice(0, 200))) return false
  return /Role$|^StorageClass$/.test(kind) || !/metadata[./]annotations/.test(path)
}

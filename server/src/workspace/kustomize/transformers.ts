import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { type Resource, withRoot, withUnknownChange } from '../targets/resource.ts'
import { canFieldMatter } from './field-effects.ts'
import { readFieldSpec } from './field-specs.ts'
import { readImageChange, withChangedImages } from './images.ts'
import { withMetadata } from './labels.ts'
import { withAffixes } from './names.ts'
import { applyNamespaceTransformer } from './namespace-transformer.ts'
import { isPatchTarget } from './patch-target.ts'
import { applyPatch } from './patches.ts'
import { type Patch, readPatchOfTransformer } from './read-patches.ts'

/**
 * These transformers only change replica counts and the names of generated objects, unless "fieldSpecs" names other
 * fields.
 */
const TRANSFORMERS_WITHOUT_EFFECT = ['ReplicaCountTransformer', 'HashTransformer']
const METADATA_TRANSFORMERS = new Map([
  ['LabelTransformer', 'labels'],
  ['AnnotationsTransformer', 'annotations'],
])

/** The fields that each of these transformers reads. */
const AFFIX_TRANSFORMERS = new Map([
  ['PrefixTransformer', ['prefix']],
  ['SuffixTransformer', ['suffix']],
  ['PrefixSuffixTransformer', ['prefix', 'suffix']],
])

/**
 * Applies an item of "transformers" to a resource, or returns undefined if it deletes the resource. Only the builtin
 * transformers for names, namespaces, images, labels, annotations and inline patches are supported. Any other
 * transformer that can matter is recorded as an unknown change.
 */
export function applyTransformer(resource: Resource, item: Patch, folder: string): Resource | undefined {
  const transformer = createReader(item.root, [])
  const kind = transformer.text('kind')
  const patchTarget = transformer.struct('target')
  if (patchTarget && isPatchTarget(patchTarget, resource) === false) return resource
  const specs = findFieldSpecs(resource, transformer, 'fieldSpecs')
  if (kind === 'ImageTagTransformer' || TRANSFORMERS_WITHOUT_EFFECT.includes(kind)) {
    if (specs.some(spec => canSpecMatter(resource, spec))) return withUnknownChange(resource, folder)
    const imageTag = transformer.struct('imageTag')
    return imageTag ? withChangedImages(resource, [readImageChange(imageTag)]) : resource
  }
  if (transformer.text('apiVersion') !== 'builtin') return withUnknownChange(resource, folder)
  if (kind === 'NamespaceTransformer')
    return applyNamespaceTransformer(resource, transformer, specs.map(readFieldSpec), folder)
  if (kind === 'PatchTransformer' && transformer.text('patch') !== '')
    return readPatchOfTransformer(item).reduce<Resource | undefined>(
      (before, patch) => before && applyPatch(before, patch, folder),
      resource,
    )
  const affixKeys = AFFIX_TRANSFORMERS.get(kind)
  if (affixKeys && transformer.given('fieldSpecs')) {
    const readAffix = (key: string) => (affixKeys.includes(key) ? transformer.text(key) : '')
    return withAffixes(resource, readAffix('prefix'), readAffix('suffix'), specs.map(readFieldSpec))
  }
  return applyMetadataTransformer(resource, transformer, specs) ?? withUnknownChange(resource, folder)
}

/** Applies a LabelTransformer or AnnotationsTransformer. Returns undefined for other kinds, and for further fields that can matter. */
function applyMetadataTransformer(resource: Resource, transformer: StructReader, specs: readonly StructReader[]) {
  const metadataKey = METADATA_TRANSFORMERS.get(transformer.text('kind'))
  if (metadataKey === undefined) return undefined
  const targetsMetadata = (spec: StructReader) => spec.text('path') === `metadata/${metadataKey}`
  if (specs.some(spec => !targetsMetadata(spec) && canFieldMatter(resource, spec.text('path')))) return undefined
  const hasMetadataField = createReader(resource.object.root, []).struct('metadata')?.given(metadataKey)
  if (!specs.some(spec => targetsMetadata(spec) && (hasMetadataField || spec.bool('create')))) return resource
  return withRoot(resource, withMetadata(resource.object.root, metadataKey, [...transformer.textMap(metadataKey)]))
}

const FIELD_LISTS = [
  'fields',
  'fieldSpecs',
  'commonLabels',
  'templateLabels',
  'namespace',
  'namePrefix',
  'nameSuffix',
  'commonAnnotations',
  'images',
  'replicas',
]

/**
 * Marks a resource as having an unknown change if an item of "configurations" or "labels" has custom field specs for a
 * field that can matter.
 */
export function applyConfiguration(resource: Resource, { root }: Patch, folder: string): Resource {
  const configuration = createReader(root, [])
  const isChanged = [configuration, ...configuration.items('nameReference').map(({ node }) => createReader(node, []))]
    .flatMap(section => FIELD_LISTS.flatMap(key => findFieldSpecs(resource, section, key)))
    .some(spec => canSpecMatter(resource, spec))
  return isChanged ? withUnknownChange(resource, folder) : resource
}

/**
 * Field specs that can be ignored. Flux's references to generated objects are resolved by their original names, so they
 * need no update.
 */
const HARMLESS_PATH = /(?:(?:values|substitute)From\/name|\/image|\/replicas)$/

const canSpecMatter = (resource: Resource, spec: StructReader): boolean =>
  canFieldMatter(resource, spec.text('path')) && !HARMLESS_PATH.test(spec.text('path'))

const findFieldSpecs = (resource: Resource, owner: StructReader, key: string): StructReader[] =>
  owner
    .items(key)
    .map(({ node }) => createReader(node, []))
    .filter(spec => isPatchTarget(spec, resource) !== false)

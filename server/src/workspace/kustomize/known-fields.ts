/**
 * Lists the fields of a kustomization that Whichrule evaluates, or that cannot affect an answer. Any other field makes
 * answers uncertain, so that a new release of kustomize cannot silently cause a wrong answer. Source: api/types of
 * kustomize 5.8.1.
 */

import type { KubernetesObject } from '../../objects/object.ts'
import { nodeToValue } from '../../yaml/value.ts'

/** Dotted field paths without list indexes. Each path also covers its descendants. */
export type KnownFields = readonly string[]

/** Splits lines of field names at their spaces. */
export const fields = (...lines: string[]): string[] => lines.flatMap(line => line.split(' '))

/** Like `fields`, for the children of `parent`. */
export const below = (parent: string, ...lines: string[]): string[] =>
  fields(...lines).map(field => `${parent}.${field}`)

const SELECTOR = 'group version kind name namespace labelSelector annotationSelector'
export const PATCH = ['path patch options.allowNameChange options.allowKindChange', ...below('target', SELECTOR)]
const PART = 'options.delimiter options.index options.create'
export const IMAGE = 'name newName newTag digest'
const GENERATOR_OPTIONS = 'labels annotations disableNameSuffixHash immutable'
const GENERATOR = ['name namespace behavior literals files envs env type', ...below('options', GENERATOR_OPTIONS)]

/** kustomize ignores the case of keys, but not every step of the builder does, so another spelling counts as unknown. */
const KUSTOMIZATION_FIELDS: KnownFields = [
  ...fields(
    'apiVersion kind namespace namePrefix nameSuffix resources bases components commonLabels commonAnnotations',
  ),
  ...fields('replicas vars generators transformers configurations patchesStrategicMerge helmGlobals.chartHome'),
  ...below('images', IMAGE),
  ...below('labels', 'pairs includeSelectors includeTemplates fields'),
  ...below('configMapGenerator', ...GENERATOR),
  ...below('secretGenerator', ...GENERATOR),
  ...below('generatorOptions', GENERATOR_OPTIONS),
  ...below('patches', ...PATCH),
  ...below('patchesJson6902', ...PATCH),
  ...below('replacements', 'path sourceValue targets.fieldPaths'),
  ...below('replacements.source', SELECTOR, 'fieldPath', PART),
  ...below('replacements.targets', PART, ...below('select', SELECTOR), ...below('reject', SELECTOR)),
  ...below('helmCharts', 'name version repo releaseName namespace includeCRDs'),
  ...below('helmCharts', 'valuesFile additionalValuesFiles valuesInline valuesMerge'),
  // Harmless:
  ...fields('metadata sortOptions buildMetadata validators helmGlobals.configHome'),
  ...below('helmCharts', 'skipTests debug devel'),
]

interface UnknownField {
  path: string
  value: unknown
}

/** Returns the outermost fields that are neither known nor ancestors of a known field. */
export function listUnknownFields(value: unknown, known: KnownFields, path = ''): UnknownField[] {
  if (value === undefined || value === null || known.includes(path)) return []
  if (path !== '' && !known.some(field => field.startsWith(`${path}.`))) return [{ path, value }]
  if (typeof value !== 'object') return []
  if (Array.isArray(value)) return value.flatMap(item => listUnknownFields(item, known, path))
  return Object.entries(value).flatMap(([key, child]) =>
    listUnknownFields(child, known, path === '' ? key : `${path}.${key}`),
  )
}

/** Names the unknown fields of a kustomization, such as "the field openapi". Returns undefined if it has none. */
export const describeUnknownKustomizationFields = ({ root }: KubernetesObject): string | undefined =>
  describeSetFields(listUnknownFields(nodeToValue(root), KUSTOMIZATION_FIELDS))

/** To these tools, a zero value such as `false` or `[]` is the same as a missing field. */
export function describeSetFields(unknownFields: readonly UnknownField[]): string | undefined {
  const setFields = unknownFields.filter(({ value }) => value && !['{}', '[]'].includes(JSON.stringify(value)))
  const paths = [...new Set(setFields.map(({ path }) => path))]
  return paths.length === 0 ? undefined : `the ${paths.length === 1 ? 'field' : 'fields'} ${paths.join(', ')}`
}

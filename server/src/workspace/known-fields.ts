/**
 * The fields of kustomize, Flux and Argo CD that are evaluated or harmless. Any other field is a gap, so a new release of
 * these tools cannot bring a silent wrong answer. Sources: api/types of kustomize 5.8.1, and the CRDs of Flux and Argo CD
 * of August 2026.
 */

import type { KubernetesObject } from '../objects/object.ts'
import { nodeAt } from '../yaml/locate.ts'
import { nodeToValue } from '../yaml/value.ts'
import { deployerKindOf } from './gitops/kinds.ts'

/** Dotted field paths without list indexes. Each path also covers its descendants. */
export type KnownFields = readonly string[]

const fields = (...lines: string[]): string[] => lines.flatMap(line => line.split(' '))

const below = (parent: string, ...lines: string[]): string[] => fields(...lines).map(field => `${parent}.${field}`)

const SELECTOR = 'group version kind name namespace labelSelector annotationSelector'
const PATCH = ['path patch options.allowNameChange options.allowKindChange', ...below('target', SELECTOR)]
const PART = 'options.delimiter options.index options.create'
const IMAGE = 'name newName newTag digest'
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

/** Harmless fields that control when objects are applied. */
const TIMING = 'interval retryInterval timeout dependsOn'

const FLUX_KUSTOMIZATION_FIELDS = [
  ...fields('path sourceRef targetNamespace namePrefix nameSuffix commonMetadata.labels kubeConfig'),
  ...fields('components ignoreMissingComponents postBuild.substitute'),
  ...below('postBuild.substituteFrom', 'kind name optional'),
  ...below('patches', ...PATCH),
  ...below('images', IMAGE),
  // Harmless:
  ...fields(TIMING, 'decryption prune deletionPolicy force wait healthChecks healthCheckExprs ignore validation'),
  ...fields('buildMetadata commonMetadata.annotations'),
]

const HELM_ACTION = [
  'timeout remediation strategy crds serverSideApply disableTakeOwnership',
  'disableWait disableWaitForJobs disableOpenAPIValidation disableSchemaValidation',
]

const HELM_RELEASE_FIELDS = [
  ...fields('chartRef releaseName targetNamespace values kubeConfig install.skipCRDs'),
  ...['install', 'upgrade'].map(action => `${action}.disableHooks`),
  ...below('valuesFrom', 'kind name valuesKey targetPath optional'),
  ...below('chart.spec', 'chart version sourceRef valuesFiles ignoreMissingValuesFiles'),
  ...below('postRenderers.kustomize', ...below('patches', ...PATCH), ...below('images', IMAGE)),
  // Harmless:
  ...fields(TIMING, 'storageNamespace rollback uninstall test driftDetection maxHistory persistentClient'),
  ...fields('waitStrategy healthCheckExprs commonMetadata.annotations'),
  ...below('chart', 'metadata spec.interval spec.reconcileStrategy'),
  ...below('install', ...HELM_ACTION, 'createNamespace replace'),
  ...below('upgrade', ...HELM_ACTION, 'force cleanupOnFail chartNameChangeStrategy'),
]

const ARGO_SOURCE_FIELDS = [
  'repoURL targetRevision path chart ref plugin',
  ...below('directory', 'recurse include exclude jsonnet'),
  ...below('helm', 'releaseName namespace skipCrds valueFiles ignoreMissingValueFiles values valuesObject'),
  ...below('helm', 'parameters fileParameters'),
  ...below('kustomize', 'namespace namePrefix nameSuffix commonLabels labelWithoutSelector labelIncludeTemplates'),
  ...below('kustomize', 'components patches images'),
  // Harmless:
  'name tagPrefix',
  ...below('helm', 'version passCredentials skipTests skipSchemaValidation'),
  ...below('kustomize', 'version replicas ignoreMissingComponents forceCommonLabels'),
  ...below('kustomize', 'commonAnnotations commonAnnotationsEnvsubst forceCommonAnnotations'),
]

const APPLICATION_FIELDS = [
  ...below('destination', 'name server namespace'),
  ...below('syncPolicy', 'syncOptions managedNamespaceMetadata.labels'),
  ...below('source', ...ARGO_SOURCE_FIELDS),
  ...below('sources', ...ARGO_SOURCE_FIELDS),
  // Harmless:
  ...fields('info revisionHistoryLimit ignoreDifferences'),
  ...below('syncPolicy', 'automated retry managedNamespaceMetadata.annotations'),
]

/** A generator that cannot be evaluated from files, such as "plugin", has a gap of its own. */
const ARGO_GENERATORS = [
  'list git selector clusterDecisionResource plugin pullRequest scmProvider',
  ...below('clusters', 'selector template values'),
]

const APPLICATION_SET_FIELDS = [
  ...fields('goTemplate goTemplateOptions template.metadata'),
  ...below('template.spec', ...APPLICATION_FIELDS),
  ...below('generators', ...ARGO_GENERATORS, 'merge.mergeKeys'),
  ...['matrix', 'merge'].flatMap(outer =>
    below(`generators.${outer}`, 'template', ...below('generators', ...ARGO_GENERATORS, 'matrix merge')),
  ),
  // Harmless:
  ...fields('syncPolicy strategy preservedFields ignoreApplicationDifferences applyNestedSelectors'),
]

/** The known fields of Flux and Argo CD objects by kind, relative to "spec". */
export const DEPLOYER_FIELDS: Readonly<Record<string, KnownFields>> = {
  Kustomization: FLUX_KUSTOMIZATION_FIELDS,
  HelmRelease: HELM_RELEASE_FIELDS,
  Application: APPLICATION_FIELDS,
  ApplicationSet: APPLICATION_SET_FIELDS,
}

/**
 * Fields that only restrict what is applied. They are harmless in one version of the files, but a change to them can lift
 * a restriction.
 */
export const LIMITING_FIELDS = fields(
  'project template.spec.project serviceAccountName suspend verify chart.spec.verify',
)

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

/** Like `describeUnknownKustomizationFields`, for an object of Flux or Argo CD. */
export function describeUnknownDeployerFields(object: KubernetesObject): string | undefined {
  const known = DEPLOYER_FIELDS[deployerKindOf(object) ?? '']
  const spec = nodeToValue(nodeAt(object.root, ['spec']))
  return known && describeSetFields(listUnknownFields(spec, [...known, ...LIMITING_FIELDS]))
}

/** To these tools, a zero value such as `false` or `[]` is the same as a missing field. */
function describeSetFields(unknownFields: readonly UnknownField[]): string | undefined {
  const setFields = unknownFields.filter(({ value }) => value && !['{}', '[]'].includes(JSON.stringify(value)))
  const paths = [...new Set(setFields.map(({ path }) => path))]
  return paths.length === 0 ? undefined : `the ${paths.length === 1 ? 'field' : 'fields'} ${paths.join(', ')}`
}

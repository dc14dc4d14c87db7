/**
 * Reports changes to kustomize, Flux and Argo CD fields that Whichrule does not evaluate. The tables are allowlists of
 * fields that are evaluated or irrelevant, so that unanticipated fields are reported by default.
 */

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import type { NotCompared } from '../../api/diff.ts'
import { groupBy } from '../../base/group-by.ts'
import { formatKindAndName, mapVersions, type ObjectChanges, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { deployerKindOf, isFluxSource } from '../../workspace/gitops/kinds.ts'
import { isKustomization, resolvePath } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { findChangedFiles } from './changed-files.ts'
import type { ChangedObjectReason } from './changed-sources.ts'

/** Dotted field paths without list indexes. Each path also covers its descendants. */
type KnownFields = readonly string[]

const below = (prefix: string, fields: string): string[] => fields.split(' ').map(field => `${prefix}.${field}`)

const PATCH_TARGET =
  'target.group target.version target.kind target.name target.namespace target.labelSelector target.annotationSelector'
const PATCH = `path patch options.allowNameChange options.allowKindChange ${PATCH_TARGET}`
const SELECTOR = 'group version kind name namespace labelSelector annotationSelector'
const PART = 'options.delimiter options.index options.create'

/**
 * kustomize matches keys case-insensitively, but Whichrule's builder does not, so any other capitalization counts as
 * unknown.
 */
const KUSTOMIZATION_FIELDS: KnownFields = [
  ...'apiVersion kind metadata namespace namePrefix nameSuffix resources bases components'.split(' '),
  ...'commonLabels commonAnnotations images imageTags replicas sortOptions buildMetadata vars'.split(' '),
  ...'configMapGenerator secretGenerator generatorOptions generators transformers configurations'.split(' '),
  ...'patchesStrategicMerge helmGlobals.chartHome'.split(' '),
  ...below('labels', 'pairs includeSelectors includeTemplates fields'),
  ...below('patches', PATCH),
  ...below('patchesJson6902', PATCH),
  ...below('replacements', 'path sourceValue targets.fieldPaths'),
  ...below('replacements.source', `${SELECTOR} fieldPath ${PART}`),
  ...below('replacements.targets', PART),
  ...below('replacements.targets.select', SELECTOR),
  ...below('replacements.targets.reject', SELECTOR),
  ...below(
    'helmCharts',
    'name version repo releaseName namespace valuesFile additionalValuesFiles valuesInline valuesMerge',
  ),
]

/**
 * Fields that only control when objects are applied. `suspend` is excluded because it controls whether they are
 * applied.
 */
const TIMING = 'interval retryInterval timeout dependsOn'

const ARGO_SOURCE_FIELDS = [
  'repoURL targetRevision path chart ref name plugin directory',
  ...below('helm', 'releaseName valueFiles ignoreMissingValueFiles values valuesObject parameters fileParameters'),
  ...below('kustomize', 'namespace namePrefix nameSuffix commonLabels labelWithoutSelector labelIncludeTemplates'),
  ...below('kustomize', 'components patches images replicas'),
].join(' ')

const APPLICATION_FIELDS: KnownFields = [
  ...'destination info revisionHistoryLimit ignoreDifferences'.split(' '),
  ...below('syncPolicy', 'automated retry syncOptions'),
  ...below('source', ARGO_SOURCE_FIELDS),
  ...below('sources', ARGO_SOURCE_FIELDS),
]

const FLUX_SOURCE_FIELDS = `${TIMING} url ref chart version sourceRef type provider secretRef certSecretRef proxySecretRef`

/** The known fields of Flux and Argo CD objects by kind, relative to "spec". */
const DEPLOYER_FIELDS: Readonly<Record<string, KnownFields>> = {
  Kustomization: [
    ...`${TIMING} path sourceRef targetNamespace namePrefix nameSuffix commonMetadata components patches`.split(' '),
    ...'ignoreMissingComponents postBuild kubeConfig images decryption prune deletionPolicy force wait'.split(' '),
    ...'healthChecks healthCheckExprs'.split(' '),
  ],
  HelmRelease: [
    ...`${TIMING} chartRef releaseName targetNamespace storageNamespace values valuesFrom kubeConfig`.split(' '),
    ...'install upgrade rollback uninstall test driftDetection maxHistory persistentClient'.split(' '),
    ...below('chart', 'metadata'),
    ...below('chart.spec', 'chart version sourceRef interval reconcileStrategy valuesFiles ignoreMissingValuesFiles'),
    ...below('postRenderers.kustomize', 'patches images'),
  ],
  Application: APPLICATION_FIELDS,
  ApplicationSet: [
    ...'generators goTemplate goTemplateOptions syncPolicy strategy preservedFields ignoreApplicationDifferences'.split(
      ' ',
    ),
    'template.metadata',
    ...APPLICATION_FIELDS.map(field => `template.spec.${field}`),
  ],
  source: `${FLUX_SOURCE_FIELDS} layerSelector`.split(' '),
  FluxInstance: 'sync wait migrateResources storage distribution.version'.split(' '),
}

/**
 * Fields that only restrict what is applied. They are harmless in a new object, but changing them in an existing object
 * can lift a restriction.
 */
const LIMITING_FIELDS = 'project template.spec.project serviceAccountName suspend verify chart.spec.verify'.split(' ')

/** Finds a cluster's Flux and Argo CD objects in which an unevaluated field has changed. */
export function findUnusedDeployerFields(
  objects: readonly KubernetesObject[],
  changes: ObjectChanges,
): ChangedObjectReason[] {
  return objects.flatMap(object => {
    const knownFields = DEPLOYER_FIELDS[isFluxSource(object) ? 'source' : (deployerKindOf(object) ?? '')]
    if (!knownFields || !changes.isChanged('after', object)) return []
    const counterpart = changes.counterpart('after', object)
    const specs = { before: counterpart && specOf(counterpart), after: specOf(object) }
    const fields = findChangedUnknownFields(specs, counterpart ? knownFields : [...knownFields, ...LIMITING_FIELDS])
    return fields.length > 0 ? { object, reason: describeFields(fields, formatKindAndName(object)) } : []
  })
}

const specOf = ({ root }: KubernetesObject): unknown => nodeToValue(nodeAt(root, ['spec']))

/** Finds kustomization files in which an unevaluated field has changed. */
export function findUnusedKustomizationFields(snapshots: Versions<Snapshot>): NotCompared[] {
  const { nameOf } = snapshots.after
  const changedFiles = findChangedFiles(snapshots, 'after').filter(({ path }) => isKustomization(path))
  return changedFiles.flatMap(({ path }) => {
    const folder = resolvePath(path, '..')
    const contents = mapVersions(version =>
      nodeToValue(snapshots[version].project().kustomizationAt(folder)?.object.root),
    )
    const fields = findChangedUnknownFields(contents, KUSTOMIZATION_FIELDS)
    return fields.length > 0 ? { target: nameOf(folder), reason: describeFields(fields, nameOf(path)) } : []
  })
}

const describeFields = (fields: readonly string[], owner: string): string =>
  `${formatShortList(fields, unquoted)} of ${owner}, which ${fields.length > 1 ? 'are' : 'is'} not evaluated`

function findChangedUnknownFields(values: Versions<unknown>, known: KnownFields): string[] {
  const { before, after } = mapVersions(version =>
    groupBy(listUnknownFields(values[version], '', known), ({ path }) => path),
  )
  return [...new Set([...after.keys(), ...before.keys()])].filter(
    path => JSON.stringify(before.get(path)) !== JSON.stringify(after.get(path)),
  )
}

/** Returns the outermost fields that are neither known nor ancestors of a known field. */
function listUnknownFields(value: unknown, path: string, known: KnownFields): { path: string; value: unknown }[] {
  if (value === undefined || value === null || known.includes(path)) return []
  if (path !== '' && !known.some(field => field.startsWith(`${path}.`))) return [{ path, value }]
  if (typeof value !== 'object') return []
  if (Array.isArray(value)) return value.flatMap(item => listUnknownFields(item, path, known))
  return Object.entries(value).flatMap(([key, child]) =>
    listUnknownFields(child, path === '' ? key : `${path}.${key}`, known),
  )
}

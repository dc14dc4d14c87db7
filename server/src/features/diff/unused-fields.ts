/**
 * Fields that the real tools use, and our builders do not. A change of one is not compared. The tables list what is used, or
 * has no effect on an answer, so that a field which nobody has thought of is reported too.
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

/** Each path covers all below it. It has no indexes of lists. */
type KnownFields = readonly string[]

const below = (prefix: string, fields: string): string[] => fields.split(' ').map(field => `${prefix}.${field}`)

const TARGET =
  'target.group target.version target.kind target.name target.namespace target.labelSelector target.annotationSelector'
const PATCH = `path patch options.allowNameChange options.allowKindChange ${TARGET}`
const SELECTOR = 'group version kind name namespace labelSelector annotationSelector'
const PART = 'options.delimiter options.index options.create'

/** kustomize ignores the case of keys. Our builder needs them as they are here, so another spelling is not known. */
const OF_KUSTOMIZATION: KnownFields = [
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

/** They only say when something is applied. `suspend` is not among them, because it says whether. */
const TIMING = 'interval retryInterval timeout dependsOn'

const OF_ARGO_SOURCE = [
  'repoURL targetRevision path chart ref name plugin directory',
  ...below('helm', 'releaseName valueFiles ignoreMissingValueFiles values valuesObject parameters fileParameters'),
  ...below('kustomize', 'namespace namePrefix nameSuffix commonLabels labelWithoutSelector labelIncludeTemplates'),
  ...below('kustomize', 'components patches images replicas'),
].join(' ')

const OF_APPLICATION: KnownFields = [
  ...'destination info revisionHistoryLimit ignoreDifferences'.split(' '),
  ...below('syncPolicy', 'automated retry syncOptions'),
  ...below('source', OF_ARGO_SOURCE),
  ...below('sources', OF_ARGO_SOURCE),
]

const OF_FLUX_SOURCE = `${TIMING} url ref chart version sourceRef type provider secretRef certSecretRef proxySecretRef`

/** The paths start in "spec". */
const OF_DEPLOYERS: Readonly<Record<string, KnownFields>> = {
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
  Application: OF_APPLICATION,
  ApplicationSet: [
    ...'generators goTemplate goTemplateOptions syncPolicy strategy preservedFields ignoreApplicationDifferences'.split(
      ' ',
    ),
    'template.metadata',
    ...OF_APPLICATION.map(field => `template.spec.${field}`),
  ],
  source: `${OF_FLUX_SOURCE} layerSelector`.split(' '),
  FluxInstance: 'sync wait migrateResources storage distribution.version'.split(' '),
}

/** These only limit what a new object applies. In one that exists, a change can lift the limit. */
const LIMITING_FIELDS = 'project template.spec.project serviceAccountName suspend verify chart.spec.verify'.split(' ')

/** The objects of Flux and Argo CD in one cluster in which such a field has changed. */
export function findUnusedDeployerFields(
  objects: readonly KubernetesObject[],
  changes: ObjectChanges,
): ChangedObjectReason[] {
  return objects.flatMap(object => {
    const known = OF_DEPLOYERS[isFluxSource(object) ? 'source' : (deployerKindOf(object) ?? '')]
    if (!known || !changes.isChanged('after', object)) return []
    const counterpart = changes.counterpart('after', object)
    const specs = { before: counterpart && specOf(counterpart), after: specOf(object) }
    const fields = findChangedUnknownFields(specs, counterpart ? known : [...known, ...LIMITING_FIELDS])
    return fields.length > 0 ? { object, reason: describeFields(fields, formatKindAndName(object)) } : []
  })
}

const specOf = ({ root }: KubernetesObject): unknown => nodeToValue(nodeAt(root, ['spec']))

/** The same for kustomization files. */
export function findUnusedKustomizationFields(snapshots: Versions<Snapshot>): NotCompared[] {
  const { nameOf } = snapshots.after
  const changedFiles = findChangedFiles(snapshots, 'after').filter(({ path }) => isKustomization(path))
  return changedFiles.flatMap(({ path }) => {
    const folder = resolvePath(path, '..')
    const contents = mapVersions(version =>
      nodeToValue(snapshots[version].project().kustomizationAt(folder)?.object.root),
    )
    const fields = findChangedUnknownFields(contents, OF_KUSTOMIZATION)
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

/** The outermost fields that are not known, and have no known field below them. */
function listUnknownFields(value: unknown, path: string, known: KnownFields): { path: string; value: unknown }[] {
  if (value === undefined || value === null || known.includes(path)) return []
  if (path !== '' && !known.some(field => field.startsWith(`${path}.`))) return [{ path, value }]
  if (typeof value !== 'object') return []
  if (Array.isArray(value)) return value.flatMap(item => listUnknownFields(item, path, known))
  return Object.entries(value).flatMap(([key, child]) =>
    listUnknownFields(child, path === '' ? key : `${path}.${key}`, known),
  )
}

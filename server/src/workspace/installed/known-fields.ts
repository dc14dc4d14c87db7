/**
 * Lists the fields of Flux and Argo CD objects that Whichrule evaluates, or that cannot affect an answer. Any other
 * field makes answers uncertain, so that a new release of these tools cannot silently cause a wrong answer. Source:
 * their CRDs of August 2026.
 */

import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, structAt } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { deployerKindOf, hasUnknownGitOpsKind, isFluxSource } from '../files/deployers.ts'
import {
  below,
  describeSetFields,
  fields,
  IMAGE,
  type KnownFields,
  listUnknownFields,
  PATCH,
} from '../kustomize/known-fields.ts'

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
  ...fields('chartRef chart.kind releaseName targetNamespace values kubeConfig install.skipCRDs'),
  ...['install', 'upgrade'].map(action => `${action}.disableHooks`),
  ...below('valuesFrom', 'kind name valuesKey targetPath optional'),
  ...below('chart.spec', 'chart version sourceRef valuesFiles ignoreMissingValuesFiles url ref layerSelector'),
  ...below('postRenderers.kustomize', ...below('patches', ...PATCH), ...below('images', IMAGE)),
  // Harmless:
  ...fields(TIMING, 'storageNamespace rollback uninstall test driftDetection maxHistory persistentClient'),
  ...fields('waitStrategy healthCheckExprs commonMetadata.annotations'),
  ...below('chart', 'metadata spec.interval spec.reconcileStrategy'),
  ...below('chart.spec', 'provider timeout secretRef certSecretRef proxySecretRef'),
  ...below('install', ...HELM_ACTION, 'createNamespace replace'),
  ...below('upgrade', ...HELM_ACTION, 'force cleanupOnFail chartNameChangeStrategy'),
]

const ARGO_SOURCE_FIELDS = [
  'repoURL targetRevision path chart ref plugin',
  ...below('directory', 'recurse include exclude jsonnet'),
  ...below('helm', 'releaseName namespace skipCrds valueFiles ignoreMissingValueFiles values valuesObject'),
  ...below('helm', 'parameters fileParameters'),
  ...below('kustomize', 'namespace namePrefix nameSuffix commonLabels labelWithoutSelector labelIncludeTemplates'),
  ...below('kustomize', 'components ignoreMissingComponents patches images'),
  // Harmless:
  'name tagPrefix',
  ...below('helm', 'version passCredentials skipTests skipSchemaValidation'),
  ...below('kustomize', 'version replicas forceCommonLabels'),
  ...below('kustomize', 'commonAnnotations commonAnnotationsEnvsubst forceCommonAnnotations'),
]

const APPLICATION_FIELDS = [
  ...below('destination', 'name server namespace'),
  ...below('syncPolicy', 'syncOptions managedNamespaceMetadata.labels'),
  ...below('source', ...ARGO_SOURCE_FIELDS),
  ...below('sources', ...ARGO_SOURCE_FIELDS),
  ...below('sourceHydrator.drySource', ...ARGO_SOURCE_FIELDS),
  // Harmless:
  ...below('sourceHydrator', 'syncSource hydrateTo'),
  ...fields('info revisionHistoryLimit ignoreDifferences'),
  ...below('syncPolicy', 'automated retry managedNamespaceMetadata.annotations'),
]

/** A generator that cannot be evaluated from files, such as "plugin", has a gap of its own. */
const ARGO_GENERATORS = [
  'list git selector clusterDecisionResource plugin pullRequest scmProvider',
  ...below('clusters', 'selector template values'),
]

const APPLICATION_SET_FIELDS = [
  ...fields('goTemplate goTemplateOptions template.metadata templatePatch'),
  ...below('template.spec', ...APPLICATION_FIELDS),
  ...below('generators', ...ARGO_GENERATORS, 'merge.mergeKeys'),
  ...['matrix', 'merge'].flatMap(outer =>
    below(`generators.${outer}`, 'template', ...below('generators', ...ARGO_GENERATORS, 'matrix merge')),
  ),
  // Harmless:
  ...fields('syncPolicy strategy preservedFields ignoreApplicationDifferences applyNestedSelectors'),
]

const FLUX_SOURCE_FIELDS = [
  ...fields('url ref chart version sourceRef type provider layerSelector bucketName endpoint'),
  // Harmless:
  ...fields('interval timeout secretRef certSecretRef proxySecretRef region sts'),
]

const FIELDS_BY_DEPLOYER: Readonly<Record<string, KnownFields>> = {
  Kustomization: FLUX_KUSTOMIZATION_FIELDS,
  FluxInstance: fields('sync wait migrateResources storage distribution.version'),
  HelmRelease: HELM_RELEASE_FIELDS,
  Application: APPLICATION_FIELDS,
  ApplicationSet: APPLICATION_SET_FIELDS,
}

/** Returns the known fields of a Flux or Argo CD object, relative to "spec". Returns undefined for other objects. */
export function findKnownFields(object: KubernetesObject): KnownFields | undefined {
  if (isFluxSource(object)) return FLUX_SOURCE_FIELDS
  if (hasUnknownGitOpsKind(object)) return fields('interval timeout description')
  return FIELDS_BY_DEPLOYER[deployerKindOf(object) ?? '']
}

const LIMITING_FIELDS = fields('project template.spec.project serviceAccountName suspend verify chart.spec.verify')
const LIMITING_SOURCE_FIELDS = fields('ignore sparseCheckout recurseSubmodules prefix insecure accessFrom')
const CONTROLLER_SETTINGS = fields('distribution components cluster sharding commonMetadata')

/**
 * Lists the fields that only restrict what is applied, or configure the controllers. They are harmless in one version of the
 * files, but a change to them can lift a restriction.
 */
export function listLimitingFields(object: KubernetesObject): KnownFields {
  if (isFluxSource(object)) return [...LIMITING_FIELDS, ...LIMITING_SOURCE_FIELDS]
  if (deployerKindOf(object) !== 'FluxInstance') return LIMITING_FIELDS
  return [...CONTROLLER_SETTINGS, ...(mayPatchOwnSync(object) ? [] : ['kustomize.patches'])]
}

/** A FluxInstance patches the controllers, but also the Kustomization and the source that its "sync" creates. */
function mayPatchOwnSync(instance: KubernetesObject): boolean {
  const patches = structAt(readSpec(instance), 'kustomize').structs('patches')
  return patches.some(patch => /^$|Kustomization|Repository|Bucket|\W/.test(structAt(patch, 'target').text('kind')))
}

/** Argo CD's settings for when it syncs. A misplaced one changes no object, unless it has the labels of a namespace. */
const SYNC_SETTING = /(?:^|\.)(?:syncPolicy|automated|prune|selfHeal|retry|syncOptions)$/

/** Like `describeUnknownKustomizationFields`, for an object of Flux or Argo CD. */
export function describeUnknownDeployerFields(object: KubernetesObject): string | undefined {
  const known = findKnownFields(object)
  const spec = nodeToValue(nodeAt(object.root, ['spec']))
  const unknown = known ? listUnknownFields(spec, [...known, ...listLimitingFields(object)]) : []
  return describeSetFields(
    unknown.filter(({ path, value }) => !SYNC_SETTING.test(path) || JSON.stringify(value).includes('"labels"')),
  )
}

/**
 * The fields in which kustomize sets labels, annotations, namespaces, images, replicas and the names of other objects.
 * Source: kustomize 5.8.1, api/internal/konfig/builtinpluginconsts. Each table names its file there.
 */

import { changeFieldAt, type FieldChange, withTextFields } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import type { MappingNode, Node } from '../../yaml/tree.ts'

/** A field in the objects of one kind. Without `kind` or `group`, it applies to all of them. */
export interface FieldSpec {
  group?: string
  kind?: string
  /** A list along the path stands for each of its items. */
  path: readonly string[]
  /** The index in `path` from which missing fields are created. By default, none is. */
  createFrom?: number
}

/** Writes the specs for each of `types` ("Deployment" or "apps/Deployment") and each of the dotted `paths`. */
const specs = (types: readonly string[], paths: readonly string[], createFrom?: number): FieldSpec[] =>
  types.flatMap(type => {
    const [kind, group] = type.split('/').reverse()
    const selector = { ...(kind && { kind }), ...(group !== undefined && { group }) }
    return paths.map(path => ({ ...selector, path: path.split('.'), ...(createFrom !== undefined && { createFrom }) }))
  })

const ANY_KIND = ['']
const CREATE = 0

/** Reads an item of a transformer's "fieldSpecs" that is known to select the object. "\/" is a slash within a key. */
export const readFieldSpec = (spec: StructReader): FieldSpec => ({
  path: spec
    .text('path')
    .split(/(?<!\\)\//)
    .map(key => key.replaceAll('\\/', '/').replace(/\[\]$/, '')),
  ...(spec.bool('create') && { createFrom: CREATE }),
})

const below = (parent: string, paths: readonly string[]): string[] => paths.map(path => `${parent}.${path}`)

const inTemplates = (key: string): FieldSpec[] => [
  ...specs(
    ['ReplicationController', 'Deployment', 'ReplicaSet', 'DaemonSet', 'apps/StatefulSet', 'batch/Job'],
    [`spec.template.metadata.${key}`],
    CREATE,
  ),
  ...specs(['batch/CronJob'], below('spec.jobTemplate', [`metadata.${key}`, `spec.template.metadata.${key}`]), CREATE),
]

/** commonannotations.go */
export const ANNOTATION_FIELDS = [...specs(ANY_KIND, ['metadata.annotations'], CREATE), ...inTemplates('annotations')]

const POD_SELECTORS = [
  ...['podAffinity', 'podAntiAffinity'].flatMap(affinity =>
    below(`affinity.${affinity}`, [
      'preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchLabels',
      'requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchLabels',
    ]),
  ),
  'topologySpreadConstraints.labelSelector.matchLabels',
]

/** metadatalabels.go and commonlabels.go */
export const LABEL_FIELDS = {
  objects: specs(ANY_KIND, ['metadata.labels'], CREATE),
  templates: [
    ...inTemplates('labels'),
    ...specs(['apps/StatefulSet'], ['spec.volumeClaimTemplates.metadata.labels'], 2),
  ],
  selectors: [
    ...specs(['Service', 'ReplicationController'], ['spec.selector'], CREATE),
    ...specs(['Deployment', 'ReplicaSet', 'DaemonSet', 'apps/StatefulSet'], ['spec.selector.matchLabels'], CREATE),
    ...specs(['apps/Deployment', 'apps/StatefulSet'], below('spec.template.spec', POD_SELECTORS)),
    ...specs(['batch/Job', 'policy/PodDisruptionBudget'], ['spec.selector.matchLabels']),
    ...specs(['batch/CronJob'], ['spec.jobTemplate.spec.selector.matchLabels']),
    ...specs(
      ['networking.k8s.io/NetworkPolicy'],
      ['spec', 'spec.ingress.from', 'spec.egress.to'].map(parent => `${parent}.podSelector.matchLabels`),
    ),
  ],
}

/** namespace.go. The namespaces in "metadata" and "subjects" have their own rules. */
export const NAMESPACE_FIELDS = [
  ...specs(['apiregistration.k8s.io/APIService'], ['spec.service.namespace'], CREATE),
  ...specs(
    ['apiextensions.k8s.io/CustomResourceDefinition'],
    ['spec.conversion.webhook.clientConfig.service.namespace'],
  ),
]

/** replicas.go */
export const REPLICA_FIELDS = specs(
  ['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'],
  ['spec.replicas'],
  CREATE,
)

/** images.go */
export const IMAGE_FIELDS = ['spec', 'spec.template.spec'].flatMap(pod =>
  specs(ANY_KIND, below(pod, ['containers.image', 'initContainers.image', 'volumes.image.reference'])),
)

/** Writes the specs for `paths` in the pod specs of these kinds, and of Pods and CronJobs. */
const inPods = (kinds: readonly string[], paths: readonly string[]): FieldSpec[] => [
  ...specs(['Pod'], below('spec', paths)),
  ...specs(kinds, below('spec.template.spec', paths)),
  ...specs(['CronJob'], below('spec.jobTemplate.spec.template.spec', paths)),
]

const inContainers = (paths: readonly string[]): string[] =>
  ['containers', 'initContainers'].flatMap(list => below(list, paths))

/** kustomize's table has different workloads for data (ConfigMaps and Secrets) than for other references. */
const toData = (paths: readonly string[]): FieldSpec[] => [
  ...inPods(['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet', 'Job'], paths),
  ...specs(['PodTemplate'], below('template.spec', paths)),
  ...specs(['Role', 'ClusterRole'], ['rules.resourceNames']),
]
const WORKLOADS = ['StatefulSet', 'Deployment', 'ReplicationController', 'Job', 'DaemonSet']

const inIngressAnnotation = (key: string): FieldSpec => ({ kind: 'Ingress', path: ['metadata', 'annotations', key] })

const SCALE_TARGET = specs(['HorizontalPodAutoscaler'], ['spec.scaleTargetRef.name'])

/** namereference.go: the fields that name an object, by its kind. A binding's fields have their own rules. */
export const REFERENCE_FIELDS: Readonly<Record<string, readonly FieldSpec[]>> = {
  Deployment: SCALE_TARGET,
  ReplicationController: SCALE_TARGET,
  ReplicaSet: SCALE_TARGET,
  StatefulSet: SCALE_TARGET,
  ConfigMap: [
    ...toData([
      ...below('volumes', ['configMap.name', 'projected.sources.configMap.name']),
      ...inContainers(['env.valueFrom.configMapKeyRef.name', 'envFrom.configMapRef.name']),
    ]),
    ...specs(['Node'], ['spec.configSource.configMap']),
    inIngressAnnotation('nginx.ingress.kubernetes.io/fastcgi-params-configmap'),
  ],
  Secret: [
    ...toData([
      ...below('volumes', ['secret.secretName', 'projected.sources.secret.name']),
      ...inContainers(['env.valueFrom.secretKeyRef.name', 'envFrom.secretRef.name']),
      'imagePullSecrets.name',
    ]),
    ...specs(['Ingress'], ['spec.tls.secretName']),
    inIngressAnnotation('ingress.kubernetes.io/auth-secret'),
    inIngressAnnotation('nginx.ingress.kubernetes.io/auth-secret'),
    inIngressAnnotation('nginx.ingress.kubernetes.io/auth-tls-secret'),
    ...specs(['ServiceAccount'], ['imagePullSecrets.name']),
    ...specs(['StorageClass'], below('parameters', ['secretName', 'adminSecretName', 'userSecretName', 'secretRef'])),
    ...specs(['serving.knative.dev/Service'], ['spec.template.spec.containers.env.valueFrom.secretKeyRef.name']),
    ...specs(['PersistentVolume'], ['spec.azureFile.secretName']),
  ],
  Service: [
    ...specs(['apps/StatefulSet'], ['spec.serviceName']),
    ...specs(['Ingress'], below('spec.rules.http.paths.backend', ['serviceName', 'service.name'])),
    ...specs(['Ingress'], ['spec.backend.serviceName', 'spec.defaultBackend.service.name']),
    ...specs(['apiregistration.k8s.io/APIService'], ['spec.service.name']),
    ...specs(
      ['Validating', 'Mutating'].map(type => `admissionregistration.k8s.io/${type}WebhookConfiguration`),
      ['webhooks.clientConfig.service'],
    ),
  ],
  ServiceAccount: inPods(WORKLOADS, ['serviceAccountName']),
  PersistentVolumeClaim: inPods(WORKLOADS, ['volumes.persistentVolumeClaim.claimName']),
  PersistentVolume: [
    ...specs(['PersistentVolumeClaim'], ['spec.volumeName']),
    ...specs(['ClusterRole'], ['rules.resourceNames']),
  ],
  StorageClass: [
    ...specs(['PersistentVolume', 'PersistentVolumeClaim'], ['spec.storageClassName']),
    ...specs(['StatefulSet'], ['spec.volumeClaimTemplates.spec.storageClassName']),
  ],
  PriorityClass: inPods(WORKLOADS, ['priorityClassName']),
  // IngressClass is left out: its entry has a wrong group, so it never matches.
  ValidatingAdmissionPolicy: specs(
    ['admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding'],
    ['spec.policyName'],
  ),
}

/** kyaml/openapi/openapi.go, precomputedIsNamespaceScoped. kustomize gives any other kind a namespace. */
const CLUSTER_SCOPED_KINDS = new Map([
  ['', ['ComponentStatus', 'Namespace', 'Node', 'PersistentVolume']],
  ['admissionregistration.k8s.io', ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']],
  ['apiextensions.k8s.io', ['CustomResourceDefinition']],
  ['apiregistration.k8s.io', ['APIService']],
  ['certificates.k8s.io', ['CertificateSigningRequest']],
  ['networking.k8s.io', ['IngressClass']],
  ['node.k8s.io', ['RuntimeClass']],
  ['policy', ['PodSecurityPolicy']],
  ['rbac.authorization.k8s.io', ['ClusterRole', 'ClusterRoleBinding']],
  ['scheduling.k8s.io', ['PriorityClass']],
  ['storage.k8s.io', ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment']],
])

type ObjectType = Pick<KubernetesObject, 'apiVersion' | 'kind'>

const readGroup = ({ apiVersion = '' }: ObjectType): string => apiVersion.slice(0, Math.max(apiVersion.indexOf('/'), 0))

/** Checks whether kustomize treats an object as namespaced. The API server drops a namespace that is not needed. */
export const isNamespacedForKustomize = (object: ObjectType): boolean =>
  object.kind !== undefined && !CLUSTER_SCOPED_KINDS.get(readGroup(object))?.includes(object.kind)

const isOfType = (type: ObjectType, { kind = type.kind, group }: FieldSpec): boolean =>
  kind === type.kind && (group === undefined || group === readGroup(type))

export const hasFields = (type: ObjectType, fieldSpecs: readonly FieldSpec[]): boolean =>
  fieldSpecs.some(spec => isOfType(type, spec))

/** Applies `change` to the fields that the specs select in an object of this type. */
export function changeFields(
  root: MappingNode,
  type: ObjectType,
  fieldSpecs: readonly FieldSpec[],
  change: FieldChange,
): MappingNode {
  return fieldSpecs.reduce((before, spec) => (isOfType(type, spec) ? changeField(before, spec, change) : before), root)
}

function changeField(root: MappingNode, { path, createFrom = path.length }: FieldSpec, change: FieldChange) {
  let withParents = root
  for (let length = createFrom + 1; length < path.length; length++)
    withParents = changeFieldAt(withParents, path.slice(0, length), old =>
      isMissing(old) ? withTextFields(undefined, []) : old,
    )
  return changeFieldAt(withParents, path, old => {
    if (!isMissing(old)) return change(old)
    return createFrom < path.length ? change(undefined) : old
  })
}

const isMissing = (node: Node | undefined): boolean => !node || (node.type === 'scalar' && node.value === null)

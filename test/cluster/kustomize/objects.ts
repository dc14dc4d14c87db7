/** The objects that a random base can have, and the patches that fit each of them. */

export type Fields = Record<string, unknown>

export interface Sample {
  readonly apiVersion: string
  readonly kind: string
  readonly name: string
  readonly isClusterWide?: boolean
  readonly fields: Fields
  /** Strategic merge patches, without the fields that identify the object. */
  readonly merges?: readonly Fields[]
  /** Operations of JSON patches. They also apply after any other patch. */
  readonly operations?: readonly Fields[]
}

const add = (path: string, value: unknown) => ({ op: 'add', path, value })
const selectorOf = (app: string) => ({ matchLabels: { app } })
const affinityTerm = (app: string) => ({ topologyKey: 'zone', labelSelector: selectorOf(app) })
const inMain = (fields: Fields) => ({ containers: [{ name: 'main', ...fields }] })

const MAIN_CONTAINER = {
  name: 'main',
  image: 'shop:1',
  args: ['--serve'],
  ports: [{ name: 'http', containerPort: 80, protocol: 'TCP' }],
  env: [
    { name: 'MODE', value: 'base' },
    { name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'settings', key: 'color' } } },
    { name: 'TOKEN', valueFrom: { secretKeyRef: { name: 'token', key: 'color' } } },
  ],
  volumeMounts: [{ name: 'files', mountPath: '/files' }],
}

const podSpecParts = (app: string): Fields[] => [
  { serviceAccountName: 'runner', imagePullSecrets: [{ name: 'login' }] },
  {
    initContainers: [
      {
        name: 'prepare',
        image: 'example.com/tool@sha256:aa',
        envFrom: [{ configMapRef: { name: 'options' } }, { secretRef: { name: 'login' } }],
      },
    ],
  },
  {
    volumes: [
      { name: 'files', configMap: { name: 'options' } },
      { name: 'keys', secret: { secretName: 'token' } },
      { name: 'both', projected: { sources: [{ configMap: { name: 'settings' } }, { secret: { name: 'login' } }] } },
      { name: 'disk', persistentVolumeClaim: { claimName: 'disk' } },
    ],
  },
  { tolerations: [{ key: 'spot', operator: 'Exists' }] },
  {
    affinity: {
      podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [affinityTerm('db')] },
      podAntiAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: affinityTerm(app) }],
      },
    },
  },
  { topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...affinityTerm(app) }] },
]

const POD_MERGES: Fields[] = [
  inMain({ env: [{ name: 'MODE', value: 'patched' }] }),
  inMain({ env: [{ name: 'EXTRA', valueFrom: { configMapKeyRef: { name: 'settings', key: 'size' } } }] }),
  inMain({ env: [{ name: 'COLOR', $patch: 'delete' }] }),
  inMain({ ports: [{ name: 'metrics', containerPort: 9090, protocol: 'TCP' }] }),
  inMain({ ports: [{ name: 'plain', containerPort: 80, protocol: 'TCP' }] }),
  inMain({ args: ['--debug'], volumeMounts: [{ name: 'cache', mountPath: '/cache' }] }),
  inMain({ args: null, resources: { limits: { memory: '1Gi' } } }),
  { containers: [{ name: 'proxy', image: 'proxy:3' }] },
  { volumes: [{ name: 'cache', emptyDir: {} }] },
  { volumes: [{ name: 'files', configMap: { name: 'settings' } }] },
  { tolerations: [{ key: 'gpu', operator: 'Exists' }] },
  { imagePullSecrets: [{ name: 'token' }] },
  { affinity: null },
]

/** Keeps some of the items. */
type Choose = <T>(items: readonly T[]) => T[]

const nest = (path: readonly string[], fields: Fields): Fields =>
  path.reduceRight((inner, key) => ({ [key]: inner }), fields)

interface Workload extends Pick<Sample, 'apiVersion' | 'kind' | 'name'> {
  readonly spec: Fields
  /** The path from `spec` to the pod template. */
  readonly template?: readonly string[]
}

const replicated = (app: string) => ({ replicas: 1, selector: selectorOf(app) })
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

const WORKLOADS: Workload[] = [
  { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', spec: replicated('web') },
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    name: 'db',
    spec: {
      ...replicated('db'),
      serviceName: 'front',
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }],
    },
  },
  { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', spec: { selector: selectorOf('agent') } },
  { apiVersion: 'batch/v1', kind: 'Job', name: 'setup', spec: {} },
  {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    name: 'report',
    spec: { schedule: '@daily' },
    template: ['jobTemplate', 'spec', 'template'],
  },
  { apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout', name: 'canary', spec: replicated('canary') },
]

function toSample({ spec, template = ['template'], ...identity }: Workload, choose: Choose): Sample {
  const podSpec = Object.assign({ containers: [MAIN_CONTAINER] }, ...choose(podSpecParts(identity.name)))
  const inTemplate = (fields: Fields) => nest(['spec', ...template], fields)
  const path = `/spec/${template.join('/')}/spec`
  return {
    ...identity,
    fields: { spec: { ...spec, ...nest(template, { metadata: { labels: { app: identity.name } }, spec: podSpec }) } },
    merges: [
      ...POD_MERGES.map(merge => inTemplate({ spec: merge })),
      inTemplate({ metadata: { labels: { tier: 'patched' } } }),
    ],
    operations: [
      add(`${path}/containers/-`, { name: 'logger', image: 'shop' }),
      add(`${path}/containers/0/envFrom`, [{ configMapRef: { name: 'settings' } }]),
      add(`${path}/serviceAccountName`, 'runner'),
      { op: 'copy', from: `${path}/containers/0/name`, path: `${path}/hostname` },
    ],
  }
}

const RBAC = 'rbac.authorization.k8s.io'
const RULE = {
  apiGroups: [''],
  resources: ['configmaps', 'secrets'],
  resourceNames: ['options', 'login'],
  verbs: ['get'],
}
const BACKEND = { service: { name: 'front', port: { number: 80 } } }

function accessSamples(namespace: string): Sample[] {
  const subjects = [
    { kind: 'ServiceAccount', name: 'runner', namespace },
    { kind: 'ServiceAccount', name: 'default', namespace },
  ]
  return ['Role', 'ClusterRole'].flatMap(kind => {
    const common = { apiVersion: `${RBAC}/v1`, name: kind.toLowerCase(), isClusterWide: kind === 'ClusterRole' }
    return [
      {
        ...common,
        kind,
        fields: { rules: [RULE] },
        merges: [{ rules: [{ ...RULE, verbs: ['list'] }] }],
        operations: [add('/rules/0/verbs/-', 'watch')],
      },
      {
        ...common,
        kind: `${kind}Binding`,
        fields: { roleRef: { apiGroup: RBAC, kind, name: common.name }, subjects },
        operations: [add('/subjects/0', { kind: 'Group', name: 'runner' })],
      },
    ]
  })
}

function extensionSamples(namespace: string): Sample[] {
  const service = { name: 'front', namespace }
  const webhook = (name: string) => ({ name, sideEffects: 'None', clientConfig: { service } })
  const configurations = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'].map(kind => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind,
    name: 'hooks',
    isClusterWide: true,
    fields: { webhooks: [webhook('a.example.com'), webhook('b.example.com')] },
    merges: [
      { webhooks: [{ name: 'b.example.com', failurePolicy: 'Ignore' }] },
      { webhooks: [webhook('c.example.com')] },
    ],
    operations: [add('/webhooks/0/timeoutSeconds', 5)],
  }))
  const apiService = { apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', name: 'v1.example.com' }
  return [...configurations, { ...apiService, isClusterWide: true, fields: { spec: { service } } }]
}

const autoscalerOf = ({ apiVersion, kind, name }: Workload): Sample => ({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  name,
  fields: { spec: { maxReplicas: 5, scaleTargetRef: { apiVersion, kind, name } } },
})

/** Other objects refer to these. */
const REFERENCED: Sample[] = [
  { apiVersion: 'v1', kind: 'ServiceAccount', name: 'runner', fields: { imagePullSecrets: [{ name: 'login' }] } },
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    name: 'options',
    fields: { data: { level: 'low', shape: 'round' } },
    merges: [{ data: { level: 'high', shape: null } }],
  },
  { apiVersion: 'v1', kind: 'Secret', name: 'login', fields: { stringData: { user: 'alice' } } },
  { apiVersion: 'v1', kind: 'PersistentVolumeClaim', name: 'disk', fields: { spec: CLAIM } },
  {
    apiVersion: 'v1',
    kind: 'Service',
    name: 'front',
    fields: { spec: { selector: { app: 'web' }, ports: [{ name: 'http', port: 80, protocol: 'TCP' }] } },
    merges: [
      { spec: { ports: [{ name: 'https', port: 443, protocol: 'TCP' }] } },
      { spec: { ports: [{ port: 80, protocol: 'TCP', targetPort: 8080 }] } },
    ],
    operations: [{ op: 'replace', path: '/spec/selector/app', value: 'db' }],
  },
]

const OTHERS: Sample[] = [
  {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    name: 'door',
    fields: {
      spec: {
        defaultBackend: BACKEND,
        tls: [{ secretName: 'token' }],
        rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend: BACKEND }] } }],
      },
    },
    merges: [{ spec: { tls: [{ secretName: 'login' }] } }],
  },
  {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    name: 'fence',
    fields: { spec: { podSelector: selectorOf('db'), ingress: [{ from: [{ podSelector: selectorOf('web') }] }] } },
    merges: [{ spec: { egress: [{ to: [{ podSelector: selectorOf('web') }] }] } }],
  },
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    name: 'budget',
    fields: { spec: { minAvailable: 1, selector: selectorOf('web') } },
    merges: [
      { spec: { minAvailable: null, maxUnavailable: 1 } },
      { spec: { selector: { matchLabels: { tier: 'a' } } } },
    ],
  },
  {
    apiVersion: 'example.com/v1',
    kind: 'Pipeline',
    name: 'steps',
    fields: { spec: { steps: [{ name: 'build', image: 'shop:1' }], ports: [{ name: 'http', port: 80 }] } },
    merges: [{ spec: { steps: [{ name: 'test' }] } }, { spec: { ports: [{ port: 443 }] } }],
    operations: [add('/spec/steps/-', { name: 'publish' })],
  },
]

/** Chooses the objects of a base. Some references have no object. */
export function chooseSamples(namespace: string, choose: Choose): Sample[] {
  const workloads = choose(WORKLOADS)
  const autoscalers = WORKLOADS.filter(({ spec }) => 'replicas' in spec).map(autoscalerOf)
  return [
    ...new Set([...choose(REFERENCED), ...choose(REFERENCED)]),
    ...workloads.map(workload => toSample(workload, choose)),
    ...choose([...accessSamples(namespace), ...extensionSamples(namespace), ...autoscalers, ...OTHERS]),
  ]
}

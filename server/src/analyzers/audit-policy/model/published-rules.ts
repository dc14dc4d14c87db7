/** The rules of the audit policies that managed clusters use. UPSTREAM.md has their sources. */

import type { AuditLevel } from '../../../api/explanation.ts'

interface Conditions {
  users?: string[]
  userGroups?: string[]
  verbs?: string[]
  namespaces?: string[]
  resources?: { group: string; resources?: string[]; resourceNames?: string[] }[]
  nonResourceURLs?: string[]
}

export type PublishedRule = Conditions & { level: AuditLevel; omitStages?: string[] }

const drop = (conditions: Conditions): PublishedRule => ({ level: 'None', ...conditions })

/** Without the stage RequestReceived. */
const log = (level: AuditLevel, conditions: Conditions): PublishedRule => ({
  level,
  ...conditions,
  omitStages: ['RequestReceived'],
})

const inGroup = (group: string, ...resources: string[]) => ({ group, resources })
const inCore = (...resources: string[]) => inGroup('', ...resources)

const CHANGES = ['update', 'patch']
const WRITES = ['create', 'update', 'patch', 'delete']
const TOKEN_REVIEWS = inGroup('authentication.k8s.io', 'tokenreviews')
const STATUSES = [inCore('nodes/status', 'pods/status')]
const PROBLEM_DETECTORS = ['system:node-problem-detector', 'system:serviceaccount:kube-system:node-problem-detector']
const ENDPOINT_CONTROLLER = 'system:serviceaccount:kube-system:endpoint-controller'

const KNOWN_GROUPS = [
  '',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'apps',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'extensions',
  'metrics.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'scheduling.k8s.io',
  'settings.k8s.io',
  'storage.k8s.io',
].map(group => ({ group }))

/** The clouds drop the same frequent requests. They only differ in the users of their controllers. */
const dropRoutineRequests = (endpointUsers: string[], metricsUser: string): PublishedRule[] => [
  drop({
    users: ['system:kube-proxy'],
    verbs: ['watch'],
    resources: [inCore('endpoints', 'services', 'services/status')],
  }),
  drop({ users: ['kubelet'], verbs: ['get'], resources: [inCore('nodes', 'nodes/status')] }),
  drop({ userGroups: ['system:nodes'], verbs: ['get'], resources: [inCore('nodes', 'nodes/status')] }),
  drop({
    users: [...endpointUsers, ENDPOINT_CONTROLLER],
    verbs: ['get', 'update'],
    namespaces: ['kube-system'],
    resources: [inCore('endpoints')],
  }),
  drop({
    users: ['system:apiserver'],
    verbs: ['get'],
    resources: [inCore('namespaces', 'namespaces/status', 'namespaces/finalize')],
  }),
  drop({ users: [metricsUser], verbs: ['get', 'list'], resources: [{ group: 'metrics.k8s.io' }] }),
  drop({ nonResourceURLs: ['/healthz*', '/version', '/swagger*'] }),
]

const omitLargeResponses = (statusUsers: string[]): PublishedRule[] => [
  log('Request', { users: statusUsers, verbs: CHANGES, resources: STATUSES }),
  log('Request', { userGroups: ['system:nodes'], verbs: CHANGES, resources: STATUSES }),
  log('Request', { users: ['system:serviceaccount:kube-system:namespace-controller'], verbs: ['deletecollection'] }),
]

const logSystemConfigMap = (name: string, verbs: string[]): PublishedRule =>
  log('RequestResponse', {
    verbs,
    namespaces: ['kube-system'],
    resources: [{ ...inCore('configmaps'), resourceNames: [name] }],
  })

const DEFAULT_RULES = [
  log('Request', { verbs: ['get', 'list', 'watch'], resources: KNOWN_GROUPS }),
  log('RequestResponse', { resources: KNOWN_GROUPS }),
  log('Metadata', {}),
]

export const EKS_AUDIT_RULES: readonly PublishedRule[] = [
  logSystemConfigMap('aws-auth', [...CHANGES, 'delete']),
  ...dropRoutineRequests(['system:kube-controller-manager', 'system:kube-scheduler'], 'system:kube-controller-manager'),
  drop({ resources: [inCore('events')] }),
  ...omitLargeResponses(['kubelet', ...PROBLEM_DETECTORS]),
  log('Metadata', { resources: [inCore('secrets', 'configmaps'), TOKEN_REVIEWS] }),
  { level: 'Request', resources: [inCore('serviceaccounts/token')] },
  ...DEFAULT_RULES,
]

const EVENTS = [inCore('events'), inGroup('events.k8s.io', 'events')]

const namedDefinitions = (...resourceNames: string[]) => [
  { ...inGroup('apiextensions.k8s.io', 'customresourcedefinitions'), resourceNames },
]

const FLEET_INTERNALS = [
  inGroup('cluster.kubernetes-fleet.io', 'memberclusters', 'internalmemberclusters'),
  inGroup('placement.kubernetes-fleet.io', 'works'),
  inGroup('networking.fleet.azure.com', 'internalserviceexports', 'internalserviceimports'),
]

const FLEET = [
  inGroup(
    'placement.kubernetes-fleet.io',
    ...['clusterstagedupdateruns', 'clusterresourceplacements', 'clusterresourceplacementevictions'],
    ...['clusterresourceplacementdisruptionbudgets', 'clusterstagedupdatestrategies', 'clusterapprovalrequests'],
    ...['clusterresourceoverrides', 'resourceoverrides'],
  ),
  inGroup(
    'networking.fleet.azure.com',
    ...['serviceexports', 'multiclusterservices', 'trafficmanagerprofiles', 'trafficmanagerbackends'],
  ),
]

const KARPENTER = [
  inGroup('karpenter.azure.com', 'aksnodeclasses', 'aksnodeclasses/status'),
  inGroup('karpenter.sh', 'nodepools', 'nodepools/status', 'nodeclaims', 'nodeclaims/status'),
]

export const AKS_AUDIT_RULES: readonly PublishedRule[] = [
  drop({ users: ['aksService'], verbs: ['get', 'list'] }),
  ...dropRoutineRequests(['aksService'], 'aksService'),
  { level: 'Metadata', verbs: ['create', ...CHANGES], namespaces: ['default', 'kube-system'], resources: EVENTS },
  { level: 'Metadata', verbs: ['delete', 'list'], resources: EVENTS },
  drop({ resources: EVENTS }),
  ...omitLargeResponses([
    'client',
    'kubelet',
    ...PROBLEM_DETECTORS,
    'system:serviceaccount:kube-system:aci-connector-linux',
  ]),
  log('Request', {
    verbs: CHANGES,
    resources: namedDefinitions(
      'volumesnapshotcontents.snapshot.storage.k8s.io',
      'volumesnapshots.snapshot.storage.k8s.io',
    ),
  }),
  log('Metadata', { resources: namedDefinitions('installations.operator.tigera.io') }),
  logSystemConfigMap('coredns-custom', CHANGES),
  log('Metadata', {
    resources: [inCore('secrets', 'configmaps', 'serviceaccounts', 'serviceaccounts/token'), TOKEN_REVIEWS],
  }),
  log('Request', {
    verbs: WRITES,
    resources: [inGroup('autoscaling.k8s.io', 'verticalpodautoscalers', 'verticalpodautoscalercheckpoints')],
  }),
  log('RequestResponse', { verbs: ['create', 'delete'], resources: FLEET_INTERNALS }),
  log('RequestResponse', { verbs: WRITES, resources: FLEET }),
  log('RequestResponse', { verbs: WRITES, resources: KARPENTER }),
  ...DEFAULT_RULES,
]

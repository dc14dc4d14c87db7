import type { RequestBody } from '../../api/request.ts'

/**
 * The requests of a kubectl command: steps joined by ", ", each with a verb and its target.
 *
 *   `get .`             the object that the line names; `patch ./scale` is a subresource of it
 *   `list .*`           all objects of its type
 *   `read .`            get for a named object, list if the line selects objects
 *   `find .`            list, only if the line selects objects
 *   `*patch .`          the request that the command is for; by default, the first one
 *   `list pods`         another resource, in the object's namespace
 *   `list pods -n`      … in the line's namespace
 *   `list pods -A`      … in all namespaces, or in one that only the cluster knows
 *   `get leases.coordination.k8s.io . in kube-node-lease`   … with the object's name, in this namespace
 *   `watch pods --copy-to`                                  … with the name in this flag, or else the object's
 *   `get --from`        the object that this flag names: TYPE/NAME
 *   `get ..`            the object's Namespace, unless it is "default"
 *   `?list events`      the command also works if this request is denied
 *   `!create .`         not sent, but kube-apiserver authorizes it for the request before it
 *   `list . (before 1.35)`, `(since 1.31)`   only in these versions of kubectl
 *   `create . (if the object is new)`        only in this state of the cluster
 */
export type RequestSteps = string

/**
 * Steps that can vary by resource type. A key is a space-separated list of "plural.group" names, and "" is the default.
 */
export type StepsByType = RequestSteps | Readonly<Record<string, RequestSteps>>

export interface KubectlCommand {
  /** The steps, run once per named object, or once in total if the command selects objects or has none. */
  sends: StepsByType
  /** The steps that follow if a required `get .` returns 404. Defaults to NAMESPACE_CHECK. */
  afterNotFound?: RequestSteps
  /** What the arguments are, if not TYPE NAME or TYPE/NAME. */
  names?: 'files' | 'new object' | 'nothing'
  /** The default resource type for bare names. */
  of?: string
  /** Only the first argument names an object (1), or all but the last (-1). */
  named?: 1 | -1
  /** Whether a line without names selects objects: always, or only with a selector or --all. */
  selects?: 'always' | 'by flag'
  /** How the command changes a role or binding, if no file or flag describes the result. */
  change?: RequestBody['change']
  /** What is sent instead if a flag is set ("--watch") or has a value ("--wait=false"); the first match counts. */
  instead?: Readonly<Record<string, StepsByType>>
  /** Additional steps for each flag that is set. */
  also?: Readonly<Record<string, StepsByType>>
}

/** Each object is in one of these two states. */
export const EXISTS = 'the object exists'
export const IS_NEW = 'the object is new'

/** kubectl checks whether the namespace exists, and ignores a denial (Info.Get of k8s.io/cli-runtime). */
export const NAMESPACE_CHECK: RequestSteps = 'get ..'

const createOr = (verb: string): RequestSteps => `get ., *${verb} . (if ${EXISTS}), create . (if ${IS_NEW})`

/**
 * Before 1.35, kubectl lists the object first, and repeats that if the watch is denied. Later versions get the current state
 * from the watch (WatchListClient of client-go).
 */
const waitFor = (requestTarget: string, mark = ''): RequestSteps =>
  `list ${requestTarget} (before 1.35), ${mark}?watch ${requestTarget} (before 1.35), ${mark}watch ${requestTarget} (since 1.35)`

const WAIT = `read ., ${waitFor('.', '*')}`

const CHANGE = { sends: 'read ., *patch .', selects: 'by flag', change: 'same-grants' } as const
const CHANGE_OR_LIST = { ...CHANGE, instead: { '--list': 'read .' } } as const
const ROLLOUT = { ...CHANGE, selects: 'always' } as const
const NODE = { ...CHANGE, of: 'nodes' } as const
const DELETE = 'find ., *delete .'
const SCALE_IF = 'read ., get ./scale, *update ./scale'
const APPROVAL = { of: 'certificatesigningrequests.certificates.k8s.io', sends: 'get ., *update ./approval' } as const
const ATTACH_RUN = `${waitFor('.')}, get ./attach`
const ATTACH_DEBUG = {
  pods: `${waitFor('pods --copy-to')}, get pods/attach --copy-to`,
  '': `${waitFor('pods -n')}, get pods/attach -n`,
}

const DESCRIBE = '*find ., get .'
const DESCRIBE_WITH_EVENTS = `${DESCRIBE}, ?list events`
const SLICES = '?list endpointslices.discovery.k8s.io (since 1.31)'
const UNTIL_GONE = '?get . (since 1.25), ?list . (before 1.35), ?watch .'
const UNTIL_DRAINED = '?get pods -A (before 1.30), get pods -A (since 1.30)'

/** The default types of --prune. */
const PRUNED =
  'configmaps endpoints persistentvolumeclaims pods replicationcontrollers secrets services jobs.batch cronjobs.batch ' +
  'ingresses.networking.k8s.io daemonsets.apps deployments.apps replicasets.apps statefulsets.apps namespaces persistentvolumes'

const DUMPED = 'events replicationcontrollers services daemonsets.apps deployments.apps replicasets.apps pods'

const listOf = (types: string, where = ''): RequestSteps =>
  types
    .split(' ')
    .map(type => `list ${type}${where}`)
    .join(', ')

/** Defines a command for a pod's subresource. Given a workload or Service, kubectl first lists its pods to pick one. */
const toPod = (subresource: string, between = ''): KubectlCommand => ({
  of: 'pods',
  named: 1,
  sends: { pods: `read ., *get ./${subresource}`, '': `get ., list pods, ${between}*get pods/${subresource}` },
})

/**
 * Mirrors k8s.io/kubectl pkg/cmd of 1.24 to 1.35. kubectl is assumed to have the version of the cluster.
 */
export const COMMANDS: Readonly<Record<string, KubectlCommand>> = {
  get: { sends: 'read .', selects: 'always', also: { '--watch': 'watch .', '--watch-only': 'watch .' } },
  describe: {
    selects: 'always',
    // If the object is not found, describe searches for names with this prefix.
    afterNotFound: `${NAMESPACE_CHECK}, list .*`,
    sends: {
      'secrets limitranges resourcequotas networkpolicies.networking.k8s.io': DESCRIBE,
      'roles.rbac.authorization.k8s.io clusterroles.rbac.authorization.k8s.io': DESCRIBE,
      'rolebindings.rbac.authorization.k8s.io clusterrolebindings.rbac.authorization.k8s.io': DESCRIBE,
      namespaces: `${DESCRIBE}, list resourcequotas, list limitranges`,
      configmaps: `${DESCRIBE}, list events`,
      nodes: `${DESCRIBE_WITH_EVENTS}, ?list pods, ?get leases.coordination.k8s.io . in kube-node-lease`,
      'deployments.apps': `${DESCRIBE_WITH_EVENTS}, ?list replicasets.apps`,
      'replicasets.apps': `${DESCRIBE_WITH_EVENTS}, ?list pods`,
      'statefulsets.apps daemonsets.apps': `${DESCRIBE_WITH_EVENTS}, list pods`,
      'replicationcontrollers persistentvolumeclaims': `${DESCRIBE_WITH_EVENTS}, list pods`,
      services: `${DESCRIBE_WITH_EVENTS}, ?get endpoints . (before 1.31), ${SLICES}`,
      'ingresses.networking.k8s.io': `${DESCRIBE_WITH_EVENTS}, ?get endpoints (before 1.31), ?get services, ${SLICES}`,
      '': DESCRIBE_WITH_EVENTS,
    },
  },
  events: { names: 'nothing', sends: 'list events', instead: { '--watch': 'watch events' } },
  wait: { sends: `${WAIT}, watch . (before 1.25)`, selects: 'by flag', instead: { '--for=create': 'read .' } },
  'top pod': { of: 'pods.metrics.k8s.io', sends: 'read .', selects: 'always' },
  'top node': { of: 'nodes.metrics.k8s.io', sends: 'read ., read nodes .', selects: 'always' },
  'cluster-info': {
    names: 'nothing',
    sends: 'list services in kube-system',
    instead: { '--namespace': 'list services' },
  },
  'cluster-info dump': {
    names: 'nothing',
    sends: `list nodes, ${listOf(DUMPED)}, get pods/log, ${listOf(DUMPED, ' in kube-system')}, get pods/log in kube-system`,
  },

  logs: { ...toPod('log'), selects: 'by flag' },
  exec: toPod('exec'),
  attach: toPod('attach'),
  cp: { ...toPod('exec'), afterNotFound: '' },
  'port-forward': toPod('portforward', 'get pods, '),
  run: {
    of: 'pods',
    named: 1,
    sends: 'create .',
    also: {
      '--stdin': ATTACH_RUN,
      '--attach': ATTACH_RUN,
      '--rm': '?get ., ?delete .',
      '--expose': 'create services',
    },
  },
  debug: {
    of: 'pods',
    named: 1,
    sends: { pods: 'get ., *patch ./ephemeralcontainers', '': 'get ., *create pods -n' },
    instead: { '--copy-to': 'get ., *create pods' },
    also: { '--stdin': ATTACH_DEBUG, '--attach': ATTACH_DEBUG, '--replace': 'delete .' },
  },

  create: {
    names: 'new object',
    sends: 'create .',
    instead: { '--from': 'get --from, *create .' },
  },
  // Here, --user is a subject, not the sender.
  'create rolebinding': { of: 'rolebindings.rbac.authorization.k8s.io', named: 1, sends: 'create .' },
  'create clusterrolebinding': { of: 'clusterrolebindings.rbac.authorization.k8s.io', named: 1, sends: 'create .' },
  'create token': { of: 'serviceaccounts', named: 1, sends: 'create ./token' },
  apply: {
    names: 'files',
    sends: createOr('patch'),
    instead: { '--server-side': `patch ., !create . (if ${IS_NEW})` },
    also: { '--prune': listOf(PRUNED) },
  },
  diff: { names: 'files', sends: createOr('patch') },
  replace: { names: 'files', sends: '?get ., *update .', instead: { '--force': 'delete ., get ., *create .' } },
  delete: {
    sends: `${DELETE}, ${UNTIL_GONE}`,
    selects: 'by flag',
    instead: { '--wait=false': DELETE, '--dry-run=server': DELETE },
  },
  edit: { ...CHANGE, change: 'unknown' },
  patch: { ...CHANGE, change: 'unknown' },
  label: CHANGE_OR_LIST,
  annotate: CHANGE_OR_LIST,
  taint: CHANGE,
  'set env': {
    ...CHANGE_OR_LIST,
    also: {
      '--from': 'get --from',
      '--resolve':
        'get secrets (if a variable refers to a Secret), get configmaps (if a variable refers to a ConfigMap)',
    },
  },
  'set image': CHANGE,
  'set resources': CHANGE,
  'set selector': CHANGE,
  'set serviceaccount': { ...CHANGE, named: -1 },
  'set subject': CHANGE,
  expose: { sends: 'get ., *create services' },
  autoscale: { sends: 'get ., *create horizontalpodautoscalers.autoscaling' },
  scale: {
    sends: 'read ., *patch ./scale',
    selects: 'by flag',
    instead: { '--current-replicas': SCALE_IF, '--resource-version': SCALE_IF },
  },
  'rollout status': { sends: WAIT, selects: 'always' },
  'rollout pause': ROLLOUT,
  'rollout resume': ROLLOUT,
  'rollout restart': ROLLOUT,
  'rollout history': {
    sends: { 'deployments.apps': 'read ., list replicasets.apps', '': 'read ., list controllerrevisions.apps' },
    selects: 'always',
  },
  'rollout undo': {
    sends: {
      'deployments.apps': 'read ., list replicasets.apps, *patch .',
      '': 'read ., list controllerrevisions.apps, *patch .',
    },
    selects: 'always',
  },

  cordon: NODE,
  uncordon: NODE,
  drain: {
    ...NODE,
    sends: `read ., patch ., list pods -A, *create pods/eviction -A, ${UNTIL_DRAINED}`,
    instead: { '--disable-eviction': `read ., patch ., list pods -A, *delete pods -A, ${UNTIL_DRAINED}` },
    also: { '--ignore-daemonsets': 'get daemonsets.apps -A' },
  },
  'certificate approve': APPROVAL,
  'certificate deny': APPROVAL,
  'auth whoami': { names: 'nothing', sends: 'create selfsubjectreviews.authentication.k8s.io' },
  'auth reconcile': { names: 'files', sends: createOr('update') },
  // With --list. Otherwise, the line asks about another request.
  'auth can-i': { names: 'nothing', sends: 'create selfsubjectrulesreviews.authorization.k8s.io' },
}

const LOCAL = 'it does not contact the cluster'
const DISCOVERY = 'it only reads discovery documents, such as GET /apis'

/** Why a command sends no requests that a policy decides about. */
export const SILENT: Readonly<Record<string, string>> = {
  'api-resources': DISCOVERY,
  'api-versions': DISCOVERY,
  explain: DISCOVERY,
  version: 'it only reads GET /version',
  proxy: 'it only forwards requests',
  ...Object.fromEntries(
    ['completion', 'config', 'help', 'kuberc', 'kustomize', 'options', 'plugin'].map(words => [words, LOCAL]),
  ),
}

/** Other spellings. */
export const ALIASES: Readonly<Record<string, string>> = {
  'top pods': 'top pod',
  'top po': 'top pod',
  'top nodes': 'top node',
  'top no': 'top node',
  'set sa': 'set serviceaccount',
}

/**
 * A live cluster's objects are complete, and already in their stored form. test/cluster/context.test.ts checks such
 * answers against a real cluster.
 */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { createObjectNamer, openFileGroup } from '../../../server/src/cli/input/group.ts'
import { clusterQuestionOfRequests } from '../../../server/src/cli/questions/requests.ts'
import type { Gap } from '../../../server/src/cluster/gap.ts'
import { checkSnapshot } from '../../../server/src/features/check/diagnostics.ts'
import { explainInput, readRequestInput } from '../../../server/src/features/query/explain.ts'
import { listHoldersOfInput } from '../../../server/src/features/query/permissions.ts'
import {
  definitionsFromDiscovery,
  parseApiResourcesTable,
  printObjectsAsList,
} from '../../../server/src/node/targets/cluster-text.ts'
import { mainRequest } from '../../../server/src/request/parse-request.ts'

const apiGroup = 'rbac.authorization.k8s.io'
const object = (kind: string, metadata: object, fields: object) => ({
  apiVersion: `${apiGroup}/v1`,
  kind,
  metadata,
  ...fields,
})
const rule = (resource: string, verb: string, group = '') => ({
  apiGroups: [group],
  resources: [resource],
  verbs: [verb],
})
const grant = (kind: string, role: string, subject: string, name: string) => ({
  roleRef: { apiGroup, kind, name: role },
  subjects: [{ apiGroup, kind: subject, name }],
})
const bind = (kind: string, name: string, user: string) =>
  object('RoleBinding', { name, namespace: 'shop' }, grant(kind, name, 'User', user))

const ADMIN = { name: 'cluster-admin', labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' } }
const EVERYTHING = object('ClusterRole', ADMIN, { rules: [rule('*', '*', '*')] })
const DEFAULTS = [
  EVERYTHING,
  object('ClusterRoleBinding', ADMIN, grant('ClusterRole', ADMIN.name, 'Group', 'system:masters')),
]
const rules = [
  rule('pods/exec', 'get'),
  rule('widgets', 'list', 'example.com'),
  { ...rule('secrets', 'get'), resourceNames: ['{{ .name }}'] },
]
const IN_SHOP = [object('Role', { name: 'shell', namespace: 'shop' }, { rules }), bind('Role', 'shell', 'carol')]
const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { selects: 'nothing' } }] }
const ALL = [
  ...DEFAULTS,
  ...IN_SHOP,
  object('ClusterRole', { name: 'stored' }, { aggregationRule, rules: [rule('pods', 'list')] }),
  bind('ClusterRole', 'stored', 'dana'),
  bind('ClusterRole', 'gone', 'erin'),
  ...definitionsFromDiscovery(
    parseApiResourcesTable('bindings  v1  true  Binding\nwidgets  wd  example.com/v1  false  Widget\n'),
  ),
]

function open(objects: readonly object[], gaps: Gap[] = [], version = '1.34') {
  const { text, places } = printObjectsAsList(objects)
  const cluster = { context: 'eu', namespace: 'shop', version, lacks: [], gaps, places }
  const output = { uri: 'cluster eu', text, cluster, outputOf: { name: 'cluster eu', assumptions: [] } }
  const files = [{ ...output, path: undefined, byteOrderMark: false, writable: false }]
  return openFileGroup({ config: undefined, files, around: [], unchecked: new Set(), definitions: undefined }, {})
}

const verdictOf = (request: string, { snapshot, options } = open(ALL)) =>
  explainInput(request, snapshot, options)[0]?.verdict ?? ''

test.each([
  ['get pods/exec web-0 -n shop --as carol', /^Allowed: Rule 1 of Role shop\/shell/],
  ['GET /version as system:anonymous', /^Denied: No binding applies/],
  ['list pods -n shop --as erin', /^Denied: .* ClusterRole gone, which does not exist/],
  ['list pods -n shop --as dana', /^Allowed: Rule 1 of ClusterRole stored/],
  ['list wd -n shop --as carol', /^Denied/],
  ['get secrets password -n shop --as carol', /^Denied/],
  ['delete nodes a --as frank', /^Denied: No binding applies/],
])('%s', (request, verdict) => assert.match(verdictOf(request), verdict))

test('A kubectl command has the namespace of the context and the version of the cluster', () => {
  assert.match(verdictOf('kubectl auth can-i get pods --subresource exec --as carol'), /^Allowed/)
  const holdersAt = (version: string) => {
    const { snapshot, options } = open(ALL, [], version)
    return listHoldersOfInput('kubectl exec web-0 -- sh', snapshot, options).holders.map(({ name }) => name)
  }
  // Before 1.30, kubectl sends "create".
  assert(holdersAt('1.30').includes('carol') && !holdersAt('1.29').includes('carol'))
})

test('A resource of a later version does not hide a custom resource of the cluster', () => {
  const custom = definitionsFromDiscovery(parseApiResourcesTable('servicecidrs  example.com/v1  true  ServiceCIDR\n'))
  const groupAt = (version: string) => {
    const { snapshot, options } = open([...ALL, ...custom], [], version)
    return mainRequest(readRequestInput('kubectl get servicecidrs', snapshot, options))?.apiGroup
  }
  assert.deepEqual([groupAt('1.24'), groupAt('1.34')], ['example.com', 'networking.k8s.io'])
})

test('Only a user with bind can bind a role that does not exist', () => {
  const verdictWith = (...more: object[]) => {
    const rules = [rule('rolebindings', 'create', apiGroup), ...more]
    const own = [object('ClusterRole', { name: 'ops' }, { rules }), bind('ClusterRole', 'ops', 'ops')]
    return verdictOf(
      'kubectl create rolebinding z --clusterrole=veiw --user=z --as ops -n shop',
      open([...ALL, ...own]),
    )
  }
  assert.match(verdictWith(), /^Denied: ClusterRole veiw does not exist/)
  assert.match(verdictWith(rule('clusterroles', 'bind', apiGroup)), /^Allowed/)
})

test('What the user cannot list only matters to questions outside of the namespace', () => {
  const gap: Gap = {
    id: 'elsewhere',
    title: 'the objects elsewhere',
    cause: { type: 'remote' },
    scope: { kinds: ['RoleBinding'], namespaces: { type: 'all', except: ['shop'] } },
  }
  const opened = open([...DEFAULTS, ...IN_SHOP], [gap])
  assert.match(verdictOf('list pods -n shop --as carol', opened), /^Denied: /)
  assert.match(
    verdictOf('list pods -n bank --as carol', opened),
    /^Denied by the readable objects: RoleBinding .*\. Not read: the objects elsewhere/,
  )
})

test('A default binding is only checked if it has another subject, and its place is its name', () => {
  const places = ({ snapshot, options, group }: ReturnType<typeof open>) =>
    checkSnapshot(snapshot, { ...options, presets: ['security'] }).map(({ uri, range }) =>
      createObjectNamer([group])?.(uri, range),
    )
  assert.deepEqual(places(open(DEFAULTS)), [])
  const opened = object('ClusterRoleBinding', ADMIN, grant('ClusterRole', ADMIN.name, 'User', 'system:anonymous'))
  assert.equal(places(open([EVERYTHING, opened]))[0], 'cluster eu: ClusterRoleBinding cluster-admin')
})

test('A request tells which objects to read', () => {
  assert.deepEqual(clusterQuestionOfRequests(['get pods -n shop']), {
    analyzers: ['audit-policy', 'rbac'],
    namespaces: ['shop'],
  })
  assert.deepEqual(clusterQuestionOfRequests(['web -> db']), { analyzers: ['network-policy'], namespaces: [] })
  assert.deepEqual(clusterQuestionOfRequests(['list wd']).analyzers?.at(-1), 'rbac')
})

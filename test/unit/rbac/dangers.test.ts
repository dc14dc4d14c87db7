import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { isNode, parseAllDocuments } from 'yaml'
import { check, parseRequest } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import table from '../../cases/dangers.json' with { type: 'json' }

const problemsIn = (text: string, presets = PRESETS) =>
  check([{ uri: 'file:///roles.yaml', text }], { presets }).filter(({ rule }) => !rule.startsWith('netpol/'))

function isAt(text: string, line: number, { document, path }: { document: number; path: string }): boolean {
  const node = parseAllDocuments(text)[document]?.getIn(path.match(/\w+/g), true)
  assert.ok(isNode(node) && node.range)
  const lineOf = (offset: number) => text.slice(0, offset).split('\n').length - 1
  return lineOf(node.range[0]) <= line && line <= lineOf(node.range[1] - 1)
}

/** A reviewer would approve these cases because of who receives the permission, which the files do not reveal. */
const INTENDED = ['csi-provisioner', 'team-edits-own-namespace']

const isGrave = ({ severity }: { severity: string }): boolean => severity === 'warning' || severity === 'error'

describe('what a reviewer of RBAC would stop', () => {
  for (const { id, manifests, danger } of table.items) {
    const text = manifests.join('\n')
    if (!(danger?.places.some(({ object }) => object.includes('Role')) ?? text.includes('rbac.authorization'))) continue
    const warnings = () => problemsIn(text, ['security']).filter(isGrave)
    if (danger) {
      it(`${id} has one warning with the preset security, at its place`, () => {
        const placed = warnings().filter(({ range }) => danger.places.some(one => isAt(text, range.start.line, one)))
        assert.equal(placed.length, 1)
        // The operator's own permission is a second cause.
        assert.equal(warnings().length, id === 'jobs-beside-strong-account' ? 2 : 1)
      })
      continue
    }
    it(`${id} has no warning without presets`, () => assert.deepEqual(problemsIn(text, []).filter(isGrave), []))
    if (!INTENDED.includes(id))
      it(`${id} has no warning with the preset security`, () => assert.deepEqual(warnings(), []))
  }
})

const object = (kind: string, metadata: string, rest: string): string =>
  `---\napiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {${metadata}}\n${rest}\n`
const role = (resources: string, verb = 'create', labels = '', group = ''): string =>
  object(
    'ClusterRole',
    `name: some, labels: {${labels}}`,
    `rules: [{apiGroups: ["${group}"], resources: [${resources}], verbs: [${verb}]}]`,
  )
const bind = (subject: string, name = 'some', metadata = ''): string =>
  object(
    metadata.startsWith('namespace') ? 'RoleBinding' : 'ClusterRoleBinding',
    `name: ${name}, ${metadata}`,
    `roleRef: {kind: ClusterRole, name: ${name}}\nsubjects: [{${subject}}]`,
  )

const TEAM = 'kind: Group, name: team'
const USERS = 'kind: Group, name: "system:authenticated"'
const BOT = 'kind: ServiceAccount, name: bot, namespace: tools'
const LOCAL_NODES = (role('nodes', 'get') + bind(BOT)).replaceAll('ClusterRole', 'Role').replaceAll('some', 'local')
const ACCOUNTS = 'kind: Group, name: "system:serviceaccounts:edge"'
const TO_EDIT = 'rbac.authorization.k8s.io/aggregate-to-edit: "true"'
const COLLECTOR = object('ClusterRole', 'name: all', 'aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}')
const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n'
const DEFAULT = 'kind: ServiceAccount, name: default, namespace: "{{ .Release.Namespace }}"'
const either = (a: string, b: string): string => `{{ if .Values.a }}\n${a}\n{{ else }}\n${b}\n{{ end }}\n`
const orVersion = (other: string): string =>
  bind(TEAM, 'view').replace(/apiVersion.*/, own => either(own, `apiVersion: ${other}`))
const OR_OPENSHIFT = bind(TEAM, 'view').replace(/apiVersion.*/, own =>
  either('apiVersion: authorization.openshift.io/v1', own),
)
const WARNING = 'warning rbac/escalating-grant'
const NOTE = 'information rbac/escalating-grant'

const CASES: readonly [says: string, text: string, ...problems: string[]][] = [
  ['several permissions are one problem', role('pods, pods/exec, endpoints') + bind(BOT), WARNING],
  ['a pattern for subresources', role('"*/exec"') + bind(BOT), WARNING],
  ['all that a wildcard covers is one problem', role('services', 'get, "*", list, watch'), 'hint rbac/no-effect'],
  [
    'an account that repeats its name',
    `${ACCOUNT}  name: a\n  annotations: {kubernetes.io/service-account.name: a}`,
    'hint rbac/annotation-without-effect',
  ],
  ['the default account of a chart', bind(DEFAULT, 'cluster-admin'), 'warning rbac/default-service-account'],
  [
    'the default account as a fallback',
    bind('', 'edit').replace(
      '[{}]',
      `\n- kind: ServiceAccount\n  namespace: a\n${either('  name: bot', '  name: default')}`,
    ),
    WARNING,
  ],
  [
    'everybody, with a value next to the name',
    bind(`${USERS}, apiGroup: "{{ .Values.a }}"`, 'edit'),
    'warning rbac/granted-to-everybody',
  ],
  ['a branch for clusters without API groups', orVersion('v1')],
  ['a field in a branch for OpenShift', OR_OPENSHIFT + either('userNames: []', '')],
  ['the same field without OpenShift', orVersion('v1') + either('userNames: []', ''), 'error apiserver/unknown-field'],
  [
    'resources of OpenShift',
    role('netnamespaces, templates'),
    'hint rbac/unknown-resource',
    'hint rbac/unknown-resource',
  ],
  [
    'a binding that may be cluster-wide',
    role('secrets', 'get') + bind(BOT).replace('kind: ClusterRoleBinding', own => either(own, 'kind: RoleBinding')),
    WARNING,
  ],
  ['a field outside of the branch for OpenShift', `${OR_OPENSHIFT}userNames: []`, 'error apiserver/unknown-field'],
  [
    'a name without its prefix',
    role('csinodes, storagecapacities', 'get', '', 'storage.k8s.io'),
    'warning rbac/unknown-resource',
  ],
  ['a leftover next to real resources', role('pods, external', 'get'), 'hint rbac/unknown-resource'],
  ['a kind next to its plural', role('pods, Pod', 'get'), 'hint rbac/unknown-resource'],
  ['nodes in a Role', role('nodes', 'get').replace('ClusterRole', 'Role'), 'information rbac/cluster-scoped-in-role'],
  [
    'nodes in a Role and in its ClusterRole',
    role('nodes', 'get') + role('nodes', 'get').replace('ClusterRole', 'Role'),
    'hint rbac/cluster-scoped-in-role',
  ],
  [
    'all writes of a named object',
    role('configmaps', 'create, delete, patch, update').replace('verbs', 'resourceNames: [a], verbs'),
    'hint rbac/resource-names-nameless',
  ],
  [
    'nodes in a Role of an account that has them',
    role('nodes', 'get') + bind(BOT) + LOCAL_NODES,
    'hint rbac/cluster-scoped-in-role',
  ],
  [
    'nodes in a Role while others have them',
    role('nodes', 'get') + bind(TEAM) + LOCAL_NODES,
    'information rbac/cluster-scoped-in-role',
  ],
  ['only an unknown resource', role('external', 'get'), 'information rbac/unknown-resource'],
  ['no name', ACCOUNT, 'error apiserver/required'],
  ['a name for sed', `${ACCOUNT}  name: ##NAME##`],
  [
    'a word instead of an ARN',
    `${ACCOUNT}  name: bot\n  annotations: {eks.amazonaws.com/role-arn: ARN}`,
    'warning rbac/annotation-value',
  ],
  ['a starter chart', `${ACCOUNT}  name: <CHARTNAME>-worker`],
  [
    'a masked value',
    `${ACCOUNT}  name: bot\n  annotations: {azure.workload.identity/client-id: 1a2b-xxxx}`,
    'warning rbac/annotation-value',
  ],
  [
    'a weight without a hook',
    `${ACCOUNT}  name: bot\n  annotations: {helm.sh/hook-weight: "1"}`,
    'information rbac/annotation-without-effect',
  ],
  ['a role of the platform', role('pods', 'get') + bind(BOT) + bind(BOT, 'monitoring')],
  ['a renamed role', role('pods', 'get') + bind(BOT, 'monitoring'), 'information rbac/role-not-found'],
  [
    'a public ConfigMap',
    role('configmaps], resourceNames: [info', 'get') + bind(USERS),
    'information rbac/granted-to-everybody',
  ],
  [
    'a public Secret',
    role('secrets], resourceNames: [key', 'get') + bind(USERS),
    'information rbac/granted-to-everybody',
  ],
  ['a namespace from a template', bind(BOT.replace('tools', '"{{ .Release.Namespace }}"'), 'cluster-admin'), WARNING],
  ['all nodes', bind('kind: Group, name: "system:nodes"', 'cluster-admin'), WARNING],
  ["a controller's role", bind(TEAM, '"system:controller:clusterrole-aggregation-controller"'), WARNING],
  ['the images of pods', role('pods', 'patch') + bind(TEAM), WARNING],
  ["a program's own Secrets", role('secrets', 'get') + bind(BOT, 'some', 'namespace: tools'), NOTE],
  [
    'a kind from a template',
    role('nodes', 'get', TO_EDIT).replace('ClusterRole', '{{ .Values.kind }}').replace('some', 'some, namespace: shop'),
  ],
  ['dots in a comment of Helm', role('nodes', 'get').replace('---\n', '---\n{{- /*\n... one\n... two\n*/}}\n')],
  ["a program's own verbs", role('pods', 'restart]}, {apiGroups: [example.com], resources: [apps], verbs: [suspend')],
  ['an unknown word', role('pods', 'sync'), 'hint rbac/unknown-verb'],
  [
    'a wrong group next to the right one',
    role('services', 'get]}, {apiGroups: [apps], resources: [services], verbs: [get'),
    'hint rbac/unknown-resource',
  ],
  [
    'administrators of a namespace',
    role('namespaces', 'patch') + bind('kind: Group, name: shop-admins', 'some', 'namespace: shop'),
    WARNING,
  ],
  [
    'a named create that another role grants',
    role('secrets], resourceNames: [a') + bind(BOT) + (role('secrets') + bind(BOT)).replaceAll('some', 'other'),
    'hint rbac/resource-names-nameless',
  ],
  [
    'a wrong group that another role corrects',
    role('jobs', 'get') + bind(BOT) + (role('jobs', 'get', '', 'batch') + bind(BOT)).replaceAll('some', 'other'),
    'hint rbac/unknown-resource',
  ],
  ['a program that watches one object', role('configmaps], resourceNames: [a', 'get, list, watch') + bind(BOT)],
  [
    'people who list one object',
    role('configmaps], resourceNames: [a', 'get, list, watch') + bind(TEAM),
    'hint rbac/resource-names-nameless',
  ],
  [
    'a user next to the account of that name',
    `${ACCOUNT}  name: bot\n  namespace: tools\n${bind(`${BOT}}, {kind: User, name: bot`)}`,
  ],
  [
    'objects in both branches, with comments',
    either(bind(TEAM, 'view').slice(4), `# Without it\n{{- $a := 1 }}\n${role('pods', 'lsit').slice(4)}`),
    'warning rbac/unknown-verb',
  ],
  [
    'a wrong group next to an unrelated ClusterRole of that name',
    role('jobs', 'get').replace('ClusterRole', 'Role') + role('jobs', 'get', '', 'batch'),
    'warning rbac/unknown-resource',
  ],
  ['a typo next to the right name', role('configmapz, configmaps', 'get'), 'hint rbac/unknown-resource'],
  [
    'reviews in a role that only reads',
    role(
      'tokenreviews, selfsubjectreviews], verbs: [get, list, watch]}, {apiGroups: [""], resources: [pods',
      'get',
      '',
      'authentication.k8s.io',
    ),
    'hint rbac/verb-without-meaning',
  ],
  ['the permission of Jenkins in OpenShift', role('jenkins', 'view', '', 'build.openshift.io')],
  ['a name that a script replaces', `${ACCOUNT}  name: app-__NAME__`],
  ['a word for a namespace', `${ACCOUNT}  name: bot\n  namespace: NAMESPACE`, 'error apiserver/invalid'],
  ['a strong account that a script names', bind(BOT.replace('bot', '__APP__'), 'cluster-admin'), WARNING],
  [
    'a comment of Helm with "---"',
    '{{/*\nRenders a Role (rbac.authorization.k8s.io/v1):\n{{ include "a" . }}\n---\n*/}}\n',
  ],
  [
    'the start of a comment of Helm in a comment',
    bind(BOT, 'cluster-admin').replace('subjects', '# {{/*\nsubjects'),
    WARNING,
  ],
  ['a verb of an application', role('tools', 'apply', '', 'example.com')],
  ['a label that a generator replaces', role('pods', 'get', 'app: "%%NAME%%"')],
  [
    'a default account that only reads',
    role('pods', 'get') + bind('kind: ServiceAccount, name: default, namespace: shop'),
    'information rbac/default-service-account',
  ],
  [
    'the tiers of Calico',
    role('tier.networkpolicies], resourceNames: ["default.*"', 'create', '', 'projectcalico.org'),
  ],
  ['a constrained impersonation', role('pods/log', '"impersonate-on:user-info:get"')],
  [
    'Secrets in one namespace and in all',
    role('secrets', 'get') + bind(BOT) + (role('secrets', 'get') + bind(BOT)).replaceAll('ClusterRole', 'Role'),
    WARNING,
    NOTE,
  ],
  ['broken values of a chart', '# NetworkPolicy\nroute: gateway.networking.k8s.io/v1\na: []\n  b: c\n'],
  ['the verbs of a DRA driver', role('resourceclaims/driver', '"associated-node:update"', '', 'resource.k8s.io')],
  ['a path of the kubelet', role('nodes/metrics, nodes/metrics/cadvisor', 'get'), 'hint rbac/unknown-resource'],
  ['an early add-on', role('scaledobjects', 'get', '', 'keda.k8s.io')],
  ['a custom kind next to its plural', role('Queue, queues', 'get', '', 'example.com'), 'hint rbac/unknown-resource'],
  ['logs next to pods/log', role('pods, pods/log', 'get, logs'), 'hint rbac/unknown-verb'],
  [
    'a server-side apply',
    role('configmaps], resourceNames: [a', 'create, get, patch'),
    'hint rbac/resource-names-nameless',
  ],
  ['exec next to pods/exec', role('pods/exec', 'create, exec'), NOTE, 'hint rbac/unknown-verb'],
  [
    'a named custom resource',
    role('queues], resourceNames: [a', 'create', '', 'example.com'),
    'warning rbac/resource-names-nameless',
  ],
  [
    'logs for all users',
    object('ClusterRole', 'name: some', 'rules: [{nonResourceURLs: [/logs/*], verbs: [get]}]') + bind(USERS),
    'information rbac/granted-to-everybody',
  ],
  [
    'a wrong group for the only write',
    role('services', 'list, watch]}, {apiGroups: [apps], resources: [services], verbs: [patch, list, watch'),
    'warning rbac/unknown-resource',
  ],
  ['only queries through a proxy', role('pods', 'create', '', 'metrics.k8s.io')],
  ['a name for kube-rbac-proxy', role('namespace/metrics', 'get')],
  [
    'labels below an include',
    `${ACCOUNT}  name: {{ .Values.name }}\n{{ include "labels" . | indent 2 }}\n    team: a\n`,
  ],
  [
    'labels below an include and a plain name',
    `${ACCOUNT}  name: bot\n  {{- include "labels" . | nindent 2 }}\n    team: a\n`,
  ],
  [
    'objects in both branches',
    `{{- if .Values.a }}\n${bind(BOT, 'cluster-admin')}{{- else }}\n${role('pods', 'lsit').slice(4)}{{- end }}\n`,
    WARNING,
    'warning rbac/unknown-verb',
  ],
  [
    'headers in both branches',
    `{{- if .Values.a }}\n${object('RoleBinding', 'name: a', '{{- else }}')}${bind(BOT, 'view').slice(4).replace('roleRef', '{{- end }}\nroleRef')}`,
  ],
  [
    'a kind from a condition',
    role('nodes', 'get, lsit').replace(
      'kind: ClusterRole',
      '{{- if .Values.all }}\n$&\n{{- else }}\nkind: Role\n{{- end }}',
    ),
    'warning rbac/unknown-verb',
  ],
  [
    'a template of FreeMarker',
    `${ACCOUNT}  name: \${app.name}\n<#if app.shared>\n  namespace: a\n<#else>\n  namespace: b\n</#if>\n<#-- a: b\n  c: d -->\n`,
  ],
  [
    'a rule that starts in both branches',
    object(
      'ClusterRole',
      'name: a',
      'rules:\n{{- if .Values.a }}\n- apiGroups: [a.io]\n{{- else }}\n- apiGroups: [b.io]\n{{- end }}\n  resources: [apps]\n  verbs: [get]',
    ),
  ],
  [
    'an incomplete rule in a branch',
    object(
      'ClusterRole',
      'name: a',
      'rules:\n{{- if .Values.a }}\n- {apiGroups: [a.io], verbs: [get]}\n{{- end }}\n- {apiGroups: [b.io], resources: [apps], verbs: [get]}',
    ),
    'error apiserver/required',
  ],
  ['deep subresources of another server', role('vms/sev/setup', 'get', '', 'subresources.example.com')],
  [
    'verbs in a removed group',
    role(
      'deployments/scale',
      'get, list]}, {apiGroups: [apps], resources: [deployments, deployments/scale], verbs: [get, list',
      '',
      'extensions',
    ),
  ],
  ['a variable in the name of a runner', bind(BOT.replace('bot', `"\${CLUSTER}-runner"`), 'cluster-admin'), WARNING],
  ['bindings as in view', role('bindings, pods', 'get'), 'hint rbac/verb-without-meaning'],
  [
    'a comparison in FreeMarker',
    role('pods/exec').replace(/rules: \[(.*)\]/, 'rules:\n<#if (n > 1)>\n- $1\n</#if>') + bind(BOT),
    WARNING,
  ],
  [
    'headers before a shared include',
    `${object('RoleBinding', 'name: a', '{{- else }}').replace('---', '{{- if .Values.a }}')}${object('RoleBinding', 'name: b', '{{- end }}\n{{ include "rest" . }}').slice(4)}`,
  ],
  ['commands with get', role('pods/attach, pods/exec', 'get') + bind(TEAM), NOTE],
  ['an expression of Chainsaw', `${ACCOUNT}  name: bot\n  namespace: ($namespace)`],
  ['a check of a gateway', role('audit], resourceNames: [logs', 'create', '', 'loki.grafana.com')],
  [
    'a review of oneself',
    role('selfsubjectrulesreviews', 'create', '', 'authorization.k8s.io').replace('ClusterRole', 'Role'),
  ],
  ['the own namespace in all groups', role('namespaces', 'get', '', '*').replace('ClusterRole', 'Role')],
  ['describe next to its verbs', role('pods', 'get, list, describe'), 'hint rbac/unknown-verb'],
  ['subjects for later', bind('', 'view').replace('[{}]', '[]')],
  [
    'a wrong group with one more verb',
    role('services', 'list, watch]}, {apiGroups: [apps], resources: [services], verbs: [get, list, watch'),
    'information rbac/unknown-resource',
  ],
  [
    'the verbs of an object for its status',
    role('services/status', 'create, delete, update'),
    'hint rbac/verb-without-meaning',
  ],
  ['delete for a status', role('pods/status', 'list, delete'), 'hint rbac/verb-without-meaning'],
  ['create instead of update for a status', role('pods/status'), 'warning rbac/unknown-verb'],
  ['queries through a proxy', role('pods', 'get, create', '', 'metrics.k8s.io')],
  ['an endpoint of a program', role('routers/metrics', 'get', '', 'route.openshift.io')],
  [
    'a typo with a real subresource',
    role('routers/status', 'get', '', 'route.openshift.io'),
    'hint rbac/unknown-resource',
  ],
  [
    'namespaces and their status in a Role',
    role('namespaces, namespaces/status', 'get, list').replace('ClusterRole', 'Role'),
    'information rbac/cluster-scoped-in-role',
  ],
  [
    'a path to redirect to',
    `${ACCOUNT}  name: dex\n  annotations: {serviceaccounts.openshift.io/oauth-redirecturi.dex: callback}`,
  ],
  [
    'a default binding that is kept empty',
    bind('', 'some', 'annotations: {rbac.authorization.kubernetes.io/autoupdate: "false"}').replace('[{}]', ''),
  ],
  ['the accounts of a namespace', role('pods/exec') + bind(ACCOUNTS), WARNING],
  [
    'a role in the API of OpenShift',
    role('pods', 'get').replace('rbac.authorization.k8s', 'authorization.openshift') + COLLECTOR + bind(TEAM),
  ],
  ['a list of a status', role('pods/status', 'list'), 'hint rbac/verb-without-meaning'],
  [
    'create for a named lease',
    role('leases], resourceNames: [lock', 'create, update, patch', '', 'coordination.k8s.io'),
    'warning rbac/resource-names-nameless',
  ],
  ['a program that reads Secrets', role('secrets', 'list') + bind(BOT), WARNING],
  ['people who read Secrets', role('secrets', 'list') + bind(TEAM), WARNING],
  ['endpoints', role('endpoints') + bind(TEAM), WARNING],
  ["a namespace's labels", role('namespaces', 'patch') + bind(TEAM, 'some', 'namespace: shop'), WARNING],
  ['pods in one namespace', role('pods') + bind(TEAM, 'some', 'namespace: shop'), NOTE],
  [
    'edit next to a stronger account',
    role('secrets', 'get') + bind(BOT) + bind(TEAM, 'edit', 'namespace: tools'),
    WARNING,
    WARNING,
  ],
  [
    'everyone',
    role('pods/exec') + bind('kind: Group, name: "system:authenticated"'),
    'warning rbac/granted-to-everybody',
  ],
  ['an aggregated role', role('pods/exec', 'create', 'a: b') + COLLECTOR + bind(TEAM, 'all'), NOTE, WARNING],
  ['what edit already has', role('secrets', 'get', TO_EDIT), NOTE],
  ['what edit lacks', role('namespaces', 'patch', TO_EDIT), WARNING],
  [
    'URLs in edit',
    object('ClusterRole', `name: some, labels: {${TO_EDIT}}`, 'rules: [{nonResourceURLs: [/metrics], verbs: [get]}]'),
    'information rbac/aggregation-label',
  ],
  [
    'bind works in a namespace',
    role('clusterroles', 'bind', '', 'rbac.authorization.k8s.io') + bind(BOT, 'some', 'namespace: shop'),
    NOTE,
  ],
]

describe('the severity of a permission depends on what it is, and where it is granted', () => {
  for (const [says, text, ...problems] of CASES) {
    it(says, () =>
      assert.deepEqual(
        problemsIn(text).map(({ severity, rule }) => `${severity} ${rule}`),
        problems,
      ),
    )
  }
})

it('a request to bind a ClusterRole has a namespace only if the line names one', () => {
  const namespaces = ['bind clusterroles view -n demo', 'bind clusterroles view', 'get clusterroles view -n demo']
    .map(line => parseRequest(line))
    .flatMap(parsed => ('requests' in parsed ? parsed.requests : []))
    .map(request => 'namespace' in request && request.namespace)
  assert.deepEqual(namespaces, ['demo', '', ''])
})

it('get on pods/exec is a danger before Kubernetes 1.35', () => {
  const text = role('pods/exec', 'get') + bind(TEAM)
  const severityIn = (kubernetesVersion: string) =>
    check([{ uri: 'a.yaml', text }], { kubernetesVersion, presets: PRESETS })[0]?.severity
  assert.deepEqual(['1.34', '1.35'].map(severityIn), ['warning', 'information'])
})

it('a name that a removed group never had is not called removed', () =>
  assert.match(
    problemsIn(role('widgets', 'get', '', 'extensions'))[0]?.message ?? '',
    /group "extensions" was removed/,
  ))

import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { explain, reach } from '../../../server/src/index.ts'
import { formatReach } from '../../../server/src/output/connections/formats.ts'

const object = (apiVersion: string, kind: string, body: string, name = 'one') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: a}\n${body}\n`
const workload = (name: string, labels = `{app: ${name}}`, spec = '', kind = 'Deployment') =>
  object('apps/v1', kind, `spec:\n  template:\n    metadata:\n      labels: ${labels}\n    spec:\n${spec}`, name)
const policy = (spec: string, name?: string) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', `spec:\n  ${spec}`, name)
const allowing = (peer: string) => policy(`podSelector: {}\n  ingress: [{from: [${peer}]}]`)
const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1\n'
const role = (rules = '- {apiGroups: [""], resources: [pods], verbs: [get]}', name = 'r', labels = '') =>
  `${RBAC}kind: ClusterRole\nmetadata:\n  name: ${name}\n${labels}rules:\n${rules}\n`
const binding = (subjects = '- {kind: User, name: u}', name = 'r', labels = '') =>
  `${RBAC}kind: ClusterRoleBinding\nmetadata:\n  name: b\n${labels}roleRef:\n  kind: ClusterRole\n  name: ${name}\nsubjects:\n${subjects}\n`

const PODS = [workload('web'), workload('db')]
const DENY = policy('podSelector: {}')
const LABELS = '  labels:\n    {{- include "labels" . | nindent 4 }}\n'
const [IF, ELSE, END] = ['{{- if .Values.x }}', '{{- else }}', '{{- end }}']
const [WEB_TO_DB, GET_POD] = ['a/web -> a/db 80', 'get pods x -n a --as u']

const CASES: [title: string, allowed: boolean | 'depends', request: string, ...documents: string[]][] = [
  [
    'Cilium specs that select the pod',
    false,
    WEB_TO_DB,
    ...PODS,
    object(
      'cilium.io/v2',
      'CiliumNetworkPolicy',
      'specs: [{endpointSelector: {matchLabels: {app: db}}, ingress: [{}]}]',
    ),
  ],
  [
    'Cilium specs for other pods',
    true,
    WEB_TO_DB,
    ...PODS,
    object(
      'cilium.io/v2',
      'CiliumNetworkPolicy',
      'specs: [{endpointSelector: {matchLabels: {app: z}}, ingress: [{}]}]',
    ),
  ],
  [
    "Cilium's namespace label",
    false,
    WEB_TO_DB,
    ...PODS,
    object(
      'cilium.io/v2',
      'CiliumClusterwideNetworkPolicy',
      'spec: {endpointSelector: {matchLabels: {"k8s:io.kubernetes.pod.namespace": a}}, ingress: [{}]}',
    ),
  ],
  [
    'only a Cilium policy',
    false,
    WEB_TO_DB,
    object('cilium.io/v2', 'CiliumNetworkPolicy', 'spec: {endpointSelector: {}, ingress: [{}]}'),
  ],
  [
    "Calico's types",
    'depends',
    'a/web -> 1.1.1.1 80',
    ...PODS,
    object('projectcalico.org/v3', 'NetworkPolicy', 'spec: {types: [Ingress, Egress], ingress: [{action: Allow}]}'),
  ],
  [
    'Antrea',
    'depends',
    WEB_TO_DB,
    ...PODS,
    object('crd.antrea.io/v1beta1', 'ClusterNetworkPolicy', 'spec: {ingress: [{action: Drop}]}'),
  ],
  ['a variable as a label', 'depends', WEB_TO_DB, ...PODS, policy(`podSelector: {matchLabels: {app: "\${APP}"}}`)],
  [
    'a variable as a key',
    'depends',
    WEB_TO_DB,
    ...PODS,
    policy(`podSelector: {matchExpressions: [{key: "\${K}", operator: Exists}]}`),
  ],
  [
    'templated policyTypes',
    'depends',
    'a/web -> 1.1.1.1 80',
    ...PODS,
    policy('podSelector: {}\n  policyTypes: {{ toYaml .Values.t | nindent 4 }}'),
  ],
  [
    'templated egress rules',
    'depends',
    'a/web -> 1.1.1.1 80',
    ...PODS,
    policy('podSelector: {}\n  egress:\n  {{- toYaml .Values.t | nindent 4 }}'),
  ],
  ['a templated spec', 'depends', 'a/web -> 1.1.1.1 80', ...PODS, policy('{{- toYaml .Values.t | nindent 2 }}')],
  [
    'two conditions',
    'depends',
    WEB_TO_DB,
    ...PODS,
    `${IF}\n${DENY}${END}\n`,
    `{{- if .Values.y }}\n${policy('podSelector: {}\n  ingress: [{}]', 'q')}${END}\n`,
  ],
  [
    'nested conditions',
    'depends',
    WEB_TO_DB,
    ...PODS,
    `${IF}\n${policy(`podSelector: {}\n  ingress:\n  {{- if .Values.y }}\n  - {}\n  ${END}`)}${END}\n`,
  ],
  [
    'a condition around documents',
    'depends',
    WEB_TO_DB,
    `${workload('web') + IF}\n`,
    DENY,
    `${workload('db') + END}\n`,
  ],
  [
    'a conditional label',
    'depends',
    WEB_TO_DB,
    workload('web', `\n        x: z\n        ${IF}\n        app: web\n        ${END}`),
    workload('db'),
    allowing('{podSelector: {matchLabels: {app: web}}}'),
  ],
  [
    'templated hostNetwork',
    'depends',
    WEB_TO_DB,
    workload('web'),
    workload('db', undefined, '      hostNetwork: {{ .Values.h }}'),
    DENY,
  ],
  [
    'templated namespace labels',
    'depends',
    'b/(x=y) -> a/db 80',
    ...PODS,
    `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: b\n${LABELS}`,
    allowing('{namespaceSelector: {matchLabels: {team: x}}}'),
  ],
  [
    "a StatefulSet's labels",
    false,
    'a/web -> a/db-0 80',
    workload('web'),
    workload('db', undefined, '', 'StatefulSet'),
    policy('podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: db-0}}'),
  ],
  [
    "a Job's labels",
    false,
    WEB_TO_DB,
    workload('web'),
    workload('db', undefined, '', 'Job').replace('apps/', 'batch/'),
    policy('podSelector: {matchLabels: {job-name: db}}'),
  ],
  ['one unknown name at both ends', 'depends', 'a/x -> a/x 80', DENY],
  [
    'templated labels of a role',
    false,
    'delete pods x -n a --as u',
    role(undefined, 'r', LABELS),
    binding(undefined, 'r', LABELS),
  ],
  [
    'templated resourceNames',
    'depends',
    GET_POD,
    role(`- apiGroups: [""]\n  resources: [pods]\n  verbs: [get]\n  resourceNames: {{ toJson .Values.n }}`),
    binding(),
  ],
  ['templated subjects', 'depends', GET_POD, role(), binding('{{- toYaml .Values.s | nindent 2 }}')],
  [
    'a role named by other code',
    'depends',
    GET_POD,
    role(undefined, '{{ .Values.a }}'),
    binding(undefined, '{{ .Values.b }}'),
  ],
  [
    'a role that may be in no file',
    'depends',
    'delete pods x -n a --as u',
    role(undefined, '{{ .Release.Name }}-x'),
    binding(undefined, '{{ .Values.b }}'),
  ],
  [
    'roles whose names look alike',
    'depends',
    GET_POD,
    role(undefined, '{{ .Values.a }}'),
    role('  []', '{{ .Values.b }}'),
    binding(undefined, '{{ .Values.a }}'),
  ],
  [
    'a templated kind',
    'depends',
    GET_POD,
    role(),
    binding().replace('kind: ClusterRoleB', 'kind: {{ if .Values.x }}Cluster{{ end }}RoleB'),
  ],
  [
    'alternative kinds',
    'depends',
    'get pods x -n z --as u',
    role(),
    binding().replace(
      'kind: ClusterRoleBinding',
      `${IF}\nkind: ClusterRoleBinding\n${ELSE}\nkind: RoleBinding\n${END}`,
    ),
  ],
  [
    'one condition for both policies',
    true,
    WEB_TO_DB,
    ...PODS,
    `${IF}\n${DENY}`,
    `${policy('podSelector: {}\n  ingress: [{}]', 'q') + END}\n`,
  ],
  [
    "a load balancer's address",
    false,
    'a/web -> 10.4.0.1 80',
    ...PODS,
    DENY,
    object('v1', 'Service', 'spec: {loadBalancerIP: 10.4.0.1, selector: {app: db}, ports: [{port: 80}]}'),
  ],
]

describe('Answers about what templates, controllers and other engines add', () => {
  for (const [title, allowed, request, ...documents] of CASES)
    it(`${title}: ${allowed}`, () => {
      const [answer] = explain([{ uri: 'templates/all.yaml', text: documents.join('---\n') }], request, {
        namespace: 'a',
      })
      assert.equal(answer && 'allowed' in answer.outcome && answer.outcome.allowed, allowed, answer?.verdict)
    })
})

describe('What reaches what', () => {
  const textOf = (documents: string[], options = {}) =>
    formatReach(reach([{ uri: 'all.yaml', text: documents.join('---\n') }], options), 'text')
  it('depends on templated policyTypes', () => {
    assert.doesNotMatch(textOf([...PODS, policy('podSelector: {}\n  policyTypes: {{ .Values.types }}')]), /[✓!]/)
  })
  it('has one row for many policies that deny', () => {
    const names = Array.from({ length: 60 }, (_, i) => `w${i}`)
    const documents = names.flatMap(name => [
      workload(name),
      policy(`podSelector: {matchLabels: {app: ${name}}}`, name),
    ])
    assert.match(textOf(documents, { workload: 'w0' }), /denied by 60 different policies/)
  })
})

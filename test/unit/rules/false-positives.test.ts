import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'

const object = (apiVersion: string, kind: string, metadata: string, rest = ''): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {${metadata}}\n${rest}\n`
const rbac = (kind: string, metadata: string, rest: string) =>
  object('rbac.authorization.k8s.io/v1', kind, metadata, rest)
const policy = (spec: string, name = 'web', namespace = 'shop') =>
  object('networking.k8s.io/v1', 'NetworkPolicy', `name: ${name}, namespace: ${namespace}`, `spec: {${spec}}`)
const pod = (spec: string, namespace = 'shop') =>
  object('v1', 'Pod', `name: web, namespace: ${namespace}, labels: {app: web}`, `spec: {${spec}}`)
const egress = (peer: string, port = '6443') =>
  policy(`podSelector: {}, egress: [{to: [{${peer}}], ports: [{port: ${port}}]}]`)
const bind = (namespace: string) =>
  rbac(
    'ClusterRoleBinding',
    `name: ${namespace}`,
    `roleRef: {kind: ClusterRole, name: view}\nsubjects: [{kind: ServiceAccount, name: bot, namespace: ${namespace}}]`,
  )

const CHART = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n'
const DENY = 'podSelector: {}'
const NODES = 'rules: [{apiGroups: [""], resources: [nodes], verbs: [get]}]'

/** `files(reported)` must have the problem, and `files(quiet)` must not. */
const PAIRS: [problem: string, reported: string, quiet: string, files: (word: string) => Record<string, string>][] = [
  [
    'warning rbac/escalating-grant',
    'apps/other',
    'apps/bot',
    path => ({
      'repo/flux/bot': object(
        'kustomize.toolkit.fluxcd.io/v1',
        'Kustomization',
        'name: bot',
        `spec: {path: ./${path}, targetNamespace: shop}`,
      ),
      'repo/apps/bot/kustomization': 'resources: [binding.yaml]',
      'repo/apps/bot/binding': rbac(
        'RoleBinding',
        'name: bot, namespace: kube-system',
        'roleRef: {kind: ClusterRole, name: "system:controller:cronjob-controller"}\nsubjects: [{kind: Group, name: team}]',
      ),
    }),
  ],
  [
    'warning rbac/escalating-grant',
    'kube-system',
    'shop',
    second => ({
      argo: ['shop', second]
        .map((target, i) =>
          object(
            'argoproj.io/v1alpha1',
            'Application',
            `name: a${i}`,
            `spec: {source: {path: apps/bot, kustomize: {namespace: ${target}}}}`,
          ),
        )
        .join(''),
      'apps/bot/kustomization': 'namespace: kube-system\nresources: [binding.yaml]',
      'apps/bot/binding': rbac(
        'RoleBinding',
        'name: a',
        'roleRef: {kind: ClusterRole, name: "system:controller:cronjob-controller"}\nsubjects: [{kind: User, name: jun}]',
      ),
    }),
  ],
  [
    'error apiserver/unknown-field',
    '',
    '{{ else }}',
    part => ({
      a: policy('').replace(
        'spec: {}',
        `spec:\n  podSelector: {}\n  egress:\n  - ports:\n{{ if .a }}\n    - port: 53\n    to:\n    - podSelector: {}\n${part}\n    - port: 80\n{{ end }}`,
      ),
    }),
  ],
  [
    'hint rbac/resource-not-served',
    'a',
    '{{ a }}',
    name => ({
      a: rbac('Role', `name: "${name}"`, NODES.replace('""', 'policy').replace('nodes', 'podsecuritypolicies')),
    }),
  ],
  [
    'information netpol/metadata-reachable',
    '443',
    '80',
    port => ({ a: policy(`${DENY}, egress: [{to: [{ipBlock: {cidr: 0.0.0.0/0}}]}, {ports: [{port: ${port}}]}]`) }),
  ],
  [
    'hint netpol/redundant-rule',
    'system-a',
    'system-b',
    namespace => ({
      kustomization: `namespace: ${namespace}\nresources: [a.yaml]`,
      a: policy(
        `${DENY}, ingress: [{from: [{${DENY}}]}, {from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: system-a}}}]}]`,
      ),
    }),
  ],
  [
    'warning rbac/service-account-not-found',
    'other',
    'bot',
    name => ({
      kustomization: `namespace: moved\nresources: [a.yaml]\npatches: [{target: {name: ${name}}, patch: "{$patch: delete, kind: ServiceAccount, metadata: {name: a}}"}]`,
      a: object('v1', 'ServiceAccount', 'name: bot, namespace: a') + bind('b'),
    }),
  ],
  [
    'information netpol/service-port',
    'podSelector',
    'namespaceSelector',
    key => ({
      a:
        egress(`${key}: {}`, '80}, {port: 443') +
        pod('') +
        object(
          'v1',
          'Service',
          'name: web, namespace: shop',
          'spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}',
        ),
    }),
  ],
  [
    'information netpol/caller-blocked',
    '8000',
    '80',
    port => ({
      a:
        egress('namespaceSelector: {}', `443}, {port: ${port}`) +
        pod('serviceAccountName: bot, containers: [{args: [--leader-elect]}]') +
        bind('shop'),
    }),
  ],
  [
    'information netpol/deny-expected',
    '.Values.own',
    '.Values.other',
    code => ({
      Chart: CHART,
      values: 'own: shop\nother: web',
      'templates/a':
        policy(DENY, 'deny', '"{{ .Values.own }}"') + policy(`${DENY}, ingress: [{}]`, 'open', `"{{ ${code} }}"`),
    }),
  ],
  [
    'information netpol/deny-expected',
    'shop',
    '{{ namespace }}',
    name => ({ a: policy(DENY, 'deny', `"${name}"`) + policy(`${DENY}, ingress: [{}]`, 'open', `"${name}"`) }),
  ],
  [
    'information rbac/cluster-scoped-in-role',
    'other',
    'own',
    chart => ({
      'own/Chart': CHART,
      'other/Chart': CHART,
      'own/templates/role': rbac('Role', 'name: "{{ .Values.local }}"', NODES),
      [`${chart}/templates/global`]: rbac('ClusterRole', 'name: "{{ .Values.global }}"', NODES),
    }),
  ],
  [
    'warning rbac/service-account-not-found',
    'a',
    'b',
    namespace => ({
      'base/kustomization': 'resources: [account.yaml]',
      'base/account': object('v1', 'ServiceAccount', 'name: bot, namespace: base'),
      'a/kustomization': 'resources: [../base, binding.yaml]\nnamespace: a',
      'b/kustomization': `resources: [../base]\nnamespace: ${namespace}`,
      'a/binding': bind('b'),
    }),
  ],
  ['warning netpol/dns-blocked', '5432', '6443', port => ({ a: egress(DENY, port) + pod('') })],
  [
    'warning netpol/dns-blocked',
    'none',
    'web',
    app => ({
      a: egress(DENY, '80') + pod('') + pod('').replace('web', 'second') + pod('').replaceAll('web', 'exporter'),
      b: policy(`podSelector: {matchLabels: {app: ${app}}}, egress: [{}]`, 'out'),
    }),
  ],
  [
    'warning netpol/sensitive-port-open',
    ', ../db/pod.yaml',
    '',
    more => ({
      'base/kustomization': `resources: [open.yaml${more}]`,
      'base/open': policy(`${DENY}, ingress: [{}]`, 'open', '""'),
      'db/pod': pod('containers: [{ports: [{containerPort: 5432}]}]', '""'),
    }),
  ],
  [
    'warning netpol/peers-or-not-and',
    'web',
    'other',
    namespace => ({
      a: egress(
        'namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: web}}}, {podSelector: {matchLabels: {app: web}}',
      ),
      b: pod('', namespace) + pod('').replaceAll('web', 'client'),
    }),
  ],
  [
    'warning netpol/wrong-dns-peer',
    'web',
    'kube-dns',
    app => ({
      a: egress('podSelector: {matchLabels: {k8s-app: kube-dns}}').replace('{}', `{matchLabels: {k8s-app: ${app}}}`),
    }),
  ],
  [
    'hint netpol/namespace-label-unknown',
    'name: a',
    'name: a, stage: prod',
    labels => ({ a: egress(`namespaceSelector: {matchLabels: {${labels}}}`) }),
  ],
]

it('a role and its binding can write their name with "template" and "include"', () => {
  const role = rbac('Role', 'name: \'{{ template "name" . }}\'', NODES.replace('nodes', 'secrets'))
  const rest = 'roleRef: {kind: Role, name: \'{{ include "name" . }}\'}\nsubjects: [{kind: ServiceAccount, name: bot}]'
  const [problem] = problemsIn({
    Chart: CHART,
    'templates/_name': '{{ define "name" }}reader{{ end }}',
    'templates/a': role + rbac('RoleBinding', 'name: a', rest),
  })
  assert.match(problem?.message ?? '', /grants this to ServiceAccount bot/)
})

const problemsIn = (files: Record<string, string>) =>
  check(
    Object.entries(files).map(([name, text]) => ({ uri: `file:///${name}.yaml`, text })),
    { presets: PRESETS },
  )

describe('files that only look like a mistake', () => {
  for (const [problem, reported, quiet, files] of PAIRS) {
    const hasProblem = (word: string) =>
      problemsIn(files(word)).some(({ severity, rule }) => `${severity} ${rule}` === problem)
    it(`${problem} is for ${reported}, not for ${quiet}`, () =>
      assert.deepEqual([reported, quiet].map(hasProblem), [true, false]))
  }
})

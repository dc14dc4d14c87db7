import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type CheckOptions, check } from '../../../../server/src/index.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'

const policy = (name: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: ${name} }\nspec:\n  podSelector: {}\n${spec}\n`

function problemsOf(files: Record<string, string>, options: CheckOptions = {}) {
  const all = { 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n', ...files }
  const texts = Object.entries(all).map(([path, text]) => ({ uri: `shop/${path}`, text }))
  return check(texts, options).filter(({ severity }) => severity !== 'hint')
}

const listed = (...asked: Parameters<typeof problemsOf>) =>
  problemsOf(...asked).map(({ severity, rule }) => `${severity} ${rule}`)

describe('The namespace of a chart', () => {
  const files = {
    'templates/rbac.yaml': `apiVersion: v1
kind: ServiceAccount
metadata: { name: bot, namespace: {{ .Release.Namespace }} }
---
${RBAC}
kind: ClusterRoleBinding
metadata: { name: bot }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: bot, namespace: tools }]
`,
  }
  it('can be any, unless it is set', () => {
    assert.deepEqual(listed(files), [])
    assert.deepEqual(listed(files, { namespace: 'tools' }), [])
    assert.deepEqual(listed(files, { namespace: 'web' }), ['warning rbac/service-account-not-found'])
  })
})

describe('The text of a template', () => {
  const toWeb = policy('web', '  egress: [{ to: [{ podSelector: {} }], ports: [{ port: 80 }] }]')
  it('lacks nothing that another template has', () => {
    assert.deepEqual(listed({ 'templates/web.yaml': toWeb }).filter(isAboutDns).length, 1)
    const all = { 'templates/web.yaml': toWeb, 'templates/out.yaml': policy('out', '  egress: [{}]') }
    assert.deepEqual(listed(all).filter(isAboutDns), [])
  })
  it('keeps its fixes if the other objects change the problem', () => {
    const templates = { 'templates/web.yaml': toWeb, 'templates/in.yaml': policy('in', '') }
    const found = problemsOf(templates).filter(({ rule }) => isAboutDns(rule))
    assert.deepEqual(
      found.map(({ severity, fixes }) => [severity, fixes?.length]),
      [['warning', 1]],
    )
  })
})

const isAboutDns = (text: string) => text.endsWith('netpol/dns-blocked')

describe('What kube-apiserver rejects in the output of a template', () => {
  const template = policy(
    'in',
    '  ingress:\n    - from:\n        - ipBlock:\n            cidr: {{ .Values.address }}/32',
  )
  const files = (values: string, text = template) => ({ 'values.yaml': values, 'templates/in.yaml': text })
  it('is an error if the values cause it', () => {
    assert.deepEqual(listed(files('address: 10.0.0.1')), [])
    assert.deepEqual(listed(files('address: 10.0.0')), ['error apiserver/invalid'])
  })
  it('is not an error if the default values leave it to the user', () => {
    assert.deepEqual(listed(files('')), ['information apiserver/invalid'])
  })
  it('is a warning that names the values, if they had to enable it', () => {
    const [problem] = problemsOf(
      files('address: 10.0.0\nisolate: false', `{{- if .Values.isolate }}\n${template}{{- end }}`),
    )
    assert.equal(problem?.severity, 'warning')
    assert.match(problem.message, / Checked with isolate=true\.$/)
  })
})

it('A key that a definition repeats is one warning, because Helm accepts it', () => {
  const account = (name: string) =>
    `apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: ${name}\n  labels:\n    app: a\n    {{- include "labels" . | nindent 4 }}\n`
  const files = {
    'templates/_helpers.tpl': '{{- define "labels" -}}\napp: a\n{{- end }}',
    'templates/a.yaml': account('a'),
    'templates/b.yaml': account('b'),
  }
  assert.deepEqual(listed(files), ['warning yaml/duplicate-key'])
})

it('The objects that one template prints in a loop are compared with each other', () => {
  const loop = `{{- range $name, $rules := .Values.policies }}\n---\n${policy('{{ $name }}', '  ingress: {{ toJson $rules }}')}{{- end }}`
  const files = { 'values.yaml': 'policies: { deny: [], open: [{}] }', 'templates/all.yaml': loop }
  assert.ok(listed(files, { presets: ['security'] }).includes('information netpol/deny-expected'))
})

describe('A template that the values disable', () => {
  const role = (rules: string, head = RBAC) => `${head}\nkind: Role\nmetadata: { name: a }\nrules:\n${rules}\n`
  const behind = (condition: string, text: string) => `{{- if ${condition} }}\n${text}{{- end }}\n`
  const RULE = '- { apiGroups: [""], resources: [configmap], verbs: [get] }'
  it('has an error if its literal text is rejected', () => {
    const template = behind('.Values.isolate', policy('in', '  policyTypes: [ingress]'))
    assert.deepEqual(listed({ 'templates/in.yaml': template }), ['error apiserver/not-supported'])
  })
  it.each([
    ['values.yaml', `rules:\n${RULE}\n`, 'toYaml .Values.rules'],
    ['templates/_rules.tpl', `{{- define "rules" -}}\n${RULE}\n{{- end }}`, 'include "rules" .'],
  ])('has the problems that lead to %s', (path, text, action) => {
    const found = problemsOf({ [path]: text, 'templates/role.yaml': behind('.Values.rbac', role(`{{ ${action} }}`)) })
    assert.deepEqual(
      found.map(({ uri, message }) => [uri, message.endsWith(' Checked with rbac=true.')]),
      [[`shop/${path}`, true]],
    )
  })
  it('can have an old API for other clusters', () => {
    const old = `${role('', `${RBAC}beta1`)}---\n${role('', `${RBAC}beta1`).replace('name: a', 'name: b')}`
    const guardedBy = (api: string) =>
      listed({ 'templates/a.yaml': behind(`.Capabilities.APIVersions.Has "${api}"`, old) })
    assert.deepEqual(guardedBy('policy/v1beta1/PodSecurityPolicy'), [])
    assert.deepEqual(guardedBy('policy/v1'), ['error apiserver/no-kind-match', 'error apiserver/no-kind-match'])
  })
})

/** A chart uses the helpers of a library that is neither built nor downloaded, and one of its values changes. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { diff } from '../../../server/src/index.ts'
import { toSources } from '../../support/small-projects.ts'
import { describeOmission } from './project.ts'

const CHART = `apiVersion: v2
name: shop
version: 1.0.0
dependencies: [{name: kit, version: 1.0.0, repository: "https://charts.example.com"}]
`

const HELPERS = `{{- define "shop.rules" }}{{ include "kit.rules" . }}{{ end }}
{{- define "shop.parsed" }}{{ (include "kit.rbac" . | fromYaml).rules | toJson }}{{ end }}
{{- define "shop.all" }}{{ include "kit.all" . }}{{ end }}
{{- define "shop.enabled" }}true{{ end }}
{{- define "shop.validate" }}{{ end }}`

const header = (kind: string) => `apiVersion: {{ include "kit.apiVersion" . }}
kind: ${kind}
metadata:
  name: {{ include "kit.name" . }}
  labels:
    version: {{ .Values.word }}
    {{- include "kit.labels" . | nindent 4 }}
`

const ROLE = `${header('Role')}rules:\n- {apiGroups: [""], resources: [pods], verbs: [get]}\n`

const POLICY = `${header('NetworkPolicy')}spec:
  podSelector:
    matchLabels: {{- include "kit.selector" . | nindent 6 }}
`

const LISTED = {
  "prints whole objects through the chart's helper": '{{ include "shop.all" . }}',
  'appends objects to a ConfigMap': `${header('ConfigMap')}{{- include "kit.rbac" . | nindent 0 }}`,
  "gives YAML that the chart's helper parses": `${header('Role')}rules: {{ include "shop.parsed" . }}`,
  'sets the variable of a condition': `{{ $mode := include "kit.mode" . }}\n{{ if eq $mode "admin" }}\n${ROLE}{{ end }}`,
  'prints whole objects': '{{ include "kit.all" . }}',
  'prints an object after a ConfigMap': `${header('ConfigMap')}---\n{{ include "kit.role" . }}`,
  "prints a Role's rules": `${header('Role')}rules: {{- include "kit.rules" . | nindent 2 }}`,
  'prints further rules': `${ROLE}{{- include "kit.rules" (dict "extra" .Values.extra "context" $) | nindent 0 }}`,
  "prints the rules through the chart's helper": `${header('Role')}rules:\n  {{- include "shop.rules" . | nindent 2 }}`,
  'decides whether a rule exists': `${ROLE}{{- if eq (include "kit.mode" .) "admin" }}\n- {verbs: ["*"]}\n{{- end }}`,
  "prints a binding's subjects": `${header('RoleBinding')}subjects: {{ include "kit.subjects" . }}`,
  "prints a policy's rules": `${POLICY}  ingress: {{- include "kit.ingress" . | nindent 4 }}`,
}

const QUIET = {
  "names a Role that the chart's helper enables": `{{ if include "shop.enabled" . }}\n${ROLE}{{ end }}`,
  "names a ConfigMap after the chart's validation": `{{- include "shop.validate" . }}\n${header('ConfigMap')}`,
  'merges the labels of a selector': `{{ $labels := include "kit.merge" (dict "values" (list .Values.extra) "context" .) }}
${POLICY.replace('"kit.selector" .', '"kit.selector" (list $labels .)')}`,
  'names and labels a Role': ROLE,
  "prints a policy's selector": POLICY,
  "names a binding's role and subject": `${header('RoleBinding')}roleRef: {kind: Role, name: {{ include "kit.name" . }} }
subjects:
- name: {{ include "kit.account" . }}
  kind: ServiceAccount`,
  'would print extra rules, but there are none': `${ROLE}{{- with .Values.extra }}{{ include "kit.render" . | nindent 0 }}{{ end }}`,
  'fills a ConfigMap next to a Role': `${ROLE}---\n${header('ConfigMap')}data: {{ include "kit.data" . }}`,
}

/** Lists what is not compared if `key` changes in a values file. */
function listNotCompared(template: string, valuesFile: string, key: string): string[] {
  const values = 'word: pods\ntag: pods\nextra: []\n'
  const before = {
    'Chart.yaml': CHART,
    'templates/_helpers.tpl': HELPERS,
    'templates/all.yaml': `${template}\n`,
    'values.yaml': values,
    [valuesFile]: values,
  }
  const after = { ...before, [valuesFile]: values.replace(`${key}: pods`, `${key}: secrets`) }
  return diff(toSources(after), toSources(before)).notCompared.map(describeOmission)
}

describe.each(['values.yaml', 'values-prod.yaml'])('a changed value in %s', valuesFile => {
  test.each(Object.entries(LISTED))('is listed if the library %s', (_, template) =>
    assert.match(
      listNotCompared(template, valuesFile, 'tag').join(),
      new RegExp(`${valuesFile}:\\d sets tag of .*kit`),
    ),
  )

  test.each(Object.entries(QUIET))('is not listed if the library only %s', (_, template) =>
    assert.deepEqual(listNotCompared(template, valuesFile, 'tag'), []),
  )

  test.each([
    ['in a rule', ROLE.replace('pods', '{{ .Values.tag }}')],
    ['in a label for aggregation', `${header('ClusterRole')}    aggregate-to-{{ .Values.tag }}: "true"`],
    [
      'as the argument of a helper',
      `${header('RoleBinding')}roleRef:\n  name: {{ include "kit.render" (dict "value" .Values.tag "context" $) }}`,
    ],
  ])('is listed if the template itself uses it %s', (_, template) =>
    assert.match(listNotCompared(template, valuesFile, 'tag').join(), /cannot be rendered/),
  )

  test('is the only one that is listed if it makes the library print rules', () => {
    const template = `${ROLE}{{ if eq .Values.tag "secrets" }}{{ include "kit.rules" . }}{{ end }}`
    assert.match(listNotCompared(template, valuesFile, 'tag').join(), / sets tag of /)
  })
})

test('a value of another values file is not listed if a Role only has it in a label', () =>
  assert.deepEqual(listNotCompared(ROLE, 'values-prod.yaml', 'word'), []))

test('an update of the library is listed together with a changed value', () => {
  const before = {
    'Chart.yaml': CHART,
    'templates/all.yaml': '{{ include "kit.all" . }}',
    'values.yaml': 'admin: false',
  }
  const after = { ...before, 'Chart.yaml': CHART.replace('1.0.0,', '2.0.0,'), 'values.yaml': 'admin: true' }
  assert.match(
    diff(toSources(after), toSources(before)).notCompared.map(describeOmission).join(),
    /1.0.0 → 2.0.0.* sets admin /s,
  )
})

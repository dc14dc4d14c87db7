/**
 * Tests changes that rendering a chart does not reveal: other results of cluster lookups, test hooks, and disguised
 * documents.
 */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { type FindDownload, openWorkspace } from '../../../server/src/index.ts'

type Files = Record<string, string>

const textsOf = (files: Files) => Object.entries(files).map(([path, text]) => ({ uri: `chart/${path}`, text }))

function summarize(before: Files, changes: Files, findDownload?: FindDownload): string[] {
  const withChart = (files: Files) => textsOf({ ...CHART, ...files })
  const workspace = openWorkspace(withChart({ ...before, ...changes }), { findDownload })
  const { permissions, notCompared } = workspace.diff(withChart(before))
  return [...permissions.map(({ rule }) => `+${rule.resources}`), ...notCompared.map(({ reason }) => reason)]
}

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const role = (resource: string, name = 'web') =>
  `${RBAC}\nkind: ClusterRole\nmetadata: {name: ${name}}\nrules:\n- {apiGroups: [""], resources: [${resource}], verbs: [get]}\n`
const binding = (name: string, metadata = '') =>
  `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: ${name}${metadata}}\nroleRef: {kind: ClusterRole, name: ${name}}\nsubjects: [{kind: User, name: ada}]\n`
const pod = (account: string, note: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n  annotations:\n    a: "${note}"\nspec:\n  serviceAccountName: ${account}\n  containers:\n  - name: a\n    image: a:{{ .Values.app.tag }}\n`
const values = (tag: number, text = 'pods') => `isOn: false\ntext: '${text}'\napp: {tag: ${tag}}\n`

const HAS_API = '(.Capabilities.APIVersions.Has "a.example.com/v1")'
const LOOKUP = '(lookup "v1" "Secret" "a" "b")'
const choose = (condition: string) => `{{ ternary "secrets" "pods" ${condition} }}`
const ROLE = 'templates/role.yaml'
const POD = 'templates/pod.yaml'

const CHART: Files = {
  'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'values.yaml': values(1),
  'templates/_helpers.tpl': `{{ define "pick" }}${choose(HAS_API)}{{ end }}\n{{ define "run" }}{{ tpl .text .root }}{{ end }}`,
  'templates/binding.yaml': binding('web'),
  'templates/strong.yaml': role('secrets', 'strong'),
  [ROLE]: role('pods'),
  [POD]: pod('web', 'a'),
}

describe('a change that depends on the cluster is not compared', () => {
  const RUNS_TEXT = { [ROLE]: role('{{ include "run" (dict "text" .Values.text "root" $) }}') }
  const afterLine = (line: string, resource: string) => ({ [ROLE]: `${line}\n${role(resource)}` })
  test.each<[string, Files, Files?]>([
    ['the version', { [ROLE]: role(choose('(eq .Capabilities.KubeVersion.Minor "99")')) }],
    ['a computed field', { [ROLE]: role(choose('(get .Release (print "Is" "Upgrade"))')) }],
    ['all of .Release', { [ROLE]: role(choose('(contains ":2" (toJson .Release))')) }],
    ['DNS', { [ROLE]: role('{{ getHostByName "a" | default "pods" }}') }],
    ['tpl', { [ROLE]: role('{{ tpl (print "{{ if look" "up `` `` `` `` }}secrets{{ else }}pods{{ end }}") . }}') }],
    [
      'an assignment',
      afterLine('{{ $a := "secrets" }}{{ if eq .Release.Revision 1 }}{{ $a = "pods" }}{{ end }}', '{{ $a }}'),
    ],
    [
      'a value that another template sets',
      { 'templates/z.yaml': `{{ $_ := set .Values "isOn" ${HAS_API} }}` },
      { [ROLE]: role(choose('.Values.isOn')) },
    ],
    ['the account of a workload', { [POD]: pod(`{{ ternary "admin" "web" ${HAS_API} }}`, 'a') }],
  ])('%s', (_, changes, before = {}) =>
    assert.match(summarize(before, changes).join('\n'), /^\S+:\d+ \(unknown: other values or the cluster\)$/),
  )

  test.each<[string, Files, Files?]>([
    ['an API', { [ROLE]: role(choose(HAS_API)) }],
    ['an unchanged helper', { [ROLE]: role('{{ include "pick" . }}') }],
    [
      'an unchanged variable',
      afterLine(`{{ $a := ${HAS_API} }}`, choose('$a')),
      afterLine(`{{ $a := ${HAS_API} }}`, 'pods'),
    ],
    [
      'a changed variable',
      afterLine(`{{ $a := ${HAS_API} }}`, choose('$a')),
      afterLine('{{ $a := false }}', choose('$a')),
    ],
    ['a text in the values', { 'values.yaml': values(1, choose(HAS_API)) }, RUNS_TEXT],
  ])('%s is also compared with the API', (_, changes, before = {}) =>
    assert.match(
      summarize(before, changes).join('\n'),
      /^\+secrets\n\+pods\n\S+:\d+ \(unknown: other values or the cluster\)$/,
    ),
  )
})

describe('other reads of the cluster stay quiet', () => {
  const SECRET = `{{ $old := ${LOOKUP} }}\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  a: {{ $old.data | default (randAlpha 9) }}\n`
  const guarded = (text: string) => ({
    [ROLE]: `{{ if .Capabilities.APIVersions.Has "v1" }}\n{{ $a := "pods" }}\n${text}{{ end }}`,
  })
  test.each<[string, Files, Files?]>([
    ['a Secret', { 'templates/secret.yaml': SECRET }],
    ['a Secret next to a role', { [ROLE]: role('pods') + SECRET }],
    ['an annotation', { [POD]: pod('web', '{{ randAlpha 5 }}') }],
    [
      'the version of an API',
      {
        [ROLE]: role('pods').replace(
          '/v1',
          '/{{ ternary "v1" "v1beta1" (.Capabilities.APIVersions.Has "rbac.authorization.k8s.io/v1") }}',
        ),
      },
    ],
    ['a change inside an unchanged test', guarded(role('{{ $a }}')), guarded(role('pods'))],
    ['a comment', { [ROLE]: `# A\n${role(choose(HAS_API))}` }, { [ROLE]: role(choose(HAS_API)) }],
    [
      'an image in a helper that prints a workload',
      { 'values.yaml': values(2) },
      {
        'templates/_pod.tpl': `{{ define "pod" }}${pod('{{ include "pick" . }}', 'a')}{{ end }}`,
        [POD]: '{{ include "pod" (dict "Values" (dict "app" .Values.app) "Capabilities" .Capabilities) }}',
      },
    ],
  ])('%s', (_, changes, before = {}) => assert.deepEqual(summarize(before, changes), []))
})

const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n'
const STRONG = binding('strong')
const DISGUISES = {
  'a quoted key': STRONG.replace('\nkind:', '\n"kind":'),
  'an escape': STRONG.replace('ClusterRoleBinding', '"Cluster\\u0052oleBinding"'),
  indentation: STRONG.replace(/^/gm, ' '),
  'a flow mapping': `{${STRONG.trim().replaceAll('\n', ', ')}}\n`,
  'a test hook': binding('strong', ', annotations: {helm.sh/hook: test}'),
}

test.each(Object.entries(DISGUISES))('a binding with %s is found behind a value', (_, text) => {
  const template = `${CONFIG_MAP}{{- if .Values.isOn }}\n---\n# A\n${text}{{- end }}\n`
  assert.deepEqual(summarize({ 'templates/a.yaml': CONFIG_MAP }, { 'templates/a.yaml': template }), ['+secrets'])
})

describe('a downloaded chart is rendered whole', () => {
  const dependingOn = (version: string) => ({
    'Chart.yaml': `${CHART['Chart.yaml']}dependencies: [{name: db, version: ${version}, repository: "https://example.com"}]`,
  })
  test.each<Files>([
    { 'crds/a.yaml': STRONG },
    { 'crds/a.yaml': `apiVersion: v1\nkind: CustomResourceDefinition\nitems:\n- ${DISGUISES['a flow mapping']}` },
    { 'templates/.a.yaml': STRONG },
    { 'templates/a.yaml': STRONG, '.helmignore': 'a.yaml' },
    { 'templates/a.yaml': `${CONFIG_MAP}---\n${DISGUISES['a flow mapping']}` },
    { 'templates/a.yaml': DISGUISES['a test hook'] },
  ])('%#', added => {
    const findDownload: FindDownload = source => {
      const version = source.type === 'chart' ? source.version : ''
      const files = { 'Chart.yaml': `apiVersion: v2\nname: db\nversion: ${version}`, ...(version === '2.0.0' && added) }
      return {
        uri: `/cache/db-${version}`,
        files: Object.entries(files).map(([path, text]) => ({ path, read: () => Buffer.from(text) })),
      }
    }
    assert.deepEqual(summarize(dependingOn('1.0.0'), dependingOn('2.0.0'), findDownload), ['+secrets'])
  })
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Origin } from '../../../server/src/helm/model/types.ts'
import { parseDocument } from '../../../server/src/yaml/parse/parse-document.ts'
import { chartYaml, open, pack, shop } from '../../support/helm/charts.ts'

const FILES = shop({
  'values.yaml':
    'rules:\n- verbs: [get]\n- verbs:\n  - list\n  - get\nlabels:\n  tier: db\n  app: old\nlate: ["{{ 1 }}", x]',
  'prod.yaml': 'labels:\n  app: cart',
  'files/role.yaml': 'kind: Role\nname: {{ .Release.Name }}',
  'templates/_h.tpl': [
    '{{ define "name" }}{{ .Release.Name }}{{ end }}',
    '{{ define "verbs" }}',
    '- get',
    '- {{ . }}',
    '- get',
    '{{ end }}',
    '{{ define "render" }}{{ $text := typeIs "string" .value | ternary .value (toYaml .value) }}',
    '{{- tpl $text .context }}{{ end }}',
  ].join('\n'),
  'charts/lib.tgz': pack({
    'lib/Chart.yaml': chartYaml('lib'),
    'lib/templates/_a.tpl': '{{ define "lib" }}a: b{{ end }}',
  }),
})

function describeOrigin({ file, start, end }: Origin): string {
  const line = file.text().slice(0, start).split('\n').length
  return `${file.path.split('/').at(-1)}:${line} ${file.text().slice(start, end)}`
}

/** A template, a text in its output, and the origin of each occurrence. */
const CASES: [template: string, text: string, origins: string[]][] = [
  ['\n\n{{ .Values.no }}a: {{ randAlpha 9 }}\n\n---b: word', 'word', ['a.yaml:5 word']],
  ['a: {{ .Values.labels.tier | quote }}', '"db"', ['a.yaml:1 {{ .Values.labels.tier | quote }}']],
  ['a: {{ .Release.Name }}-x', 'web-x', ['a.yaml:1 {{ .Release.Name }}-x']],
  ['a: {{ include "name" . }}', 'web', ['a.yaml:1 {{ include "name" . }}']],
  ['{{ range until 2 }}\n- get\n{{ end }}\n- get', 'get', ['a.yaml:2 get', 'a.yaml:2 get', 'a.yaml:4 get']],
  ['a: {{ include "verbs" "get" | trim | nindent 2 }}', 'get', ['_h.tpl:3 get', '_h.tpl:4 {{ . }}', '_h.tpl:5 get']],
  ['{{ template "verbs" "x" }}', 'get', ['_h.tpl:3 get', '_h.tpl:5 get']],
  ['{{ with .Values.rules }}a: {{ toYaml . | nindent 2 }}{{ end }}', 'get', ['values.yaml:2 get', 'values.yaml:5 get']],
  ['{{ $text := toYaml .Values.rules }}{{ indent 4 $text }}', 'verbs', ['values.yaml:2 verbs', 'values.yaml:3 verbs']],
  ['{{ range .Values.rules }}{{ toYaml .verbs }}\n{{ end }}', 'get', ['values.yaml:2 get', 'values.yaml:5 get']],
  ['{{ toYaml .Values.labels }}', 'app: cart', ['prod.yaml:2 app: cart']],
  ['{{ toYaml .Values.labels }}', 'db', ['values.yaml:7 db']],
  ['{{ toYaml .Values.labels }}', 'given', ['a.yaml:1 {{ toYaml .Values.labels }}']],
  ['{{ merge (dict "a" 1) .Values.labels | toYaml | fromYaml | toYaml }}', 'db', ['values.yaml:7 db']],
  ['a: {{ include "render" (dict "value" .Values.late "context" $) | nindent 2 }}', 'x', ['values.yaml:9 x']],
  ['a: {{ include "render" (dict "value" .Values.late "context" $) | nindent 2 }}', '1', ['values.yaml:9 "{{ 1 }}"']],
  ['{{ tpl (.Files.Get "files/role.yaml") . }}', 'Role', ['role.yaml:1 Role']],
  ['{{ tpl (.Files.Get "files/role.yaml") . }}', 'web', ['role.yaml:2 {{ .Release.Name }}']],
  [
    'a: {{ include "render" (dict "value" (list "z") "context" $) }}',
    'z',
    ['a.yaml:1 {{ include "render" (dict "value" (list "z") "context" $) }}'],
  ],
  ['{{ include "lib" . }}', 'b', ['a.yaml:1 {{ include "lib" . }}']],
]

for (const [template, text, origins] of CASES) {
  test(`${text} in ${template}`, () => {
    const [output] = open({ ...FILES, 'shop/templates/a.yaml': template }, [
      'shop/prod.yaml',
      'labels.set=given',
    ]).render().outputs
    assert.ok(output)
    const found = Array.from(output.text.matchAll(new RegExp(text, 'g')), ({ index }) =>
      output.originOf({ start: index, end: index + text.length }),
    )
    assert.deepEqual(found.map(describeOrigin), origins)
  })
}

test('values in an object lead to their path', () => {
  const file = { path: 'release.yaml', text: () => '' }
  const { root } = parseDocument('rules: [{verbs: [watch]}]')
  assert.ok(root)
  const originOf = (at: readonly unknown[]) => ({ file, start: at.length, end: at.length })
  const { render } = open({ ...FILES, 'shop/templates/a.yaml': '{{ toYaml .Values.rules }}' }, [], {
    values: [{ root, originOf }],
  })
  const [output] = render().outputs
  const start = output?.text.indexOf('watch') ?? 0
  assert.deepEqual(output?.originOf({ start, end: start + 5 }), { file, start: 4, end: 4 })
})

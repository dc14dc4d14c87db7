/** A chart of the size of Bitnami's WordPress: three charts with 20 templates and 70 kB of values each, and a library. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { median, SERVERS, toggle } from './keystrokes.ts'
import { startServer } from './server.ts'

const repeat = (count: number, text: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => text(i)).join('')

const LIBRARY = `{{- define "lib.name" -}}
{{- printf "%s-%s" .Release.Name (default .Chart.Name .Values.nameOverride) | trunc 63 | trimSuffix "-" -}}
{{- end -}}
{{- define "lib.labels" -}}
{{- merge (dict "app" .Chart.Name "release" .Release.Name) .Values.labels | toYaml -}}
{{- end -}}
${repeat(
  100,
  i => `{{/* ${'What this definition is for. '.repeat(10)}*/}}
{{- define "lib.value${i}" -}}
{{- if typeIs "string" .value }}{{ tpl .value .context | quote }}{{ else }}{{ .value | toYaml | quote }}{{ end -}}
{{- end -}}\n`,
)}`

const head = (apiVersion: string, kind: string, suffix = '') => `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: {{ include "lib.name" . }}${suffix}
  labels: {{- include "lib.labels" . | nindent 4 }}
`

const settings = (count: number, line: (key: string, value: string) => string) =>
  repeat(
    count,
    i => `{{- if .Values.part${i}.enabled }}
${line(`KEY_${i}`, `{{ include "lib.value${i}" (dict "value" .Values.part${i}.text "context" $) }}`)}
{{- end }}\n`,
  )

export const chart = (name: string): Record<string, string> => ({
  'Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`,
  'values.yaml': `labels: { team: web }\n${repeat(
    150,
    i =>
      `${'## What this value means, and what its default is.\n'.repeat(8)}part${i}:\n  enabled: ${i % 2 === 0}\n  text: "{{ .Release.Name }}-${i}"\n  list: []\n`,
  )}`,
  'charts/lib/Chart.yaml': 'apiVersion: v2\nname: lib\nversion: 1.0.0\ntype: library\n',
  'charts/lib/templates/_lib.tpl': LIBRARY,
  'templates/deployment.yaml': `${head('apps/v1', 'Deployment')}spec:
  template:
    metadata:
      labels: {{- include "lib.labels" . | nindent 8 }}
    spec:
      containers:
        - name: main
          env:
${settings(100, (key, value) => `            - name: ${key}\n              value: ${value}`)}`,
  'templates/networkpolicy.yaml': `${head('networking.k8s.io/v1', 'NetworkPolicy')}spec:
  podSelector:
    matchLabels: {{- include "lib.labels" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: 3306
`,
  ...Object.fromEntries(
    Array.from({ length: 18 }, (_, i) => [
      `templates/part${i}.yaml`,
      `{{- if .Values.part${i}.enabled }}\n${head('v1', 'ConfigMap', `-${i}`)}data:\n${settings(15, (key, value) => `  ${key}: ${value}`)}{{- end }}\n`,
    ]),
  ),
})

export interface ChartEdit {
  file: string
  from: string
  to: string
}

const EDITS: readonly ChartEdit[] = [
  { file: 'templates/networkpolicy.yaml', from: '- Ingress', to: '- Egress' },
  { file: 'values.yaml', from: 'true', to: 'false' },
]

export async function chartFigures() {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-bench-'))
  try {
    for (const [top, name] of Object.entries({ '.': 'blog', 'charts/db': 'db', 'charts/cache': 'cache' }))
      for (const [path, text] of Object.entries(chart(name))) {
        mkdirSync(join(folder, top, path, '..'), { recursive: true })
        writeFileSync(join(folder, top, path), text)
      }
    const rows = []
    // The first release is named like the chart. The second one has to be found from the names.
    for (const request of ['blog-blog -> blog-db 3306', 'news/my-blog -> news/my-db 3306'])
      for (const edit of EDITS) rows.push(await measureChart(folder, edit, request))
    return rows
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The medians of the last 20 of 40 keystrokes. */
async function measureChart(folder: string, { file, from, to }: ChartEdit, request: string) {
  const [uri, text] = [pathToFileURL(join(folder, file)).href, readFileSync(join(folder, file), 'utf8')]
  const server = await startServer(SERVERS.whichrule, folder)
  const open = await server.open(uri, text)
  const [answers, problems]: [number[], number[]] = [[], []]
  for (let i = 0; i < 40; i++) {
    const { edit } = toggle(text, from, to, i % 2 === 1)
    const { cpu, result } = await server.answer(uri, edit, 'whichrule/explain', { textDocument: { uri }, request })
    assert.match(JSON.stringify(result), /"verdict":"(?:Allowed|Denied)/)
    answers.push(cpu)
  }
  for (let i = 0; i < 40; i++) {
    const { edit, after } = toggle(text, from, to, i % 2 === 1)
    problems.push(await server.edit(uri, edit, after))
  }
  const peak = server.peak().toFixed()
  await server.stop()
  const [answer, check] = [answers, problems].map(all => median(all.slice(20)).toFixed(1))
  return {
    'edited file': file,
    request,
    open: open.toFixed(),
    'first answer': answers[0]?.toFixed(),
    answer,
    problems: check,
    'peak memory': peak,
  }
}

/** A repository can have a hundred charts, so a command only renders those that can change its result. */
import { expect, test, vi } from 'vitest'
import { runSync } from '../../../../server/src/base/task.ts'
import { allowInputs } from '../../../../server/src/features/allow/allow.ts'
import { diffSnapshots } from '../../../../server/src/features/diff/diff.ts'
import { explain, type SourceText } from '../../../../server/src/index.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import type { Snapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { snapshotOfTexts } from '../../../support/snapshot.ts'

const chart = (name: string, files: Record<string, string>): SourceText[] =>
  Object.entries({ 'Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`, ...files }).map(([path, text]) => ({
    uri: `${name}/${path}`,
    text,
  }))

const pod = (name: string, app = name) => `apiVersion: v1
kind: Pod
metadata: { name: "${name}", labels: { app: "${app}" } }
spec: { containers: [{ name: main, image: main }] }
`

const policy = (app: string, rules: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ${app} }
spec:
  podSelector: { matchLabels: { app: ${app} } }
  ${rules}
`

/** Records the releases that are requested of a chart. */
function spyOnChart(snapshot: Snapshot, path: string) {
  const installable = runSync(snapshot.targets()).charts.find(candidate => candidate.path === path)
  if (!installable) throw new Error(`no chart ${path}`)
  return vi.spyOn(installable, 'deploy')
}

test("diff lists the pods of another chart whose policy computes the changed pods' label", () => {
  const ingressOn = (port: number) => policy('sales-redis', `ingress: [{ ports: [{ port: ${port} }] }]`)
  const peer = '{ podSelector: { matchLabels: { app: "{{ .Values.team }}-{{ .Values.store }}" } } }'
  const before = snapshotOfTexts([
    ...chart('cache', { 'templates/pod.yaml': pod('sales-redis'), 'templates/policy.yaml': ingressOn(6379) }),
    ...chart('shop', {
      'values.yaml': 'team: sales\nstore: redis\n',
      'templates/pod.yaml': pod('web'),
      'templates/policy.yaml': policy('web', `policyTypes: [Egress]\n  egress: [{ to: [${peer}] }]`),
    }),
  ])
  const uri = 'cache/templates/policy.yaml'
  const after = before.withFiles([[uri, fileOfText({ uri, text: ingressOn(6380) })]])
  const { connections } = runSync(diffSnapshots({ before, after }, {}))
  expect(connections.flatMap(({ from }) => from.workloads ?? [])).toContain('default/web')
})

test('diff renders all charts before it reports no change', () => {
  const withTool = (text: string) => text.replace('app: "web"', 'app: "web", tool: "{{ .Release.Service }}"')
  const denyAll = policy('all', 'ingress: []').replace('app: all', 'tool: "{{ .Release.Service }}"')
  const before = snapshotOfTexts([
    ...chart('shop', {
      'templates/pod.yaml': withTool(pod('web')),
      'templates/open.yaml': policy('web', 'ingress: [{}]'),
    }),
    ...chart('guard', { 'templates/policy.yaml': denyAll }),
  ])
  const after = before.withFiles([['shop/templates/open.yaml', undefined]])
  expect(runSync(diffSnapshots({ before, after }, {})).connections).not.toEqual([])
})

/** Counts how often `allow` searches another chart for a missing pod, if the denying chart has a rule for each switch. */
function countSearches(switches: readonly string[]): number {
  const rules = switches.map(key => `{{- if .Values.${key} }}\n    - ports: [{ port: 1 }]\n{{- end }}`)
  const snapshot = snapshotOfTexts([
    ...chart('cache', {
      'values.yaml': switches.map(key => `${key}: false\n`).join(''),
      'templates/pod.yaml': pod('redis'),
      'templates/policy.yaml': policy('redis', `ingress:\n    - ports: [{ port: 2 }]\n${rules.join('\n')}`),
    }),
    ...chart('shop', { 'templates/pod.yaml': pod('web') }),
  ])
  const deploy = spyOnChart(snapshot, 'shop')
  expect(allowInputs(['default/unknown -> default/redis:6379'], snapshot, {}).edits).not.toEqual([])
  return deploy.mock.calls.filter(([{ onlyKinds }]) => onlyKinds).length
}

test('allow does not search the charts again for each edit that it tries', () => {
  expect(countSearches(['a', 'b', 'c', 'd'])).toBe(countSearches(['a']))
})

test('a chart that does not mention the missing end is not fully rendered', () => {
  const snapshot = snapshotOfTexts([
    ...chart('cache', { 'templates/pod.yaml': pod('redis'), 'templates/policy.yaml': policy('redis', 'ingress: []') }),
    ...chart('shop', { 'templates/pod.yaml': pod('{{ .Release.Name }}-web') }),
  ])
  const deploy = spyOnChart(snapshot, 'shop')
  expect(allowInputs(['default/unknown -> default/redis:6379'], snapshot, {}).notes?.join()).toContain(
    'Not searched: 1 chart',
  )
  expect(deploy.mock.calls.filter(([{ onlyKinds }]) => !onlyKinds)).toEqual([])
})

test.each([
  ['{{ .Release.Name }}-db', 'blog-db'],
  ['{{ .Release.Name }}db', 'blogdb'],
  ['db-of-{{ .Release.Name }}', 'db-of-blog'],
])('a chart that names a pod %s is tried with the release of %s', (template, name) => {
  const files = [
    ...chart('storage', { 'templates/pod.yaml': pod(template), 'templates/policy.yaml': policy('x', 'ingress: []') }),
    ...chart('shop', { 'templates/pod.yaml': pod('web') }),
  ]
  expect(JSON.stringify(explain(files, `default/web -> default/${name}:80`))).toContain('release blog')
})

test.each([
  ['omits a part', '{{ .Release.Name }}{{ if not (contains `db` .Release.Name) }}-db{{ end }}', 'blog-db'],
  ['shortens the release name', '{{ .Release.Name | trunc 5 }}db', 'blogdb'],
])('a chart is tried with another release although its default release %s', (_, fullname, name) => {
  const files = [
    ...chart('mongodb', { 'templates/pod.yaml': pod(fullname), 'templates/policy.yaml': policy('x', 'ingress: []') }),
    ...chart('shop', { 'templates/pod.yaml': pod('{{ .Release.Name }}') }),
    ...chart('tool', { 'templates/pod.yaml': pod('{{ .Release.Name }}') }),
  ]
  expect(JSON.stringify(explain(files, `default/shop -> default/${name}:80`))).toContain('release blog,')
})

test.each([
  ['its template', '{{ .Release.Name }}-csi-provider', ''],
  ['a format', '{{ printf `%s-csi-provider` .Release.Name }}', ''],
  ['a value', '{{ .Release.Name }}-{{ .Values.name }}', 'name: csi-provider'],
  ['a key', '{{ .Release.Name }}-{{ keys .Values.parts | first }}', 'parts:\n  csi-provider: {}'],
  ['a whole name', '{{ .Values.name }}', 'name: vault-csi-provider'],
  ['a function', '{{ .Release.Name }}-{{ kebabcase .Values.part }}', 'part: csiProvider'],
])('a disabled pod is enabled if its name comes from %s', (_, name, values) => {
  const files = chart('vault', {
    'values.yaml': `enabled: false\n${values}\n`,
    'templates/provider.yaml': `{{- if .Values.enabled }}\n${pod(name, 'provider')}{{- end }}\n`,
    'templates/server.yaml': `${pod('server')}---\n${policy('provider', 'policyTypes: [Egress]')}`,
  })
  expect(explain(files, 'default/vault-csi-provider -> default/server:80')).toMatchObject([
    { word: 'Denied', setValues: ['enabled=true'] },
  ])
})

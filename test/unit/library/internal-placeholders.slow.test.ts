import assert from 'node:assert/strict'
import { it } from 'vitest'
import { openWorkspace, type SourceText } from '../../../server/src/index.ts'
import { FILES_NAMESPACE } from '../../../server/src/objects/applied-to.ts'
import { formatReach, REACH_FORMATS } from '../../../server/src/output/connections/formats.ts'
import { projects, textsIn } from '../../support/project-questions.ts'

/** Internal placeholders for template output and for an unknown namespace. They must never appear in the output. */
const PRIVATE = `[\\ue000-\\uf8ff]|${FILES_NAMESPACE}`

function* outputsOf(texts: readonly SourceText[], requests: readonly string[]): Generator<unknown> {
  const workspace = openWorkspace(texts)
  yield workspace
    .check({ presets: ['security', 'tidy'] })
    .map(({ message, fixes }) => [message, fixes.map(one => one.title)])
  for (const request of requests) yield workspace.explain(request)
  for (const request of ['get secrets', 'list pods -A', 'get configmaps -n shop']) {
    const found = workspace.whoMay(request)
    yield found
    for (const { namespace, name } of found.holders.slice(0, 3)) {
      const user = namespace === '' ? name : `${namespace}/${name}`
      yield [workspace.permissions({ user }), workspace.explain(`delete secrets --as ${user}`)]
    }
  }
  const all = workspace.reach()
  const names = all.ends.flatMap(end => (end.type === 'workload' ? end.name : [])).slice(0, 3)
  for (const reach of [all, ...names.map(workload => workspace.reach({ workload }))])
    yield REACH_FORMATS.map(format => formatReach(reach, format, text => text))
  for (const from of [...names, 'other/unknown', 'unknown', '(app=unknown)'])
    for (const to of names) yield workspace.explain(`${from} -> ${to}`)
}

function assertNone(pattern: string, outputs: Iterable<unknown>): void {
  const marks = new RegExp(`.{0,100}(?:${pattern}).{0,40}`, 'g')
  const found = Array.from(outputs, output => JSON.stringify(output).match(marks) ?? []).flat()
  assert.deepEqual([...new Set(found)].slice(0, 5), [])
}

for (const { name, files, questions } of projects) {
  it(`no output about the project ${name} shows a private mark`, () => {
    const requests = questions.flatMap(({ request }) => request ?? [])
    const texts = textsIn('.', files)
    // Charts are rendered, so their answers have no placeholders either, unless a file has a variable like ${NAME}.
    const isRendered =
      texts.some(({ uri }) => uri.endsWith('Chart.yaml')) && !texts.some(({ text }) => text.includes('${'))
    assertNone(isRendered ? `${PRIVATE}|\\{\\{…` : PRIVATE, outputsOf(texts, requests))
  })
}

const pod = (name: string, metadata: string) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: "${name}", ${metadata} labels: {app: "${name}"}}, spec: {containers: []}}`

const objectsIn = (metadata: string, prefix: string): string =>
  [
    ...['web', 'db', 'cache', 'queue'].map(name => pod(prefix + name, metadata)),
    `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {${metadata} name: in}, spec: {podSelector: {}, policyTypes: [Ingress, Egress],
      ingress: [{from: [{podSelector: {matchLabels: {app: other}}}, {namespaceSelector: {matchLabels: {team: ops}}}]}, {from: [{podSelector: {}}], ports: [{port: 80}]}],
      egress: [{to: [{podSelector: {}}, {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ops}}}]}]}}`,
    `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {${metadata} name: "${prefix}admin"},
      roleRef: {kind: ClusterRole, name: admin}, subjects: [{kind: ServiceAccount, name: "${prefix}web"}, {kind: User, name: alice}]}`,
  ].join('\n---\n')

const REQUESTS = [
  'get secrets -A --as alice',
  'get secrets -n shop --as shop/web',
  'get pods --as bob',
  'web -> ops/db 80',
  'ops/web -> db 81',
]

it('no output about objects without a namespace shows a private mark', () => {
  assertNone(PRIVATE, outputsOf([{ uri: 'app.yaml', text: objectsIn('', '') }], REQUESTS))
})

it('no output about a Jinja template shows a private mark', () => {
  const text = objectsIn('namespace: "{{ place }}",', '{{ prefix }}')
  assertNone(PRIVATE, outputsOf([{ uri: 'app.yaml.j2', text }], REQUESTS))
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { findUnread } from '../../../support/sentences.ts'
import { argo, binding, CHART, type Files, flux, helmRelease, join, object, open, pod, policy } from './files.ts'

const NOTES = helmRelease('notes', 'notes', 'notes')
const DENY = (namespace: string, type = 'Ingress') => policy('deny', `policyTypes: [${type}]`, namespace)
const WEB_ACCOUNT = object('v1', 'ServiceAccount', 'web', '', 'namespace: shop')
const PODS = join(pod('web'), pod('db', 'notes'))
const ACCOUNT = 'system:serviceaccount:notes:notes'
const generating = (kind: string, rest = '') =>
  object(
    'kyverno.io/v1',
    'ClusterPolicy',
    'all',
    `spec: {rules: [{name: add, generate: {kind: ${kind}, namespace: "{{request.name}}"${rest}}}]}`,
  )
const EGRESS = generating('NetworkPolicy', ', data: {spec: {policyTypes: [Egress]}}')
const CONNECTION = 'shop/web -> notes/db 80'

/** `expected` is the verdict, or a pattern for the gap (an unread source) that the verdict depends on. */
const CASES: [title: string, objects: string[], request: string, expected: boolean | RegExp][] = [
  ['A chart can grant its accounts anything', [NOTES], `get nodes --as ${ACCOUNT}`, /HelmRelease notes\/notes/],
  ['And anyone something in its namespace', [NOTES], 'get pods -n notes --as ada', /HelmRelease/],
  ['But not elsewhere', [NOTES], 'get pods -n shop --as ada', false],
  ['Nor to other accounts', [NOTES, WEB_ACCOUNT], 'get nodes --as system:serviceaccount:shop:web', false],
  [
    'Unless its values list them',
    [helmRelease('notes', 'notes', 'notes', 'values: {subjects: [{name: ada}]}')],
    'get nodes --as ada',
    /HelmRelease/,
  ],
  [
    'What is granted stays granted',
    [NOTES, binding('ada', 'view', 'namespace: notes')],
    'get pods -n notes --as ada',
    true,
  ],
  [
    'The chart that is named like the account comes first',
    [helmRelease('db', 'notes', 'db'), NOTES],
    `get nodes --as ${ACCOUNT}`,
    /^the chart of HelmRelease notes\/notes .* and 1 more source/,
  ],
  [
    'An account of a chart is not a typo',
    [NOTES, object('v1', 'ServiceAccount', 'note', '', 'namespace: notes')],
    `get nodes --as ${ACCOUNT}`,
    /^the chart[^,]*$/,
  ],
  ['Nor is its workload', [NOTES, PODS], 'shop/web -> notes/dbs 80', /^the chart[^,]*$/],
  [
    'A remote Kustomization is a gap for its namespace',
    [flux('a', './else', 'targetNamespace: notes')],
    `get nodes --as ${ACCOUNT}`,
    /Kustomization flux-system\/a/,
  ],
  [
    'A remote Application is not one for others',
    [argo('a', 'path: else'), WEB_ACCOUNT.replace('shop', 'blog')],
    'get nodes --as system:serviceaccount:blog:web',
    false,
  ],
  ['A chart can isolate the destination', [NOTES, PODS], CONNECTION, /HelmRelease/],
  ['And the source', [NOTES, PODS], 'notes/db -> 192.0.2.1 80', /HelmRelease/],
  ['Without any pod or policy, there is still an answer', [NOTES], 'shop/(app=a) -> notes/(app=b) 80', /HelmRelease/],
  [
    'It takes nothing from what a policy allows',
    [NOTES, PODS, policy('all', 'ingress: [{}]', 'notes')],
    CONNECTION,
    true,
  ],
  ['It can allow what its side denies', [NOTES, PODS, DENY('notes')], CONNECTION, /HelmRelease/],
  ['But not what the other side denies', [NOTES, PODS, DENY('notes'), DENY('shop', 'Egress')], CONNECTION, false],
  ['It does not concern other namespaces', [NOTES, PODS, pod('jobs')], 'shop/web -> shop/jobs 80', true],
  [
    'Its values are not objects',
    [helmRelease('a', 'blog', 'a', `values:\n  extra: |\n    ${DENY('notes').replaceAll('\n', '\n    ')}`), PODS],
    CONNECTION,
    true,
  ],
  ['Kyverno can generate a policy anywhere', [EGRESS, PODS], CONNECTION, /rule add of ClusterPolicy all generates/],
  ['One for egress does not allow ingress', [EGRESS, PODS, DENY('notes')], CONNECTION, false],
  ['A policy grants nothing', [EGRESS, PODS], 'get pods -n shop --as ada', false],
  ['A RoleBinding does', [generating('RoleBinding')], 'get pods -n shop --as ada', /generates/],
  ['But only in a namespace', [generating('RoleBinding')], 'get nodes --as ada', false],
]

function assertAnswer(files: Files, request: string, expected: boolean | RegExp): void {
  const [answer] = open(files).explain(request)
  assert.ok(answer && 'allowed' in answer.outcome)
  assert.equal(answer.outcome.allowed, typeof expected === 'boolean' ? expected : 'depends')
  if (expected instanceof RegExp) assert.match(answer.outcome.dependsOn.join(), expected)
}

for (const [title, objects, request, expected] of CASES) {
  const files = Object.fromEntries(objects.map((text, i) => [`apps/part${i}/all.yaml`, text]))
  // A folder that only adds a gap joins no row, so the plain files share one.
  test(title, () => assertAnswer({ 'apps/all.yaml': join(...objects) }, request, expected))
  test(`${title}, in an entry point`, () =>
    assertAnswer({ ...files, 'home/sync.yaml': flux('apps', './apps') }, request, expected))
}

test('A folder that only adds a gap joins no row, but makes the answer uncertain', () => {
  const [answer] = open({ 'charts/all.yaml': NOTES, 'apps/all.yaml': join(PODS, DENY('notes')) }).explain(CONNECTION)
  assert.deepEqual([answer?.word, answer?.likely, answer?.table], ['Depends', 'Denied', undefined])
})

test('A Kyverno rule in another folder joins the row', () =>
  assertAnswer({ 'rules/all.yaml': EGRESS, 'apps/all.yaml': PODS }, CONNECTION, /generates/))

test('Rows that have or lean to one verdict are one answer, which is only definite if all are', () => {
  const denied = binding('ada', 'view', 'namespace: notes')
  const files = {
    'dev/sync.yaml': flux('apps', './apps/dev'),
    'prod/sync.yaml': flux('apps', './apps/prod'),
    'apps/dev/all.yaml': denied,
    'apps/prod/all.yaml': join(denied, NOTES),
  }
  const { word, likely, table, deniedIn, sentences } = open(files).explain('delete pods -n notes --as ada')[0] ?? {}
  assert.deepEqual([word, likely, table, deniedIn], ['Depends', 'Denied', undefined, ['dev']])
  assert.match(findUnread(sentences) ?? '', /^Not read: the chart of HelmRelease notes/)
})

test('A leaning meets no expectation', () => {
  const text = `# expect: ${CONNECTION} => denied\n${join(DENY('notes'), NOTES, PODS)}`
  const problems = open({ 'all.yaml': text }).check()
  assert.match(
    problems.find(({ rule }) => rule === 'expect/unmet')?.message ?? '',
    /"Denied by these files"\. Not read: the chart/,
  )
})

test('A remote resource is a gap of its application, and not of the cluster', () => {
  const files = {
    'home/sync.yaml': join(flux('shop', './shop'), flux('notes', './notes')),
    'shop/pods.yaml': join(pod('web'), pod('db')),
    'notes/kustomization.yaml': 'resources: [db.yaml, "https://example.com/all.yaml"]',
    'notes/db.yaml': pod('db', 'notes'),
  }
  assertAnswer(files, 'shop/web -> shop/db 80', true)
  assertAnswer(files, CONNECTION, /example\.com/)
})

test('"helmCharts" are a gap for their namespace', () => {
  const files = {
    'kustomization.yaml': 'resources: [pods.yaml]\nhelmCharts: [{name: notes, namespace: notes}]',
    'pods.yaml': join(PODS, pod('jobs')),
  }
  assertAnswer(files, 'shop/web -> shop/jobs 80', true)
  assertAnswer(files, CONNECTION, /the chart notes/)
})

test('An answer by name says in which cluster it depends', () => {
  const files = {
    'dev/sync.yaml': flux('apps', './apps/dev'),
    'prod/sync.yaml': flux('apps', './apps/prod'),
    'apps/dev/all.yaml': binding('ada', 'edit', 'namespace: notes'),
    'apps/prod/all.yaml': join(binding('ada', 'view', 'namespace: notes'), NOTES),
  }
  assert.equal(
    open(files).explain('delete pods -n notes --as ada')[0]?.verdict,
    'Depends on the installation: Allowed in dev. Denied by these files in prod. In dev: ClusterRole edit allows it, through RoleBinding notes/ada',
  )
})

const rbac = (kind: string, name: string, rest: string) =>
  object('rbac.authorization.k8s.io/v1', kind, name, rest, 'namespace: notes')
const bound = (role: string, account: string) =>
  rbac(
    'RoleBinding',
    'a',
    `roleRef: {apiGroup: rbac.authorization.k8s.io, ${role}}\nsubjects: [{kind: ServiceAccount, name: ${account}}]`,
  )

const MISSING: [rule: string, objects: string[]][] = [
  ['rbac/role-not-found', [rbac('Role', 'reader', 'rules: []'), bound('kind: Role, name: readers', 'web')]],
  [
    'rbac/service-account-not-found',
    [
      object('v1', 'ServiceAccount', 'operator', '', 'namespace: notes'),
      bound('kind: ClusterRole, name: view', 'operators'),
    ],
  ],
  [
    'netpol/dns-blocked',
    [pod('db', 'notes'), policy('out', 'policyTypes: [Egress]\negress: [{to: [{podSelector: {}}]}]', 'notes')],
  ],
  ['netpol/selects-no-pods', [pod('database', 'notes'), DENY('notes').replace('{}', '{matchLabels: {app: databse}}')]],
]

for (const [rule, objects] of MISSING)
  test(`${rule} is quiet if a gap can provide what is missing`, () => {
    const isReported = (more: Files) =>
      open({ 'all.yaml': join(...objects), ...more })
        .check()
        .some(one => one.rule === rule)
    const wrapper = {
      'charts/web/Chart.yaml': `${CHART['charts/web/Chart.yaml']}dependencies: [{name: db, version: 1.0.0}]`,
      'home/a.yaml': join(argo('a', 'path: charts/web', 'namespace: notes'), argo('b', 'path: .')),
    }
    const gaps: Files[] = [{}, { 'gap.yaml': helmRelease('a', 'blog', 'a') }, { 'gap.yaml': NOTES }, wrapper]
    assert.deepEqual(gaps.map(isReported), [true, true, false, false])
  })

import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import type { InlayHint } from 'vscode-languageserver'
import type { TraceStep } from '../../server/src/api/explanation.ts'
import type { Answers, FieldChoice, Sample, WorkloadsResult } from '../../server/src/lsp/protocol.ts'
import { manifest } from '../support/allow-manifests.ts'
import { packChart } from '../support/chart-archive.ts'
import { HELPERS, openChart, POLICY, RBAC, VALUES, WORKLOADS } from './chart.ts'

const REQUEST = 'shop-web -> shop-db 5432'

/** The port in envs/prod.yaml would be another reading, which denies REQUEST. */
const SAME_PORT = { 'envs/prod.yaml': 'db: {}\n' }

const rulesIn = (steps: readonly TraceStep[] = []): TraceStep[] =>
  steps.flatMap(step =>
    step.role === 'rule' && step.result === 'match' && step.path.includes('ingress') ? step : rulesIn(step.steps),
  )

for (const where of ['node', 'browser'] as const) {
  test(`${where}: an open template is enabled, and answers follow unsaved edits of the chart`, async () => {
    const { explain, edit, placeOf } = await openChart(SAME_PORT, where)
    const { allowed, targets, assumptions, trace } = await explain(POLICY, REQUEST)
    assert.deepEqual([allowed, targets], [true, ['shop']])
    assert.match(assumptions.join(), /^chart shop with values.yaml \+ networkPolicy.enabled=true/)
    assert.deepEqual(rulesIn(trace).map(placeOf), [`${POLICY}:13`])
    edit(HELPERS, 'app: web', 'app: other')
    assert.equal((await explain(POLICY, REQUEST)).allowed, false)
    edit(VALUES, 'extraIngress: []', 'extraIngress: [{}]')
    assert.deepEqual(rulesIn((await explain(POLICY, REQUEST)).trace).map(placeOf), [`${VALUES}:6`])
  })

  test(`${where}: Helm gets archives, files of any name and .helmignore, also after they change`, async () => {
    const chart = fileURLToPath(new URL('../editor/chart', import.meta.url))
    const { explain, save, current, client } = await openChart(
      {
        'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
        'app/values.yaml': 'shop: { networkPolicy: { enabled: true } }\n',
        'app/charts/shop-1.0.0.tgz': packChart(chart, 'shop'),
        'app/templates/extra.txt': '{{ .Files.Get "extra/policy" }}',
        'app/extra/policy': '',
        'app/.helmignore': '',
      },
      where,
    )
    const isAllowed = async () => (await explain('app/values.yaml', 'app-web -> app-db 80')).allowed
    assert.deepEqual((await current('app/values.yaml')).gaps, [])
    assert.equal(await isAllowed(), false)
    assert.ok(JSON.stringify(client.registered).includes('"**/*"'))
    const open = 'kind: NetworkPolicy\nmetadata: { name: all }\nspec: { podSelector: {}, ingress: [{}] }\n'
    await save('app/extra/policy', `apiVersion: networking.k8s.io/v1\n${open}`)
    assert.equal(await isAllowed(), true)
    await save('app/.helmignore', 'extra/\n')
    assert.equal(await isAllowed(), false)
  })
}

test('A new chart is read with all of its files', async () => {
  const { current, save, explain } = await openChart({
    ...SAME_PORT,
    'new/values.yaml': 'a: 1\n',
    'new/templates/role.txt': '{{ fail "no" }}',
  })
  assert.deepEqual((await current('new/values.yaml')).names, [])
  await save('new/Chart.yaml', 'apiVersion: v2\nname: new\nversion: 1.0.0\n')
  assert.match((await current('new/values.yaml')).gaps.join(), /templates\/role.txt:1/)
  assert.equal((await explain(POLICY, REQUEST)).allowed, true)
})

test('A dependency with file:// is found, and ignored files are still rendered', async () => {
  const { explain, current } = await openChart({
    '.whichrule.yaml': 'ignore: [app/templates]\n',
    'app/Chart.yaml': 'name: app\nversion: 1.0.0\ndependencies: [{ name: shop, repository: "file://../shop" }]\n',
    'app/templates/deny.yaml':
      'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny }\nspec: { podSelector: {} }\n',
  })
  assert.deepEqual((await current('app/Chart.yaml')).gaps, [])
  assert.equal((await explain('app/Chart.yaml', 'app-web -> app-db 80')).allowed, false)
})

test('A problem is at the line that prints it, and follows the other files of the chart', async () => {
  const { problems, edit } = await openChart()
  edit(VALUES, 'enabled: false', 'enabled: true')
  for (const file of [POLICY, VALUES, HELPERS]) assert.deepEqual(await problems(file), [])
  edit(VALUES, 'port: 5432', 'port: 543200')
  assert.deepEqual(await problems(POLICY), ['18 apiserver/invalid'])
  edit(VALUES, 'verbs: [get]', 'verbs: []')
  assert.deepEqual(await problems(VALUES), ['11 apiserver/required'])
  edit(RBAC, 'toYaml .Values.rbac.rules', 'toYaml list')
  assert.deepEqual(await problems(VALUES), [])
  edit(HELPERS, 'app: web', 'app: not valid')
  assert.deepEqual(await problems(HELPERS), ['6 apiserver/invalid'])
})

test('Hovers and hints are about the rendered objects', async () => {
  const { hover, edit, ask, client, uriOf } = await openChart()
  assert.match(await hover(POLICY, 'podSelector:\n    matchLabels'), /shop-db/)
  edit(VALUES, 'enabled: false\n  extraIngress: []', 'enabled: true\n  extraIngress:\n    - {}')
  const range = { start: { line: 0, character: 0 }, end: { line: 30, character: 0 } }
  const hints = await ask<InlayHint[]>('textDocument/inlayHint', VALUES, { range })
  assert.deepEqual(
    hints.map(({ position }) => position),
    [{ line: 6, character: 8 }],
  )
  client.asked.length = 0
  client.change(2, [{ text: '' }], uriOf(VALUES))
  assert.doesNotMatch(await hover(POLICY, 'podSelector:\n    matchLabels'), /shop-db/)
  assert.ok(client.asked.includes('workspace/inlayHint/refresh'))
})

test('A hover is about what the line prints', async () => {
  const { hover } = await openChart()
  assert.match(await hover(POLICY, 'podSelector:\n    matchLabels'), /shop-db/)
  assert.match(await hover(POLICY, '.Values.db.port'), /5432/)
  assert.match(await hover(VALUES, 'configmaps'), /configmaps/)
})

const DEFINITIONS: [file: string, at: string, places: string[]][] = [
  [RBAC, '{{ .Release.Name }}-reader', [`${RBAC}:9`]],
  [RBAC, '-app', [`${RBAC}:4`]],
  [WORKLOADS, '-app', [`${RBAC}:4`]],
  [POLICY, 'app: db', [`${WORKLOADS}:6`]],
  [HELPERS, 'app: web', []],
  [RBAC, 'toYaml', [`${VALUES}:8`]],
  [RBAC, 'rbac.rules', [`${VALUES}:7`]],
  [POLICY, 'port }}', [`${VALUES}:3`]],
]
for (const [file, at, places] of DEFINITIONS)
  test(`The definition of "${at}" in ${file} is at ${places.join() || 'no place'}`, async () =>
    assert.deepEqual(await (await openChart()).definition(file, at), places))

test('A value leads to the file that overrides it, also from a subchart', async () => {
  const sub = 'shop/charts/cache/templates/a.yaml'
  const { definition, select, uriOf } = await openChart({
    'shop/charts/cache/Chart.yaml': 'name: cache\nversion: 1.0.0\n',
    'shop/charts/cache/values.yaml': 'size: 1\nzone: a\n',
    [sub]: '# {{ .Values.size }} {{ .Values.zone }}\n',
    'large.yaml': 'cache:\n  size: 2\ndb:\n  port: 1\n',
  })
  await select(POLICY, { helm: uriOf('shop'), values: [uriOf('large.yaml')] })
  assert.deepEqual(await definition(POLICY, 'port }}'), ['large.yaml:4'])
  assert.deepEqual(await definition(POLICY, 'db.port'), ['large.yaml:3', `${VALUES}:2`])
  assert.deepEqual(await definition(sub, 'size'), ['large.yaml:2'])
  assert.deepEqual(await definition(sub, 'zone'), ['shop/charts/cache/values.yaml:2'])
})

test('A name that a template prints cannot be renamed', async () => {
  const { ask, positionOf } = await openChart()
  const params = { position: positionOf(RBAC, '-reader'), newName: 'other' }
  await assert.rejects(ask('textDocument/rename', RBAC, params), /A template prints this name/)
})

test('An expectation in a template is about its chart', async () => {
  const { problems, edit } = await openChart(SAME_PORT)
  edit(POLICY, 'spec:', `# expect: ${REQUEST} => allowed\n# expect: shop-web -> shop-db 80 => denied\nspec:`)
  // The default values disable the policy, so everything is allowed.
  assert.deepEqual(await problems(POLICY), ['7 expect/unmet'])
  edit(VALUES, 'enabled: false', 'enabled: true')
  assert.deepEqual(await problems(POLICY), [])
  edit(VALUES, '5432', '80')
  assert.deepEqual(await problems(POLICY), ['6 expect/unmet', '7 expect/unmet'])
})

test('A request can name a custom resource of the chart', async () => {
  const { explain, edit } = await openChart()
  edit(VALUES, '[""]\n      resources: [configmaps]', '[example.com]\n      resources: [carts]')
  assert.equal((await explain(POLICY, 'get carts -n default --as default/shop-app')).allowed, true)
})

test('Examples, samples and fields have the names of the target that is asked', async () => {
  const { ask, select, uriOf, positionOf } = await openChart({
    'other/Chart.yaml': 'name: other\nversion: 1.0.0\n',
    'other/templates/pod.yaml': 'apiVersion: v1\nkind: Pod\nmetadata: { name: other-web }\n',
  })
  await select(RBAC, { helm: uriOf('shop'), release: 'blog', namespace: 'news' })
  const listLabels = async (request: string, field: string) =>
    (await ask<FieldChoice[]>('whichrule/fieldChoices', RBAC, { request, field })).map(({ label }) => label)
  const ends = await listLabels('a -> b', 'from')
  assert.deepEqual(
    ends.filter(end => end.endsWith('-web')),
    ['news/blog-web'],
  )
  assert.equal((await listLabels('get pods', 'who'))[0], 'news/blog-app')
  const [example] = await ask<string[]>('whichrule/requestExamples', RBAC, { kind: 'rbac' })
  assert.match(example ?? '', /^get configmaps.* -n news --as system:serviceaccount:news:blog-app/)
  const position = positionOf(WORKLOADS, 'containers')
  assert.equal((await ask<Sample>('whichrule/sample', WORKLOADS, { position })).request, 'news/blog-web -> dns')
  const { workloads, here } = await ask<WorkloadsResult>('whichrule/workloads', WORKLOADS, { position })
  assert.deepEqual([here.workload, workloads.length], ['news/Deployment/blog-web', 2])
})

test('An answer offers the value that switches a policy on, and selecting it changes the verdict', async () => {
  const { ask, explain } = await openChart()
  const request = 'shop-web -> shop-db 80'
  const { followUps = [] } = await ask<Answers>('whichrule/explain', WORKLOADS, { request })
  const [followUp] = followUps
  assert.ok(followUp && 'target' in followUp)
  assert.equal(followUp.title, 'Ask with networkPolicy.enabled=true')
  assert.equal((await explain(WORKLOADS, request)).allowed, true)
  await ask('whichrule/selectTarget', WORKLOADS, { selection: followUp.target })
  assert.equal((await explain(WORKLOADS, request)).allowed, false)
})

test('The sample request of a role names its account with the prefix that kustomize gives it', async () => {
  const rbac = 'rbac.authorization.k8s.io/v1'
  const subject = '{ kind: ServiceAccount, name: manager }'
  const { ask } = await openChart({
    'operator/kustomization.yaml': 'namespace: ops\nnamePrefix: oven-\nresources: [role.yaml, access.yaml]\n',
    'operator/role.yaml': manifest(
      rbac,
      'ClusterRole',
      'manager',
      'rules: [{ apiGroups: [""], resources: [pods], verbs: [get] }]',
    ),
    'operator/access.yaml':
      manifest('v1', 'ServiceAccount', 'manager', '') +
      manifest(
        rbac,
        'ClusterRoleBinding',
        'manager',
        `roleRef: { kind: ClusterRole, name: manager }\nsubjects: [${subject}]`,
      ),
  })
  const sample = await ask<Sample>('whichrule/sample', 'operator/role.yaml', { position: { line: 0, character: 0 } })
  assert.match(sample.request ?? '', /ops.oven-manager/)
})

test('a line at which Helm fails is a warning in any template, and follows unsaved edits of the values', async () => {
  const template = 'shop/templates/settings.yaml'
  const { edit, problems } = await openChart({
    [template]: manifest('v1', 'ConfigMap', 'settings', 'data:\n  color: {{ .Values.theme.color }}'),
  })
  assert.match(JSON.stringify(await problems(template)), /helm\/render-fails/)
  edit(VALUES, 'networkPolicy:', 'theme: { color: red }\nnetworkPolicy:')
  assert.deepEqual(await problems(template), [])
  edit(HELPERS, 'define', 'defnie')
  assert.match(JSON.stringify(await problems(HELPERS)), /helm\/render-fails/)
})

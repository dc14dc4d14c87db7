import assert from 'node:assert/strict'
import { test } from 'vitest'
import { filterChoices } from '../../client/src/explain/filter-choices.ts'
import type { AllowResult, Answers, FieldChoice, TargetOffer } from '../../server/src/lsp/protocol.ts'
import { workload } from '../support/allow-manifests.ts'
import { startClient, URI } from '../support/lsp/client.ts'
import { chart, ingressPolicy } from '../support/small-projects.ts'
import { openChart, POLICY, RBAC, VALUES } from './chart.ts'

const BASE = 'base/pods.yaml'
const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, namespace: a }\n`
const DENY =
  'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: deny, namespace: a }\nspec: { podSelector: {} }\n'

const OVERLAYS = {
  [BASE]: [pod('web'), pod('db'), DENY.replace('{}', '{}, ingress: []')].join('---\n'),
  'base/kustomization.yaml': 'resources: [pods.yaml]\n',
  'dev/kustomization.yaml': 'resources: [../base, all.yaml]\n',
  'dev/all.yaml': DENY.replace('deny', 'all').replace('{}', '{}, ingress: [{}]'),
  'prod/kustomization.yaml': 'resources: [../base]\n',
}

const REQUEST = 'a/web -> a/db 80'

test('The open file puts its targets first, until the user selects another', async () => {
  const { current, explain, select, ask } = await openChart(OVERLAYS)
  const offers = await ask<TargetOffer[]>('whichrule/targets', BASE)
  assert.deepEqual(
    offers.map(({ source, title }) => `${source} ${title}`),
    ['kustomization dev', 'kustomization prod', 'chart shop'],
  )
  const about = async (file: string) => {
    const { table, word } = await explain(file, REQUEST)
    return [(await current(file)).names, table?.map(row => row.word) ?? word]
  }
  assert.deepEqual(await about(BASE), [
    ['dev', 'prod'],
    ['Allowed', 'Denied'],
  ])
  assert.deepEqual(await about('prod/kustomization.yaml'), [['prod'], ['Denied', 'Allowed']])
  await select(BASE, offers[1]?.selection ?? null)
  assert.deepEqual(await about('dev/all.yaml'), [['prod'], 'Denied'])
  assert.equal((await current(BASE)).isSelected, true)
  await select(BASE, null)
  assert.deepEqual(await about('dev/all.yaml'), [['dev'], ['Allowed', 'Denied']])
})

test('"row" selects the installation that is explained, and an unknown name selects the first', async () => {
  const { ask } = await openChart(OVERLAYS)
  const explainRow = async (row: string) => {
    const { answers } = await ask<Answers>('whichrule/explain', 'dev/all.yaml', { request: REQUEST, row })
    const { shown, reason } = answers[0]?.explanations[0] ?? {}
    return [shown, reason?.match(/a\/(all|deny)/)?.[0]]
  }
  assert.deepEqual(await explainRow('prod'), [{ name: 'prod', hasOpenFile: false }, 'a/deny'])
  assert.deepEqual(await explainRow('gone'), [{ name: 'dev', hasOpenFile: true }, 'a/all'])
})

const grant = (verb: string, resource: string) => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: ops, namespace: a }
rules: [{ apiGroups: [""], resources: [${resource}], verbs: [${verb}] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: ops, namespace: a }
roleRef: { kind: Role, name: ops }
subjects: [{ kind: User, name: ada }]
`

test('The deciding request of a command is the one that fails in the shown installation', async () => {
  const { ask } = await openChart({
    'dev/rbac.yaml': grant('get', 'pods'),
    'prod/rbac.yaml': grant('get', 'pods/log'),
  })
  const findDeciding = async (row: string) => {
    const params = { request: 'kubectl logs web -n a --as ada', row }
    const { answers, deciding } = await ask<Answers>('whichrule/explain', 'dev/rbac.yaml', params)
    return answers[deciding]?.title
  }
  assert.match((await findDeciding('dev/rbac.yaml')) ?? '', /^get pods\/log web/)
  assert.match((await findDeciding('prod/rbac.yaml')) ?? '', /^get pods web/)
})

test('If the selected target is gone, the open file selects again', async () => {
  const { current, select, uriOf } = await openChart()
  for (const selection of [{ name: 'gone' }, { helm: uriOf('gone') }, { kustomize: uriOf('gone') }]) {
    await select(RBAC, selection)
    const { names, isSelected } = await current(RBAC)
    assert.deepEqual([names, isSelected], [['shop'], false])
  }
})

test('Values files are offered from the chart and around it, and any other can be selected', async () => {
  const { ask, uriOf, select, explain, edit, problems, hover, current } = await openChart({
    '.hidden/port': 'db: { port: 1 }\n',
  })
  const helm = uriOf('shop')
  const values = await ask<string[]>('whichrule/valuesFiles', POLICY, { helm })
  assert.deepEqual(values, ['envs/prod.yaml', 'shop/ci/policy-values.yaml'].map(uriOf))
  await select(POLICY, { helm, values, release: 'blog', namespace: 'news' })
  const isAllowed = async (port: number) => (await explain(VALUES, `news/blog-web -> news/blog-db ${port}`)).allowed
  assert.deepEqual([await isAllowed(5432), await isAllowed(6432)], [false, true])
  assert.match(await hover(POLICY, 'podSelector:\n    matchLabels'), /blog-db/)
  assert.match(
    (await current(POLICY)).assumptions.join(),
    /\+ ..\/envs\/prod.yaml \+ ci\/policy-values.yaml, release blog/,
  )
  edit('envs/prod.yaml', '6432', '643200')
  assert.deepEqual(await problems(POLICY), ['18 apiserver/invalid'])
  await select(POLICY, { helm, values: [...values, uriOf('.hidden/port')] })
  assert.deepEqual([await isAllowed(1), await isAllowed(5432)], [true, false])
})

for (const where of ['node', 'browser'] as const)
  test(`${where}: a saved selection is a target of the configuration`, async () => {
    const { ask, uriOf, save, current, select, explain } = await openChart(OVERLAYS, where)
    const selection = { name: 'live', helm: uriOf('shop'), values: [uriOf('envs/prod.yaml')], release: 'blog' }
    assert.equal((await current(POLICY)).configuration, uriOf('.whichrule.yaml'))
    const { text } = await ask<{ text: string }>('whichrule/saveTarget', POLICY, { selection, text: '# Ours' })
    assert.equal(text, '# Ours\ntargets:\n  live:\n    helm: shop\n    values: [envs/prod.yaml]\n    release: blog\n')
    await save('.whichrule.yaml', text)
    assert.deepEqual((await current(POLICY)).names, ['live'])
    assert.equal((await explain(POLICY, 'blog-web -> blog-db 5432')).allowed, false)
    const offers = await ask<TargetOffer[]>('whichrule/targets', POLICY)
    assert.deepEqual(
      offers.map(({ title, description }) => description ?? title),
      ['shop + envs/prod.yaml', 'dev', 'prod', 'shop'],
    )
    await select(POLICY, offers[1]?.selection ?? null)
    assert.equal((await explain(POLICY, REQUEST)).allowed, true)
  })

const SAVED: [before: string, after: string | undefined][] = [
  ['presets: [security]\n', 'presets: [security]\ntargets:\n  a:\n    kustomize: dev\n'],
  ['targets:\n  b:\n    helm: x\n', 'targets:\n  b:\n    helm: x\n  a:\n    kustomize: dev\n'],
  ['targets:\n  a:\n    helm: x\n', 'targets:\n  a:\n    kustomize: dev\n'],
  ['presets: [\n', undefined],
]
for (const [text, after] of SAVED)
  test(`Saving a selection in ${JSON.stringify(text)}`, async () => {
    const { ask, uriOf } = await openChart()
    const selection = { name: 'a', kustomize: uriOf('dev') }
    assert.equal((await ask<{ text: string } | null>('whichrule/saveTarget', RBAC, { selection, text }))?.text, after)
  })

test('Charts are rendered for the configured version of Kubernetes', async () => {
  const file = 'shop/templates/version.yaml'
  const { current } = await openChart({
    '.whichrule.yaml': 'kubernetesVersion: "1.31"\n',
    [file]: '{{ if eq .Capabilities.KubeVersion.Minor "31" }}{{ fail "minor 31" }}{{ end }}',
  })
  assert.match((await current(file)).gaps.join(), /\b31\b/)
})

test('A cluster answers in place of the files, and one that cannot be read changes nothing', async () => {
  const text = [pod('web'), pod('db'), DENY].join('---\n')
  const read = async (context: string) =>
    context === 'eu' ? { text, unread: [] } : Promise.reject(new Error('no route'))
  const { connection, open } = await startClient({ host: { clusters: { contexts: async () => ['eu'], read } } })
  open(pod('web'))
  const ask = <R>(method: string, params = {}) =>
    connection.sendRequest<R>(`whichrule/${method}`, { textDocument: { uri: URI }, ...params })
  assert.deepEqual(await ask('targets'), [])
  const [offer] = await ask<TargetOffer[]>('targets', { clusters: true })
  assert.deepEqual(await ask('selectTarget', { selection: offer?.selection }), { unread: [] })
  assert.deepEqual(await ask('selectTarget', { selection: { context: 'us' } }), { problem: 'no route' })
  assert.match(
    JSON.stringify(await ask('explain', { request: REQUEST })),
    /"Denied: .*ingress.*whichrule:\/cluster%20eu/,
  )
  assert.deepEqual(await ask('renderedText'), { text })
})

test('A template that an entry point installs is about that cluster, with its release and values', async () => {
  const release = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: blog, namespace: argocd }
spec:
  destination: { server: https://kubernetes.default.svc, namespace: news }
  source:
    repoURL: https://example.com/ours.git
    path: shop
    helm: { valueFiles: [ci/policy-values.yaml, ../envs/prod.yaml], valuesObject: { rbac: { rules: [] } } }
`
  const { current, explain, edit, hover, ask, select, definition } = await openChart({
    'clusters/eu/blog.yaml': release,
  })
  const [offer] = await ask<TargetOffer[]>('whichrule/targets', POLICY)
  assert.deepEqual([offer?.source, (await current(POLICY)).names], ['entry point', [offer?.title]])
  assert.match(await hover(POLICY, 'podSelector:\n    matchLabels'), /blog-db/)
  assert.deepEqual(await definition(POLICY, 'port }}'), ['envs/prod.yaml:2'])
  assert.deepEqual(await definition(RBAC, 'toYaml'), ['clusters/eu/blog.yaml:9'])
  await select(POLICY, offer?.selection ?? null)
  assert.equal((await current(POLICY)).isSelected, true)
  assert.equal((await explain(POLICY, 'news/blog-web -> news/blog-db 6432')).allowed, true)
  edit('envs/prod.yaml', '6432', '80')
  assert.equal((await explain(POLICY, 'news/blog-web -> news/blog-db 6432')).allowed, false)
})

const STORE = {
  ...chart('store', workload('web') + workload('db') + ingressPolicy('cache', 'cache')),
  ...chart('rules', ingressPolicy('mall/db', 'db')),
}
const STORE_TEMPLATE = 'store/templates/all.yaml'

test('Typing the namespaces into the form applies the policy that another reading names', async () => {
  const { ask, explain } = await openChart(STORE)
  const choose = async (request: string, field: string, typed: string) => {
    const params = { request, field }
    const listed = filterChoices(await ask<FieldChoice[]>('whichrule/fieldChoices', STORE_TEMPLATE, params), typed)
    const asTyped = await ask<FieldChoice[]>('whichrule/fieldChoices', STORE_TEMPLATE, { ...params, value: typed })
    return [...listed, ...asTyped][0]?.request ?? ''
  }
  const bare = 'web -> db 8080'
  const { table: readings, sentences } = await explain(STORE_TEMPLATE, bare)
  assert.deepEqual(
    readings?.map(({ word }) => word),
    ['Denied', 'Allowed'],
  )
  assert.match(sentences.at(-1)?.remedy?.text ?? '', /write both ends with their namespaces/)
  const complete = await choose(await choose(bare, 'from', 'mall/web'), 'to', 'mall/db')
  const { table } = await explain(STORE_TEMPLATE, complete)
  assert.deepEqual(table?.[0], { verdict: 'denied', word: 'Denied', targets: ['store with rules'] })
})

test('A values file that is no manifest gets a row in the editor too', async () => {
  const closed = `{{- if .Values.closed }}\n${ingressPolicy('db', 'db')}{{- end }}\n`
  const { explain } = await openChart({
    ...chart('store', workload('web') + workload('db') + closed),
    'store/values.yaml': 'closed: false',
    'envs/prod.yaml': 'closed: true',
  })
  const { table } = await explain('store/values.yaml', 'shop/web -> shop/db 8080')
  assert.deepEqual(table?.[0], { verdict: 'denied', word: 'Denied', targets: ['store with envs/prod.yaml'] })
})

test('The answer for a selected chart names the other charts with network policies', async () => {
  const { ask, explain, select } = await openChart(STORE)
  const offers = await ask<TargetOffer[]>('whichrule/targets', STORE_TEMPLATE)
  await select(STORE_TEMPLATE, offers.find(({ title }) => title === 'store')?.selection ?? null)
  const { word, notes } = await explain(STORE_TEMPLATE, 'mall/web -> mall/db 8080')
  assert.deepEqual([word, notes], ['Allowed', ['Other charts with network policies were not evaluated: rules, shop']])
})

test('Allow This says where a request is already allowed, and edits the denying row once it is clicked', async () => {
  const { ask } = await openChart({ ...OVERLAYS, [BASE]: DENY + workload('a/web') + workload('a/db') })
  const allow = (row?: string) => ask<AllowResult>('whichrule/allow', 'dev/all.yaml', { request: REQUEST, row })
  assert.deepEqual(await allow(), {
    edits: [],
    reason:
      'Already allowed in dev. Denied in prod. To get an edit for prod, click its row in Explain Match, and then Allow This.',
  })
  assert.match((await allow('prod')).edits[0]?.title ?? '', /^Allow TCP 80 from a\/web to a\/db/)
})

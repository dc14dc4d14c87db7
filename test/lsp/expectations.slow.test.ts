import assert from 'node:assert/strict'
import { rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { test, vi } from 'vitest'
import type { CodeAction, CompletionList, Diagnostic } from 'vscode-languageserver'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'
import {
  type Answers,
  CheckExpectationsRequest,
  CheckWorkspaceRequest,
  type ExpectationResult,
  ExpectationsNotification,
  type ProposeResult,
} from '../../server/src/lsp/protocol.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { PLAIN, startClient, type TestClient, VSCODE } from '../support/lsp/client.ts'
import { openChart, POLICY } from './chart.ts'

const CONFIG = '.whichrule.yaml'
const ROLE = 'people/role.yaml'
const AUDIT = 'audit.yaml'

const FILES = {
  [CONFIG]: `expect:
  - get pods -n lab --as ada => allowed
  - "get secrets db -n lab --as ada => Metadata"
`,
  [ROLE]: `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: lab}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: lab}
roleRef: {kind: Role, name: reader}
subjects: [{kind: User, name: ada}]
`,
  [AUDIT]: 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Metadata\n',
}

async function open(configuration = FILES[CONFIG], where?: 'browser') {
  const project = await openChart({ ...FILES, [CONFIG]: configuration }, where)
  const { client, uriOf, ask, current } = project
  async function firstDiagnostic(): Promise<Diagnostic> {
    await current(CONFIG)
    const report = await client.pull(undefined, uriOf(CONFIG))
    return (report.kind === 'full' && report.items[0]) || assert.fail('no diagnostic')
  }
  async function showWhyArguments(): Promise<unknown> {
    const diagnostic = await firstDiagnostic()
    const params = { range: diagnostic.range, context: { diagnostics: [diagnostic] } }
    const actions = await ask<CodeAction[]>('textDocument/codeAction', CONFIG, params)
    return actions.find(({ title }) => title === 'Show why')?.command?.arguments
  }
  async function propose(path: string, request: string) {
    const { answers, deciding } = await ask<Answers>('whichrule/explain', path, { request })
    const shown = answers[deciding]?.explanations[0]
    return ask<ProposeResult>('whichrule/proposeExpectation', path, { request, shown })
  }
  const results = async () => summarize(await runTests(client))
  return { ...project, firstDiagnostic, showWhyArguments, propose, results }
}

const runTests = ({ connection }: TestClient) => connection.sendRequest(CheckExpectationsRequest, {})

/** The line and the state of each expectation. */
const summarize = (results: readonly ExpectationResult[]): string[] =>
  results.map(({ range, failure, skipReason }) => `${range.start.line + 1} ${failure?.code ?? skipReason ?? 'met'}`)

/** The rules of the last diagnostics that were sent for a file. */
const listPushed = ({ published }: TestClient, path: string) =>
  published.findLast(({ uri }) => uri.endsWith(`/${path}`))?.diagnostics.map(({ code }) => code) ?? []

const eventually = (assertion: () => void): Promise<void> => vi.waitFor(assertion, { timeout: 60_000 })

test('An unsaved edit in another file breaks an expectation on its line, which links to the rule', async () => {
  const { problems, edit, firstDiagnostic, showWhyArguments, placeOf, uriOf } = await open()
  assert.deepEqual(await problems(CONFIG), [])
  edit(ROLE, '[get]', '[list]')
  assert.deepEqual(await problems(CONFIG), ['2 expect/unmet'])
  const links = (await firstDiagnostic()).relatedInformation?.map(({ location }) => placeOf(location))
  assert.deepEqual(links, [`${ROLE}:4`])
  assert.deepEqual(await showWhyArguments(), [uriOf(CONFIG), 'get pods -n lab --as ada', 0])
})

test('"Show why" asks about an audit level in the file of the policy', async () => {
  const { edit, showWhyArguments, uriOf } = await open()
  edit(AUDIT, 'Metadata', 'None')
  assert.deepEqual(await showWhyArguments(), [uriOf(AUDIT), 'get secrets db -n lab --as ada', null])
})

test('"Show why" names the target of an expectation', async () => {
  const request = 'shop-web -> shop-db 1'
  const { showWhyArguments, uriOf } = await open(
    `targets:\n  store:\n    helm: shop\n    expect:\n      - ${request} => depends\n`,
  )
  assert.deepEqual(await showWhyArguments(), [uriOf(CONFIG), request, 0, 'store'])
})

test.each([
  ['expect: all good\n', '1 config/invalid-value'],
  ['expect:\n  - get pods: allowed\n', '2 config/invalid-value'],
  ['expect:\n  - get pods -n lab --as ada\n', '2 expect/invalid'],
  ['expect:\n  - get pods -n lab --as ada => alowed\n', '2 expect/invalid'],
  ['expect:\n  - fetch pods => allowed\n', '2 expect/invalid'],
  ['ignore:\n  - old\n  - get pods -n lab --as ada => denied\n', '3 expect/invalid'],
  ['presets:\n  - get pods -n lab --as ada => denied\n', '2 expect/invalid'],
  ['# expect: get pods -n lab --as ada => denied\n', '1 expect/invalid'],
  ['expect: []\n---\nexpect: []\n', '3 config/invalid-value'],
  ['expect:\n  - >-\n    get pods -n lab\n    --as ada => denied\n', '4 expect/unmet'],
])('%j has the problem %s', async (configuration, problem) => {
  assert.deepEqual(await (await open(configuration)).problems(CONFIG), [problem])
})

test.each([
  ['exp', 'expect'],
  ['targets:\n  store:\n    helm: shop\n    e', 'expect'],
  ['expect:\n  - ', 'get pods -n lab --as ada'],
  ['expect:\n- web -> db 80 => ', 'denied'],
  ['targets:\n  store:\n    expect:\n      - get pods => M', 'Metadata'],
])('After %j, "%s" is offered', async (typed, label) => {
  const { ask, edit, problems } = await open('')
  edit(CONFIG, '', typed)
  await problems(CONFIG)
  const lines = typed.split('\n')
  const position = { line: lines.length - 1, character: lines.at(-1)?.length }
  const { items } = await ask<CompletionList>('textDocument/completion', CONFIG, { position })
  assert.ok(
    items.some(item => item.label === label),
    items.map(item => item.label).join(),
  )
})

test.each([undefined, 'browser'] as const)('Results and problems follow edits of other files (%s)', async where => {
  const { client, edit, placeOf, results } = await open(FILES[CONFIG], where)
  assert.deepEqual(await results(), ['2 met', '3 met'])
  const sent: ExpectationResult[][] = []
  client.connection.onNotification(ExpectationsNotification, ({ expectations }) => void sent.push(expectations))
  edit(ROLE, 'kind: Role', '# Without an effect.\nkind: Role')
  await results()
  assert.equal(sent.length, 0)

  edit(ROLE, '[get]', '[list]')
  await eventually(() => assert.deepEqual(sent.map(summarize), [['2 expect/unmet', '3 met']]))
  const links = sent[0]?.[0]?.failure?.relatedInformation?.map(({ location }) => placeOf(location))
  assert.deepEqual(links, [`${ROLE}:5`])
  assert.deepEqual(listPushed(client, CONFIG), ['expect/unmet'])

  edit(ROLE, '[list]', '[get]')
  await eventually(() => assert.deepEqual(listPushed(client, CONFIG), []))
  edit(CONFIG, FILES[CONFIG], '')
  await eventually(() => assert.deepEqual(sent.at(-1), []))
})

test('Comments in a closed file are tests until it is deleted, and its other problems are not sent', async () => {
  const { client, save, uriOf, results } = await open('')
  assert.deepEqual(await results(), [])
  const comments = '# expect: get pods => None\n# expect: get pods => Metadata\n'
  await save(AUDIT, `kind: Other\n---\n${comments}${FILES[AUDIT]}  - level: None\n`)
  await eventually(() => assert.deepEqual(listPushed(client, AUDIT), ['expect/unmet']))
  assert.deepEqual(await results(), ['3 expect/unmet', '4 met'])
  rmSync(fileURLToPath(uriOf(AUDIT)))
  await client.connection.sendNotification('workspace/didChangeWatchedFiles', {
    changes: [{ uri: uriOf(AUDIT), type: 3 }],
  })
  await eventually(() => assert.deepEqual(listPushed(client, AUDIT), []))
  assert.deepEqual(await results(), [])
})

test('An expectation that is not evaluated is skipped', async () => {
  const { edit, results } = await open('targets:\n  live:\n    context: prod\n    expect: [get pods => None]\n')
  assert.deepEqual(await results(), ['4 target live was not read'])
  edit(CONFIG, 'None]', 'None]\nignore: [')
  assert.deepEqual(await results(), ['4 the document has a syntax error'])
})

test.each([
  ['pulls', VSCODE, []],
  ['does not pull', PLAIN, ['expect/unmet']],
])('Another client that %s diagnostics gets a broken expectation once', async (_, capabilities, whileOpen) => {
  const text = FILES[CONFIG].replace('allowed', 'denied')
  const folder = pathToFileURL(folderWith({ ...FILES, [CONFIG]: text })).href
  const uri = `${folder}/${CONFIG}`
  const client = await startClient({ capabilities, host: createNodeEnvironment(undefined), workspaceFolders: [folder] })
  await eventually(() => assert.deepEqual(listPushed(client, CONFIG), ['expect/unmet']))
  client.open(text, uri)
  if (capabilities === PLAIN) await client.pushed(1, uri)
  await runTests(client)
  assert.deepEqual(listPushed(client, CONFIG), whileOpen)
  await client.connection.sendNotification('textDocument/didClose', { textDocument: { uri } })
  await runTests(client)
  assert.deepEqual(listPushed(client, CONFIG), ['expect/unmet'])
  assert.equal((await client.connection.sendRequest(CheckWorkspaceRequest, {})).errors, 1)
})

test('An answer is proposed as a test, under the selected target if the configuration names it', async () => {
  const { propose, select, uriOf } = await open(
    'targets:\n  store:\n    helm: shop\n    release: shop\n    namespace: shop\n',
  )
  const request = 'get secrets db -n lab --as ada'
  const proposal = { configuration: uriOf(CONFIG), expectation: `${request} => Metadata` }
  assert.deepEqual(await propose(AUDIT, request), proposal)
  await select(POLICY, { name: 'store' })
  assert.match(JSON.stringify(await propose(POLICY, 'get configmaps -n shop --as shop/shop-app')), /"target":"store"/)
})

test('A test that is commented out is no problem', async () => {
  assert.deepEqual(await (await open('expect:\n  # - get pods -n lab --as ada => denied\n')).problems(CONFIG), [])
})

test('The title of a test is short, and starts with the answer', async () => {
  const lines = [
    'ai/(app.kubernetes.io/name=metamcp) -> ai/(app.kubernetes.io/name=grafana) 8000 => allowed',
    '(team=web)/* -> shop/db => denied',
    'list secrets -n shop --as shop/web => denied',
  ]
  const { client } = await open(`expect:\n${lines.map(line => `  - ${line}\n`).join('')}`)
  assert.deepEqual(
    (await runTests(client)).map(({ title }) => title),
    ['allowed: metamcp → grafana 8000', 'denied: web/* → db', 'denied: web list secrets'],
  )
})

// An ordinary user cannot create links on Windows.
test.skipIf(process.platform === 'win32').each([
  ['an existing file', 'outside.yaml'],
  ['a missing file', 'missing.yaml'],
])('No test is proposed if the configuration is a link to %s outside the repository', async (_, name) => {
  const { propose, uriOf } = await open()
  const request = 'get pods -n lab --as ada'
  assert.ok('expectation' in ((await propose(ROLE, request)) ?? {}))
  const path = fileURLToPath(uriOf(CONFIG))
  rmSync(path)
  symlinkSync(join(folderWith({ 'outside.yaml': 'key: value\n' }), name), path)
  assert.match(JSON.stringify(await propose(ROLE, request)), /^{"reason":.*outside of the repository/)
})

test('No test is proposed for a typo, or in a file outside the folders', async () => {
  const { client, propose } = await open()
  assert.match(
    JSON.stringify(await propose(ROLE, 'get pods -n lab --as lab/nobody')),
    /^{"reason":"The test would fail.*lab\/nobody/,
  )
  const textDocument = { uri: 'whichrule-walkthrough:/audit.yaml' }
  client.open(FILES[AUDIT], textDocument.uri)
  const params = { textDocument, request: 'get pods --as ada' }
  const { answers } = await client.connection.sendRequest<Answers>('whichrule/explain', params)
  const shown = answers[0]?.explanations[0]
  assert.deepEqual(await client.connection.sendRequest('whichrule/proposeExpectation', { ...params, shown }), {
    reason: 'A test can only rely on files in a workspace folder.',
  })
})

test('A comment with an arrow is reported once the configuration has an expectation', async () => {
  const files = { [ROLE]: `# get pods -n lab --as ada => allowed\n${FILES[ROLE]}` }
  assert.deepEqual(await (await openChart(files)).problems(ROLE), [])
  assert.deepEqual(await (await openChart({ ...FILES, ...files })).problems(ROLE), ['1 expect/invalid'])
})

test('An entry of assumeEmpty has the path of a kustomization from the configuration', async () => {
  const editor = await openChart({
    [`deploy/${CONFIG}`]: 'assumeEmpty: [generators of people]\nexpect:\n  - list secrets -n lab --as ada => denied\n',
    [`deploy/${ROLE}`]: FILES[ROLE],
    'deploy/people/kustomization.yaml': 'resources: [role.yaml]\ngenerators: [ksops.yaml]\n',
  })
  assert.deepEqual(await editor.problems(`deploy/${CONFIG}`), [])
})

test('An expectation follows the files of another configuration that change its verdict', async () => {
  const policy = (namespace: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: ${namespace}}
spec: {podSelector: {}, policyTypes: [Ingress]}
`
  const pod = (name: string) => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: lab}
spec: {containers: [{name: main, image: "example.com/app:1"}]}
`
  const editor = await openChart({
    '.git/HEAD': '',
    [`apps/${CONFIG}`]: 'expect:\n  - lab/web -> lab/db 80 => allowed\n',
    'apps/pods.yaml': [pod('web'), pod('db')].join('---\n'),
    [`platform/${CONFIG}`]: 'presets: [security]\n',
    'platform/policy.yaml': policy('mail'),
  })
  assert.deepEqual(await editor.problems(`apps/${CONFIG}`), [])
  await editor.save('platform/policy.yaml', policy('lab'))
  assert.deepEqual(await editor.problems(`apps/${CONFIG}`), ['2 expect/unmet'])
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import {
  CancellationTokenSource,
  CompletionRequest,
  type DocumentSymbol,
  LSPErrorCodes,
  ResponseError,
} from 'vscode-languageserver'
import type { Permissions } from '../../server/src/api/permissions.ts'
import { flatMapTask } from '../../server/src/base/task.ts'
import type { Converter } from '../../server/src/lsp/connection/convert.ts'
import { cachePerDocument } from '../../server/src/lsp/diagnostics/per-document.ts'
import type { ExplainResult, Limited, ReachOverview, ReachPicture } from '../../server/src/lsp/protocol.ts'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'
import { isThorough } from '../support/amount.ts'
import { cursor, startClient, type TestClient, URI } from '../support/lsp/client.ts'

const numbers = (count: number): number[] => Array.from({ length: count }, (_, i) => i)

/** Allows only one other pod. */
const policy = (i: number): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: policy-${i}, namespace: shop }
spec:
  podSelector: { matchLabels: { app: a${i} } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: a${i + 1} } } }] }]
`
const pod = (i: number, labels = `app: a${i}`): string => `apiVersion: v1
kind: Pod
metadata: { name: pod-${i}, namespace: shop, labels: { ${labels} } }
`
const SMALL = {
  uri: 'file:///small.yaml',
  text: 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: None }]\n',
}

const failsWith = (code: number) => (error: unknown) => error instanceof ResponseError && error.code === code

const hover = ({ connection }: TestClient) =>
  connection.sendRequest('textDocument/hover', {
    textDocument: { uri: SMALL.uri },
    position: { line: 2, character: 2 },
  })

async function opened(text: string): Promise<TestClient> {
  const client = await startClient()
  client.open(SMALL.text, SMALL.uri)
  client.open(text)
  return client
}

const FILE = { textDocument: { uri: URI } }
const EVERYWHERE = { start: { line: 0, character: 0 }, end: { line: 1_000_000, character: 0 } }
const actions = (kind: string) => ({ ...FILE, range: EVERYWHERE, context: { diagnostics: [], only: [kind] } })
const fixAll = async ({ connection }: TestClient) => {
  const [offer] = await connection.sendRequest<object[]>('textDocument/codeAction', actions('source.fixAll'))
  return offer
}

async function letsHoverThrough(client: TestClient, method: string, params: unknown): Promise<void> {
  const source = new CancellationTokenSource()
  let isAnswered = false
  const answer = client.connection.sendRequest(method, params, source.token).finally(() => {
    isAnswered = true
  })
  const stopped = assert.rejects(answer, failsWith(LSPErrorCodes.RequestCancelled))
  assert.ok(await hover(client))
  assert.equal(isAnswered, false)
  source.cancel()
  await stopped
}

const asItem = (text: string): string => `- ${text.trimEnd().replaceAll('\n', '\n  ')}\n`

for (const [what, text] of Object.entries({
  'a long List': `apiVersion: v1\nkind: List\nitems:\n${numbers(2000)
    .map(i => asItem(policy(i)))
    .join('')}`,
  'thousands of expectations': `${numbers(3000)
    .map(i => `# expect: shop/web-${i} -> shop/db 80 => depends\n`)
    .join('')}${policy(0)}`,
}))
  test(`Checking ${what} lets a hover through, and stops when it is canceled`, async () => {
    await letsHoverThrough(await opened(text), 'textDocument/diagnostic', FILE)
  })

const LONG_REQUESTS = [
  ['textDocument/documentSymbol', () => FILE],
  ['textDocument/foldingRange', () => FILE, numbers(8000).map(policy)],
  ['textDocument/codeAction', () => actions('quickfix')],
  ['codeAction/resolve', fixAll],
  ['whichrule/reach', () => FILE],
  [
    'textDocument/inlayHint',
    () => ({ ...FILE, range: EVERYWHERE }),
    [
      numbers(900)
        .map(i => `# explain: shop/web-${i} -> shop/db 80\n`)
        .join('') + policy(0),
      ...numbers(1000).map(policy),
    ],
  ],
  ['whichrule/explain', () => ({ ...FILE, request: 'shop/pod-1 -> shop/pod-2 TCP 80' }), numbers(8000).map(policy)],
] as const

/** They need the related files, and are about no position. */
const START_AGAIN = ['whichrule/reach', 'textDocument/inlayHint', 'whichrule/explain']

for (const [method, paramsFor, policies = numbers(2000).map(policy)] of LONG_REQUESTS) {
  const text = `${policies.join('---\n')}---\n${numbers(200)
    .map(i => pod(i))
    .join('---\n')}`

  test(`${method} lets a hover through, and stops when it is canceled`, async () => {
    const client = await opened(text)
    await letsHoverThrough(client, method, await paramsFor(client))
  })

  if (START_AGAIN.includes(method)) {
    test(`${method} starts again when the file changes, and answers for the new text`, async () => {
      const client = await opened(text)
      const params = await paramsFor(client)
      const answer = client.connection.sendRequest(method, params)
      await hover(client)
      client.change(2, [{ text: SMALL.text }])
      assert.deepEqual(await answer, await client.connection.sendRequest(method, params))
    })
    continue
  }

  test(`${method} stops when the file changes`, async () => {
    const client = await opened(text)
    const params = await paramsFor(client)
    const stopped = assert.rejects(
      client.connection.sendRequest(method, params),
      failsWith(LSPErrorCodes.ContentModified),
    )
    await hover(client)
    client.change(2, [{ text: SMALL.text }])
    await stopped
  })
}

const reach = <R = ReachOverview>({ connection }: TestClient, scope = {}) =>
  connection.sendRequest<R>('whichrule/reach', { textDocument: { uri: URI }, ...scope })

test.runIf(isThorough)(
  'The connections of over a thousand different workloads are shown in part, and the answer explains how to see the rest',
  async () => {
    const client = await opened(
      numbers(1_500)
        .map(i => `${pod(i)}---\n${policy(i)}`)
        .join('---\n'),
    )
    const answer = await reach(client)
    assert.ok(JSON.stringify(answer).length < 2_000_000)
    assert.match(answer.denied, /^This list leaves out \d+ rows/)
    assert.match(answer.notes.join('\n'), /which policies deny.*\n\d+ workloads are not shown.*\nChoose a namespace or/)
    const { lists, notes } = await reach<ReachPicture>(client, { workload: 'shop/pod-399' })
    assert.deepEqual([lists.length, notes], [1, []])
  },
)

test('Workloads that all policies treat alike are listed together, however many there are', async () => {
  const pods = numbers(600).map(i => pod(i, `app: a${i}, tier: ${i < 300 ? 'front' : 'back'}`))
  const isolated = policy(0).replace('app: a0', 'tier: back').replace('app: a1', 'tier: front')
  const { sections, notes } = await reach(await opened([isolated, ...pods].join('---\n')))
  assert.deepEqual(
    sections.map(({ rows }) => rows.length),
    [1, 1, 2],
  )
  assert.deepEqual(notes, [
    '300 of 600 workloads accept connections from everywhere (no ingress policy).',
    '600 of 600 workloads can connect to any address (no egress policy).',
  ])
})

test('A long outline and a long explanation are shortened, and say how many items are missing', async () => {
  const rules = numbers(3000).map(i => `- { level: Metadata, users: [user-${i}] }\n`)
  const last = '- { level: Request }\n- { level: None }\n'
  const { connection } = await opened(`apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules.join('')}${last}`)
  const [policy] = await connection.sendRequest<DocumentSymbol[]>('textDocument/documentSymbol', FILE)
  assert.equal(policy?.children?.length, 501)
  assert.equal(policy.children.at(-1)?.name, '2502 more, not shown here')
  const request = 'get pods x -n shop --as ada'
  const explained = await connection.sendRequest<ExplainResult>('whichrule/explain', { ...FILE, request })
  assert.ok(explained && 'answers' in explained)
  const trace = explained.answers[0]?.explanations[0]?.trace ?? []
  assert.deepEqual(
    trace.slice(-3).map(({ label, result }) => `${label}: ${result}`),
    ['rule 3001: match', 'rule 3002: not-reached', '2502 more: not-reached'],
  )
})

test('The permissions of a user are shown in part, and the answer says how many are missing', async () => {
  const rules = numbers(1200).map(
    i => `- { apiGroups: [''], resources: [pods], verbs: [get], resourceNames: [p${i}] }\n`,
  )
  const of = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: { name: a, namespace: shop }\n'
  const binding = `kind: RoleBinding\nroleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: a }
subjects: [{ apiGroup: rbac.authorization.k8s.io, kind: User, name: ada }]\n`
  const { connection } = await opened(`${of}kind: Role\nrules:\n${rules.join('')}---\n${of}${binding}`)
  const found = await connection.sendRequest<Limited<Permissions>>('whichrule/permissions', { ...FILE, user: 'ada' })
  assert.deepEqual([found.permissions.length, found.leftOut], [1000, 200])
})

test('The most severe of thousands of problems are shown, and the last one gives the number of the others', async () => {
  const rules = numbers(300).map(i => (i < 200 ? `- { level: Metadata, users: [ada] }` : '- { level: Odd }'))
  const policy = `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules.join('\n')}\n`
  const client = await opened(Array(8).fill(policy).join('---\n'))
  const report = await client.pull()
  assert.ok(report.kind === 'full')
  assert.equal(report.items.length, 1000)
  assert.equal(
    new Set(report.items.filter(({ severity }) => severity === 1).map(one => one.range.start.line)).size,
    800,
  )
  assert.match(String(report.items.at(-1)?.message), /^\d+ more problems are not shown here\./)
})

test('Completion offers at most a thousand names, and others while typing', async () => {
  const role = (i: number) => `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: role-${i}-view }
rules: []
`
  const binding = cursor(`apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: all }
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: role-69|
`)
  const client = await opened([binding.text, ...numbers(1100).map(role)].join('---\n'))
  const namesAt = async (character: number) => {
    const position = { ...binding.position, character }
    const list = await client.connection.sendRequest(CompletionRequest.type, { textDocument: { uri: URI }, position })
    assert.ok(list && 'isIncomplete' in list && list.isIncomplete)
    return list.items.map(({ label }) => label)
  }
  assert.equal((await namesAt('  name: '.length)).length, 1000)
  assert.deepEqual((await namesAt(binding.position.character)).sort(), [
    'role-69-view',
    ...numbers(10).map(i => `role-69${i}-view`),
  ])
})

test('Building many overlays stops when the request is canceled, and the next request continues it', async () => {
  const client = await opened(numbers(20).map(policy).join('---\n'))
  client.open('resources: [policy.yaml]\n', 'file:///work/kustomization.yaml')
  for (const i of numbers(300))
    client.open(`resources: [../work]\nnamespace: n${i}\n`, `file:///overlay-${i}/kustomization.yaml`)
  const source = new CancellationTokenSource()
  const params = { ...FILE, position: { line: 0, character: 0 } }
  const stopped = assert.rejects(
    client.connection.sendRequest('textDocument/hover', params, source.token),
    failsWith(LSPErrorCodes.RequestCancelled),
  )
  // These need no files, and are answered after the hover has begun.
  for (const _ of numbers(2)) await assert.rejects(client.connection.sendRequest('whichrule/unknown'))
  source.cancel()
  await stopped
  assert.ok(await hover(client))
})

test('Two checks of a document both end if its kustomization changed between their starts', () => {
  const { getTask } = cachePerDocument({} as Converter, ({ fileContext }) =>
    flatMapTask(numbers(3), () => [fileContext.layout]),
  )
  const [at] = parseStream('a: b').documents
  assert.ok(at)
  const options = {}
  const checks = [['a'], ['b']].map(layout => getTask(URI, at, { options, layout }))
  const results = numbers(10).flatMap(() => checks.flatMap<unknown>(check => check.next().value ?? []))
  assert.equal(results.join(''), 'aaabbb')
})

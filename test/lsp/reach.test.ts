import assert from 'node:assert/strict'
import { test } from 'vitest'
import type {
  ReachOverview,
  ReachParams,
  ReachPicture,
  ReachResult,
  WorkloadsResult,
} from '../../server/src/lsp/protocol.ts'
import { cursor, startClient, type TestClient, URI, VSCODE } from '../support/lsp/client.ts'
import {
  admit,
  app,
  CLOSED,
  deployment,
  PADDING,
  policy,
  writeOverlays,
} from '../unit/network-policy/reach/overlays.ts'

const POLICY = `# ä😀
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: from-shop, namespace: db }
spec:
  podSelector: {}
  ingress:
  - from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: web } } }]
    ports: [{ port: 5432 }]
`
const WORKLOADS = `apiVersion: v1
kind: Pod
metadata: { name: postgres, namespace: db }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: shop }
spec: { template: { metadata: { labels: { app: web } } } }
`
const OTHER = 'file:///work/workloads.yaml'

const ask = (client: TestClient, params: Partial<ReachParams> = {}) =>
  client.connection.sendRequest<ReachPicture>('whichrule/reach', { textDocument: { uri: URI }, ...params })

const workloads = (client: TestClient, uri: string, position?: object) =>
  client.connection.sendRequest<WorkloadsResult>('whichrule/workloads', {
    textDocument: { uri },
    ...(position && { position }),
  })

async function opened(setup = {}): Promise<TestClient> {
  const client = await startClient(setup)
  client.open(POLICY)
  client.open(WORKLOADS, OTHER)
  return client
}

test("A workload's connections have the places of their rules, in all open files", async () => {
  const { lists } = await ask(await opened(), { workload: 'db/postgres' })
  assert.equal(lists.length, 1)
  assert.deepEqual(
    lists[0]?.workloads.map(({ text, place }) => [text, place?.uri, place?.range.start.line]),
    [['db/postgres', OTHER, 2]],
  )
  const [allowed] = lists[0]?.isReachedBy ?? []
  assert.deepEqual(
    [allowed?.allowed, allowed?.ports, allowed?.with],
    ['some', 'TCP 5432', 'shop/web, pods with app=web in every namespace'],
  )
  assert.deepEqual(
    allowed?.because.map(({ text, place }) => [text, place?.uri, place?.range.start.line]),
    [['ingress rule 1 of db/from-shop', URI, 7]],
  )
})

test('The picture of a page does not repeat its notes', async () => {
  const client = await startClient()
  client.open(`${WORKLOADS}---\n${POLICY}  - from: [{ ipBlock: { cidr: 10.0.0.0/24 } }]\n`)
  const [alone, inPage] = [await ask(client), await ask(client, { nonce: 'once' })]
  assert.deepEqual(
    [alone.svg, inPage.svg, inPage.notes.join()].map(text => text.includes('Pods with unknown')),
    [true, false, true],
  )
})

test('Denied connections have no rows', async () => {
  const { lists } = await ask(await opened(), { workload: 'db/postgres' })
  assert.deepEqual(
    lists[0]?.isReachedBy.map(({ ports }) => ports).filter(ports => ports !== 'TCP 5432'),
    [],
  )
})

test('Workloads without a namespace are named without one', async () => {
  const client = await startClient()
  client.open(`${WORKLOADS}---\n${POLICY}`.replaceAll(/, namespace: \w+/g, ''))
  const found = await workloads(client, URI, { line: 6, character: 0 })
  assert.deepEqual(found, {
    namespaces: [],
    workloads: ['Deployment/web', 'Pod/postgres'],
    here: { workload: 'Deployment/web' },
  })
  for (const scope of [{}, found.here])
    assert.doesNotMatch(JSON.stringify(await ask(client, scope)), /namespace of these files/)
})

test('Connections are those of the current files', async () => {
  const client = await opened()
  client.change(2, [{ text: `\n\n${POLICY.replace('5432', '5433')}` }])
  const [allowed] = (await ask(client, { workload: 'db/Pod/postgres' })).lists[0]?.isReachedBy ?? []
  assert.deepEqual([allowed?.ports, allowed?.because[0]?.place?.range.start.line], ['TCP 5433', 9])
})

test("Places are in the client's characters", async () => {
  const text = POLICY.replace('  - from', '  - {ports: [], "ä😀": 1}\n  - from')
  for (const [encoding, character] of [
    ['utf-16', 25],
    ['utf-8', 28],
  ] as const) {
    const client = await startClient({ capabilities: { ...VSCODE, general: { positionEncodings: [encoding] } } })
    client.open(text)
    client.open(WORKLOADS, OTHER)
    const { lists } = await ask(client, { workload: 'db/postgres' })
    const ends = JSON.stringify(lists[0]?.isReachedBy)
    assert(ends.includes(`"end":{"line":7,"character":${character}}`), `${encoding}: ${ends}`)
  }
})

test('A diagram and lists show a namespace or everything', async () => {
  const client = await opened()
  const all = await ask(client)
  assert.equal(all.title, 'Allowed connections')
  assert.match(all.svg, /^<svg /)
  assert.equal(all.lists.length, 2)
  const one = await ask(client, { namespace: 'shop' })
  assert.equal(one.title, 'Allowed connections: shop')
  assert.deepEqual(
    one.lists.map(({ workloads }) => workloads.map(({ text }) => text)),
    [['shop/web']],
  )
})

test('The diagram links to the rules if the client names a command', async () => {
  const client = await opened()
  assert.doesNotMatch((await ask(client)).svg, /<a /)
  const { svg } = await ask(client, { revealCommand: 'show', nonce: 'once' })
  const [, query = ''] = /<a href="command:show\?([^"]*)"><g class="edge">/.exec(svg) ?? []
  const [uri, range] = JSON.parse(decodeURIComponent(query))
  assert.deepEqual([uri, range.start.line], [URI, 7])
  assert.match(svg, /<style nonce="once">/)
})

test('Workloads and namespaces are listed, with the workload at the cursor', async () => {
  const client = await opened()
  assert.deepEqual(await workloads(client, URI), {
    namespaces: ['db', 'shop'],
    workloads: ['db/Pod/postgres', 'shop/Deployment/web'],
    here: {},
  })
  const { position } = cursor(WORKLOADS.replace('name: web', 'name: |web'))
  assert.deepEqual((await workloads(client, OTHER, position)).here, {
    namespace: 'shop',
    workload: 'shop/Deployment/web',
  })
  assert.deepEqual((await workloads(client, URI, { line: 5, character: 0 })).here, { namespace: 'db' })
})

test('A policy without workloads lists the pods that it selects', async () => {
  const client = await startClient()
  client.open(POLICY)
  const { lists, svg } = await ask(client)
  assert.deepEqual(
    lists.map(({ workloads, isReachedBy }) => [workloads[0]?.text, isReachedBy.map(row => `${row.with} ${row.ports}`)]),
    [['every pod in db', ['pods with app=web in every namespace TCP 5432']]],
  )
  assert.match(svg, /^<svg /)
  assert.deepEqual(await workloads(client, URI, { line: 2, character: 0 }), {
    namespaces: ['db'],
    workloads: [],
    here: { namespace: 'db' },
  })
})

test('Invalid parameters are rejected', async () => {
  const client = await opened()
  await assert.rejects(client.connection.sendRequest('whichrule/reach', { textDocument: { uri: URI }, namespace: 1 }), {
    message: /namespace/,
  })
})

/** Opens two overlays that admit different workloads to db, and returns the page for dev. */
async function askInDev<Result>(workloadCount: number, params: Partial<ReachParams>): Promise<Result> {
  const names = ['db', ...Array.from({ length: workloadCount }, (_, i) => `app-${i}`)]
  const toOwnPort = (name: string, i: number) =>
    policy(name, { ...app(name), ingress: [{ ports: [{ port: 9000 + i }] }] })
  const client = await startClient()
  const files = writeOverlays([...names.map(name => deployment(name)), ...names.slice(1).map(toOwnPort), CLOSED], {
    dev: { objects: [admit('in', app('app-0'), 80), ...PADDING] },
    prod: { objects: [admit('in', app('app-1'), 81)] },
  })
  for (const { uri, text } of files) client.open(text, `file:///work/${uri}`)
  return client.connection.sendRequest<Result>('whichrule/reach', {
    textDocument: { uri: 'file:///work/dev/all.yaml' },
    ...params,
  })
}

function assertLinksToProd(result: ReachResult): void {
  assert.deepEqual(
    result.elsewhere?.map(({ title, rows }) => [
      title,
      rows.map(({ ports, text, because }) => [ports, text, because[0]?.place?.uri]),
    ]),
    [['Only in prod', [['TCP 81', 'shop/app-1 → shop/db', 'file:///work/prod/all.yaml']]]],
  )
}

test('The picture names its installation, and links to the rules that only another one has', async () => {
  const result = await askInDev<ReachPicture>(2, { workload: 'shop/db', nonce: 'once' })
  assert.deepEqual([result.title, result.installation], ['Allowed connections in dev: shop/db', 'dev'])
  assertLinksToProd(result)
  assert.equal(result.lists[0]?.isReachedBy[0]?.because.at(-1)?.text, '; denied in prod')
  assert.match(result.svg, /\(denied in prod\)/)
  assert.doesNotMatch(result.svg, /Only in prod/)
})

test('The overview marks what another installation denies, and concludes for its own', async () => {
  const result = await askInDev<ReachOverview>(8, {})
  assertLinksToProd(result)
  const markedRows = result.sections.flatMap(({ rows }) => rows).filter(row => row.deniedElsewhere)
  assert.deepEqual(
    markedRows.map(({ text, deniedElsewhere }) => [text, deniedElsewhere]),
    [['from app-0', 'denied in prod']],
  )
  assert.equal(result.denied, 'Everything else is denied in dev.')
})

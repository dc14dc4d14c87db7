import assert from 'node:assert/strict'
import { test } from 'vitest'
import { renderReachPage } from '../../client/src/reach/page.ts'
import type { ExplainResult, ReachOverview, ReachResult } from '../../server/src/lsp/protocol.ts'
import { startClient, URI } from '../support/lsp/client.ts'
import { writeMall, writeWorkload } from '../support/mall.ts'

const textDocument = { uri: URI }
const FOCUS = { uri: URI, scope: {}, workloads: { namespaces: [], workloads: [], here: {} } }

async function open(text: string) {
  const { connection, open: openText } = await startClient()
  openText(text)
  const reach = (scope = {}) => connection.sendRequest<ReachResult>('whichrule/reach', { textDocument, ...scope })
  return {
    reach,
    explain: (request: string) => connection.sendRequest<ExplainResult>('whichrule/explain', { textDocument, request }),
    async overview(scope = {}) {
      const result = await reach(scope)
      assert('sections' in result)
      return result
    },
  }
}

const listRows = ({ sections }: ReachOverview) => sections.flatMap(({ rows }) => rows)

const findRow = (overview: ReachOverview, text: string) =>
  listRows(overview).find(row => `${row.heading} ${row.text}` === text) ?? assert.fail(text)

const writeServers = (count: number, namespace = 'shop') =>
  Array.from({ length: count }, (_, i) =>
    writeWorkload(namespace, `w${i}`, { ingress: [{ ports: [{ port: 100 + i }] }] }),
  ).join('')

const DNS = {
  to: [{ namespaceSelector: {}, podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } }],
  ports: [{ port: 53, protocol: 'UDP' }],
}
const PARTNER = { to: [{ ipBlock: { cidr: '198.51.100.0/24' } }], ports: [80, 443, 8443].map(port => ({ port })) }
const METRICS = { from: [{ namespaceSelector: { matchLabels: { team: 'ops' } } }], ports: [{ port: 9090 }] }
const PAYMENTS = writeWorkload('pay', 'ledger', { ingress: [METRICS], egress: [DNS, PARTNER] })

test('Six workloads have a picture, seven a list, and the focus on one of them a picture', async () => {
  const [six, seven] = [await open(writeServers(6)), await open(writeServers(7))]
  const results = [await six.reach(), await seven.reach(), await seven.reach({ workload: 'shop/w0' })]
  assert.deepEqual(
    results.map(result => 'sections' in result),
    [false, true, false],
  )
})

test('A small namespace has a list if many workloads have lines to it', async () => {
  const callers = Array.from({ length: 7 }, (_, i) =>
    writeWorkload('jobs', `j${i}`, { egress: [{ ports: [{ port: 1 + i }] }] }),
  )
  const databases = ['a', 'b'].map(name => writeWorkload('db', name, { ingress: [{}] }))
  const overview = await (await open([...callers, ...databases].join(''))).overview({ namespace: 'db' })
  assert.equal(findRow(overview, 'db/{a, b} from jobs/j2').ports, 'TCP 3')
  assert.equal(overview.denied, 'All other connections of db are denied.')
})

test('The explanation of each pair has the verdict of its row', async () => {
  const caller = writeWorkload('shop', 'caller', { egress: [{ to: [{ podSelector: {} }], ports: [{ port: 1 }] }] })
  for (const text of [
    writeServers(2) + caller + writeMall() + PAYMENTS,
    writeMall().replaceAll(/,\s*"namespace": "mall"/g, ''),
  ]) {
    const { overview, explain } = await open(text)
    const requests = listRows(await overview()).flatMap(({ type, pairs }) =>
      pairs.flatMap(({ request }) => (request ? { request, type } : [])),
    )
    assert(requests.length > 20)
    for (const { request, type } of requests) {
      const result = await explain(request)
      const outcome = result && 'answers' in result ? result.answers[0]?.explanations[0]?.outcome : undefined
      assert.equal(
        outcome && 'allowed' in outcome && outcome.allowed,
        type === 'depends' ? type : type !== 'one-sided',
        request,
      )
    }
  }
})

test('Addresses and the cluster DNS are explained with a request', async () => {
  const overview = await (await open(writeMall() + PAYMENTS)).overview()
  const texts = [
    'pay/ledger to cluster DNS, pods with k8s-app=kube-dns in every namespace',
    'pay/ledger to 198.51.100.0/24',
    'Open to any source that has no egress policy. everyone → mall/storefront',
  ]
  assert.deepEqual(
    texts.map(text => findRow(overview, text).pairs[0]?.request),
    ['pay/ledger -> kube-system/kube-dns', 'pay/ledger -> 198.51.100.0', '203.0.113.1 -> mall/storefront'],
  )
})

test('A row of pods that no request can name leads to what decides', async () => {
  const text = writeMall() + PAYMENTS
  const { pairs } = findRow(
    await (await open(text)).overview(),
    'pay/ledger from every pod in namespaces with team=ops',
  )
  const { start, end } = pairs[0]?.place?.range ?? assert.fail()
  const lines = text.split('\n').slice(start.line, end.line + 1)
  assert.match(lines.join(''), /^[{ ]*"from".*"team": "ops"/)
})

test('A row with many pairs counts the rest, and has all names for the filter', async () => {
  const { pairs, morePairs, names } = findRow(
    await (await open(writeServers(60))).overview(),
    'all workloads in shop to any address',
  )
  assert.deepEqual([pairs.length, morePairs, names.length], [50, 10, 61])
})

test('The page names each link for screen readers, and takes names for text', async () => {
  const overview = await (await open(writeMall() + writeWorkload('mall', '<i>"', { ingress: [{}] }))).overview()
  const page = renderReachPage(overview, FOCUS, 'once')
  assert.match(page, /aria-label="Explain mall\/basket → mall\/basket-cache">Explain</)
  assert.match(page, /&lt;i&gt;&quot;/)
  assert.doesNotMatch(page, /<i>|style="|\son[a-z]+=/)
  assert.match(page, /content="default-src 'none'; style-src 'nonce-once'; script-src 'nonce-once'"/)
})

test("Pods that only a policy's selector describes have rows that are explained", async () => {
  const spec =
    '{podSelector: {matchLabels: {database: grain}}, ingress: [{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: w0}}}], ports: [{port: 5432}]}]}'
  const policy = `---\n{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db, namespace: silo}, spec: ${spec}}\n`
  const { overview, explain } = await open(writeServers(7) + policy)
  const request =
    findRow(await overview(), 'pods with database=grain in silo from shop/w0').pairs[0]?.request ?? assert.fail()
  const result = await explain(request)
  const outcome = result && 'answers' in result ? result.answers[0]?.explanations[0]?.outcome : undefined
  assert.equal(outcome && 'allowed' in outcome && outcome.allowed, true, request)
})

test('Uncertain connections are in the last section, which the page folds', async () => {
  const caller = writeWorkload('shop', 'agent', {}).replace(
    '"template": {',
    '"template": {"spec": {"hostNetwork": true},',
  )
  const overview = await (await open(writeMall() + caller)).overview()
  const foldedSections = overview.sections.filter(({ isFolded }) => isFolded)
  assert.deepEqual(foldedSections, overview.sections.slice(-1))
  assert.deepEqual(
    listRows(overview).filter(({ type }) => type === 'depends'),
    foldedSections[0]?.rows,
  )
  assert.match(renderReachPage(overview, FOCUS, 'once'), /<section><details><summary>\d+ connections? may be allowed/)
})

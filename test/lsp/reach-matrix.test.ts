import assert from 'node:assert/strict'
import { test } from 'vitest'
import { renderReachPage } from '../../client/src/reach/page.ts'
import type { ExplainResult, ReachHeading, ReachMatrix, ReachResult } from '../../server/src/lsp/protocol.ts'
import { startClient, URI } from './client.ts'
import { writeMall, writeWorkload } from './mall.ts'

const textDocument = { uri: URI }
const FOCUS = { uri: URI, scope: {}, workloads: { namespaces: [], workloads: [], here: {} } }

async function open(text: string) {
  const { connection, open: openText } = await startClient()
  openText(text)
  const reach = (scope = {}) => connection.sendRequest<ReachResult>('whichrule/reach', { textDocument, ...scope })
  return {
    reach,
    explain: (request: string) => connection.sendRequest<ExplainResult>('whichrule/explain', { textDocument, request }),
    async matrix(scope = {}) {
      const result = await reach(scope)
      assert('cells' in result)
      return result
    },
  }
}

const listNames = (headings: ReachHeading[]) => headings.map(({ members }) => members.map(({ name }) => name).join())

const cellAt = ({ sources, destinations, cells }: ReachMatrix, source: string, destination: string) =>
  cells[listNames(sources).indexOf(source)]?.[listNames(destinations).indexOf(destination)]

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

test('Six workloads have a picture, seven a matrix, and the focus on one of them a picture', async () => {
  const [six, seven] = [await open(writeServers(6)), await open(writeServers(7))]
  const results = [await six.reach(), await seven.reach(), await seven.reach({ workload: 'shop/w0' })]
  assert.deepEqual(
    results.map(result => 'cells' in result),
    [false, true, false],
  )
})

test('A small namespace has a matrix if many workloads have lines to it', async () => {
  const callers = Array.from({ length: 7 }, (_, i) =>
    writeWorkload('jobs', `j${i}`, { egress: [{ ports: [{ port: 1 + i }] }] }),
  )
  const databases = ['a', 'b'].map(name => writeWorkload('db', name, { ingress: [{}] }))
  const matrix = await (await open([...callers, ...databases].join(''))).matrix({ namespace: 'db' })
  assert.deepEqual(cellAt(matrix, 'j2', 'a')?.ports, ['3'])
  assert.equal(cellAt(matrix, 'j2', 'addresses'), null)
})

test('A cell has its ports, its reason and the request that explains it, also if it is denied', async () => {
  const matrix = await (await open(writeMall())).matrix()
  assert.deepEqual(cellAt(matrix, 'basket', 'basket-cache'), {
    allowed: 'some',
    ports: ['8005'],
    description: 'mall/basket → mall/basket-cache: allowed on TCP 8005 (ingress rule 1 of mall/basket-cache).',
    request: 'mall/basket -> mall/basket-cache',
  })
  assert.deepEqual(cellAt(matrix, 'basket-cache', 'basket'), {
    allowed: 'none',
    ports: [],
    description: 'mall/basket-cache → mall/basket: denied at ingress by mall/basket.',
    request: 'mall/basket-cache -> mall/basket',
  })
})

test('The explanation of a cell has the verdict of the cell', async () => {
  for (const text of [
    writeServers(2) + writeMall() + PAYMENTS,
    writeMall().replaceAll(/,\s*"namespace": "mall"/g, ''),
  ]) {
    const { matrix, explain } = await open(text)
    const cells = (await matrix()).cells.flat().flatMap(cell => (cell?.request ? cell : []))
    assert(cells.length > 144)
    for (const { request = '', allowed } of cells.filter((_, i) => i % 5 === 0)) {
      const result = await explain(request)
      const outcome = result && 'answers' in result ? result.answers[0]?.explanations[0]?.outcome : undefined
      assert.equal(outcome && 'allowed' in outcome && outcome.allowed, allowed !== 'none', request)
    }
  }
})

test('What is not in the files only has a row or a column where it differs from other pods', async () => {
  const matrix = await (await open(writeMall() + PAYMENTS)).matrix()
  const rest = ['pods of other namespaces', 'addresses']
  assert.deepEqual(listNames(matrix.sources).slice(13), ['every pod in namespaces with team=ops', ...rest])
  assert.deepEqual(listNames(matrix.destinations).slice(13), ['cluster DNS', ...rest])
  const dns = cellAt(matrix, 'ledger', 'cluster DNS')
  assert.deepEqual([dns?.ports, dns?.request], [['UDP 53'], 'pay/ledger -> kube-system/kube-dns'])
})

test('A cell of pods that no request can name leads to what decides', async () => {
  const text = writeMall() + PAYMENTS
  const matrix = await (await open(text)).matrix()
  const linesAt = (source: string) => {
    const { start, end } = cellAt(matrix, source, 'ledger')?.place?.range ?? assert.fail(source)
    return text
      .split('\n')
      .slice(start.line, end.line + 1)
      .join('')
  }
  assert.match(linesAt('every pod in namespaces with team=ops'), /^[{ ]*"from".*"team": "ops"/)
  assert.match(linesAt('pods of other namespaces'), /"NetworkPolicy".*"name": "ledger"/)
})

test('A cell of addresses tells if only some are allowed, and is explained with one of these', async () => {
  const matrix = await (await open(writeMall() + PAYMENTS)).matrix()
  const [partner, anywhere] = [cellAt(matrix, 'ledger', 'addresses'), cellAt(matrix, 'basket', 'addresses')]
  assert.deepEqual([partner?.ports, partner?.isPartial], [['80', '+2'], true])
  assert.equal(partner?.request, 'pay/ledger -> 198.51.100.0')
  assert.match(partner.description, /^pay\/ledger → 198.51.100.0\/24: allowed on .*\n.*any other address: denied/)
  assert.deepEqual([anywhere?.ports, anywhere?.isPartial], [['all'], undefined])
  assert.equal(anywhere?.request, 'mall/basket -> 203.0.113.1')
})

test('A matrix that is too large says how many workloads it leaves out', async () => {
  const { sources, notes } = await (await open(writeServers(103))).matrix()
  assert.equal(sources.length, 102)
  assert(notes.includes('3 workloads are not shown, because there are too many.'))
})

test('The page tells verdicts by text, names each cell for screen readers, and takes names for text', async () => {
  const matrix = await (await open(writeMall() + writeWorkload('mall', '<i>', {}))).matrix()
  const page = renderReachPage(matrix, FOCUS, 'once')
  assert.match(page, /aria-label="mall\/basket → mall\/basket-cache: allowed on TCP 8005 [^"]*">8005</)
  assert.match(page, /aria-label="mall\/basket-cache → mall\/basket: denied [^"]*">✗</)
  assert.match(page, /&lt;i&gt;/)
  assert.doesNotMatch(page, /<i>|style="|\son[a-z]+=/)
  assert.match(page, /content="default-src 'none'; style-src 'nonce-once'; script-src 'nonce-once'"/)
})

test('Columns leave out the start that all names of a namespace share, and rows keep it', async () => {
  const matrix = await (await open(writeMall('mall', 'my-release-') + PAYMENTS)).matrix()
  const page = renderReachPage(matrix, FOCUS, 'once')
  for (const text of ['<span>…basket-cache</span>', '>my-release-basket-cache</a>', '<span>pay/ledger</span>'])
    assert(page.includes(text), text)
})

test('A picture has a remark about most of its boxes only once', async () => {
  const result = await (await open(writeServers(3, 'pay') + PAYMENTS)).reach({ namespace: 'pay' })
  assert('svg' in result)
  const text = [...result.svg.matchAll(/<text class="dim"[^>]*>(.*?)</g)].map(([, line]) => line).join(' ')
  assert.equal(text.split('not isolated for egress').length, 2)
  assert.match(text, /Each workload of pay except pay\/ ?ledger: not isolated for egress\./)
})

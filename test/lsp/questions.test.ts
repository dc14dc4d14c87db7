import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explained } from '../../client/src/explain/explained.ts'
import { headlineOf } from '../../client/src/explain/headline.ts'
import { treeRowsOf } from '../../client/src/explain/nodes.ts'
import { ExplainRequest, QuestionsRequest, RequestCompletionsRequest } from '../../server/src/lsp/protocol.ts'
import { inFile, openShop, type ShopFile } from './shop.ts'

const BUILDER = 'system:serviceaccount:shop:builder'
const WAN = 'mwan3rules.batch.sdewan.akraino.org wan -n shop'
const UPDATE = `update ${WAN} --as jun`

const FIRST_QUESTIONS: [file: ShopFile, line: number, question: object][] = [
  ['cart', 2, { page: 'reach', about: 'shop/Pod/cart' }],
  ['cart', 7, { request: 'mount shop/cart volume keys' }],
  ['account', 0, { page: 'permissions', about: BUILDER }],
  ['role', 3, { page: 'holders' }],
  ['audit', 3, { page: 'coverage' }],
  ['guarded', 0, { start: `create ${WAN} -l sdewan-bucket-type=basic --as ` }],
]
for (const [file, line, expected] of FIRST_QUESTIONS)
  test(`The first question in line ${line} of ${file}.yaml is about what is there`, async () => {
    const { connection } = await openShop()
    const found = await connection.sendRequest(QuestionsRequest, { ...inFile(file), position: { line, character: 0 } })
    const { title: _, ...question } = found?.questions[0] ?? {}
    assert.deepEqual(question, expected)
  })

const COMPLETIONS: [typed: string, lines: string[]][] = [
  ['car', ['shop/cart -> ']],
  ['shop/cart -> ', ['shop/cart -> shop/orders TCP 8082']],
  ['10.0.0.7 -> ord', ['10.0.0.7 -> shop/orders TCP 8082']],
  ['cart -> orders 99', []],
  ['-> shop/cart TCP 8080', ['shop/orders -> shop/cart TCP 8080']],
  ['mount ke', ['mount shop/cart volume keys']],
  ['get pods -n s', ['get pods -n shop ']],
  ['get pods --as ', ['get pods --as jun ', `get pods --as ${BUILDER} `]],
  [UPDATE, ['basic', 'video'].map(bucket => `${UPDATE} -l sdewan-bucket-type=${bucket}`)],
  [`${UPDATE} -l vi`, [`${UPDATE} -l sdewan-bucket-type=video`]],
  [`get ${WAN}`, []],
]
for (const [request, lines] of COMPLETIONS)
  test(`"${request}" is continued with names from the files`, async () => {
    const { connection } = await openShop()
    const params = { ...inFile('cart'), request, kind: 'network-policy' }
    assert.deepEqual(await connection.sendRequest(RequestCompletionsRequest, params), lines)
  })

/** The answer as the view shows it. */
async function ask(file: ShopFile, request: string) {
  const { connection } = await openShop()
  const said = await connection.sendRequest(ExplainRequest, { ...inFile(file), request })
  const answer = explained({ ...inFile(file).textDocument, request }, said)
  return { headline: headlineOf(answer) ?? '', rows: treeRowsOf(answer) }
}

test('The first line says what was decided, by what, and where', async () => {
  assert.match((await ask('cart', 'cart -> orders 8082')).headline, /^Denied .*shop\/back.* \(network.yaml:4\)$/)
  assert.match(
    (await ask('people', 'get pods a -n shop --as jun')).headline,
    /^Allowed by Role .* \(people.yaml:5, role.yaml:8\)$/,
  )
})

test('RBAC is folded away below an audit question, and does not choose the request that is shown', async () => {
  const { headline, rows } = await ask('audit', 'kubectl logs cart -n shop')
  assert.match(headline, /^Metadata by rule 2 .* \(audit.yaml:5\)$/)
  const shown = rows.find(({ open }) => open)
  assert.match(shown?.label ?? '', /^get pods\/log/)
  assert.deepEqual(
    shown?.children.map(({ label, open }) => `${label}: ${open}`),
    ['Audit: true', 'RBAC in these files: false'],
  )
})

test('The first line says that --as impersonates, and a row asks for the other meaning', async () => {
  const { headline, rows } = await ask('audit', 'kubectl logs cart -n shop --as jun')
  assert.match(headline, /^Metadata by rule 2 .*Audit sees the sender, not jun/)
  assert.equal(rows[0]?.request, 'get pods/log cart -n shop --as jun')
})

test('If the answer depends on the bucket, a row asks for each one', async () => {
  const [basic, video] = (await ask('role', UPDATE.replace(' wan ', ' lan '))).rows
  assert.match((await ask('role', basic?.request ?? '')).headline, /^The webhook denies/)
  assert.match((await ask('role', video?.request ?? '')).headline, /^Allowed/)
})

const NEAR: [file: ShopFile, request: string, isNear: boolean][] = [
  ['audit', 'get pods/exec', true],
  ['audit', 'get secrets', false],
  ['audit', 'get deployments', false],
  ['role', 'delete pods', true],
  ['role', 'get pods/log', true],
  ['role', 'get secrets', false],
]
for (const [file, request, isNear] of NEAR)
  test(`"${request}" is ${isNear ? 'a' : 'not a'} near miss in ${file}.yaml`, async () => {
    const { rows } = await ask(file, `${request} a -n shop --as jun`)
    assert.equal(JSON.stringify(rows[0]?.children[0]).includes('near miss'), isNear)
  })

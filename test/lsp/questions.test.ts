import assert from 'node:assert/strict'
import { test } from 'vitest'
import { buildAnswerContent } from '../../client/src/explain/content.ts'
import { toExplainedState } from '../../client/src/explain/explained.ts'
import { ExplainRequest, QuestionsRequest, RequestCompletionsRequest } from '../../server/src/lsp/protocol.ts'
import { inFile, openShop, type ShopFile } from './shop.ts'

const BUILDER = 'system:serviceaccount:shop:builder'
const WAN = 'mwan3rules.batch.sdewan.akraino.org wan -n shop'
const UPDATE = `update ${WAN} --as jun`

const FIRST_QUESTIONS: [file: ShopFile, line: number, question: object][] = [
  ['cart', 2, { page: 'reach', about: 'shop/Pod/cart' }],
  ['cart', 7, { request: 'mount shop/cart volume keys' }],
  ['account', 0, { page: 'permissions', about: BUILDER }],
  // Nothing comes before the sample request of a policy or role.
  ['role', 3, {}],
  ['audit', 3, {}],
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
  ['delete dep', ['delete deployments ']],
  ['get pods', []],
  ['get pods/l', ['get pods/log ']],
  ['get pods ', ['get pods --as jun ', `get pods --as ${BUILDER} `]],
  ['get pods --as jun', []],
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

test('The start of a verb is continued', async () => {
  const { connection } = await openShop()
  const lines = await connection.sendRequest(RequestCompletionsRequest, { ...inFile('role'), request: 'del' })
  assert.deepEqual(lines, ['delete ', 'deletecollection '])
})

/** The answer as the view shows it. */
async function ask(file: ShopFile, request: string) {
  const { connection } = await openShop()
  const said = await connection.sendRequest(ExplainRequest, { ...inFile(file), request })
  const content = buildAnswerContent(toExplainedState({ ...inFile(file).textDocument, request }, said))
  assert('verdicts' in content && content.verdicts[0])
  const followUps = content.followUps.flatMap(followUp => ('request' in followUp ? followUp.request : []))
  return { ...content.verdicts[0], verdictCount: content.verdicts.length, followUps }
}

test('The headline says what was decided, and the cause by what', async () => {
  const { headline, about, causes } = await ask('people', 'get pods a -n shop --as jun')
  assert.equal(`${headline} ${about}`, 'Allowed get pods a in shop · jun')
  assert.match(causes[0]?.sentence ?? '', /Role shop\/writer/)
})

test('RBAC is not shown below an audit question, and does not choose the request that is shown', async () => {
  const { headline, about, verdictCount } = await ask('audit', 'kubectl logs cart -n shop')
  assert.deepEqual(
    [headline, about.split(' in ')[0], verdictCount],
    ['Logged at level Metadata', 'get pods/log cart', 1],
  )
})

test('The answer says that --as impersonates, and a button asks for the other meaning', async () => {
  const { reasonNotes, followUps } = await ask('audit', 'kubectl logs cart -n shop --as jun')
  assert.match(reasonNotes.join(), /Audit sees the sender, not jun/)
  assert.equal(followUps[0], 'get pods/log cart -n shop --as jun')
})

test('If the answer depends on the bucket, a button asks for each one', async () => {
  const [basic, video] = (await ask('role', UPDATE.replace(' wan ', ' lan '))).followUps
  assert.equal((await ask('role', basic ?? '')).headline, 'Denied')
  assert.equal((await ask('role', video ?? '')).headline, 'Allowed')
})

test.each([
  ['role', 'get pods -n shop --as shop/bilder', `get pods -n shop --as ${BUILDER}`],
  ['cart', 'shop/cart -> shop/ordres 8082', 'shop/cart → shop/orders TCP 8082'],
] as const)('In %s.yaml, a button after "%s" asks with the name that was meant', async (file, request, meant) => {
  assert.deepEqual((await ask(file, request)).followUps, [meant])
  assert.match((await ask(file, meant)).headline, /^(?:Allowed|Denied)$/)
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
    assert.equal(JSON.stringify(rows).includes('"sign":"near"'), isNear)
  })

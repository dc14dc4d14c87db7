import assert from 'node:assert/strict'
import { test } from 'vitest'
import { buildAnswerContent } from '../../client/src/explain/content.ts'
import { toExplainedState } from '../../client/src/explain/explained.ts'
import { ExplainRequest } from '../../server/src/lsp/protocol.ts'
import { inFile, openShop, type ShopFile } from './shop.ts'

const BUILDER = 'system:serviceaccount:shop:builder'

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

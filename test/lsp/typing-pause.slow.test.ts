import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CodeLens } from 'vscode-languageserver'
import { analyzers } from '../../server/src/analyzers/index.ts'
import { runsOf, seed } from '../support/amount.ts'
import { URI } from '../support/lsp/client.ts'
import { type Random, randomFrom } from '../support/random.ts'
import { explain, openEditor, type Texts, useStoppedClock } from './editor.ts'

useStoppedClock()

const OTHER = 'file:///work/other.yaml'

const POD = `apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop, labels: {app: frontend}}
spec: {containers: [{name: web, image: web}]}
`

const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app: frontned
  policyTypes: [Ingress]
`

test('A problem that needs other files moves with its line while the user types, also if a key still lacks its colon after a moment', async () => {
  const editor = await openEditor({ [URI]: POLICY, [OTHER]: POD })
  const [problem = '', ...others] = await editor.problems()
  assert.deepEqual([problem.slice(0, 9), others], ['8 netpol/', []])
  editor.type('\n  ', { line: 3, character: 12 })
  for (const [i, key] of [...'uid: a'].entries()) {
    editor.type(key, { line: 4, character: 2 + i })
    if (i < 3) await editor.wait(400)
    assert.deepEqual(await editor.problems(), [problem.replace('8', '9')])
  }
})

test('A problem that other files take away does not appear while the user types', async () => {
  const editor = await openEditor({ [URI]: POLICY, [OTHER]: POD })
  const rule = (await editor.problems())[0]?.slice(2)
  const disabled = await openEditor({ [URI]: `# whichrule-disable ${rule}\n${POLICY}`, [OTHER]: POD })
  disabled.type('x', { line: 4, character: 12 })
  assert.deepEqual(await disabled.problems(), [])
})

test('Other files follow an edit at the pause, and the client is told', async () => {
  const editor = await openEditor({ [URI]: POLICY, [OTHER]: POD })
  const before = await editor.problems()
  const character = POD.split('\n')[2]?.indexOf('frontend') ?? 0
  editor.client.asked.length = 0
  editor.type('n', { line: 2, character: character + 5 }, OTHER)
  editor.type('', { line: 2, character: character + 7 }, OTHER, { line: 2, character: character + 8 })
  assert.deepEqual([await editor.problems(), editor.client.asked], [before, []])
  await editor.wait(300)
  assert.deepEqual(
    [await editor.problems(), editor.client.asked],
    [[], ['diagnostic', 'codeLens', 'inlayHint'].map(name => `workspace/${name}/refresh`)],
  )
})

test('Lenses and answers wait for the pause, hints for one second, and all are then for the latest text', async () => {
  const editor = await openEditor({ [URI]: POLICY, [OTHER]: POD })
  editor.type('\n', { line: 0, character: 0 })
  const lenses = editor.client.connection.sendRequest<CodeLens[]>('textDocument/codeLens', {
    textDocument: { uri: URI },
  })
  const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } }
  const hints = editor.client.connection.sendRequest('textDocument/inlayHint', { textDocument: { uri: URI }, range })
  const answer = explain(editor.client)
  editor.type('\n', { line: 0, character: 0 })
  const lateResponse = editor
    .problems()
    .then(editor.problems)
    .then(() => 'waiting')
  assert.equal(await Promise.race([lenses, hints, answer, lateResponse]), 'waiting')
  await editor.wait(300)
  assert.equal((await lenses)[0]?.range.start.line, 2)
  assert.ok(await answer)
  assert.equal(await Promise.race([hints, editor.wait(699).then(() => 'waiting')]), 'waiting')
  await editor.wait(1)
  assert.ok(await hints)
})

const KEYS = ['a', '1', ' ', ':', '-', '#', '\n', '']

const pick = <T>(random: Random, items: readonly T[]): T => items[random(items.length)] as T

/** A key at the end of a random line. The empty key is Backspace. */
function pressRandomKey(random: Random, text: string) {
  const lines = text.split('\n')
  const line = random(lines.length)
  const [key, content = ''] = [pick(random, KEYS), lines[line]]
  const end = { line, character: content.length }
  const start = key === '' ? { line, character: Math.max(content.length - 1, 0) } : end
  return { key, start, end, text: lines.with(line, content.slice(0, start.character) + key).join('\n') }
}

for (const { id, rules } of analyzers)
  test(`After keys in files with ${id} and one second, the problems are those of a server that just started`, async () => {
    const random = randomFrom(seed)
    const examples = rules.flatMap(({ docs: { bad, good } }) => [bad, good])
    const someText = () => `${pick(random, examples)}\n---\n${pick(random, examples)}`
    for (let round = 0; round < runsOf(8); round++) {
      const texts: Texts = { [URI]: someText(), [OTHER]: someText() }
      const editor = await openEditor(texts)
      for (let count = 1; count <= 9; count++) {
        const uri = pick(random, [URI, OTHER])
        const { key, start, end, text } = pressRandomKey(random, texts[uri] ?? '')
        texts[uri] = text
        editor.type(key, start, uri, end)
        await editor.allProblems()
        if (count % 3 > 0) continue
        await editor.wait(1_000)
        const fresh = await openEditor(texts)
        assert.deepEqual(await editor.allProblems(), await fresh.allProblems(), JSON.stringify({ round, texts }))
        fresh.client.connection.dispose()
      }
      editor.client.connection.dispose()
    }
  })

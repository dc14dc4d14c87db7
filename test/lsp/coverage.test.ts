import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CoverageResult } from '../../server/src/lsp/protocol.ts'
import { startClient, URI } from '../support/lsp/client.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: None
    verbs: [get]
  - level: Metadata
`

test('Operations from the configuration are listed, too', async () => {
  const config = { operations: { Pay: ['create payouts.example.com -n payments'] } }
  const client = await startClient({ host: { configurationFor: uri => ({ uri, config, ignores: () => false }) } })
  client.open(POLICY)
  const result = await client.connection.sendRequest<CoverageResult>('whichrule/coverage', {
    textDocument: { uri: URI },
  })
  assert.deepEqual(
    result.groups.at(-1)?.rows.map(({ title, logged }) => [title, logged]),
    [['Pay', 'Metadata']],
  )
})

test('What is logged follows the text', async () => {
  const client = await startClient()
  client.open(POLICY)
  const ask = () =>
    client.connection.sendRequest<CoverageResult | null>('whichrule/coverage', { textDocument: { uri: URI } })
  const readOf = (result: CoverageResult | null) =>
    result?.groups.flatMap(({ rows }) => rows).find(({ title }) => title === 'Read a Secret')
  const before = await ask()
  assert.match(before?.summary ?? '', /^Records \d+ of \d+ sensitive operations/)
  assert.ok(before?.groups.every(({ rows }) => rows.every(({ title }) => title !== '')))
  assert.equal(readOf(before)?.logged, 'not logged')
  assert.equal(readOf(before)?.rule.place?.range.start.line, 3)
  client.change(2, [{ text: POLICY.replace('verbs: [get]', 'verbs: [list]') }])
  const after = await ask()
  assert.equal(readOf(after)?.logged, 'Metadata')
  client.change(3, [{ text: POLICY.replace('None', 'Nothing') }])
  assert.deepEqual(await ask(), {
    unusable: {
      text: 'kube-apiserver rejects the file: "Nothing" is not a level. Use None, Metadata, Request or RequestResponse.',
      place: { uri: URI, range: { start: { line: 3, character: 11 }, end: { line: 3, character: 18 } } },
    },
  })
})

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { reach } from '../../../../server/src/index.ts'

const file = new URL('../../../fixtures/network-policy/cluster-dns.yaml', import.meta.url)
const text = readFileSync(file, 'utf8')

/** The ports on which web-store/cart reaches the cluster DNS, if that is listed. */
function dnsPorts(texts: string): string[] | undefined {
  const { ends, matrix, verdicts } = reach([{ uri: 'a.yaml', text: texts }])
  const [from, to] = ['web-store/cart', 'cluster DNS'].map(title => ends.findIndex(end => end.title === title))
  return verdicts[matrix[from ?? -1]?.[to ?? -1] ?? -1]?.ports.map(({ protocol, first }) => `${protocol} ${first}`)
}

test('the cluster DNS is listed where policies treat it unlike other pods, although no file shows it', () => {
  assert.deepEqual(dnsPorts(text)?.sort(), ['TCP 53', 'UDP 53'])
  assert.equal(dnsPorts(text.slice(text.indexOf('apiVersion: apps/v1'))), undefined)
})

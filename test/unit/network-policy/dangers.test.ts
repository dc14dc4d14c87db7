import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'

interface Row {
  id: string
  manifests: string[]
  danger?: { places: { document: number; object: string; path: string }[] }
}

const table: { items: Row[] } = JSON.parse(readFileSync(new URL('../../cases/dangers.json', import.meta.url), 'utf8'))
const rows = table.items.filter(({ manifests }) => manifests.includes('kind: NetworkPolicy'))

describe('what a security reviewer would stop in NetworkPolicies', () => {
  for (const { id, manifests, danger } of rows) {
    it(id, () => {
      const places = danger?.places.filter(({ object }) => object.startsWith('NetworkPolicy/')) ?? []
      const warnings = check([{ uri: 'all.yaml', text: manifests.join('\n') }]).filter(
        ({ rule, severity }) => !rule.startsWith('rbac/') && (severity === 'warning' || severity === 'error'),
      )
      assert.equal(warnings.length, Math.min(places.length, 1), warnings.map(({ message }) => message).join('\n'))
      for (const { document, path } of warnings) {
        assert.ok(
          places.some(one => one.document === document && (path.startsWith(one.path) || one.path.startsWith(path))),
          path,
        )
      }
    })
  }

  it('has both halves', () => assert.deepEqual([rows.length, rows.filter(({ danger }) => danger).length], [23, 12]))
})

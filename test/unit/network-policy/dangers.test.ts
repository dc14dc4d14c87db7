import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import type { Preset } from '../../../server/src/api/problem.ts'
import { check } from '../../../server/src/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'

interface Row {
  id: string
  manifests: string[]
  danger?: { places: { document: number; object: string; path: string }[] }
}

const table: { items: Row[] } = JSON.parse(readFileSync(new URL('../../cases/dangers.json', import.meta.url), 'utf8'))
const rows = table.items.filter(({ manifests }) => manifests.includes('kind: NetworkPolicy'))

describe('what a security reviewer would stop in NetworkPolicies', () => {
  for (const { id, manifests, danger } of rows) {
    const places = danger?.places.filter(({ object }) => object.startsWith('NetworkPolicy/')) ?? []
    const warningsWith = (presets: readonly Preset[]) =>
      check([{ uri: 'all.yaml', text: manifests.join('\n') }], { presets }).filter(
        ({ rule, severity }) => !rule.startsWith('rbac/') && (severity === 'warning' || severity === 'error'),
      )
    if (places.length === 0) {
      it(`${id} has no warning without presets`, () => assert.deepEqual(warningsWith([]), []))
      continue
    }
    it(`${id} is one warning with all presets`, () => {
      const warnings = warningsWith(PRESETS)
      assert.equal(warnings.length, 1, warnings.map(({ message }) => message).join('\n'))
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

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { withoutDownloadCache } from '../../../server/src/api/answer-notes.ts'
import { cacheEntryPath } from '../../../server/src/node/download/cache.ts'

test('A diff names a downloaded file by its chart, and other files by their paths', () => {
  const source = { type: 'chart', repository: 'https://charts.example.com', name: 'kiln', version: '1.2.0' } as const
  const template = `${cacheEntryPath('cache', source)}/templates/rbac.yaml`
  assert.equal(withoutDownloadCache(template), 'kiln-1.2.0/templates/rbac.yaml')
  assert.equal(withoutDownloadCache('apps/downloads/kiln/rbac.yaml'), 'apps/downloads/kiln/rbac.yaml')
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { shortestUniqueFileNames } from '../../../client/src/base/file-names.ts'
import { formatFileLine, withoutDownloadCache } from '../../../server/src/api/answer-notes.ts'
import { cacheEntryPath } from '../../../server/src/node/download/cache.ts'

test('A downloaded file is named by its chart, and other files by their paths', () => {
  const source = { type: 'chart', repository: 'https://charts.example.com', name: 'kiln', version: '1.2.0' } as const
  const template = `${cacheEntryPath('cache', source)}/templates/rbac.yaml`
  assert.equal(withoutDownloadCache(template), 'kiln-1.2.0/templates/rbac.yaml')
  const start = { line: 2, character: 0 }
  assert.equal(formatFileLine(template, { start, end: start }), 'kiln-1.2.0/templates/rbac.yaml:3')
  assert.equal(shortestUniqueFileNames([template]).get(template), 'kiln-1.2.0/templates/rbac.yaml')
  assert.equal(withoutDownloadCache('apps/downloads/kiln/rbac.yaml'), 'apps/downloads/kiln/rbac.yaml')
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { findIndentCandidates } from '../../../server/src/features/editor/completion/indent-candidates.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

test('a word is tried only on the nearest levels of a text with hundreds of them', () => {
  const text = `${Array.from({ length: 300 }, (_, i) => `${' '.repeat(i)}a:\n`).join('')}${' '.repeat(300)}b`
  const [place] = parseStream(text).documents
  assert.ok(place && findIndentCandidates(place.document, text.length - 1, { dash: '', isNew: true }, 2).length < 30)
})

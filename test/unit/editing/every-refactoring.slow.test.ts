import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { refactoringsAt } from '../../../server/src/features/editor/refactorings.ts'
import { check, type TextEdit } from '../../../server/src/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { withoutDrawings } from '../../support/fixture.ts'
import { withEdits } from '../../support/ranges.ts'
import { snapshotOf } from '../../support/snapshot.ts'

const URI = 'file:///policy.yaml'
const folder = new URL('../../fixtures/network-policy/', import.meta.url)
const texts = readdirSync(folder)
  .filter(name => !name.endsWith('.fixed.yaml'))
  .map(name => ({ name, text: withoutDrawings(readFileSync(new URL(name, folder), 'utf8')) }))

/** Collects the edits of every refactoring in a file, at the first line that offers each. */
function rewritings(text: string): Map<string, TextEdit[]> {
  const stream = parseStream(text)
  const snapshot = snapshotOf(stream.documents.map(document => ({ uri: URI, document })))
  const found = new Map<string, TextEdit[]>()
  for (const [line, content] of text.split('\n').entries()) {
    const position = { line, character: content.search(/\S|$/) + 1 }
    for (const { title, edits } of refactoringsAt(URI, stream, position, { snapshot })) {
      const key = `${title} ${JSON.stringify(edits)}`
      if (!found.has(key)) found.set(key, edits)
    }
  }
  return found
}

const rejections = (text: string) => check([{ uri: URI, text }]).filter(({ apiServer }) => apiServer?.fatal).length

const comments = (text: string): string[] =>
  parseStream(text)
    .documents.flatMap(({ document }) => document.comments.map(comment => comment.text))
    .toSorted()

describe('every refactoring of the fixtures', () => {
  for (const { name, text } of texts) {
    const all = rewritings(text)
    if (all.size === 0) continue
    it(`makes a right text of ${name}, and keeps comments and line ends`, () => {
      for (const [title, edits] of all) {
        const after = withEdits(text, edits)
        assert.ok(
          parseStream(after).documents.every(({ document }) => document.problems.length === 0),
          title,
        )
        assert.ok(rejections(after) <= rejections(text), `${title}\n${after}`)
        assert.deepEqual(comments(after), comments(text), title)
      }
      const windows = [...rewritings(text.replaceAll('\n', '\r\n')).values()]
      assert.deepEqual(
        windows.map(edits => withEdits(text.replaceAll('\n', '\r\n'), edits)),
        [...all.values()].map(edits => withEdits(text, edits).replaceAll('\n', '\r\n')),
      )
    })
  }
})

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { completeAtPosition } from '../../../server/src/features/editor/completion.ts'
import { check } from '../../../server/src/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import type { Node, ScalarNode } from '../../../server/src/yaml/tree.ts'
import { seed } from '../../support/amount.ts'
import { randomFrom } from '../../support/random.ts'
import { withEdits } from '../../support/ranges.ts'

const URI = 'file:///policy.yaml'
const FOLDER = new URL('../../fixtures/', import.meta.url)
const fixtures = readdirSync(FOLDER).flatMap(kind => {
  const folder = new URL(`${kind}/`, FOLDER)
  const names = readdirSync(folder).filter(name => name.endsWith('.yaml') && !name.endsWith('.fixed.yaml'))
  return names.map(name => ({ name: `${kind}/${name}`, text: readFileSync(new URL(name, folder), 'utf8') }))
})

const positionAt = (text: string, offset: number) => {
  const lines = text.slice(0, offset).split('\n')
  return { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 }
}

function isUnknownKey(text: string, offset: number): boolean {
  const { line, character } = positionAt(text, offset)
  return check([{ uri: URI, text }]).some(
    ({ rule, range: { start } }) =>
      rule === 'apiserver/unknown-field' && start.line === line && start.character === character,
  )
}

describe('the editor features, anywhere in the fixtures', () => {
  const random = randomFrom(seed)

  it('choosing what is there already changes nothing', () => {
    let chosen = 0
    for (const { name, text } of fixtures) {
      const stream = parseStream(text)
      const [first] = stream.documents
      // A value with a syntax error, such as */scale without quotes, gets the right form.
      if (!first || first.document.problems.length > 0) continue
      const words = scalarsOf(first.document.root).filter(() => random(4) === 0)
      for (const { start, end, value } of words) {
        const position = positionAt(text, start + 1 + random(end - start - 1))
        const same = completeAtPosition(URI, stream, position).find(({ label }) => label === value)
        if (same === undefined) continue
        chosen++
        const completed = withEdits(text, [same])
        // Completion moves a key that is at the wrong depth, which is the right repair.
        if (completed !== text && isUnknownKey(text, start)) continue
        assert.equal(completed, text, `${name}: ${value} at line ${position.line + 1}`)
      }
    }
    assert.ok(chosen > 50, String(chosen))
  })
})

/** Keys and values. */
function scalarsOf(node: Node | undefined): ScalarNode[] {
  if (node?.type === 'scalar') return node.end > node.start ? [node] : []
  if (node?.type === 'mapping')
    return node.entries.flatMap(({ key, value }) => [...scalarsOf(key), ...scalarsOf(value)])
  return node?.type === 'sequence' ? node.items.flatMap(({ value }) => scalarsOf(value)) : []
}

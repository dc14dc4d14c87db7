import assert from 'node:assert/strict'
import { PassThrough } from 'node:stream'
import { stripVTControlCharacters } from 'node:util'
import { test } from 'vitest'
import { createPaint } from '../../../server/src/cli/terminal/color.ts'
import { createTerminal } from '../../../server/src/cli/terminal/terminal.ts'
import { wrapToWidth } from '../../../server/src/cli/terminal/wrap.ts'

test('a wrapped line continues the branches of its tree, and colors have no width', () => {
  const tree = `├ ${createPaint(true).result('match', '✓')} rule 1 allows get\n│ └ ✗ verbs has no list`
  assert.equal(
    stripVTControlCharacters(wrapToWidth(tree, 17)),
    '├ ✓ rule 1 allows\n│   get\n│ └ ✗ verbs has\n│     no list',
  )
})

test('the rest of a row is indented', () => {
  assert.equal(wrapToWidth('in shop  get on pods', 12), 'in shop  get\n  on pods')
})

test('source code stays aligned with its carets', () => {
  const excerpt = '  8 |     verb: [get, list]\n    |           ^^^^^^^^^^^'
  assert.equal(wrapToWidth(excerpt, 15), excerpt)
})

test.each([
  [true, 'text', '  one two\n  three\n'],
  [true, 'patch', '  one two three\n'],
  [false, 'text', '  one two three\n'],
])('only text in a terminal is wrapped: terminal %s, format %s', async (isTTY, format, expected) => {
  const stdout = Object.assign(new PassThrough(), { isTTY, columns: 10 })
  const terminal = createTerminal({
    uptime: () => 0,
    stdout,
    stderr: new PassThrough(),
    stdin: new PassThrough(),
    env: {},
    cwd: () => '.',
  })
  await terminal.out('  one two three\n', format)
  assert.equal(String(stdout.read()), expected)
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { POLICY, watchWorkspace } from './workspace.ts'

/**
 * A file name that injects terminal controls: a title change, a one-character CSI, a right-to-left override and forged
 * lines.
 */
const HOSTILE = 'a\u001b]0;title\u0007\u009b31m\u202e\u2028whichrule: ok\nwhichrule: ok.yaml'

/** Escape sequences of the program's own colors may pass. */
const OBEYED = /(?![\n\t])[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u

for (const format of ['text', 'json', 'sarif', 'github', 'junit']) {
  test(`file names reach the terminal without control characters with --format ${format}`, () => {
    const { run, write } = watchWorkspace()
    write(HOSTILE)
    const { stdout, stderr } = run(`whichrule check --format ${format} .; whichrule check --fix .`)
    assert.doesNotMatch(stdout, OBEYED)
    assert.doesNotMatch(stderr, OBEYED)
    assert.match(stderr, /^fixed a.*\n$/)
  })
}

test('JSON keeps a file name as it is', () => {
  const { run, write } = watchWorkspace()
  write(HOSTILE)
  assert.equal(JSON.parse(run('whichrule check --format json .').stdout).problems[0].uri, HOSTILE)
})

test('error messages have one line and no control characters, whatever they quote', () => {
  const { run, write } = watchWorkspace()
  write('a.yaml', POLICY)
  write(HOSTILE, POLICY, 0)
  run('git init -q .')
  const word = "$'\\e[31mx\\n::error::y'"
  for (const script of [
    'check .',
    `check ${word}`,
    `${word}`,
    `check --${word} a.yaml`,
    `check --format ${word} a.yaml`,
    `check --baseline git:${word} a.yaml`,
    `explain --requests ${word} a.yaml`,
    `reach --namespace ${word} a.yaml`,
    `rules ${word}`,
  ]) {
    const { stderr } = run(`whichrule ${script}`)
    assert.doesNotMatch(stderr, OBEYED, script)
    assert.match(stderr, /^whichrule: [^\n]*\n$/, script)
  }
})

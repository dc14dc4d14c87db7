/** The command caches its compiled code, and also works if that cache is unusable. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, test } from 'vitest'
import { CLI } from '../support/cli/shell.ts'

const folder = mkdtempSync(join(tmpdir(), 'whichrule-start-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** A package whose program prints "a". */
function install() {
  const root = mkdtempSync(join(folder, 'package-'))
  const cache = join(root, '.cache')
  cpSync(dirname(CLI), join(root, 'bin'), { recursive: true })
  mkdirSync(join(root, 'dist'))
  const build = (letter: string) => writeFileSync(join(root, 'dist/cli.cjs'), `process.stdout.write('${letter}')`)
  build('a')
  const prints = (letter: string, words = ['check']) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, ['bin/whichrule.mjs', ...words], { cwd: root })
    assert.deepEqual([status, `${stdout}${stderr}`], [0, letter])
  }
  return { root, cache, build, prints, kept: () => join(cache, ...readdirSync(cache)) }
}

test('The second run accepts what the first one compiled', () => {
  const { prints, kept } = install()
  prints('a')
  const { mtimeMs } = statSync(kept())
  prints('a')
  assert.equal(statSync(kept()).mtimeMs, mtimeMs)
})

test('A stack has the positions of the bundle, with and without the cache', () => {
  const { root, prints } = install()
  writeFileSync(join(root, 'dist/cli.cjs'), 'const { stack } = new Error()\nconsole.log(/cjs:[0-9:]+/.exec(stack)[0])')
  prints('cjs:1:19\n')
  prints('cjs:1:19\n')
})

test('Another program of the same length is compiled again, and replaces the old cache', () => {
  const { prints, build, cache } = install()
  prints('a')
  build('b')
  prints('b')
  assert.equal(readdirSync(cache).length, 1)
})

test.each(['--version', '--help', 'check -h'])('%s keeps nothing, because it compiles no command', words => {
  const { prints, cache } = install()
  prints('a', words.split(' '))
  assert.ok(!existsSync(cache))
})

test('A cache that was cut off is replaced', () => {
  const { prints, kept } = install()
  prints('a')
  truncateSync(kept(), 100)
  prints('a')
  assert.ok(statSync(kept()).size > 100)
})

test('The command runs if it cannot keep anything', () => {
  const { prints, cache } = install()
  writeFileSync(cache, '')
  prints('a')
})

test('A cache that was damaged is not run', () => {
  const { prints, kept } = install()
  prints('a')
  writeFileSync(kept(), readFileSync(kept()).fill(0, 100, 300))
  prints('a')
})

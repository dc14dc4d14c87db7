import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { parseGitIgnore } from '../../../server/src/base/git-ignore.ts'

const PATTERNS = [
  ...[
    'a',
    '/a',
    'a/',
    'a/b',
    '/a/b/',
    'a b',
    'a b/',
    'a  ',
    'a\\ ',
    ' a',
    '#a',
    '\\#a',
    '\\!a',
    '',
    '/',
    'a\\',
    'a//b',
  ],
  ...[
    '*',
    '*/',
    '/*',
    '*/b',
    'a/*',
    'a*',
    '*.yaml',
    'a*b*',
    '?',
    'a?b',
    '\\a',
    'a\r',
    '\ufeffa',
    'A',
    '*\n!*.yaml\n!*/\n*',
  ],
  ...['**', '**/', '**/b', 'a/**', 'a/**/', 'a/**/b', '**/a/**/b', '***/b', 'a**b', '/**', '/*.yaml\n!a.yaml', '!a\na'],
  ...[
    '[ab]',
    '[!a]',
    '[^a]',
    '[a-c]',
    '[c-a]',
    '[]]',
    '[]a]',
    '[!]]',
    '[a-]',
    '[-a]',
    '[a\\-c]',
    '[\\]]',
    '[a',
    '[]',
    '[a/]',
  ],
  ...['[[:digit:]]', '[![:alpha:]]', '[[:punct:]a]', '[[:other:]a]', '[[]', '[:a:]', 'a[:b:]'],
]

const NAMES = ['a', 'b', 'c', 'A', '1', '-', ']', '[', 'ab', 'a b', 'a ', ' a', '#a', '!a', 'a.yaml', 'b.yaml']
const PATHS = ['', 'a/', 'b/', 'a b/', 'a/b/', 'c/a/', 'c/a/c/'].flatMap(folder => NAMES.map(name => folder + name))

test('a pattern ignores the same files as in git check-ignore', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'whichrule-ignore-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  spawnSync('git', ['init', '--template='], { cwd })
  const args = ['-c', 'core.ignoreCase=false', '-c', 'core.excludesFile=', 'check-ignore', '--stdin', '-z']
  for (const pattern of PATTERNS) {
    writeFileSync(join(cwd, '.gitignore'), `${pattern}\n`)
    const { stdout } = spawnSync('git', args, { cwd, input: PATHS.join('\0'), encoding: 'utf8' })
    const verdictOf = parseGitIgnore(`${pattern}\n`)
    const ignored = PATHS.filter(path => verdictOf(path, false) === 'ignored')
    assert.deepEqual(ignored, stdout.split('\0').slice(0, -1), JSON.stringify(pattern))
  }
})

test('a final slash matches only a folder', () => {
  assert.equal(parseGitIgnore('a/')('a', true), 'ignored')
  assert.equal(parseGitIgnore('a/')('a', false), undefined)
})

test('a later line includes a file of an ignored folder, as in Flux', () => {
  const verdictOf = parseGitIgnore('/*\n!/apps/live/')
  assert.equal(verdictOf('apps/live/a.yaml', false), 'included')
  assert.equal(verdictOf('apps/trial/a.yaml', false), 'ignored')
})

test('hostile patterns do not hang or throw', () => {
  const path = `${'a/'.repeat(200)}${'a'.repeat(200)}`
  for (const pattern of [
    `${'**/a/'.repeat(100)}b`,
    `${'*a'.repeat(100)}b`,
    'x'.repeat(200_000),
    '[:'.repeat(100_000),
    '[:'.repeat(2_000),
    '*a'.repeat(2_000).concat('b'),
  ])
    assert.equal(parseGitIgnore(pattern)(path, false), undefined)
})

/** SECURITY.md names a test for each promise. These are the ones that belong to no feature. */
import assert from 'node:assert/strict'
import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'
import { test, vi } from 'vitest'
import { programFolders } from '../../../server/src/node/files/program.ts'
import { runTool } from '../../../server/src/node/targets/run-tool.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const root = fileURLToPath(new URL('../../../', import.meta.url))
const read = (path: string): string => readFileSync(root + path, 'utf8')

test('each promise of SECURITY.md names a test, and its file and title exist', () => {
  const tables = read('SECURITY.md').matchAll(/^\| promise \| test \|\n.*\n((?:\|.*\n)+)/gm)
  const rows = [...tables].flatMap(([, body = '']) => body.trimEnd().split('\n'))
  assert.ok(rows.length > 0)
  for (const row of rows) {
    const references = [...row.matchAll(/`(test\/[^`]+)`([^`]*)/g)]
    assert.ok(references.length > 0, `no test: ${row}`)
    for (const [, path = '', titles = ''] of references) {
      const source = read(path)
      for (const [, title = ''] of titles.matchAll(/"([^"]+)"/g)) assert.ok(source.includes(title), `${path}: ${title}`)
    }
  }
})

const findSources = (pattern: RegExp): string[] =>
  ['server/bin', 'server/src', 'client/src']
    .flatMap(folder =>
      readdirSync(root + folder, { recursive: true, encoding: 'utf8' }).map(name => `${folder}/${name}`),
    )
    .filter(path => /\.[cm]?[jt]s$/.test(path) && pattern.test(read(path)))
    .map(path => path.replaceAll('\\', '/'))
    .sort()

test('no code opens a network connection', () => {
  const network = /'node:(?:https?|http2|net|tls|dns|dgram)\b|\bfetch\(|\bnew (?:WebSocket|XMLHttpRequest)\b/
  assert.deepEqual(findSources(network), [])
})

test('only the code for Git, kubectl and Helm starts a program', () => {
  assert.deepEqual(findSources(/child_process/), [
    'server/src/cli/baseline/git.ts',
    'server/src/node/targets/run-tool.ts',
  ])
})

test('the library imports no module of Node', () => {
  const entryPoints = [`${root}server/src/index.ts`]
  assert.deepEqual(buildSync({ entryPoints, bundle: true, platform: 'browser', write: false }).errors, [])
})

test('relative folders on PATH are ignored', () => {
  vi.stubEnv('PATH', ['.', '', 'bin', root].join(delimiter))
  assert.deepEqual(programFolders(), [root])
})

/** Puts a kubectl and a Helm with this script on PATH, and returns their folder. */
function installTools(script: string): string {
  const folder = folderWith({ kubectl: `#!/bin/sh\n${script}\n`, helm: `#!/bin/sh\n${script}\n` })
  for (const name of ['kubectl', 'helm']) chmodSync(join(folder, name), 0o755)
  vi.stubEnv('PATH', folder)
  return folder
}

test('no shell reads the arguments of kubectl or Helm', async () => {
  installTools('printf %s "$1"')
  assert.equal(await runTool('helm', ['$(echo a); *']), '$(echo a); *')
})

test('a repository cannot start kubectl or Helm', async () => {
  const marker = join(installTools(': > "$PATH/started"'), 'started')
  const repository = folderWith({
    '.whichrule.yaml': 'targets:\n  live: {context: prod}\n  app: {kustomize: app}\n  shop: {helm: chart}\n',
    'app/kustomization.yaml': 'resources: [https://example.invalid/a.yaml]\n',
    'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'chart/templates/a.yaml': '{{ unknownFunction }}',
  })
  for (const args of [['check'], ['targets'], ['explain', 'list pods -n shop --as alice']])
    await runIn(repository, args)
  assert.equal(existsSync(marker), false)
  await runIn(repository, ['check', '--target', 'live'])
  assert.equal(existsSync(marker), true)
})

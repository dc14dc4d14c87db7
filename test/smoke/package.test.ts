import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { unzipSync } from 'fflate'
import { afterAll, beforeAll, test } from 'vitest'
import { listBrokenLinks } from '../support/broken-links.ts'
import { listPagePictures } from '../support/page-pictures.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'whichrule-package-'))
const vsix = join(folder, 'whichrule.vsix')

/** What is packed; files of a kind in one folder count as one. vsce renames the license, the README and the changelog. */
const CONTENTS = [
  'LICENSE.txt',
  'NOTICE',
  'SECURITY.md',
  'THIRD_PARTY_NOTICES.txt',
  'changelog.md',
  'client/dist/language-client.js',
  'client/dist/main.js',
  'docs/*.json',
  'docs/*.md',
  'docs/README.md',
  'docs/rules/*/*.md',
  'docs/rules/README.md',
  'examples/*/*.yaml',
  'examples/*/shop/Chart.yaml',
  'examples/*/shop/templates/network-policy.yaml',
  'examples/*/shop/templates/workloads.yaml',
  'examples/*/shop/values.yaml',
  'media/icon.png',
  'media/walkthrough/*.svg',
  'package.json',
  'package.nls.json',
  'readme.md',
  'server/bin/start.cjs',
  'server/bin/whichrule-language-server.cjs',
  'server/dist/lsp/audit-log-worker.js',
  'server/dist/lsp/server.js',
  'skills/whichrule/SKILL.md',
  'snippets/*.json',
  'syntaxes/*.json',
]

const ONE_OF_MANY =
  /^(docs|docs\/rules\/[a-z-]+|examples\/[a-z-]+|media\/walkthrough|snippets|syntaxes)\/(?!README\.md)[^/]+(\.[a-z]+)$/

beforeAll(() => void execFileSync(process.execPath, ['scripts/package.mjs', vsix], { cwd: root }))
afterAll(() => rmSync(folder, { recursive: true }))

test('the package contains what the extension needs to run, its documentation, and nothing else', () => {
  const kinds = Object.keys(unzipSync(readFileSync(vsix)))
    .flatMap(path => /^extension\/(.*)/.exec(path)?.[1] ?? [])
    .filter(path => !path.startsWith('docs/images/'))
    .map(path => path.replace(ONE_OF_MANY, '$1/*$2').replace(/^(docs\/rules|examples)\/[a-z-]+\//, '$1/*/'))
  assert.deepEqual([...new Set(kinds)].sort(), CONTENTS)
})

test('the package has exactly the pictures that its pages show', () => {
  const packed = Object.keys(unzipSync(readFileSync(vsix))).filter(path => path.startsWith('extension/docs/images/'))
  assert.deepEqual(new Set(packed), new Set(listPagePictures().map(path => `extension/${path}`)))
})

test('no link in the package leads to a file that it lacks', () => {
  const files = unzipSync(readFileSync(vsix))
  const readText = (path: string) => Buffer.from(files[path] ?? []).toString()
  assert.deepEqual(listBrokenLinks(Object.keys(files), readText), [])
})

const readPage = (): string => Buffer.from(unzipSync(readFileSync(vsix))['extension/readme.md'] ?? []).toString()

test("without the address of a repository, the extension's page has no picture or link that VS Code cannot open", () => {
  assert.match(readPage(), /SECURITY\.md lists/)
  assert.doesNotMatch(readPage(), /\]\((?!https:)/)
})

test('no page advises getting whichrule from npm by name, unless the changelog has a released version', () => {
  // Until the first release, anyone could own that name.
  const isReleased = /^## \S+ - \d{4}-\d\d-\d\d\r?$/m.test(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'))
  const advisingPages = Object.entries(unzipSync(readFileSync(vsix)))
    .filter(([path]) => path.endsWith('.md'))
    .filter(([, bytes]) => /(npx|npm i|npm install)( -\S+)* whichrule/.test(Buffer.from(bytes).toString()))
    .map(([path]) => path)
  if (isReleased) assert.ok(advisingPages.includes('extension/docs/installation.md'), 'see step 9 in RELEASING.md')
  else assert.deepEqual(advisingPages, [])
})

test("outside of a release, the extension's page advises installing the built file", () => {
  assert.match(readPage(), /npm install --global \.\/whichrule-\S+\.tgz/)
})

test("in a release, the extension's page names the npm package, and both page and manifest link to the site", () => {
  const release = join(folder, 'release.vsix')
  const env = { ...process.env, WHICHRULE_REPOSITORY: 'https://github.com/Example/whichrule' }
  execFileSync(process.execPath, ['scripts/package.mjs', release], { cwd: root, env })
  const files = unzipSync(readFileSync(release))
  assert.match(Buffer.from(files['extension/readme.md'] ?? []).toString(), /`npm install --global whichrule`/)
  for (const name of ['readme.md', 'package.json'])
    assert.match(Buffer.from(files[`extension/${name}`] ?? []).toString(), /https:\/\/example\.github\.io\/whichrule\//)
})

test("the extension's page says how to use it, and not how to build it", () => {
  assert.match(readPage(), /^# Whichrule\n.*Open Walkthrough/s)
  assert.doesNotMatch(readPage(), /npm start|not published/)
})

test('the package is small: about 2.4 MB', () => assert(statSync(vsix).size < 2_450_000))

test('the bundle that VS Code loads at each start has no LSP library, and is under 150 kB', () => {
  const { sources } = JSON.parse(readFileSync(join(root, 'client/dist/main.js.map'), 'utf8')) as { sources: string[] }
  assert.deepEqual(
    sources.filter(source => source.includes('node_modules/vscode-')),
    [],
  )
  assert(statSync(join(root, 'client/dist/main.js')).size < 150_000)
})

test('the bundle that both hosts share runs nothing when it loads, so a browser needs no module of Node', () => {
  const module = { exports: {} }
  // This context has neither `require` nor `process`.
  runInNewContext(readFileSync(join(root, 'client/dist/language-client.js'), 'utf8'), { module })
  assert.deepEqual(Object.keys(module.exports), ['activate', 'loadNodeClient'])
})

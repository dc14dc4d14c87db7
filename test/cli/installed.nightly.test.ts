/** Each way to run the npm package, from its packed file and in an empty folder. */
import assert from 'node:assert/strict'
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'esbuild'
import { afterAll, test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import { listBrokenLinks } from '../support/broken-links.ts'
import { listPagePictures } from '../support/page-pictures.ts'
import { COMMAND_STEPS, createRunner, INSTALL_STEP } from './action-runner.ts'
import { openEmptyProject } from './empty-project.ts'
import { POLICY } from './workspace.ts'

const temporary = mkdtempSync(join(tmpdir(), 'whichrule-installed-'))
afterAll(() => rmSync(temporary, { recursive: true }))
const packed: string = (await import(`${root}/scripts/package.mjs`)).packageLibrary(temporary)
const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

const openProject = () => openEmptyProject(temporary)

function openProjectWithPackage() {
  const project = openProject()
  const { status, stderr } = project.run(`npm install --prefix . ${packed}`)
  assert.equal(status, 0, stderr)
  return project
}

test('The installed package has the pages that its help names', () => {
  const { cwd, run } = openProjectWithPackage()
  const pages = run('npx whichrule help explain; npx whichrule help lsp').stdout.match(/docs\/\S+\.md/g) ?? []
  assert.equal(pages.length, 2)
  for (const page of pages) assert.ok(existsSync(join(cwd, 'node_modules/whichrule', page)), page)
})

test('Outside of a release, the README advises installing the packed file, and not the name', () => {
  const page = readFileSync(join(openProjectWithPackage().cwd, 'node_modules/whichrule/README.md'), 'utf8')
  assert.match(page, /npm install --global \.\/whichrule-\S+\.tgz/)
  assert.doesNotMatch(page, /(npx|npm i|npm install)( -\S+)* whichrule/)
})

test('The installed package is under 15 MB, without source maps and internal declarations', () => {
  const folder = join(openProjectWithPackage().cwd, 'node_modules')
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const bytes = paths.reduce((sum, path) => sum + statSync(join(folder, path)).size, 0)
  assert.ok(bytes < 15_000_000, `${bytes} bytes`)
  assert.deepEqual(paths.filter(path => /\.(map|ts)$/.test(path)).sort(), [
    'whichrule/dist/cache.d.ts',
    'whichrule/dist/index.d.ts',
  ])
})

const COMPILE = `node "${root}/node_modules/typescript/bin/tsc" --strict --skipLibCheck false --module nodenext`

const TYPED_PROGRAM = `
import { openWorkspace, type Problem } from 'whichrule'
import { openCache } from 'whichrule/cache'

export const problems: Problem[] = openWorkspace([], { findDownload: openCache() }).check()
// @ts-expect-error The types are not "any".
export const count: number = openWorkspace([]).check()
`

test('A program that uses both entries compiles without skipLibCheck, and runs', () => {
  const { cwd, run } = openProjectWithPackage()
  writeFileSync(join(cwd, 'program.mts'), TYPED_PROGRAM)
  const { status, stdout, stderr } = run(`${COMPILE} program.mts && node program.mjs`)
  assert.equal(status, 0, stdout + stderr)
})

test('The main entry can be bundled for a browser', async () => {
  const stdin = { contents: "export * from 'whichrule'", resolveDir: openProjectWithPackage().cwd }
  await assert.doesNotReject(build({ stdin, bundle: true, platform: 'browser', write: false }))
})

test('npx runs the command', () => {
  const { status, stdout, stderr } = openProject().run(`npx --yes --package ${packed} whichrule check .`)
  assert.match(stdout, /^policy.yaml:5:12: error/, stderr)
  assert.equal(status, 1)
})

test('The package contains the skill', () =>
  assert.equal(
    openProject().run(`tar -xOf ${packed} package/skills/whichrule/SKILL.md`).stdout,
    read('skills/whichrule/SKILL.md'),
  ))

test('The package contains the changelog', () =>
  assert.equal(openProject().run(`tar -xOf ${packed} package/CHANGELOG.md`).stdout, read('CHANGELOG.md')))

test('No link in the package leads to a file that it lacks', () => {
  const folder = join(openProjectWithPackage().cwd, 'node_modules/whichrule')
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  const readText = (path: string) => readFileSync(join(folder, path), 'utf8')
  assert.deepEqual(listBrokenLinks(paths, readText), [])
})

test('The package has exactly the pictures that its pages show', () => {
  const pictures = openProject()
    .run(`tar -tf ${packed}`)
    .stdout.match(/docs\/images\/.+/g)
  assert.deepEqual(new Set(pictures), new Set(listPagePictures()))
})

test('The example of the library compiles as TypeScript, and prints what its page says', () => {
  const { cwd, run } = openProjectWithPackage()
  const [, code = '', printed] = /```js\n([^`]*)```\n[^`]*```\n([^`]*)```/.exec(read('docs/library.md')) ?? []
  cpSync(`${root}/examples`, join(cwd, 'examples'), { recursive: true })
  writeFileSync(join(cwd, 'example.mjs'), code)
  const { stdout, stderr } = run('node example.mjs')
  assert.equal(stdout, printed, stderr)
  const compiled = run(
    `cp example.mjs typed.mts && ${COMPILE} --typeRoots "${root}/node_modules/@types" --types node typed.mts`,
  )
  assert.equal(compiled.status, 0, compiled.stdout)
})

test('The action installs the package and runs it', () => {
  const runner = createRunner()
  runner.write('policy.yaml', POLICY)
  const { statuses, log } = runner.run([INSTALL_STEP, ...COMMAND_STEPS], { package: packed })
  assert.deepEqual(statuses, [0, 1], log)
  assert.match(log, /^::error .*file=policy.yaml/m)
})

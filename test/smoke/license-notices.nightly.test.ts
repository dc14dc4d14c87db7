/** The license texts of what is bundled, in both packages. The source maps say independently what a bundle contains. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, test } from 'vitest'
import { root } from '../../scripts/paths.ts'

const folder = mkdtempSync(join(tmpdir(), 'whichrule-notices-'))
afterAll(() => rmSync(folder, { recursive: true }))

function bundledPackages(bundles: readonly string[]): string[] {
  const sources = bundles.flatMap(file => JSON.parse(readFileSync(`${file}.map`, 'utf8')).sources as string[])
  const names = sources.flatMap(source => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(source)?.[1] ?? [])
  // The grammar is embedded through a generated file, so no source map names it.
  return [...new Set([...names, '@tree-sitter-grammars/tree-sitter-hcl'])].sort()
}

function licenseOf(name: string): string {
  const path = `${root}/node_modules/${name}`
  const file = readdirSync(path).find(entry => /^licen[cs]e/i.test(entry)) ?? assert.fail(`${name} has no license`)
  return readFileSync(join(path, file), 'utf8').replaceAll('\r\n', '\n').trim()
}

function assertComplete(notices: string, bundles: readonly string[]): void {
  const packages = bundledPackages(bundles)
  assert.ok(packages.includes('vscode-languageserver'))
  const named = [...notices.matchAll(/^(\S+) \d+\.\d+\.\d+\S* \(.+\)$/gm)].map(([, name]) => name)
  assert.deepEqual(named.sort(), packages)
  for (const name of packages) assert.ok(notices.includes(licenseOf(name)), `the license text of ${name}`)
}

test('the extension names every package that it bundles, with its license text', () => {
  const packed = readFileSync(`${root}/.vscodeignore`, 'utf8').matchAll(/^!(.*\/dist\/.*)$/gm)
  const bundles = Array.from(packed, ([, file]) => `${root}/${file}`)
  assertComplete(readFileSync(`${root}/THIRD_PARTY_NOTICES.txt`, 'utf8'), bundles)
})

test('the npm package names every package that it bundles, with its license text, and has a license itself', async () => {
  const file: string = (await import(`${root}/scripts/package.mjs`)).packageLibrary(folder)
  execFileSync('tar', ['-xzf', file], { cwd: folder })
  const dist = join(folder, 'package/dist')
  const bundles = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter(name => /\.c?js$/.test(name))
  assertComplete(
    readFileSync(join(folder, 'package/THIRD_PARTY_NOTICES.txt'), 'utf8'),
    bundles.map(name => join(root, 'server/dist', name)),
  )
  for (const name of ['LICENSE', 'NOTICE', 'SECURITY.md']) assert.ok(existsSync(join(folder, 'package', name)), name)
})

test('a bundled package without a license text fails the build', async () => {
  const { thirdPartyNotices } = await import(`${root}/scripts/notices.mjs`)
  const unlicensed = join(folder, 'node_modules/@example/unlicensed')
  mkdirSync(unlicensed, { recursive: true })
  writeFileSync(join(unlicensed, 'package.json'), '{ "name": "@example/unlicensed", "version": "1.2.3" }')
  const metafile = (bytesInOutput: number) => ({
    outputs: { 'main.js': { inputs: { [`${unlicensed}/index.js`]: { bytesInOutput } } } },
  })
  assert.throws(() => thirdPartyNotices([metafile(1)]), /@example\/unlicensed 1\.2\.3 is bundled, .* no license text/)
  assert.doesNotThrow(() => thirdPartyNotices([metafile(0)]))
})

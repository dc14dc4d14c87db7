/** The report of a crash in a built program leads to the source line, by the steps in CONTRIBUTING.md. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import manifest from '../../server/package.json' with { type: 'json' }
import { CLI } from '../support/cli/shell.ts'

const folder = mkdtempSync(join(tmpdir(), 'whichrule-crash-'))
afterAll(() => rmSync(folder, { recursive: true }))
const archive: string = (await import(`${root}/scripts/package.mjs`)).packageSourceMaps(folder)

const runNode = (args: string[], input = '') =>
  spawnSync(process.execPath, args, { cwd: root, input, encoding: 'utf8' })
const resolveStack = (report: string) => runNode(['scripts/resolve-stack.mjs', archive], report)

/** Runs the program with a function of Node that throws, and returns the report. */
function crash(brokenFunction: string, ...args: string[]): string {
  const preload = `data:text/javascript,${brokenFunction} = () => { throw new Error('broken') }`
  const { status, stderr } = runNode(['--import', preload, CLI, ...args])
  assert.equal(status, 2)
  assert.ok(stderr.includes(`Whichrule ${manifest.version}\nError: broken\n`), stderr)
  return stderr
}

/** Returns the source code from the position of the first resolved frame to the end of its line. */
function readCrashedCode(report: string): string {
  const [, file = '', line, column] = /-> (.+):(\d+):(\d+)/.exec(resolveStack(report).stdout) ?? []
  const lines = readFileSync(join(root, file), 'utf8').split('\n')
  return lines[Number(line) - 1]?.slice(Number(column) - 1) ?? ''
}

test('A stack of the command line is resolved, also with Windows paths', () => {
  const report = crash('process.stdout.write', 'version')
  assert.match(readCrashedCode(report), /^write\(printableOutput/)
  const onWindows = report.replace(/\(.*cli\.cjs/g, '(C:\\Program Files (x86)\\dist\\cli.cjs').replaceAll('\n', '\r\n')
  assert.match(readCrashedCode(onWindows), /^write\(printableOutput/)
})

test('A stack of the language server is resolved, although its bundle has a banner', () => {
  assert.match(readCrashedCode(crash('process.argv.includes', 'lsp', '--stdio')), /^includes\('--stdio'\)/)
})

test('The source maps of another release are rejected', () => {
  const { status, stderr } = resolveStack('Whichrule 0.0.1\nError: broken')
  assert.deepEqual([status, stderr], [2, 'This report needs whichrule-0.0.1-source-maps.zip.\n'])
})

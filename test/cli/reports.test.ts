/** Cases from public bug reports of other tools. `contains` and `lacks` are regular expressions for both outputs together. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import reports from '../cases/reports.json' with { type: 'json' }
import { CLI } from './run-scenario.ts'

for (const { id, why, files, args, expect } of reports) {
  test(`${id}: ${why}`, () => {
    const cwd = mkdtempSync(join(tmpdir(), 'whichrule-report-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
    const { stdout, stderr, status } = spawnSync(process.execPath, [CLI, ...args], { cwd, encoding: 'utf8' })
    if (expect.exit !== undefined) assert.equal(status, expect.exit)
    for (const pattern of expect.contains ?? []) assert.match(stdout + stderr, new RegExp(pattern))
    for (const pattern of expect.lacks ?? []) assert.doesNotMatch(stdout + stderr, new RegExp(pattern))
  })
}

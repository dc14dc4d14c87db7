/** Cases from public bug reports of other tools. `contains` and `lacks` are regular expressions for both outputs together. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import reports from '../../cases/reports.json' with { type: 'json' }
import { type Files, folderWith, runIn } from '../../support/cli/in-process.ts'

for (const { id, why, files, args, expect } of reports) {
  test(`${id}: ${why}`, async () => {
    const { stdout, stderr, status } = await runIn(folderWith(files as unknown as Files), args)
    if (expect.exit !== undefined) assert.equal(status, expect.exit)
    for (const pattern of expect.contains ?? []) assert.match(stdout + stderr, new RegExp(pattern))
    for (const pattern of expect.lacks ?? []) assert.doesNotMatch(stdout + stderr, new RegExp(pattern))
  })
}

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listOmissions, summarizeCheck } from '../../../client/src/check/texts.ts'
import type { CheckWorkspaceResult } from '../../../server/src/lsp/protocol.ts'

const CLEAN: CheckWorkspaceResult = {
  ...{ files: 12, errors: 0, warnings: 0, informational: 0 },
  ...{ unread: [], incomplete: [], hasTooManyFiles: false },
}

const OMISSIONS = {
  unread: [{ uri: 'file:///dump.yaml', reason: 'it is larger than 100 MB' }],
  incomplete: [{ name: 'prod', gaps: ['the chart redis'] }],
}

test.for<[Partial<CheckWorkspaceResult>, string]>([
  [{}, 'Checked 12 files: no problems.'],
  [{ files: 0 }, 'There are no files to check.'],
  [{ errors: 1, warnings: 2, informational: 1 }, 'Checked 12 files: 1 error, 2 warnings and 1 informational problem.'],
  [OMISSIONS, 'Checked 12 files: no problems. 1 file could not be read. prod was checked without the chart redis.'],
  [
    { incomplete: [{ name: 'test', gaps: ['a.yaml', 'b.yaml'] }, ...OMISSIONS.incomplete] },
    'Checked 12 files: no problems. test was checked without a.yaml, and 1 more source. 1 more target could only be checked in part.',
  ],
  [
    { hasTooManyFiles: true },
    'Checked 12 files: no problems. The workspace has too many files to check the others. Use "whichrule check".',
  ],
])('The summary of %j', ([result, summary]) => {
  assert.equal(summarizeCheck({ ...CLEAN, ...result }), summary)
})

test('The details have a line for each file and gap', () => {
  assert.equal(
    listOmissions({ ...CLEAN, ...OMISSIONS }, uri => uri.replace('file:///', '')),
    'dump.yaml was not read: it is larger than 100 MB.\nprod is incomplete without the chart redis.\n',
  )
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { checkExpectations } from '../../../server/src/features/query/comments/expectations.ts'
import { supportedObjects } from '../../../server/src/workspace/snapshot/supported-objects.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { podClusterRole } from '../../support/small-projects.ts'

const AUDIT_POLICY = '---\napiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]\n'

function checkWithoutSnapshot(comments: string, object: string) {
  const [document] = parseStream(object.replace('---', comments)).documents
  assert.ok(document)
  const problems = runSync(checkExpectations('all.yaml', document, supportedObjects('all.yaml', document), {}))
  return problems.flatMap(({ findings }) => findings)
}

test.each([
  ['is checked in an audit policy', 'None', AUDIT_POLICY, ['expect/unmet']],
  ['waits in a role', 'allowed', podClusterRole('reader', 'list'), []],
])('before the other files are read, an expectation %s', (_, word, object, rules) => {
  const findings = checkWithoutSnapshot(`# expect: list pods -n shop --as shop/web => ${word}`, object)
  assert.deepEqual(
    findings.map(({ rule }) => rule),
    rules,
  )
})

test('the expectations after the limit are reported once', () => {
  const comments = '# expect: list pods => Metadata\n'.repeat(INPUT_LIMITS.requestComments + 2)
  const [finding, ...others] = checkWithoutSnapshot(comments, AUDIT_POLICY)
  assert.match(finding?.message ?? '', /later expectations are not checked/)
  assert.deepEqual(others, [])
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { checkDocument } from '../../../server/src/features/check/diagnostics.ts'
import { inlayHintsOf } from '../../../server/src/features/editor/inlay-hints.ts'
import { createDraftExplainer } from '../../../server/src/features/query/answers.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { openAround } from '../../../server/src/workspace/around.ts'
import { readAllContents } from '../../../server/src/workspace/document-contents.ts'
import { parseStream } from '../../../server/src/yaml/stream.ts'

const uri = 'file:///many.yaml'
const EVERYWHERE = { start: { line: 0, character: 0 }, end: { line: 1_000_000, character: 0 } }
const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: {name: a, namespace: shop}'

/** Each request matches the first item of a long list, so that the limit is reached in little time. */
const CASES = {
  'shop/(app=a) -> shop/(app=b) 80 => allowed': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: a, namespace: shop}
spec: {podSelector: {matchExpressions: [{key: app, operator: In, values: [${'b,'.repeat(4000)}]}]}, ingress: [{}]}`,
  'get pods x -n shop --as ada => allowed': `${RBAC}
kind: RoleBinding
roleRef: {kind: Role, name: a}
subjects: [{kind: User, name: ada}]
---
${RBAC}
kind: Role
rules: [${'{apiGroups: [""], resources: [pods], verbs: [get]},'.repeat(600)}]`,
}

for (const [expectation, policies] of Object.entries(CASES))
  test(`Too many of "${expectation}" are an error at the same place each time, and have no check mark`, () => {
    const stream = parseStream(`# expect: ${expectation}\n`.repeat(500) + policies)
    const deployed = openAround(stream.documents.map(document => ({ uri, document })))
    const [first] = stream.documents
    assert.ok(first)
    const check = () =>
      checkDocument(uri, first, {}, undefined, deployed)
        .filter(({ rule }) => rule.startsWith('expect/'))
        .map(({ range, severity, message }) => `${range.start.line} ${severity} ${message}`)
        .join()
    const problems = check()
    assert.match(problems, /^\d{3} error This and the later expectations of this document are not checked/)
    assert.equal(check(), problems)
    const labels = runSync(inlayHintsOf(uri, stream, EVERYWHERE, { deployed })).map(({ label }) => label)
    assert.match(labels[labels.lastIndexOf('✓') + 1] ?? '', /not answered/)
  })

test('With many overlays, each further one adds to the cost of a request', () => {
  const [request, policy] = Object.entries(CASES)[0] ?? []
  const parsed = parseRequest(request?.split(' =>')[0] ?? '')
  assert.ok(policy && 'requests' in parsed && parsed.requests[0])
  const [connection] = parsed.requests
  const costWith = (length: number) => {
    const overlays = Array.from({ length }, (_, i) => ({
      uri: `file:///o${i}/kustomization.yaml`,
      text: `resources: [../many.yaml]\ncommonLabels: {stage: s${i}}`,
    }))
    const explain = createDraftExplainer(
      readAllContents([{ uri, text: policy.replace(/matchExp.*?}]/, 'matchLabels: {app: b}') }, ...overlays]),
      {
        namespace: 'shop',
      },
    )
    return [...explain(connection)].reduce((sum: number, cost = 0) => sum + cost, 0)
  }
  const [few, many] = [costWith(20), costWith(60)]
  assert.ok(many > 2 * few, `${few} and ${many}`)
})

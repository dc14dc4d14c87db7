import assert from 'node:assert/strict'
import { test } from 'vitest'
import { toExplainedState } from '../../../client/src/explain/explained.ts'
import { answerHtml } from '../../../client/src/explain/page.ts'
import { renderHolders, renderPermissionsPage } from '../../../client/src/permissions/page.ts'
import type { View } from '../../../server/src/cli/check/report.ts'
import { explanationFormats } from '../../../server/src/cli/formats/explanation.ts'
import { formatHoldersText, formatPermissionsText } from '../../../server/src/cli/formats/permissions.ts'
import { explain, permissions, reach, whoMay } from '../../../server/src/index.ts'
import { formatReach } from '../../../server/src/output/connections/formats.ts'

const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: admins}
roleRef: {kind: ClusterRole, name: cluster-admin}
subjects: [{kind: User, name: alice}]
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
`
const files = [{ uri: 'all.yaml', text }]
const request = { user: 'alice', verb: 'list', resource: 'pods' }
const view = { color: true } as View
const dim = (line: string) => `\u001b[2m${line}\u001b[22m`

function textsFor(targets: string[]): string[] {
  const explanations = explain(files, request).map(one => ({ ...one, targets }))
  return [
    explanationFormats.text({ request, explanations }, view),
    formatPermissionsText({ ...permissions(files, request), targets }, view),
    formatHoldersText({ ...whoMay(files, request), targets }, request, view),
    formatReach({ ...reach(files), targets }, 'text', dim),
  ]
}

test('texts have one dimmed line that names the targets, if there are any', () => {
  const [answer = '', ...lists] = textsFor(['dev', 'prod'])
  const line = dim('In dev, prod')
  assert.equal(answer.split('\n')[2], line)
  for (const text of lists) assert(text.endsWith(`${line}\n`), text)
  for (const text of textsFor([])) assert.doesNotMatch(text, /\[2mIn /)
})

test('pages name the target', () => {
  const targets = ['<prod>']
  const note = /<li>In &lt;prod&gt;<\/li>/
  assert.match(renderPermissionsPage('', { ...permissions(files, request), targets }, 'n'), note)
  assert.match(
    renderHolders({ ...whoMay(files, request), targets, title: '', request: { user: null, verb: 'get' } }),
    note,
  )
  const explanations = explain(files, request).map(one => ({ ...one, targets, engine: 'RBAC' }))
  const result = { deciding: 0, request: [], answers: [{ title: '', explanations }] }
  assert.match(answerHtml(toExplainedState({ request: '', uri: 'all.yaml' }, result), false), />In &lt;prod&gt;</)
})

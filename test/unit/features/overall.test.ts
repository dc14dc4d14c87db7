import assert from 'node:assert/strict'
import { test } from 'vitest'
import { overall } from '../../../server/src/features/query/overall.ts'
import { openWorkspace } from '../../../server/src/index.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'

const role = (...rules: string[]) => `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: r, namespace: shop}
rules: [${rules.map(rule => `{apiGroups: [apps], ${rule}}`).join(', ')}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}
subjects: [{kind: User, name: alice, apiGroup: rbac.authorization.k8s.io}]
`
const GET = 'resources: [deployments], verbs: [get]'
const SCALE = 'resources: [deployments/scale], verbs: [patch]'
const AUDIT = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n'
const COMMAND = 'kubectl scale deploy/web --replicas=3 -n shop --user alice'

const DELETE = 'resources: [deployments], verbs: [get, delete]'

const rows: [title: string, text: string, deciding: number, answer: string | undefined, command?: string][] = [
  ['is allowed if every request is', role(GET, SCALE), 1, 'Allowed: all 2 requests'],
  ['is denied if its main request is', role(GET), 1, 'Denied: patch deployments.apps/scale web in shop · alice'],
  ['is denied if an earlier request is', role(SCALE), 0, 'Denied: get deployments.apps web in shop · alice'],
  [
    'is allowed if only a later request is denied',
    role(DELETE),
    2,
    'Allowed, except watch deployments.apps web in shop · alice',
    'kubectl delete deploy/web -n shop --user alice',
  ],
  ['has no answer without RBAC', AUDIT, 1, undefined],
]
for (const [title, text, deciding, answer, command = COMMAND] of rows) {
  test(`a command with several requests ${title}`, () => {
    const parsed = parseRequest(command)
    assert('requests' in parsed)
    const explain = openWorkspace([{ uri: 'a.yaml', text }]).explain
    const answers = parsed.requests.map(request => ({ request, explanations: explain(request) }))
    assert.deepEqual(overall(answers, parsed.main), { deciding, ...(answer !== undefined && { text: answer }) })
  })
}

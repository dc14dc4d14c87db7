import assert from 'node:assert/strict'
import { test } from 'vitest'
import { summarizeCommand } from '../../../server/src/features/query/overall.ts'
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

const allowing = (verbs: string) => role(`resources: [deployments], verbs: [${verbs}]`)
const APPLY = 'kubectl apply -f web.yaml deploy/web -n shop --user alice'
const STATUS = 'kubectl rollout status deploy/web -n shop --user alice'
const WEB = 'deployments.apps web in shop · alice'

const rows: [
  title: string,
  text: string,
  deciding: number,
  answer: string | undefined,
  command?: string,
  version?: string,
][] = [
  ['is allowed if every request is', role(GET, SCALE), 1, 'Allowed: all 2 requests'],
  ['is denied if its main request is', role(GET), 1, 'Denied: patch deployments.apps/scale web in shop · alice'],
  ['is denied if an earlier request is', role(SCALE), 0, 'Denied: get deployments.apps web in shop · alice'],
  [
    'is allowed if only an optional request is denied',
    role(DELETE),
    0,
    'Allowed: the command also works without watch deployments.apps web in shop · alice',
    'kubectl delete deploy/web -n shop --user alice',
  ],
  [
    'is denied if a later request that it needs is',
    allowing('get'),
    1,
    'Denied: list replicasets.apps in shop · alice',
    'kubectl rollout history deploy/web -n shop --user alice',
  ],
  [
    'is allowed if it can create and change its object',
    allowing('get, patch, create'),
    1,
    'Allowed: all 3 requests',
    APPLY,
  ],
  [
    'depends if it cannot create its object',
    allowing('get, patch'),
    2,
    'Depends on whether the object is new. If so, denied: create deployments.apps in shop · alice',
    APPLY,
  ],
  [
    'depends if it cannot change its object',
    allowing('get, create'),
    1,
    `Depends on whether the object exists. If so, denied: patch ${WEB}`,
    APPLY,
  ],
  ['is denied if it can do neither', allowing('get'), 1, `Denied: patch ${WEB}`, APPLY],
  ['needs list to wait in 1.34', allowing('get, watch'), 1, `Denied: list ${WEB}`, STATUS, '1.34'],
  [
    'needs no watch to wait in 1.34',
    allowing('get, list'),
    2,
    `Allowed: the command also works without watch ${WEB}`,
    STATUS,
    '1.34',
  ],
  [
    'needs watch for kubectl wait in 1.24',
    allowing('get, list'),
    2,
    `Denied: watch ${WEB}`,
    STATUS.replace('rollout status', 'wait'),
    '1.24',
  ],
  ['has no answer without RBAC', AUDIT, 1, undefined],
]
for (const [title, text, deciding, answer, command = COMMAND, version] of rows) {
  test(`a command with several requests ${title}`, () => {
    const parsed = parseRequest(command, undefined, undefined, version)
    assert('requests' in parsed)
    const explain = openWorkspace([{ uri: 'a.yaml', text }]).explain
    const answers = parsed.requests.map(request => ({ request, explanations: explain(request) }))
    const condition = /^Depends on whether (.*)\. If so/.exec(answer ?? '')?.[1]
    assert.deepEqual(summarizeCommand(answers, parsed.main), {
      deciding,
      ...(answer !== undefined && { text: answer }),
      ...(condition && { condition }),
    })
  })
}

test.each([
  ['get, patch, create', '', 'Denied by escalation prevention: write'],
  ['get, create', '', 'Denied by escalation prevention: write'],
  ['get, patch, create', ' --server-side', 'Denied by escalation prevention: write'],
  ['get', '', 'Denied: patch'],
])('the answer for a role that is applied with %s%s names the cause', (verbs, flag, start) => {
  const text = role(`resources: [roles], verbs: [${verbs}]`).replace('[apps]', '[rbac.authorization.k8s.io]')
  const body = { rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['get'] }] }
  const written = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'new', namespace: '', labels: {}, body }
  const files = { objectsAt: () => [written], resource: () => undefined, user: (user: string) => ({ user }) }
  const parsed = parseRequest(`kubectl apply -f role.yaml -n shop --user alice${flag}`, files)
  assert('requests' in parsed)
  const { explain } = openWorkspace([{ uri: 'a.yaml', text }])
  const answers = parsed.requests.map(request => ({ request, explanations: explain(request) }))
  assert.equal(
    summarizeCommand(answers, parsed.main).text,
    `${start} roles.rbac.authorization.k8s.io new in shop · alice`,
  )
})

test('an audit policy sees the review of kubectl auth can-i, and not what it asks about', () => {
  const text = AUDIT.replace('[{', '[{level: None, resources: [{resources: [secrets]}]}, {')
  const [answer] = openWorkspace([{ uri: 'a.yaml', text }]).explain('kubectl auth can-i get secrets')
  assert.match(answer?.verdict ?? '', /^Logged at level Metadata:/)
})

test('the level of an eviction by kubectl drain depends on rules for some namespaces', () => {
  const verdicts = (text: string) =>
    openWorkspace([{ uri: 'a.yaml', text }])
      .explain('kubectl drain n1')
      .map(one => one.verdict)
      .join('\n')
  assert.match(
    verdicts(AUDIT.replace('[{', '[{level: None, namespaces: [db]}, {')),
    /^Depends: The level is Metadata, unless the pod is in db/m,
  )
  assert.doesNotMatch(verdicts(AUDIT), /Depends/)
})

test('kubectl drain depends on the namespaces of the pods if only a RoleBinding allows the eviction', () => {
  const eviction = (text: string, user: string) => {
    const parsed = parseRequest(`kubectl drain n1 --user ${user}`)
    assert('requests' in parsed)
    const request = parsed.requests[parsed.main ?? 0]
    assert(request)
    return openWorkspace([{ uri: 'a.yaml', text }]).explain(request)[0]?.verdict ?? ''
  }
  const evicting = role('resources: [pods/eviction], verbs: [create]').replace('[apps]', '[""]')
  assert.match(
    eviction(evicting, 'alice'),
    /^Depends: It is allowed if the pods are in shop\. Rule 1 of Role shop\/r allows it/,
  )
  assert.match(eviction(evicting, 'bob'), /^Denied/)
  assert.match(eviction(role(GET), 'alice'), /^Denied/)
  assert.match(eviction(evicting.replaceAll('kind: Role', 'kind: ClusterRole'), 'alice'), /^Allowed/)
})

/** Constrained impersonation, as read from the source of k8s.io/apiserver. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const API = 'apiVersion: rbac.authorization.k8s.io/v1'
const SENDER = 'system:serviceaccount:ops:proxy'
const binding = (role: string, subject: string) =>
  `{${API}, kind: ClusterRoleBinding, metadata: {name: ${role}}, roleRef: {kind: ClusterRole, name: ${role}}, subjects: [${subject}]}`
const filesFor = (mode: string) =>
  [
    `{${API}, kind: ClusterRole, metadata: {name: proxy}, rules: [{apiGroups: [authentication.k8s.io], resources: ["*"], verbs: ["impersonate:${mode}"]}, {apiGroups: [""], resources: [pods], verbs: ["impersonate-on:${mode}:list"]}]}`,
    binding('proxy', `{kind: User, name: "${SENDER}"}`),
    binding('view', '{kind: Group, name: "system:authenticated"}'),
  ].join('\n---\n')

const ROWS: [mode: string, line: string, version: string, says: RegExp][] = [
  ['user-info', 'pods --as alice', '1.36', /^Allowed/],
  ['user-info', 'pods --as alice', '1.35', /^Denied.* needs impersonate on users alice/],
  ['user-info', 'services --as alice', '1.36', /^Denied.* needs impersonate-on:user-info:list/],
  ['user-info', 'pods --as alice --as-group system:masters', '1.36', /^Denied/],
  ['user-info', 'pods --as system:node:a', '1.36', /^Denied/],
  ['serviceaccount', `pods --as ${SENDER}`, '1.36', /^Allowed/],
  ['serviceaccount', 'pods --as alice', '1.36', /^Denied/],
  ['arbitrary-node', 'pods --as system:node:a', '1.36', /^Allowed/],
  [
    'associated-node',
    'pods --as system:node:a',
    '1.36',
    /^Depends: The answer depends on whether the token is that of a pod on node a/,
  ],
]
for (const [mode, line, kubernetesVersion, says] of ROWS) {
  test(`${mode} in ${kubernetesVersion}: kubectl get ${line}`, () => {
    const texts = [{ uri: 'a.yaml', text: filesFor(mode) }]
    const [answer] = explain(texts, `kubectl get ${line} -n shop --user ${SENDER}`, { kubernetesVersion })
    assert.match(answer?.verdict ?? '', says)
  })
}

test.each([
  ['kubectl get pods --as system:node:a', '1.34', false],
  ['kubectl auth can-i list pods --as system:node:a', '1.34', false],
  ['kubectl get pods --as system:node:a --as-group system:nodes', '1.34', true],
  ['kubectl get pods --as system:node:a', '1.36', true],
  ['list pods --as system:node:a', '1.34', true],
])('%s in %s is in system:nodes: %s', (line, kubernetesVersion, isMember) => {
  const texts = [{ uri: 'a.yaml', text: binding('view', '{kind: Group, name: "system:nodes"}') }]
  const [answer] = explain(texts, line, { kubernetesVersion })
  assert.match(answer?.verdict ?? '', isMember ? /^Allowed/ : /^Denied/)
})

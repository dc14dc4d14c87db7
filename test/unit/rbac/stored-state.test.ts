/** Answers of kube-apiserver 1.34 where the files or the request are not what the authorizer sees. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'

const API = 'apiVersion: rbac.authorization.k8s.io/v1'
const granted = (name: string, fields: string) =>
  `{${API}, kind: ClusterRole, metadata: {name: ${name}}, ${fields}}\n---\n{${API}, kind: ClusterRoleBinding, metadata: {name: b}, roleRef: {kind: ClusterRole, name: ${name}}, subjects: [{kind: User, name: ann}]}`
const SECRETS = 'rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]'
const selecting = (label: string) =>
  granted('r', `${SECRETS}, aggregationRule: {clusterRoleSelectors: [{matchLabels: {${label}: "true"}}]}`)
const BY_NAME = granted(
  'r',
  'rules: [{apiGroups: [""], resources: [configmaps], verbs: [create], resourceNames: [web]}]',
)
const REVIEW =
  '{apiVersion: authorization.k8s.io/v1, kind: SubjectAccessReview, spec: {user: ann, resourceAttributes: {verb: create, resource: configmaps, name: web}}}'

const ROWS: [title: string, text: string, request: string, allowed: boolean][] = [
  ['a role that selects nothing', selecting('none'), 'get secrets --as ann', true],
  [
    'a role that selects rules',
    selecting('rbac.authorization.k8s.io/aggregate-to-view'),
    'get secrets --as ann',
    false,
  ],
  ['a role named view', granted('view', SECRETS), 'get secrets --as ann', false],
  ['a role named view', granted('view', SECRETS), 'get pods --as ann', true],
  ['create with resourceNames', BY_NAME, REVIEW, true],
  ['create with resourceNames', BY_NAME, 'kubectl auth can-i create configmaps/web --as ann', true],
  ['create with resourceNames', BY_NAME, 'kubectl create configmap web --as ann', false],
  ['create with resourceNames', BY_NAME, 'create configmaps web --as ann', false],
]
for (const [title, text, request, allowed] of ROWS) {
  test(`${title}: ${request}`, () => {
    const [answer] = explain([{ uri: 'a.yaml', text }], request)
    assert(answer?.kind === 'rbac')
    assert.equal(answer.outcome.allowed, allowed, answer.verdict)
  })
}

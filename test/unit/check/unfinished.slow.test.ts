import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import type { Problem } from '../../../server/src/api/problem.ts'
import { flatMapTask, runSync } from '../../../server/src/base/task.ts'
import { findFinishedProblems } from '../../../server/src/features/check/unfinished.ts'
import { check } from '../../../server/src/index.ts'

const AUDIT = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages:
  - RequestReceived
rules:
  - level: None
    users: ["system:kube-proxy"]
    verbs: ["watch"]
    resources:
      - group: ""
        resources: ["endpoints", "services"]
  - level: None
    nonResourceURLs:
      - "/healthz*"
  - level: Metadata
    resources:
      - group: ""
        resources: ["secrets", "configmaps", "serviceaccounts/token"]
  - level: RequestResponse
    verbs: ["create", "delete"]
    resources:
      - group: apps
        resources: ["deployments"]
  - level: Metadata
`
const NETWORK = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
  namespace: web-store
spec:
  podSelector:
    matchLabels:
      app: orders
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: frontend
      ports:
        - port: 8082
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
`
const ROLE = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: traffic-operator
  namespace: sdewan-edge
  annotations:
    sdewan-bucket-type-permission: |-
      { "mwan3rules": ["app-intent"] }
rules:
  - apiGroups: ["batch.sdewan.akraino.org"]
    resources: ["mwan3rules"]
    verbs: ["get", "create", "update"]
`
const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: traffic-operator
  namespace: sdewan-edge
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: traffic-operator
subjects:
  - kind: User
    name: jun@example.com
    apiGroup: rbac.authorization.k8s.io
`
const DRIVER = `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: secrets-store.csi.example.com
spec:
  attachRequired: false
  podInfoOnMount: true
  requiresRepublish: true
  volumeLifecycleModes:
    - Ephemeral
  tokenRequests:
    - audience: vault
      expirationSeconds: 3600
`

const problemsIn = (text: string): Problem[] => check([{ uri: 'file:///a.yaml', text }])
const whileWriting = (text: string, line: number): Problem[] =>
  runSync(findFinishedProblems(text, line, problemsIn(text), text => flatMapTask([text], problemsIn)))

/** How often a problem appears while `typed` is typed character by character, while the editor indents new lines. */
function appearances(before: string, typed: string, after: string): string[] {
  const found: string[] = []
  let shown = new Set<string>()
  for (let i = 1; i <= typed.length; i++) {
    const now = before + typed.slice(0, i)
    if (/(?:^|\n) *$/.test(now) && typed[i] === ' ') continue
    const text = after === '' || now.endsWith('\n') ? now + after : `${now}\n${after}`
    const problems = whileWriting(text, now.split('\n').length - 1).map(({ rule, path }) => `${rule} ${path}`)
    found.push(...problems.filter(problem => !shown.has(problem)))
    shown = new Set(problems)
  }
  return found
}

/** A text in three parts: up to `from`, up to `to`, and the rest. */
function cut(text: string, from: string, to: string): [string, string, string] {
  const start = text.indexOf(from)
  const end = text.indexOf(to, start + 1)
  assert(start > 0 && end > start)
  return [text.slice(0, start), text.slice(start, end), text.slice(end)]
}

describe('no problem appears while someone writes', () => {
  const rows: [what: string, parts: [before: string, typed: string, after: string]][] = [
    ['an audit policy', ['', AUDIT, '']],
    ['a NetworkPolicy', ['', NETWORK, '']],
    ['a Role with its annotation', ['', ROLE, '']],
    ['a RoleBinding', ['', BINDING, '']],
    ['a CSIDriver', ['', DRIVER, '']],
    ['a rule in the middle of an audit policy', cut(AUDIT, '  - level: Metadata', '  - level: RequestResponse')],
    ['the first rule of an audit policy', cut(AUDIT, '  - level: None', '  - level: None')],
    ['a rule in the middle of a NetworkPolicy', cut(NETWORK, '    - from', '  egress:')],
    [
      'a peer in the middle of a NetworkPolicy',
      cut(NETWORK, '        - namespaceSelector', '      ports:\n        - port: 53'),
    ],
    [
      'a rule of a Role',
      cut(
        `${ROLE}  - apiGroups: [""]\n    resources: ["pods"]\n    verbs: ["get"]\n`,
        '  - apiGroups: ["b',
        '  - apiGroups: [""]',
      ),
    ],
  ]
  for (const [what, parts] of rows) it(what, () => assert.deepEqual(appearances(...parts), []))
})

describe('what is finished is reported while someone writes', () => {
  const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    verb: ["get"]
  - level: None
    users: ["a"]
`
  const rules = (text: string, line: number) => whileWriting(text, line).map(({ rule }) => rule)

  it('on the line above, as soon as the next one begins', () => {
    assert(!rules(POLICY, 5).includes('apiserver/unknown-field'))
    assert(rules(POLICY, 6).includes('apiserver/unknown-field'))
  })
  it('but nothing new while the line cannot be parsed', () =>
    assert.deepEqual(rules(`${POLICY}  - level: None\n    ver`, 9), []))
  it('that a rule hides others, but not while that rule is written', () => {
    const text = POLICY.replace('    verb: ["get"]\n', '')
    assert(!rules(text, 4).includes('audit/unreachable-rule'))
    assert(rules(text, 0).includes('audit/unreachable-rule'))
  })
})

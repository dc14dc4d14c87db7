import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'

/** Counts the problems of one rule in the files, which are given by name. */
const count = (ruleId: string, files: Record<string, string>): number =>
  check(Object.entries(files).map(([name, text]) => ({ uri: `file:///repo/${name}`, text }))).filter(
    ({ rule }) => rule === ruleId,
  ).length

describe('users and userGroups of an audit rule', () => {
  it.each([
    ['web', 'system:serviceaccounts', 1],
    ['system:serviceaccount:shop:web', 'system:serviceaccounts:bank', 1],
    ['system:serviceaccount:shop:web', 'ops', 1],
    ['system:serviceaccount:shop:web', 'system:serviceaccounts:shop', 0],
    ['system:serviceaccount:shop:web', 'system:authenticated', 0],
    ['kubelet', 'system:nodes', 0],
    ['ada', 'ops', 0],
  ])('%s in %s has %i problems', (user, group, expected) => {
    const rule = `{ level: Request, users: ["${user}"], userGroups: ["${group}"] }`
    const policy = `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [${rule}]\n`
    assert.equal(count('audit/malformed-service-account', { 'policy.yaml': policy }), expected)
  })
})

describe('a custom resource in a Role', () => {
  const role = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: booth, namespace: road }
rules: [{ apiGroups: [toll.example.com], resources: [tariffs], verbs: [get] }]
`
  const binding = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: booth, namespace: road }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: booth }
subjects: [{ kind: User, name: ada }]
`
  const crd = (scope: string) => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: tariffs.toll.example.com }
spec: { group: toll.example.com, scope: ${scope}, names: { plural: tariffs, kind: Tariff } }
`
  it.each([
    [['Cluster'], 1],
    [['Namespaced'], 0],
    [['Cluster', 'Namespaced'], 0],
    [[], 0],
  ])('with the scopes %j has %i problems', (scopes, expected) => {
    const crds = Object.fromEntries(scopes.map(scope => [`${scope}/crd.yaml`, crd(scope)]))
    assert.equal(
      count('rbac/cluster-scoped-in-role', { 'role.yaml': role, 'binding.yaml': binding, ...crds }),
      expected,
    )
  })

  it('is not reported in an unbound Role', () => {
    assert.equal(count('rbac/cluster-scoped-in-role', { 'role.yaml': role, 'crd.yaml': crd('Cluster') }), 0)
  })
})

describe('a label that kustomize adds to a peer', () => {
  const policy = (app: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: all }
spec:
  podSelector: {}
  ingress: [{ from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: ${app} } } }] }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
`
  it.each([
    ['doorman', 'all.yaml', 1],
    ['web', 'all.yaml', 0],
    ['doorman', 'all.yaml, "https://example.com/doorman.yaml"', 0],
  ])('for %s with the resources %s has %i problems', (app, resources, expected) => {
    const kustomization = `commonLabels: { suite: shop }\nresources: [${resources}]\n`
    const files = { 'all.yaml': policy(app), 'kustomization.yaml': kustomization }
    assert.equal(count('netpol/selects-no-pods', files), expected)
  })
})

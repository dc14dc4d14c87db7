import assert from 'node:assert/strict'
import { test } from 'vitest'
import { check } from '../../../server/src/index.ts'

const NAME = 'x'.repeat(100_000)
const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1\nmetadata: { name: a, namespace: shop }\n'

test('Messages and titles of fixes are readable, however long the names in the file are', () => {
  const text = [
    `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata, users: ${NAME}, nonResourceURLs: ["/*${NAME}"] }]\n`,
    `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [*${NAME}]\n`,
    `${RBAC}kind: Role\nrules: [{ apiGroups: [${NAME}], resources: [pods], verbs: [get] }]\n`,
    `${RBAC}kind: RoleBinding\nroleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${NAME} }\n`,
    `# whichrule-disable ${NAME}\napiVersion: storage.k8s.io/${NAME}\nkind: CSIDriver\nmetadata: { name: a.example.com }\n`,
  ].join('---\n')
  const problems = check([{ uri: 'a.yaml', text }])
  const texts = problems.flatMap(({ message, fixes, related = [] }) => [
    message,
    ...fixes.map(({ title }) => title),
    ...related.map(one => one.message),
  ])
  assert.ok(texts.length > 8)
  assert.equal(Math.max(...texts.map(({ length }) => length)), 1000)
})

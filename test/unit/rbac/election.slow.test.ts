/** When rbac/missing-permission reports a leader election. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { check, type Problem } from '../../../server/src/index.ts'
import { applyFixes } from '../../support/fixture.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: bot, namespace: shop}'
const BOT = '{kind: ServiceAccount, name: bot, namespace: shop}'
const OLD_LOCK = '{apiGroups: [""], resources: [configmaps], verbs: [get, create, update]}'
const POD_NAMESPACE = 'env: [{name: NS, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]'

const leases = (verbs = 'get, create, update', names = '') =>
  `{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [${verbs}]${names && `, resourceNames: [${names}]`}}`
const pod = (container = 'args: [--leader-elect]', name = 'bot') => `apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: shop}
spec: {serviceAccountName: bot, containers: [{name: main, ${container}}]}`
const metadata = (name: string, namespace: string) =>
  `metadata: {name: ${name}${namespace && `, namespace: ${namespace}`}}`
const binding = (role: string, namespace = 'shop', subjects = BOT) => `${RBAC}
kind: ${namespace ? 'RoleBinding' : 'ClusterRoleBinding'}
${metadata(role, namespace)}
roleRef: {kind: ${namespace ? 'Role' : 'ClusterRole'}, name: ${role}}
subjects: [${subjects}]`
const grant = (rules: string, { name = 'lock', namespace = 'shop', subjects = BOT } = {}) => `${RBAC}
kind: ${namespace ? 'Role' : 'ClusterRole'}
${metadata(name, namespace)}
rules: [${rules}]
---
${binding(name, namespace, subjects)}`

const withOldLock = (container?: string) => [ACCOUNT, grant(OLD_LOCK), pod(container)]
const withoutNamespace = (document: string) => document.replaceAll(', namespace: shop', '')
const toText = (documents: string[]) => `${documents.join('\n---\n')}\n`
const checkTexts = (texts: Record<string, string>): Problem[] =>
  check(Object.entries(texts).map(([name, text]) => ({ uri: `file:///work/${name}`, text }))).filter(
    ({ rule }) => rule === 'rbac/missing-permission' || rule.startsWith('yaml/') || rule.startsWith('apiserver/'),
  )
const checkText = (text: string) => checkTexts({ 'app.yaml': text })

const REPORTED: Record<string, [documents: string[], message: RegExp]> = {
  'a lock in a ConfigMap': [withOldLock(), /needs get, create and update on leases .* in its namespace/],
  'one dash': [withOldLock('args: [-leader-election=true]'), /\(-leader-election\)/],
  'a command line': [withOldLock('command: [sh, -c, "run --enable-leader-election"]'), /--enable-leader-election/],
  'one missing verb': [[ACCOUNT, grant(leases('get, create')), pod()], /needs update on/],
  'two workloads': [[...withOldLock(), pod(undefined, 'second')], /^Pod bot /],
  'two roles': [[...withOldLock(), grant(OLD_LOCK, { name: 'second' })], /^Pod bot /],
  'a ClusterRole': [[ACCOUNT, grant(OLD_LOCK, { namespace: '' }), pod()], /its namespace/],
  'no role for a lock': [[ACCOUNT, grant(OLD_LOCK.replace('configmaps', 'pods')), pod()], /its namespace/],
  'a shared role': [[ACCOUNT, grant(OLD_LOCK, { subjects: `${BOT}, {kind: User, name: ann}` }), pod()], /bot/],
  'files without a namespace': [withOldLock().map(withoutNamespace), /its namespace/],
  'a binding without a namespace, which lacks Leases': [
    [...withOldLock(), withoutNamespace(grant(OLD_LOCK))],
    /its namespace/,
  ],
  'Leases in another namespace': [[ACCOUNT, grant(leases(), { namespace: 'lab' }), pod()], /its namespace/],
  'a flag for another namespace': [
    [ACCOUNT, grant(leases()), pod('args: [--leader-elect, --leader-election-namespace, lab]')],
    /leases .* in namespace lab/,
  ],
  "a variable with the pod's namespace": [
    withOldLock(`args: [--leader-elect, "--leader-election-namespace=$(NS)"], ${POD_NAMESPACE}`),
    /its namespace/,
  ],
}

const SILENT: Record<string, string[]> = {
  'no flag': withOldLock('args: [--leader-elect-lease-duration=5s]'),
  disabled: withOldLock('args: [--leader-elect, --leader-elect=false]'),
  'a kubeconfig flag': withOldLock('args: [--leader-elect, --kubeconfig, /config]'),
  KUBECONFIG: withOldLock('args: [--leader-elect], env: [{name: KUBECONFIG, value: /config}]'),
  'an unknown namespace': withOldLock('args: [--leader-elect, "--leader-election-namespace=$(NS)"]'),
  'no ServiceAccount': [grant(OLD_LOCK), pod()],
  'no binding': [ACCOUNT, pod()],
  'an unknown role': [...withOldLock(), binding('elsewhere')],
  'Leases in a ClusterRole': [...withOldLock(), grant(leases(), { name: 'wide', namespace: '' })],
  'Leases for a group': [
    ...withOldLock(),
    grant(leases(), { name: 'all', subjects: '{kind: Group, name: "system:serviceaccounts"}' }),
  ],
  'a Lease by name': [ACCOUNT, grant(`${leases('create')}, ${leases('get, update', 'lock')}`), pod()],
  'Leases in the namespace of the flag': [
    ACCOUNT,
    grant(leases(), { namespace: 'lab' }),
    pod('args: [--leader-elect, --leader-elect-resource-namespace=lab]'),
  ],
  'a binding that applies with kubectl -n': [
    ...withOldLock().map(withoutNamespace),
    grant(leases(), { name: 'wide', namespace: '' }),
  ],
}

describe('is reported once, and its fix removes it', () => {
  test.each(Object.entries(REPORTED))('%s', (_, [documents, message]) => {
    const [problem, ...further] = checkText(toText(documents))
    assert(problem)
    assert.match(problem.message, message)
    assert.deepEqual(further, [])
    assert.deepEqual(
      problem.fixes.map(({ safe }) => safe),
      [false],
    )
    assert.deepEqual(checkText(applyFixes(toText(documents), [problem])), [])
  })
})

describe('is silent', () => {
  test.each(Object.entries(SILENT))('%s', (_, documents) => assert.deepEqual(checkText(toText(documents)), []))

  test('with a gap', () => {
    const checkWith = (resources: string) =>
      checkTexts({ 'app.yaml': toText(withOldLock()), 'kustomization.yaml': `resources: [${resources}]` })
    assert.equal(checkWith('app.yaml').length, 1)
    assert.deepEqual(checkWith('app.yaml, "https://example.com/rbac.yaml"'), [])
  })
})

test('An unused patch of the workload does not hide its election', () => {
  const problems = checkTexts({
    'kustomization.yaml': 'resources: [app.yaml]',
    'app.yaml': toText(withOldLock()),
    'patch.yaml': pod('args: [--config=file]'),
  })
  assert.equal(problems.length, 1)
})

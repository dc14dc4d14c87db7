import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explanationFormats } from '../../../server/src/cli/formats/explanation.ts'
import { explain, parseRequest } from '../../../server/src/index.ts'
import { manifest, workload } from '../../support/allow-manifests.ts'

/** The sign and the label of each row of the tree in the terminal. */
function printTree(text: string, line: string, isVerbose = false): string[] {
  const parsed = parseRequest(line)
  assert.ok('requests' in parsed && parsed.requests[0])
  const [request] = parsed.requests
  const explanations = explain([{ uri: 'a.yaml', text }], request)
  const lines = explanationFormats.text({ request, explanations }, { color: false, isVerbose }).split('\n')
  return lines.flatMap(row => /^[│ ]*[├└] (.+?)(?: {2}|$)/.exec(row)?.[1] ?? [])
}

const RBAC = 'rbac.authorization.k8s.io/v1'
const rule = (resource: string, verb = 'get') => `{ apiGroups: [""], resources: [${resource}], verbs: [${verb}] }`
const grant = (name: string, rules: readonly string[], subject = '{ kind: User, name: ada }') =>
  manifest(RBAC, 'Role', `shop/${name}`, `rules: [${rules}]`) +
  manifest(RBAC, 'RoleBinding', `shop/${name}`, `roleRef: { kind: Role, name: ${name} }\nsubjects: [${subject}]`)

const MANY = Array.from({ length: 20 }, (_, i) => rule(`things${i}`))
const ROLES =
  grant('events', [rule('events')]) + grant('app', [...MANY, rule('pods')]) + grant('logs', [rule('leases')])

test('A denied request starts at the rule that lacks the verb, and the rest is folded', () =>
  assert.deepEqual(printTree(ROLES, 'delete pods -n shop --as ada'), [
    '✗ RoleBinding shop/app',
    '✗ Role shop/app',
    '✗ rule 21',
    '– 20 other rules',
    '– 2 more',
  ]))

test('An allowed request starts at its rule, which has no rows that repeat it', () =>
  assert.deepEqual(printTree(ROLES, 'get pods -n shop --as ada'), [
    '✓ RoleBinding shop/app',
    '✓ Role shop/app',
    '✓ rule 21',
    '– 20 other rules',
    '– 2 more',
  ]))

test('With --verbose, each rule has its row', () => {
  const rows = printTree(ROLES, 'delete pods -n shop --as ada', true)
  assert.equal(rows[2], '✗ rule 21')
  assert.equal(rows.filter(row => row.startsWith('✗ rule')).length, 23)
})

test('The subject is only shown if it is a group', () => {
  const text = grant('app', [rule('pods')], '{ kind: Group, name: dev }')
  assert.ok(printTree(text, 'get pods -n shop --as ada --as-group dev').includes('✓ subject'))
})

test('Without a near miss, no single rule is shown as the cause', () =>
  assert.deepEqual(printTree(grant('app', MANY), 'get secrets -n shop --as ada'), [
    '✗ RoleBinding shop/app',
    '✗ Role shop/app',
    '– 20 rules',
  ]))

test('An allowed request also folds a single rule or binding that does not match', () => {
  const text = grant('app', [rule('events'), rule('pods')]) + grant('logs', [rule('leases')])
  assert.deepEqual(printTree(text, 'get pods -n shop --as ada'), [
    '✓ RoleBinding shop/app',
    '✓ Role shop/app',
    '✓ rule 2',
    '– 1 other rule',
    '– 1 more',
  ])
})

const grantClusterWide = (name: string, rules: readonly string[]) =>
  manifest(RBAC, 'ClusterRole', name, `rules: [${rules}]`) +
  manifest(
    RBAC,
    'ClusterRoleBinding',
    name,
    `roleRef: { kind: ClusterRole, name: ${name} }\nsubjects: [{ kind: User, name: ada }]`,
  )

test.each([
  ['the largest role', 'nodes', ['manager', 'auth']],
  ['a role that only lacks the verb', 'configmaps', ['auth', 'manager']],
])('A denied cluster-wide request starts at %s, and the RoleBinding follows', (_, resource, names) => {
  const text =
    grant('election', [rule('configmaps', 'list')]) +
    grantClusterWide('auth', [rule(resource)]) +
    grantClusterWide('manager', MANY)
  assert.deepEqual(
    printTree(text, 'list configmaps -A --as ada').filter(row => row.includes('Binding')),
    [...names.map(name => `✗ ClusterRoleBinding ${name}`), '✗ RoleBinding shop/election'],
  )
})

const policy = (name: string, app: string) =>
  manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    `shop/${name}`,
    `spec: { podSelector: { matchLabels: { app: ${app} }, matchExpressions: [{ key: app, operator: Exists }] } }`,
  )
const SHOP = workload('shop/web') + workload('shop/db') + workload('shop/mail') + policy('deny', 'db')

test.each([
  ['selects another workload stays folded', 'mail', false],
  ['selects no workload is a near miss', 'postgres', true],
])('A policy that %s', (_, app, isShown) =>
  assert.equal(printTree(SHOP + policy('allow', app), 'shop/web -> shop/db 80').includes('✗ shop/allow'), isShown),
)

const selecting = (name: string, labels: string, ingress = '[]') =>
  manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    `shop/${name}`,
    `spec: { podSelector: { matchLabels: { ${labels} } }, ingress: ${ingress} }`,
  )
const UNRELATED = Array.from({ length: 15 }, (_, i) => selecting(`a${i}`, `team: t${i}`)).join('')
const CARTS = workload('shop/web') + workload('shop/carts') + UNRELATED
const TYPO = selecting('typo', 'app: cart', '[{}]')
const isolatedExcept = (port: number) => selecting('base', '', `[{ ports: [{ port: ${port} }] }]`)

test.each([
  ['is shown after many other policies', selecting('base', ''), true],
  ['is shown next to a rule that nearly matches', isolatedExcept(81), true],
  ['stays folded if it selects another workload', isolatedExcept(81) + workload('shop/cart'), false],
  ['stays folded if the connection is allowed', isolatedExcept(80), false],
])('A policy for a similar label %s', (_, text, isShown) =>
  assert.equal(printTree(CARTS + text + TYPO, 'shop/web -> shop/carts 80').includes('✗ shop/typo'), isShown),
)

test.each([
  ['app: cart', 'selects pods with app=cart, but the pod has app=carts (near miss)'],
  ['apps: carts', 'selects pods with apps=carts, but the pod has app=carts (near miss)'],
])('A policy for %s names both spellings', (labels, reason) => {
  const text = CARTS + selecting('base', '') + selecting('typo', labels)
  const [answer] = explain([{ uri: 'a.yaml', text }], 'shop/web -> shop/carts 80')
  assert.equal(answer?.trace[0]?.steps?.at(-1)?.steps?.[0]?.reason, reason)
})

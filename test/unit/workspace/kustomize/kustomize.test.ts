import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check, explain, permissions, reach, whoMay } from '../../../../server/src/index.ts'
import { isThorough } from '../../../support/amount.ts'

/** The errors and warnings of the files, with the file and rule of each. */
const worst = (files: Record<string, string>): string[] =>
  check(textsOf(files))
    .filter(({ severity }) => severity === 'error' || severity === 'warning')
    .map(({ uri, rule }) => `${uri} ${rule}`)

const textsOf = (files: Record<string, string>) => Object.entries(files).map(([uri, text]) => ({ uri, text }))

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'

const BINDING = `${RBAC}
kind: ClusterRoleBinding
metadata: { name: viewers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: Group, name: staff, apiGroup: rbac.authorization.k8s.io }]
`
const PATCH = `${RBAC}
kind: ClusterRoleBinding
metadata: { name: viewers }
subjects: [{ kind: Group, name: platform, apiGroup: rbac.authorization.k8s.io }]
`
const ACCOUNT = `apiVersion: v1
kind: ServiceAccount
metadata: { name: operator }
---
`
const OPERATOR = `${ACCOUNT}${RBAC}
kind: ClusterRole
metadata: { name: reader }
rules: [{ apiGroups: [""], resources: [pods], verbs: [list] }]
---
${RBAC}
kind: ClusterRoleBinding
metadata: { name: readers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader }
subjects: [{ kind: ServiceAccount, name: operator }]
`

describe('Patches of kustomize', () => {
  const base = { 'base.yaml': BINDING, 'patch.yaml': PATCH }

  it('are whole objects without a kustomization', () => {
    assert.deepEqual(worst(base), ['patch.yaml apiserver/not-supported', 'patch.yaml apiserver/required'])
  })
  for (const patches of [
    'patches: [{ path: patch.yaml }]',
    'patches: [{ path: ./patch.yaml, target: { kind: ClusterRoleBinding } }]',
    'patchesStrategicMerge: [patch.yaml]',
    'patchesJson6902: [{ path: patch.yaml, target: { kind: ClusterRoleBinding, name: viewers } }]',
  ]) {
    it(`need no required fields: ${patches}`, () => {
      const kustomization = `resources: [base.yaml]\n${patches}\n`
      for (const name of ['kustomization.yaml', 'kustomization.yml', 'Kustomization']) {
        assert.deepEqual(worst({ ...base, [name]: kustomization }), [], name)
      }
    })
  }
  it('can be in other folders, and URIs can be encoded', () => {
    const files = {
      'file:///my%20app/base/binding.yaml': BINDING,
      'file:///my%20app/prod/patches/a.yaml': PATCH,
      'file:///my%20app/prod/kustomization.yaml': 'resources: [../base/]\npatches: [{ path: patches/a.yaml }]\n',
    }
    assert.deepEqual(worst(files), [])
  })
  it('have problems that no other file can solve', () => {
    const patch = `${PATCH}oops: 1\n---\n${RBAC}\nkind: Role\nmetadata: { name: a }\nrules: [{ apiGroups: [""], resources: [pods/logs], verbs: [get] }]\n`
    const files = { ...base, 'patch.yaml': patch, 'kustomization.yaml': 'patches: [{ path: patch.yaml }]\n' }
    assert.deepEqual(worst(files), [
      'patch.yaml apiserver/unknown-field',
      'patch.yaml rbac/unknown-resource',
      'kustomization.yaml kustomize/build-fails',
    ])
  })
  it('are recognized by $patch in any file', () => {
    const remove = `${RBAC}\nkind: ClusterRoleBinding\nmetadata: { name: viewers }\n$patch: delete\n`
    assert.deepEqual(worst({ 'patch.yaml': remove }), [])
    const replace = `${RBAC}\nkind: Role\nmetadata: { name: a, labels: { $patch: replace, a: b } }\nrules: []\n`
    assert.deepEqual(worst({ 'patch.yaml': replace }), [])
  })
})

it('A patch of a NetworkPolicy without podSelector does not isolate all pods', () => {
  const patch = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: database, namespace: shop }
spec: { ingress: [{ from: [{ podSelector: { matchLabels: { app: report } } }] }] }
`
  const allowed = (files: Record<string, string>) => {
    const [answer] = explain(textsOf(files), 'shop/(app=api) -> shop/(app=web) 80')
    return answer?.kind === 'network-policy' && answer.outcome.allowed
  }
  assert.equal(allowed({ 'patch.yaml': patch }), false)
  assert.equal(
    allowed({ 'patch.yaml': patch, 'kustomization.yaml': 'resources: [../base]\npatches: [{ path: patch.yaml }]\n' }),
    'depends',
  )
})

describe('The namespace of a kustomization', () => {
  it('is that of service accounts in ClusterRoleBindings', () => {
    assert.deepEqual(worst({ 'base.yaml': OPERATOR }), ['base.yaml apiserver/required'])
    const files = { 'base.yaml': OPERATOR, 'kustomization.yaml': 'namespace: storage\nresources: [base.yaml]\n' }
    assert.deepEqual(worst(files), [])
    const request = 'list pods -n web --as system:serviceaccount:storage:operator'
    assert.equal(isAllowed(files, request), true)
    assert.equal(isAllowed(files, request.replace('storage', 'billing')), 'depends')
  })
  it('replaces the namespace in files, also in the subjects of bindings', () => {
    const system = OPERATOR.replaceAll('name: operator }', 'name: operator, namespace: system }')
    const files = {
      'config/rbac/operator.yaml': system,
      'config/rbac/kustomization.yaml': 'resources: [operator.yaml]\n',
      'config/default/kustomization.yaml': 'namespace: storage\nresources: [../rbac]\n',
    }
    assert.deepEqual(worst(files), [])
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:storage:operator'), true)
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:billing:operator'), 'depends')
    // The base writes this namespace, so it can be applied alone.
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:system:operator'), true)
  })
  it('does not replace the namespace of service accounts that it does not take in', () => {
    const other = OPERATOR.replace(ACCOUNT, '').replace('name: operator }]', 'name: operator, namespace: ci }]')
    const files = { 'base.yaml': other, 'kustomization.yaml': 'namespace: storage\nresources: [base.yaml]\n' }
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:ci:operator'), true)
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:storage:operator'), 'depends')
  })
  it('makes a service account the one that a binding names', () => {
    const gateway = `apiVersion: v1
kind: ServiceAccount
metadata: { name: gateway, namespace: ingress }
---
${RBAC}
kind: RoleBinding
metadata: { name: gateway }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: gateway, namespace: sandbox }]
`
    const rules = (files: Record<string, string>) => check(textsOf(files)).map(({ rule }) => rule)
    assert(rules({ 'a.yaml': gateway }).includes('rbac/service-account-not-found'))
    const kustomization = 'namespace: sandbox\nresources: [a.yaml]\n'
    assert.deepEqual(rules({ 'a.yaml': gateway, 'kustomization.yaml': kustomization }), [])
    // For kustomize, an account without a namespace is in "default".
    const unplaced = gateway.replace(', namespace: ingress', '').replace('sandbox', 'default')
    assert.deepEqual(rules({ 'a.yaml': unplaced, 'kustomization.yaml': kustomization }), [])
  })
  it('does not hide the earlier version of an object', () => {
    const kustomization = { uri: 'kustomization.yaml', text: 'namespace: storage\nresources: [a.yaml]\n' }
    const binding = BINDING.replace('ClusterRoleBinding', 'RoleBinding')
    const baseline = [{ uri: 'a.yaml', text: binding }]
    const changed = { uri: 'a.yaml', text: binding.replace('name: view }', 'name: edit }') }
    const errors = check([changed, kustomization], { baseline }).filter(({ severity }) => severity === 'error')
    assert.deepEqual(
      errors.map(({ path }) => path),
      ['roleRef'],
    )
  })
  it('is that of each overlay', () => {
    const files = {
      'base/a.yaml': OPERATOR,
      'base/kustomization.yaml': 'resources: [a.yaml]\n',
      'one/kustomization.yaml': 'namespace: one\nresources: [../base]\n',
      'two/kustomization.yaml': 'namespace: two\nresources: [../base]\n',
    }
    assert.deepEqual(worst(files), [])
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:one:operator'), true)
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:two:operator'), true)
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:three:operator'), 'depends')
  })
  it('is that of the outermost kustomization, and none if they take in each other', () => {
    const files = {
      'base/a.yaml': OPERATOR,
      'base/kustomization.yaml': 'namespace: base\nresources: [a.yaml]\n',
      'prod/kustomization.yaml': 'namespace: prod\nresources: [../base]\n',
    }
    assert.equal(isAllowed(files, 'list pods -n web --as system:serviceaccount:prod:operator'), true)
    const loop = { ...files, 'base/kustomization.yaml': 'resources: [a.yaml, ../prod]\n' }
    assert.deepEqual(worst(loop), ['base/kustomization.yaml kustomize/build-fails'])
  })
})

function isAllowed(files: Record<string, string>, request: string): boolean | 'depends' | undefined {
  const [answer] = explain(textsOf(files), request)
  return answer?.kind === 'rbac' ? answer.outcome.allowed : undefined
}

describe('Names and selectors that kustomize changes', () => {
  const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web, namespace: storage }
spec: { podSelector: { matchLabels: { app: web } } }
`
  const base = {
    'base/rbac.yaml': OPERATOR,
    'base/policy.yaml': policy,
    'base/kustomization.yaml': 'resources: [rbac.yaml, policy.yaml]\n',
  }
  const overlay = (changes: string) => `namespace: storage\nresources: [../base]\n${changes}`
  const answers = (files: Record<string, string>, request: string) =>
    explain(textsOf({ ...base, ...files }), request).map(({ outcome, reason }) => [
      'allowed' in outcome && outcome.allowed,
      reason,
    ])
  const account = 'list pods -n web --as system:serviceaccount:storage:my-operator'
  const connection = 'storage/(app=api) -> storage/(app=web,env=prod) 80'

  it('are known if all overlays change them in the same way', () => {
    const files = { 'prod/kustomization.yaml': overlay('namePrefix: my-\ncommonLabels: { env: prod }\n') }
    assert.deepEqual(answers(files, account), [
      [true, 'Rule 1 of ClusterRole my-reader allows it, through ClusterRoleBinding my-readers'],
    ])
    assert.deepEqual(answers(files, connection), [
      [false, 'storage/my-web denies all ingress of storage/(app=web,env=prod)'],
    ])
    assert.equal(whoMay(textsOf({ ...base, ...files }), account).holders[0]?.name, 'my-operator')
  })
  it('make the overlay a condition only of answers that differ', () => {
    const files = {
      'prod/kustomization.yaml': overlay('namePrefix: my-\ncommonLabels: { env: prod }\n'),
      'test/kustomization.yaml': overlay(''),
    }
    assert.equal(answers(files, account)[0]?.[0], true)
    assert.deepEqual(answers(files, 'list pods -n web --as alice'), [
      [false, 'No binding applies to this user or their groups'],
    ])
    assert.equal(answers(files, connection)[0]?.[0], false)
    assert.deepEqual(answers(files, connection.replace(',env=prod', '')), [
      ['depends', 'No policy isolates storage/(app=api) for egress or storage/(app=web) for ingress'],
    ])
    const all = textsOf({ ...base, ...files })
    assert.deepEqual(permissions(all, { user: 'system:serviceaccount:storage:operator' }).dependsOn, [])
    assert.deepEqual(whoMay(all, 'list pods -n web').dependsOn, ['whether prod is applied'])
    // Both overlays only close the pods that their policy selects.
    assert.deepEqual(reach(all).dependsOn, [])
  })
  it('are written as in the file in problems and suggestions', () => {
    const typo = OPERATOR.replace('name: reader }\nsubjects', 'name: raeder }\nsubjects')
    const files = { ...base, 'base/rbac.yaml': typo, 'prod/kustomization.yaml': overlay('namePrefix: my-\n') }
    const found = check(textsOf(files)).find(({ rule }) => rule === 'rbac/role-not-found')
    assert.match(found?.message ?? '', /raeder/)
    assert.deepEqual(
      found?.fixes.flatMap(({ edits }) => edits.map(({ newText }) => newText)),
      ['reader'],
    )
  })
})

it('Labels that kustomize adds to the peer for DNS pods are a problem, which names the overlay', () => {
  const policy = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: dns, namespace: shop }
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress: [{ to: [{ namespaceSelector: {}, podSelector: { matchLabels: { k8s-app: kube-dns } } }] }]
`
  const found = (labels: string) =>
    check(
      textsOf({
        'base/dns.yaml': policy,
        'base/kustomization.yaml': 'resources: [dns.yaml]\n',
        'prod/kustomization.yaml': `resources: [../base]\n${labels}\n`,
        'test/kustomization.yaml': 'resources: [../base]\n',
      }),
    ).flatMap(({ rule, message }) => (rule === 'netpol/wrong-dns-peer' ? message : []))
  assert.deepEqual(found('commonLabels: { env: prod }'), [
    'kustomize adds "env: prod" to this peer, which then matches no DNS pods. Use matchExpressions. In prod, but not in test.',
  ])
  assert.deepEqual(found('labels: [{ pairs: { env: prod } }]'), [])
})

// These take long because they reach the limits. base/limits.test.ts has a fast check of the limit on depth.
describe.runIf(isThorough)('Hostile kustomizations are read without hanging', () => {
  const numbers = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1)
  const folders = (count: number, name: string, write: (i: number) => string) =>
    Object.fromEntries(numbers(count).map(i => [`${name}${i}/kustomization.yaml`, write(i)]))
  const both = (i: number): string => `resources: [../a${i - 1}, ../b${i - 1}]`
  const [BASE, OWN] = ['a0/kustomization.yaml', 'resources: [own.yaml]\n']
  const HOSTILE: Record<string, Record<string, string>> = {
    'levels that double the ways to a file': {
      ...folders(40, 'a', i => `namePrefix: a\n${both(i)}`),
      ...folders(40, 'b', i => `namePrefix: b\n${both(i)}`),
    },
    'folders that all take in each other': folders(
      150,
      'a',
      () => `resources: [${numbers(151).map(i => `../a${i - 1}`)}]`,
    ),
    'a long chain': folders(10_000, 'a', both),
    'a repeated file': { [BASE]: `resources: [${'own.yaml,'.repeat(100_000)}]` },
    'many documents': { [BASE]: `${OWN}---\n`.repeat(20_000) },
    'many labels': { [BASE]: `${OWN}commonLabels: {${numbers(50_000).map(i => `k${i}: v`)}}` },
  }
  for (const [name, files] of Object.entries(HOSTILE)) {
    it(name, () => {
      const texts = textsOf({ 'a0/own.yaml': BINDING, [BASE]: OWN, ...files })
      assert.equal(explain(texts, 'get pods --as alice').length, 1)
    })
  }
})

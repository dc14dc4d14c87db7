import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { explain, permissions, whoMay } from '../../../server/src/index.ts'

const APPLIED = ['the namespace that these files are applied to']
const GHOST = 'what ClusterRoleBinding unknown grants to Group dev with ClusterRole ghost, which is not in these files'

const URI = 'file:///roles.yaml'
const text = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: probe}
rules:
- {nonResourceURLs: [/metrics], verbs: [get]}
- {apiGroups: [""], resources: [pods], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: everywhere}
roleRef: {kind: ClusterRole, name: probe}
subjects: [{kind: User, name: alice}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: here, namespace: shop}
roleRef: {kind: ClusterRole, name: probe}
subjects: [{kind: ServiceAccount, name: web}, {kind: Group, name: dev}, {kind: User, name: alice}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: unknown}
roleRef: {kind: ClusterRole, name: ghost}
subjects: [{kind: Group, name: dev}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: ops}
roleRef: {kind: ClusterRole, name: cluster-admin}
subjects: [{kind: Group, name: ops}]
`
const texts = [{ uri: URI, text }]
const lineOf = (part: string): number => text.slice(0, text.indexOf(part)).split('\n').length - 1

describe('The permissions of a user', () => {
  const grants = (user: string, groups?: string[]) =>
    permissions(texts, { user, ...(groups && { groups }) }).permissions.map(
      ({ namespace, words, by, via }) => `${namespace || '*'}: ${words} | ${by} | ${via}`,
    )

  it('is each rule of each binding, URLs only from a ClusterRoleBinding', () => {
    assert.deepEqual(grants('alice'), [
      '*: get on /metrics | ClusterRole probe rules[0] | ClusterRoleBinding everywhere',
      '*: get on pods (core) | ClusterRole probe rules[1] | ClusterRoleBinding everywhere',
      'shop: get on pods (core) | ClusterRole probe rules[1] | RoleBinding shop/here',
    ])
  })

  it('comes by groups and by the name of a service account', () => {
    const here = 'shop: get on pods (core) | ClusterRole probe rules[1] | RoleBinding shop/here'
    assert.deepEqual(grants('system:serviceaccount:shop:web'), [here])
    assert.deepEqual(grants('bob', ['dev']), [here])
    assert.deepEqual(grants('other/web'), [])
  })

  it('has the place of the rule, or of the binding of a default role', () => {
    const [rule] = permissions(texts, { user: 'alice' }).permissions
    assert.deepEqual([rule?.uri, rule?.path, rule?.range.start.line], [URI, 'rules[0]', lineOf('- {nonResourceURLs')])
    const [admin] = permissions(texts, { user: 'eve', groups: ['ops'] }).permissions
    assert.deepEqual([admin?.by, admin?.path, admin?.document], ['ClusterRole cluster-admin', 'roleRef', 4])
  })

  it('is not known where a role is not in the files', () => {
    assert.deepEqual(permissions(texts, { user: 'bob', groups: ['dev'] }).dependsOn, [GHOST])
  })

  it('depend on the base of a patch, if it is not in the files', () => {
    const patch = `apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b, namespace: shop}
subjects: [{kind: User, name: bob}]
`
    const files = [
      { uri: 'patch.yaml', text: patch },
      { uri: 'kustomization.yaml', text: 'resources: [../base]\npatches: [{ path: patch.yaml }]\n' },
    ]
    assert.deepEqual(permissions(files, { user: 'bob' }).dependsOn, [
      'the objects from ../base at kustomization.yaml:1 (not in these files)',
    ])
  })

  it('tells the groups that a name implies', () => {
    assert.deepEqual(permissions(texts, { user: 'alice' }).groups, ['system:authenticated'])
  })
})

describe('Who may do something', () => {
  const holders = (request: string) =>
    whoMay(texts, request).holders.map(({ kind, namespace, name, via }) => [kind, namespace, name, via].join(' '))

  it('is every subject of the bindings that allow it, whoever asks', () => {
    assert.deepEqual(holders('get pods web-0 -n shop --as nobody'), [
      'User  alice ClusterRoleBinding everywhere',
      'Group  ops ClusterRoleBinding ops',
      'ServiceAccount shop web RoleBinding shop/here',
      'Group  dev RoleBinding shop/here',
      'User  alice RoleBinding shop/here',
    ])
  })

  it('depends on the namespace', () => {
    assert.deepEqual(holders('list pods -A'), ['Group  ops ClusterRoleBinding ops'])
    assert.deepEqual(holders('GET /metrics'), [
      'User  alice ClusterRoleBinding everywhere',
      'Group  ops ClusterRoleBinding ops',
    ])
  })

  it('is unknown if a role is not in the files, and empty for other requests', () => {
    assert.deepEqual(whoMay(texts, 'get pods web-0 -n shop').dependsOn, [GHOST])
    assert.deepEqual(whoMay(texts, 'shop/web -> shop/db 80'), {
      holders: [],
      byDefault: [],
      dependsOn: [],
      targets: [],
      assumptions: [],
      notes: [],
      problem: { message: 'This is not a request to the API server.', offset: 0 },
    })
  })
})

describe('Files that name no namespace', () => {
  const manifest = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: server}
rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: server}
roleRef: {kind: Role, name: server}
subjects: [{kind: ServiceAccount, name: server}]
`
  const files = [{ uri: URI, text: manifest }]
  const server = 'system:serviceaccount:cd:server'
  const request = 'get secrets db -n cd'

  it('allow what follows if they are applied to the namespace in the question', () => {
    const can = permissions(files, { user: server })
    assert.deepEqual(
      [can.dependsOn, can.assumptions, can.permissions.map(({ via }) => via)],
      [[], ['namespace cd'], ['RoleBinding cd/server']],
    )
    const who = whoMay(files, request)
    assert.deepEqual(
      [who.dependsOn, who.assumptions, who.holders.map(({ namespace }) => namespace)],
      [[], ['namespace cd'], ['cd']],
    )
  })

  it('have definite answers if their namespace is known or does not matter', () => {
    for (const [namespace, count] of [
      ['cd', 1],
      ['shop', 0],
    ] as const) {
      const can = permissions(files, { user: server }, { namespace })
      assert.deepEqual([can.dependsOn, can.permissions.length], [[], count])
      const who = whoMay(files, request, { namespace })
      assert.deepEqual([who.dependsOn, who.holders.length], [[], count])
    }
    const other = permissions(files, { user: 'system:serviceaccount:cd:web' })
    assert.deepEqual([other.dependsOn, other.permissions], [[], []])
    assert.deepEqual(whoMay(files, 'get nodes a').dependsOn, [])
  })

  it('grant permissions in a namespace without a name', () => {
    const forUser = [{ uri: URI, text: manifest.replace('kind: ServiceAccount', 'kind: User') }]
    const can = permissions(forUser, { user: 'server' })
    assert.deepEqual([can.dependsOn, can.permissions.map(({ namespace }) => namespace)], [APPLIED, [null]])
  })
})

describe('Permissions of subjects that a template fills in', () => {
  const files = [
    {
      uri: URI,
      text: `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: readers}
roleRef: {kind: ClusterRole, name: probe}
subjects: [{kind: ServiceAccount, name: "{{ .Release.Name }}-server", namespace: cd}]
---
${text}`,
    },
  ]
  const unknownFor = (name: string) => permissions(files, { user: `system:serviceaccount:cd:${name}` }).dependsOn

  it('are listed as possible, if the template can fill in the name', () => {
    assert.deepEqual(unknownFor('main-server'), [
      'what a template fills in where ClusterRoleBinding readers grants ClusterRole probe to ServiceAccount cd/{{…}}-server',
    ])
    assert.deepEqual(unknownFor('server'), [])
  })
  it('belong to the name as it is written', () => {
    const names = whoMay(files, 'get pods a -n cd').holders.map(({ name }) => name)
    assert(names.includes('{{…}}-server'), String(names))
  })
})

describe('Who may do something, if a template fills in a part of the grant', () => {
  for (const [written, filledIn] of [
    ['resources: [pods]', 'resources: ["{{ .Values.resource }}"]'],
    ['name: here, namespace: shop', 'name: here, namespace: "{{ .Values.namespace }}"'],
  ] as const)
    it(`depends on ${filledIn}, as the explanation does`, () => {
      assert(text.includes(written))
      const files = [{ uri: URI, text: text.replace(written, filledIn) }]
      const request = 'get pods a -n shop --as system:serviceaccount:shop:web'
      const [answer] = explain(files, request)
      assert.equal(answer?.kind === 'rbac' && answer.outcome.allowed, 'depends')
      assert.match(whoMay(files, request).dependsOn.join(), /RoleBinding \S+\/here/)
    })
})

import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type ApiRequest, type Explanation, explain, type TraceStep } from '../../../server/src/index.ts'

const role = (kind: string, name: string, rules: string, more = ''): string =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {name: ${name}${kind === 'Role' ? ', namespace: shop' : ''}${more}}\nrules:\n${rules}`

const binding = (kind: string, name: string, to: string, subjects: string): string => {
  const [roleKind, roleName] = to.split(' ')
  const namespace = kind === 'RoleBinding' ? ', namespace: shop' : ''
  return `apiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {name: ${name}${namespace}}\nroleRef: {kind: ${roleKind}, name: ${roleName}}\nsubjects: [${subjects}]\n`
}

const ALICE = '{kind: User, name: alice}'
const READ_PODS = '- {apiGroups: [""], resources: [pods], verbs: [get, list]}\n'
const reader = role('Role', 'reader', READ_PODS)
const bound = [reader, binding('RoleBinding', 'b', 'Role reader', ALICE)]

const WIDGETS = { apiGroup: 'example.com', resource: 'widgets' }
const widgetViewer = role(
  'ClusterRole',
  'more',
  '- {apiGroups: [example.com], resources: [widgets], verbs: [get]}\n',
  ', labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}',
)

const pods = (verb: string, more: Partial<ApiRequest> = {}): ApiRequest => ({
  user: 'alice',
  groups: ['system:authenticated'],
  verb,
  apiGroup: '',
  resource: 'pods',
  namespace: 'shop',
  ...more,
})

function answerOf(documents: readonly string[], request: ApiRequest): Extract<Explanation, { kind: 'rbac' }> {
  const texts = [{ uri: 'file:///roles.yaml', text: documents.join('---\n') }]
  const [found] = explain(texts, request)
  assert.ok(found?.kind === 'rbac')
  return found
}

const cases: { says: string; documents: string[]; request: ApiRequest; verdict: string }[] = [
  {
    says: 'the binding, role and rule that allow',
    documents: bound,
    request: pods('get'),
    verdict: 'Allowed: Rule 1 of Role shop/reader allows it, through RoleBinding shop/b',
  },
  {
    says: 'which verbs the role has instead',
    documents: bound,
    request: pods('watch'),
    verdict: 'Denied: Rule 1 of Role shop/reader allows get and list, not watch',
  },
  {
    says: 'that a resource does not cover its subresource',
    documents: bound,
    request: pods('get', { subresource: 'log' }),
    verdict: 'Denied: Rule 1 of Role shop/reader allows pods, not pods/log',
  },
  {
    says: 'that the binding is for another namespace',
    documents: bound,
    request: pods('get', { namespace: 'billing' }),
    verdict: 'Denied: RoleBinding shop/b applies only in namespace shop, not in billing',
  },
  {
    says: 'that the binding is for another subject',
    documents: [reader, binding('RoleBinding', 'b', 'Role reader', '{kind: ServiceAccount, name: web}')],
    request: pods('get'),
    verdict: 'Denied: No binding applies to this user or their groups',
  },
  {
    says: 'that no binding grants the role',
    documents: [reader],
    request: pods('get'),
    verdict: 'Denied: Role shop/reader has no binding. Once it is bound, rule 1 allows it',
  },
  {
    says: 'that nothing is for the user at all',
    documents: [binding('RoleBinding', 'b', 'Role reader', '{kind: User, name: bob}'), role('Role', 'reader', '[]')],
    request: pods('get'),
    verdict: 'Denied: No binding applies to this user or their groups',
  },
  {
    says: 'that the role is not in the files, and what is called so',
    documents: [binding('RoleBinding', 'b', 'ClusterRole reader', ALICE), reader],
    request: pods('get'),
    verdict:
      'Depends: RoleBinding shop/b grants ClusterRole reader, which is not in these files (Role shop/reader is). Otherwise it is denied: Role shop/reader has no binding. Once it is bound, rule 1 allows it',
  },
  {
    says: 'that a template decides which role is granted',
    documents: [reader, binding('RoleBinding', 'b', '{{.Values.kind}} reader', ALICE)],
    request: pods('get'),
    verdict:
      'Depends: RoleBinding shop/b grants a role, which is not named in these files. Otherwise it is denied: Role shop/reader has no binding. Once it is bound, rule 1 allows it',
  },
  {
    says: 'what a default role of the cluster does not allow',
    documents: [binding('RoleBinding', 'b', 'ClusterRole view', ALICE)],
    request: { ...pods('get'), resource: 'secrets' },
    verdict: 'Denied: No rule of ClusterRole view allows it',
  },
  {
    says: 'that operators may add their resources to a default role',
    documents: [binding('RoleBinding', 'b', 'ClusterRole view', ALICE)],
    request: pods('get', WIDGETS),
    verdict:
      'Depends: RoleBinding shop/b grants ClusterRole view, a default role, to which operators can add rules for their resources. Otherwise it is denied: No other binding applies to this user or their groups',
  },
  {
    says: 'what every cluster grants without a binding in the files',
    documents: [binding('RoleBinding', 'b', 'ClusterRole view', ALICE)],
    request: { user: 'bob', groups: ['system:authenticated'], verb: 'get', path: '/version' },
    verdict: 'Allowed: Every cluster grants ClusterRole system:discovery to Group system:authenticated',
  },
  {
    says: 'that cluster-admin allows everything though no file shows it',
    documents: [binding('RoleBinding', 'b', 'ClusterRole cluster-admin', ALICE)],
    request: pods('deletecollection'),
    verdict: 'Allowed: ClusterRole cluster-admin allows it, through RoleBinding shop/b',
  },
  {
    says: 'that edit also has the rules of ClusterRoles with the label of view',
    documents: [binding('RoleBinding', 'b', 'ClusterRole edit', ALICE), widgetViewer],
    request: pods('get', WIDGETS),
    verdict: 'Allowed: ClusterRole edit allows it, through RoleBinding shop/b',
  },
  {
    says: 'that the rules for a custom resource are known if the files add some',
    documents: [binding('RoleBinding', 'b', 'ClusterRole edit', ALICE), widgetViewer],
    request: pods('delete', WIDGETS),
    verdict: 'Denied: The closest rule of ClusterRole edit allows get, not delete',
  },
  {
    says: 'that members of system:masters are never asked about',
    documents: bound,
    request: pods('delete', { groups: ['system:masters'] }),
    verdict: 'Allowed: Members of system:masters bypass authorization',
  },
  {
    says: 'that without a user nothing is allowed',
    documents: bound,
    request: pods('get', { user: null }),
    verdict: 'Denied: Authentication failed, so there is no user',
  },
  {
    says: 'the answer for the impersonated user',
    documents: bound,
    request: pods('get', { user: 'someone', actingAs: { name: 'alice' } }),
    verdict: 'Allowed: Rule 1 of Role shop/reader allows it, through RoleBinding shop/b',
  },
  {
    says: 'that the user may not act as another',
    documents: bound,
    request: pods('get', { user: 'bob', actingAs: { name: 'alice' } }),
    verdict: 'Denied: bob needs impersonate on users alice. No binding applies to this user or their groups',
  },
  {
    says: 'what depends on a template',
    documents: [reader, binding('RoleBinding', 'b', 'Role reader', '{kind: User, name: "{{ .Values.user }}"}')],
    request: pods('get'),
    verdict:
      'Depends: A template fills in part of RoleBinding shop/b or its role. It grants Role shop/reader: rule 1 allows it, if the template fills in this user',
  },
]

describe('RBAC tells in one sentence', () => {
  for (const { says, documents, request, verdict } of cases) {
    it(says, () => assert.equal(answerOf(documents, request).verdict, verdict))
  }
})

describe('The steps of RBAC', () => {
  const drawn = ({ label, result, steps = [] }: TraceStep): unknown => [label, result, ...steps.map(drawn)]

  it('show binding, subject, role, rules and lists', () => {
    const two = role('Role', 'reader', `- {apiGroups: [""], resources: [pods/log], verbs: [get]}\n${READ_PODS}`)
    const { trace } = answerOf([two, ...bound.slice(1)], pods('get'))
    const lists = (...results: string[]) => ['verbs', 'apiGroups', 'resources'].map((list, i) => [list, results[i]])
    assert.deepEqual(trace.map(drawn), [
      [
        'RoleBinding shop/b',
        'match',
        ['subject', 'match'],
        [
          'Role shop/reader',
          'match',
          ['rule 1', 'no-match', ...lists('match', 'match', 'no-match')],
          ['rule 2', 'match', ...lists('match', 'match', 'match')],
        ],
      ],
    ])
  })

  it('are located at the rule, even in another file', () => {
    const [found] = explain(
      [
        { uri: 'file:///binding.yaml', text: binding('RoleBinding', 'b', 'Role reader', ALICE) },
        { uri: 'file:///role.yaml', text: reader },
      ],
      pods('get'),
    )
    const [step] = found?.trace ?? []
    const [, ofRole] = step?.steps ?? []
    assert.deepEqual(
      [step, ofRole, ofRole?.steps?.[0]].map(one => [one?.uri, one?.path]),
      [
        ['file:///binding.yaml', 'roleRef'],
        ['file:///role.yaml', 'rules[0]'],
        ['file:///role.yaml', 'rules[0]'],
      ],
    )
  })

  it('show an aggregated rule where it comes from', () => {
    const whole = `apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: all}\naggregationRule: {clusterRoleSelectors: [{matchLabels: {part: "yes"}}]}\n`
    const part = role('ClusterRole', 'part', READ_PODS, ', labels: {part: "yes"}')
    const { outcome, trace } = answerOf(
      [whole, part, binding('ClusterRoleBinding', 'b', 'ClusterRole all', ALICE)],
      pods('get'),
    )
    assert.equal(outcome.by, 'ClusterRole all rules[0]')
    const rule = trace[0]?.steps?.[1]?.steps?.[0]
    assert.equal(rule?.label, 'rule 1 (from ClusterRole part)')
    assert.equal(rule?.range.start.line, 9)
  })

  it('say what else may allow a kubelet', () => {
    const { outcome } = answerOf(bound, pods('get', { user: 'system:node:a', groups: ['system:nodes'] }))
    assert.equal(outcome.allowed, 'depends')
    assert.deepEqual(outcome.dependsOn, ['the Node authorizer'])
  })
})

describe('Files without roles and bindings', () => {
  const allowedIn = (text: string, request: string) =>
    explain([{ uri: 'a.yaml', text }], request).flatMap(({ kind, outcome }) =>
      kind === 'rbac' ? [outcome.allowed] : [],
    )

  for (const kind of ['ServiceAccount', 'Pod', 'Namespace', 'Service'])
    it(`allow only what every cluster allows, if they have a ${kind}`, () => {
      const text = `apiVersion: v1\nkind: ${kind}\nmetadata: {name: web, namespace: shop}\n`
      assert.deepEqual(allowedIn(text, 'get secrets -n shop --as system:serviceaccount:shop:web'), [false])
      assert.deepEqual(allowedIn(text, 'GET /version --as alice'), [true])
    })

  it('have no answer if they describe no cluster', () =>
    assert.deepEqual(allowedIn('apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None}]', 'get pods'), []))
})

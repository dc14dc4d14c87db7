import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { check, type Problem, type SourceText } from '../../../server/src/index.ts'

/** An object, with the expected underlined texts, first message, and result of the preferred fixes. */
interface Row {
  when: string
  text: string
  on: string[]
  says: string[]
  corrected?: string
}

const head = (kind: string, more = '  namespace: shop\n'): string =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata:\n  name: one\n${more}`
const role = (rule: string): string => `${head('Role')}rules:\n  - ${rule}\n`
const clusterRole = (rule: string): string => `${head('ClusterRole', '')}rules:\n  - ${rule}\n`
const binding = (roleRef: string, subject: string): string =>
  `${head('RoleBinding')}roleRef: ${roleRef}\nsubjects:\n  - ${subject}\n`
const READER = '{kind: Role, name: reader}'

const rows: Row[] = [
  {
    when: 'a rule has no groups, and its resources are all of one',
    text: role('resources: [pods, pods/log]\n    verbs: [get]'),
    on: ['- resources: [pods, pods/log]'],
    says: [
      'kube-apiserver rejects the object: rule 1 has no apiGroups. Use "" for the core group (pods, services, secr',
    ],
    corrected: role('apiGroups: [""]\n    resources: [pods, pods/log]\n    verbs: [get]'),
  },
  {
    when: 'a rule has no groups, and its resource may be of several',
    text: role('resources: [events]\n    verbs: [get]'),
    on: ['- resources: [events]'],
    says: ['kube-apiserver rejects t'],
  },
  {
    when: 'a Role is for URLs',
    text: role('nonResourceURLs: [/metrics]\n    verbs: [get]'),
    on: ['nonResourceURLs: [/metrics]'],
    says: ['kube-apiserver rejects the object: a Role cannot grant'],
  },
  {
    when: 'one rule is for resources and URLs',
    text: clusterRole('apiGroups: [""]\n    resources: [pods]\n    nonResourceURLs: [/metrics]\n    verbs: [get]'),
    on: ['nonResourceURLs: [/metrics]'],
    says: ['kube-apiserver rejects the object: rule 1 has both resources and UR'],
    corrected: clusterRole(
      'apiGroups: [""]\n    resources: [pods]\n    verbs: [get]\n  - nonResourceURLs: [/metrics]\n    verbs: [get]',
    ),
  },
  {
    when: 'the group of the role carries a version',
    text: binding('{apiGroup: rbac.authorization.k8s.io/v1, kind: Role, name: reader}', '{kind: User, name: ada}'),
    on: ['rbac.authorization.k8s.io/v1'],
    says: ['kube-apiserver rejects the object: rbac.au'],
    corrected: binding('{apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}', '{kind: User, name: ada}'),
  },
  {
    when: 'the role has an apiVersion',
    text: binding('{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, name: reader}', '{kind: User, name: ada}'),
    on: ['apiVersion'],
    says: [
      'kubectl rejects the object: roleRef has no field "apiVersion". Use "apiGroup", without a version, or leave it',
    ],
    corrected: binding(READER, '{kind: User, name: ada}'),
  },
  {
    when: 'a ClusterRoleBinding gives a Role',
    text: `${head('ClusterRoleBinding', '')}roleRef: ${READER}\n`,
    on: ['Role'],
    says: ['kube-apiserver rejects the object: a ClusterRoleBinding cannot gran'],
  },
  {
    when: 'the kind of a subject is in lower case',
    text: binding(READER, '{kind: user, name: ada}'),
    on: ['user'],
    says: ['kube-apiserver rejects '],
    corrected: binding(READER, '{kind: User, name: ada}'),
  },
  {
    when: 'a service account is in a group',
    text: binding(READER, '{kind: ServiceAccount, name: web, apiGroup: rbac.authorization.k8s.io}'),
    on: ['rbac.authorization.k8s.io'],
    says: ['kube-apiserver rejects the object: a ServiceAccount is not in t'],
    corrected: binding(READER, '{kind: ServiceAccount, name: web}'),
  },
  {
    when: 'a service account is named as a user is',
    text: binding(READER, '{kind: ServiceAccount, name: "system:serviceaccount:ci:robot"}'),
    on: ['"system:serviceaccount:ci:robot"'],
    says: [
      'kube-apiserver rejects the object: system:serviceaccount:ci:robot is not a valid service account name. Use only the name, robot, and set name',
    ],
    corrected: binding(READER, '{kind: ServiceAccount, name: "robot", namespace: ci}'),
  },
  {
    when: 'a Role is to be made of others',
    text: `${head('Role')}aggregationRule: {}\n`,
    on: ['aggregationRule'],
    says: [
      'kubectl rejects the object: unknown field "aggregationRule". Only a ClusterRole can aggregate others, and t',
    ],
  },
  {
    when: 'the namespace stands outside of metadata',
    text: `${head('Role', '')}namespace: shop\nrules: []\n`,
    on: ['namespace'],
    says: ['kubectl rejects the object: unknown field "namespace". It belongs in "metadata".'],
    corrected: `${head('Role')}rules: []\n`,
  },
  {
    when: 'a version is gone',
    text: role('{apiGroups: [""], resources: [pods], verbs: [get]}').replace('/v1', '/v1beta1'),
    on: ['rbac.authorization.k8s.io/v1beta1'],
    says: [
      'kubectl rejects the object: Role was removed from rbac.authorization.k8s.io/v1beta1 in Kubernetes 1.22. Use',
    ],
    corrected: role('{apiGroups: [""], resources: [pods], verbs: [get]}'),
  },
  {
    when: 'a binding has no kind, and only one can be meant',
    text: binding(READER, '{kind: User, name: ada}').replace('kind: RoleBinding\n', ''),
    on: ['apiVersion: rbac.authorization.k8s.io/v1'],
    says: ['kubectl rejects the object: it needs kind. It looks like a RoleBinding of rbac.authorization.k8s.io/v1.'],
    corrected: binding(READER, '{kind: User, name: ada}'),
  },
  {
    when: 'an annotation of a service account is no text',
    text: 'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: web\n  annotations:\n    example.com/on: true\n',
    on: ['true'],
    says: ["kube-apiserver rejects the object: metadata.annotations['example.com/on'] must be a string, not true."],
    corrected:
      'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: web\n  annotations:\n    example.com/on: "true"\n',
  },
]

const source = (text: string): SourceText => ({ uri: 'file:///roles.yaml', text })

/** Advice is another matter. */
const saidByServer = (texts: SourceText[]): Problem[] =>
  check(texts, { kubernetesVersion: '1.37' }).filter(({ rule }) => rule.startsWith('apiserver/'))

function underlined({ range: { start, end } }: Problem, text: string): string {
  const line = text.split('\n')[start.line] ?? ''
  return line.slice(start.character, start.line === end.line ? end.character : undefined)
}

describe('The problems of roles and bindings that the API server rejects', () => {
  for (const { when, text, on, says, corrected } of rows) {
    it(`says it where ${when}`, () => {
      const problems = saidByServer([source(text)])
      assert.deepEqual(
        problems.map(problem => underlined(problem, text)),
        on,
      )
      for (const [i, { message }] of problems.entries()) {
        assert.equal(message.slice(0, says[i]?.length), says[i])
        assert.ok(message.length <= 200, message)
      }
    })

    it(`${corrected === undefined ? 'has no fix' : 'is fixed'} where ${when}`, () => {
      const { texts } = fixTexts([source(text)], saidByServer, { unsafe: true })
      assert.equal(texts[0]?.text, corrected ?? text)
    })
  }

  it('a changed role of a binding', () => {
    const old = binding(READER, '{kind: User, name: ada}')
    const now = binding('{kind: Role, name: writer}', '{kind: User, name: ada}')
    const [problem] = check([source(now)], { baseline: [source(old)] })
    assert.equal(
      problem?.message,
      'kube-apiserver rejects the change: roleRef is immutable (Role reader). Delete the binding first, or create another one.',
    )
  })

  it('nothing in documents of others that share a name', () => {
    const others = [
      'apiVersion: iam.aws.crossplane.io/v1beta1\nkind: Role\nspec: {}\n',
      'apiVersion: authorization.openshift.io/v1\nkind: ClusterRole\nrules:\n- {apiGroups: [""], resources: [pods]}\n',
      'rules:\n- apiGroups: [""]\n  resources: [pods]\n',
    ]
    assert.deepEqual(check(others.map(source)), [])
  })
})

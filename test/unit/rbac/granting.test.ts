import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'
import { ESCALATIONS } from '../../cases/escalations.ts'

const bound = (kind: string, role: string) =>
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: ${kind}, metadata: {name: b${kind === 'RoleBinding' ? ', namespace: shop' : ''}}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${role}}, subjects: [{kind: User, name: alice}]}`
const BINDER =
  '{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: binder}, rules: [{apiGroups: [rbac.authorization.k8s.io], resources: ["*"], verbs: [create, bind]}]}'
const LIMIT = 'alice also needs the permissions that the role grants'

const ROWS: [who: string, text: string, request: string, allowed: boolean, isLimited: boolean][] = [
  ['an admin of a namespace', bound('RoleBinding', 'admin'), 'create rolebindings', true, true],
  ['an admin of a namespace', bound('RoleBinding', 'admin'), 'create roles', true, true],
  ['a viewer', bound('RoleBinding', 'view'), 'create roles', false, false],
  ['an admin of the cluster', bound('ClusterRoleBinding', 'cluster-admin'), 'create roles', true, false],
  ['a user with bind', `${BINDER}\n---\n${bound('RoleBinding', 'binder')}`, 'create rolebindings', true, false],
  ['a user with bind', `${BINDER}\n---\n${bound('RoleBinding', 'binder')}`, 'create roles', true, true],
]
for (const [who, text, request, allowed, isLimited] of ROWS) {
  test(`${request} by ${who}`, () => {
    const [answer] = explain([{ uri: 'a.yaml', text }], `${request}.rbac.authorization.k8s.io -n shop --as alice`)
    assert(answer?.kind === 'rbac')
    assert.equal(answer.outcome.allowed, allowed)
    assert.equal(answer.verdict.includes(LIMIT), isLimited, answer.verdict)
  })
}

function answerTo(request: string, text: string, written = '') {
  const texts = [
    { uri: 'file:///a.yaml', text },
    { uri: 'file:///new.yaml', text: written },
  ]
  const answer = explain(texts, request).at(-1)
  assert(answer?.kind === 'rbac')
  return answer
}

for (const { title, user, text, written, allowed } of ESCALATIONS) {
  test(`escalation prevention for ${title}`, () => {
    const { outcome, verdict } = answerTo(`kubectl create -f new.yaml --as ${user}`, text, written)
    assert.equal(outcome.allowed, allowed, verdict)
  })
}

const ADMIN = bound('RoleBinding', 'admin')
const approver = (rule: string) =>
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: r}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, update, create]}${rule}]}\n---\n${bound('ClusterRoleBinding', 'r')}`
const SIGNERS = ', {apiGroups: [certificates.k8s.io], resources: [signers], verbs: [approve]'

const COMMANDS: [text: string, line: string, says: RegExp][] = [
  [
    ADMIN,
    'create role r --verb get,update --resource pods,deploy/status',
    /^Denied.* update on deployments.apps\/status/,
  ],
  [ADMIN, 'create role r --verb get --resource pods,deploy/scale', /^Allowed[^.]*$/],
  [
    ADMIN,
    'create role r --verb get,list --resource nodes',
    /^Denied.* lacks get and list on nodes\. .*escalate on roles/,
  ],
  [ADMIN, 'create rolebinding x --clusterrole edit --user bob', /^Allowed[^.]*$/],
  [
    ADMIN,
    'create rolebinding x --clusterrole cluster-admin --user bob',
    /^Denied.* bind on clusterroles\S+ cluster-admin/,
  ],
  [
    ADMIN,
    'create rolebinding x --role other --user bob',
    /^Depends: The answer depends on the rules of Role shop\/other/,
  ],
  [ADMIN, 'auth can-i create rolebindings', /^Allowed/],
  [approver(''), 'certificate approve c', /^Denied.* approve on signers/],
  [approver(`${SIGNERS}}`), 'certificate approve c', /^Allowed/],
  [
    approver(`${SIGNERS}, resourceNames: [a.io/b]}`),
    'certificate deny c',
    /^Depends: The answer depends on whether the signerName is a.io\/b/,
  ],
]
for (const [text, line, says] of COMMANDS) {
  test(`kubectl ${line}: ${says}`, () =>
    assert.match(answerTo(`kubectl ${line} -n shop --as alice`, text).verdict, says))
}

test('a binding does not justify itself', () => {
  const own = bound('RoleBinding', 'cluster-admin')
  const verdictOf = (command: string, text: string) =>
    answerTo(`kubectl ${command} -f new.yaml --as alice`, text, own).verdict
  assert.match(
    verdictOf('replace', approver('')),
    /^Depends: The answer depends on whether RoleBinding shop\/b is already applied/,
  )
  assert.match(verdictOf('create', approver('')), /^Denied: alice can only grant (?!.*Allowed)/)
  const onlyBinds = `${BINDER.replace('create, ', '')}\n---\n${bound('ClusterRoleBinding', 'binder')}`
  assert.match(verdictOf('create', onlyBinds), /^Denied/)
})

const role = (name: string, resource: string) =>
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: ${name}, namespace: shop}, rules: [{apiGroups: [""], resources: [${resource}], verbs: [get]}]}`
const OTHERS = [
  role('pods', 'pods'),
  role('nodes', 'nodes'),
  bound('RoleBinding', 'cluster-admin').replace('name: b', 'name: root').replace('alice', 'bob'),
].join('\n---\n')
const ROOT = bound('ClusterRoleBinding', 'cluster-admin')
const PATCHER = approver(', {apiGroups: ["*"], resources: ["*"], verbs: [patch]}')

test.each([
  ['label role nodes a=b', ADMIN, /^Denied.* lacks get on nodes/],
  ['annotate role pods a=b', ADMIN, /^Allowed[^.]*$/],
  ['label role other a=b', ADMIN, /^Depends: The answer depends on the rules of Role shop\/other/],
  ['label roles --all a=b', ADMIN, /^Depends: The answer depends on the rules of the selected roles/],
  ['label clusterrole view a=b', PATCHER, /^Denied.* lacks every verb on every resource/],
  ['patch role pods -p {}', ADMIN, /^Depends: The answer depends on what is written/],
  ['edit role nodes', ADMIN, /^Depends: The answer depends on what is written/],
  ['edit role nodes', ROOT, /^Allowed[^.]*$/],
  ['label rolebinding b a=b', ADMIN, /^Allowed[^.]*$/],
  ['label rolebinding root a=b', ADMIN, /^Denied/],
  ['edit rolebinding root', ADMIN, /^Depends: The answer depends on whether only ownerReferences or finalizers change/],
  ['edit rolebinding other', ADMIN, /^Depends: The answer depends on the role of the binding/],
  [
    'create rolebinding x --clusterrole cluster-admin',
    PATCHER,
    /lacks every verb on every resource of every group; every verb on every non-resource URL\./,
  ],
])('kubectl %s is checked for escalation (%#)', (line, text, says) =>
  assert.match(answerTo(`kubectl ${line} -n shop --as alice`, text, OTHERS).verdict, says),
)

const errorAbout = (resource: string) =>
  `roles.rbac.authorization.k8s.io "x" is forbidden: user "alice" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["${resource}"], Verbs:["get" "list"]}`

test('the error of escalation prevention is answered with the permissions of the files', () => {
  assert.match(answerTo(errorAbout('nodes'), ADMIN).verdict, /^Denied.* lacks get and list on nodes/)
  assert.match(answerTo(JSON.stringify({ error: errorAbout('nodes') }), ADMIN).verdict, /lacks get and list on nodes/)
  assert.match(
    answerTo(errorAbout('pods'), ADMIN).verdict,
    /^Depends: The answer depends on whether the object is in the namespace of/,
  )
  assert.match(answerTo(`Name: "x", Namespace: "shop"\n${errorAbout('pods')}`, ADMIN).verdict, /^Allowed/)
  assert.match(answerTo(errorAbout('pods'), bound('ClusterRoleBinding', 'view')).verdict, /^Allowed/)
})

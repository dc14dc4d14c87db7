/** Which changes of roles and audit policies are new dangers. */
import { describe, expect, it } from 'vitest'
import type { DiffOptions } from '../../../server/src/api/diff.ts'
import { buildDiffBlocks } from '../../../server/src/output/diff/plan.ts'
import { diffAfter } from './project.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const ADMISSION = 'admissionregistration.k8s.io'
const MILL = 'kind: ServiceAccount, name: mill, namespace: farm'
const group = (name: string) => `kind: Group, name: "${name}"`

/** "get,list secrets", "patch apps:deployments web" */
function rule(text: string): string {
  const [verbs = '', target = '', name] = text.split(' ')
  const [resource, apiGroup = ''] = target.split(':').reverse()
  const resourceNames = name ? [name] : []
  return JSON.stringify({ verbs: verbs.split(','), apiGroups: [apiGroup], resources: [resource], resourceNames })
}

function grant(rules: readonly string[], { subject = MILL, namespace = '', name = 'mill' } = {}): string {
  const binding = namespace
    ? `kind: RoleBinding\nmetadata: { name: ${name}, namespace: ${namespace} }`
    : `kind: ClusterRoleBinding\nmetadata: { name: ${name} }`
  return `${RBAC}\nkind: ClusterRole\nmetadata: { name: ${name} }\nrules: [${rules.map(rule)}]\n---
${RBAC}\n${binding}\nroleRef: { kind: ClusterRole, name: ${name} }\nsubjects: [{ ${subject} }]\n`
}

const pod = (account: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: barn, namespace: farm }\nspec: { serviceAccountName: ${account}, containers: [{ name: a, image: a }] }`

function isDangerousGain(before: string, added: string): boolean {
  const { permissions } = diffAfter({ 'a.yaml': before }, { 'b.yaml': added })
  expect(permissions).not.toEqual([])
  return permissions.some(({ danger }) => danger !== undefined)
}

it.each<[string, string, DiffOptions, boolean]>([
  ['get pods', 'get pods/exec', { kubernetesVersion: '1.34' }, true],
  ['get pods', 'get pods/exec web-0', { kubernetesVersion: '1.34' }, true],
  ['get pods', 'get pods/exec', { kubernetesVersion: '1.35' }, false],
  ['get pods', 'get pods/exec', { featureGates: { AuthorizePodWebsocketUpgradeCreatePermission: false } }, true],
  ['create pods/exec', 'get pods/exec', { kubernetesVersion: '1.34' }, false],
  ['get pods/exec', 'create pods/exec', { kubernetesVersion: '1.34' }, false],
  ['get pods/exec', 'create pods/exec', { kubernetesVersion: '1.35' }, true],
])('"get" on pods/exec counts where it runs commands: %s, then %s, with %j', (before, added, options, isDanger) => {
  const { permissions } = diffAfter({ 'a.yaml': grant([before]) }, { 'a.yaml': grant([before, added]) }, options)
  expect(permissions.map(({ danger }) => danger !== undefined)).toEqual([isDanger])
})

describe('a gained permission', () => {
  it.each([
    ['list secrets', 'watch secrets', false],
    ['list secrets', 'get,patch secrets', false],
    ['list secrets', 'deletecollection secrets', true],
    ['get secrets', 'delete secrets', true],
    ['get secrets', 'list secrets', true],
    ['get,patch secrets', 'deletecollection secrets', true],
    ['list secrets db', 'get secrets', true],
    ['create apps:deployments', 'create apps:statefulsets', false],
    ['create apps:deployments', 'patch apps:deployments web', false],
    ['create apps:deployments', 'create pods/exec', true],
    ['patch apps:deployments web', 'patch apps:deployments db', false],
    ['patch apps:deployments web', 'create batch:jobs', true],
    ['get pods', 'create pods/exec web-0', true],
    ['create pods/exec web-0', 'create pods/attach web-0', false],
    ['create pods/exec web-0', 'create pods/exec db-0', true],
    ['impersonate serviceaccounts', 'create serviceaccounts/token', false],
    ['bind rbac.authorization.k8s.io:roles', 'bind rbac.authorization.k8s.io:clusterroles', true],
    ['delete networking.k8s.io:networkpolicies', 'deletecollection networking.k8s.io:networkpolicies', false],
    ['get pods', 'patch namespaces shop', true],
    ['patch namespaces shop', 'update namespaces shop', false],
    ['patch namespaces shop', 'patch namespaces farm', true],
    ['get pods', `patch ${ADMISSION}:mutatingadmissionpolicies labels`, true],
    [`create ${ADMISSION}:mutatingwebhookconfigurations`, `create ${ADMISSION}:mutatingadmissionpolicies`, false],
    ['get pods', 'delete nodes', true],
    ['get pods', 'delete nodes worker-1', false],
    ['delete nodes worker-1', 'delete nodes', true],
    ['delete nodes', 'deletecollection nodes', false],
    ['delete nodes', 'delete namespaces', true],
  ])('after %s, %s is dangerous: %s', (before, added, expected) => {
    expect(isDangerousGain(grant([before]), grant([added], { name: 'new' }))).toBe(expected)
  })

  it.each([
    ['list secrets', 'get,patch,deletecollection secrets', false],
    ['get secrets', 'delete secrets', false],
    ['get pods', 'patch namespaces farm', true],
    ['get pods', 'patch namespaces shop', false],
    ['patch namespaces farm', 'patch namespaces', false],
    ['patch namespaces shop', 'patch namespaces', true],
  ])('in the namespace farm, after %s, %s is dangerous: %s', (before, added, expected) => {
    const namespace = 'farm'
    expect(isDangerousGain(grant([before], { namespace }), grant([added], { name: 'new', namespace }))).toBe(expected)
  })

  const ANY_ACCOUNT = 'impersonate:serviceaccount authentication.k8s.io:serviceaccounts'
  const ANY_USER = 'impersonate:user-info authentication.k8s.io:users'
  const asAccount = (action: string) => `impersonate-on:serviceaccount:${action}`
  const asUser = (action: string) => `impersonate-on:user-info:${action}`

  it.each([
    [[ANY_ACCOUNT], [asAccount('list secrets')], true],
    [[asAccount('list secrets')], [ANY_ACCOUNT], true],
    [[ANY_ACCOUNT], [asAccount('list pods')], false],
    [[ANY_ACCOUNT], [asAccount('* secrets')], false],
    [['get pods'], [ANY_ACCOUNT], false],
    [['get pods'], [asAccount('list secrets')], false],
    [[ANY_USER], [asAccount('list secrets')], false],
    [[ANY_USER], [asUser('create pods/exec')], true],
    [[ANY_USER], [asUser('create rbac.authorization.k8s.io:clusterrolebindings')], true],
    [[ANY_USER], ['create rbac.authorization.k8s.io:clusterrolebindings'], false],
    [[`${ANY_USER} ann`], [asUser('list secrets')], false],
    [[`${ANY_USER} system:kube-controller-manager`], [asUser('list secrets')], true],
    [[`${ANY_USER} ann`, asUser('list secrets')], ['impersonate:user-info authentication.k8s.io:groups'], true],
    [[ANY_ACCOUNT, asAccount('list secrets')], [asAccount('watch secrets')], false],
    [['list secrets'], [ANY_ACCOUNT, asAccount('list secrets')], false],
    [['impersonate serviceaccounts'], [ANY_ACCOUNT, asAccount('list secrets')], false],
    [['impersonate users'], [ANY_USER, asUser('list secrets')], false],
  ])('with constrained impersonation, after %j, %j is dangerous: %s', (before, added, expected) => {
    expect(isDangerousGain(grant(before), grant(added, { name: 'new' }))).toBe(expected)
  })

  it.each([
    ['', 'farm', false],
    ['farm', '', true],
    ['farm', 'shop', true],
  ])('with list in "%s", watch on Secrets in "%s" is dangerous: %s', (earlier, namespace, expected) => {
    const before = grant(['list secrets'], { namespace: earlier })
    expect(isDangerousGain(before, grant(['watch secrets'], { name: 'new', namespace }))).toBe(expected)
  })

  it('can delete the claims of one namespace', () => {
    expect(isDangerousGain('', grant(['delete persistentvolumeclaims'], { namespace: 'farm' }))).toBe(false)
  })

  it.each([
    ['system:authenticated', 'get services', true],
    ['system:serviceaccounts', 'get *:services', true],
    ['system:serviceaccounts:farm', 'get services', false],
    ['system:authenticated', 'get configmaps info', false],
    ['system:authenticated', 'get example.com:widgets', false],
    ['system:unauthenticated', 'get example.com:widgets info', true],
  ])('for %s, %s is dangerous: %s', (name, added, expected) => {
    expect(isDangerousGain('', grant([added], { subject: group(name), namespace: 'farm' }))).toBe(expected)
  })

  it('for the token of a strong account is dangerous for every subject but that account', () => {
    const subject = `${MILL} }, { kind: ServiceAccount, name: barn, namespace: farm`
    const added = grant(['create serviceaccounts/token mill'], { subject, name: 'new', namespace: 'farm' })
    const { permissions } = diffAfter({ 'a.yaml': grant(['get secrets']) }, { 'b.yaml': added })
    expect(permissions.filter(({ danger }) => danger).map(({ subject }) => subject.name)).toEqual(['barn'])
  })

  it('is dangerous for a new workload if its account swaps it for another with the same effect', () => {
    const edits = { 'a.yaml': grant(['watch secrets']), 'pod.yaml': pod('mill') }
    const { permissions } = diffAfter({ 'a.yaml': grant(['list secrets']) }, edits)
    expect(permissions.filter(({ danger }) => danger).map(({ subject }) => subject.kind)).toEqual(['Workload'])
  })
})

describe('an audit policy', () => {
  const policy = (rules: readonly string[]) =>
    `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [${rules.map(text => `{ ${text} }`)}]\n`
  const ALL = 'level: Metadata'
  const of = (resource: string) => `resources: [{ group: "", resources: [${resource}] }]`
  const secretsIn = (namespaces: string) => `level: Request, namespaces: [${namespaces}], ${of('secrets')}`
  const UNLOGGED = 'can do this without a trace in the audit log'
  const LEAKED = "can reveal the secret's data to everyone who reads the audit log"

  it.each<[string, string[] | null, string[] | null, string[]]>([
    ['drops reads', [ALL], ['level: None, verbs: [get, list]', ALL], [UNLOGGED]],
    ['drops events', [ALL], [`level: None, ${of('events')}`, ALL], []],
    [
      'widens a blind spot',
      [`level: None, ${of('secrets')}`, ALL],
      [`level: None, ${of('secrets, pods/exec')}`, ALL],
      [UNLOGGED],
    ],
    ['keeps a blind spot', [`level: None, ${of('secrets')}`, ALL], [`level: None, ${of('secrets, events')}`, ALL], []],
    [
      'drops a second namespace',
      ['level: None, namespaces: [dev]', ALL],
      ['level: None, namespaces: [dev, prod]', ALL],
      [UNLOGGED],
    ],
    [
      'omits all stages',
      [ALL],
      [`${ALL}, omitStages: [RequestReceived, ResponseStarted, ResponseComplete]`],
      [UNLOGGED],
    ],
    ['omits one stage', [ALL], [`${ALL}, omitStages: [RequestReceived]`], []],
    ['logs all bodies', [ALL], ['level: Request'], [LEAKED]],
    ['logs Secrets in a second namespace', [secretsIn('dev'), ALL], [secretsIn('dev, prod'), ALL], [LEAKED]],
    ['logs Secrets as before', [secretsIn('dev'), ALL], [`level: Request, ${of('pods')}`, secretsIn('dev'), ALL], []],
    ['is new and logs Secrets', null, [secretsIn('dev')], [LEAKED]],
    ['is deleted', [`${ALL}, ${of('events')}`], null, [UNLOGGED]],
  ])('%s', (_, before, after, dangers) => {
    const found = diffAfter({ 'a.yaml': before && policy(before) }, { 'a.yaml': after && policy(after) })
    const lines = buildDiffBlocks(found).flatMap(block => block.lines)
    expect(found.audit).not.toEqual([])
    expect(lines.flatMap(({ danger }) => danger ?? [])).toEqual(dangers)
  })
})

import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type CheckOptions, check } from '../../../server/src/index.ts'

const object = (kind: string, name: string, namespace: string, rest: string): string =>
  `---\napiVersion: rbac.authorization.k8s.io/v1\nkind: ${namespace ? '' : 'Cluster'}${kind}\nmetadata: {name: ${name}${namespace && `, namespace: ${namespace}`}}\n${rest}\n`
const rule = (verb: string, resource: string, name = '', group = ''): string =>
  `{apiGroups: ["${group}"], resources: [${resource}], verbs: [${verb}], resourceNames: [${name && `"${name}"`}]}`
const role = (rules: string, name = 'some'): string => object('Role', name, '', `rules: [${rules}]`)
const bind = (subject: string, name = 'some', namespace = ''): string =>
  object('RoleBinding', name, namespace, `roleRef: {kind: ClusterRole, name: "${name}"}\nsubjects: [{${subject}}]`)
const account = (name: string, namespace: string): string =>
  `---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: ${name}, namespace: ${namespace}}\n`

const TEAM = 'kind: Group, name: team'
const BOT = 'kind: ServiceAccount, name: bot, namespace: tools'
const USERS = 'kind: Group, name: "system:authenticated"'
const RBAC = 'rbac.authorization.k8s.io'
const WEBHOOKS = 'admissionregistration.k8s.io'
const SECURITY: CheckOptions = { presets: ['security'] }

const problemsIn = (text: string, options?: CheckOptions) => check([{ uri: 'file:///a.yaml', text }], options)
const summarize = (text: string, options?: CheckOptions) =>
  problemsIn(text, options).map(({ severity, rule }) => `${severity} ${rule}`)

describe('the table of escalations', () => {
  const strong = role(rule('get', 'secrets'), 'strong') + bind(`${BOT}}, {kind: User, name: root`, 'strong')
  const rows: [rules: string, what: RegExp | undefined, namespace?: string][] = [
    [rule('patch', 'secrets'), /read Secrets/],
    [rule('delete', 'secrets'), /read Secrets/],
    [rule('deletecollection', '"*"'), /read Secrets/],
    [rule('create', 'secrets'), undefined],
    [rule('patch', 'namespaces/status'), /Pod Security/, 'shop'],
    [rule('patch', 'namespaces', 'shop'), /Pod Security/, 'shop'],
    [rule('patch', 'namespaces', 'tools'), undefined, 'shop'],
    [rule('create', 'mutatingadmissionpolicies', '', WEBHOOKS), /change the objects/],
    [
      `${rule('"impersonate:user-info"', 'users', '', 'authentication.k8s.io')}, ${rule('"impersonate-on:user-info:get"', 'secrets')}`,
      /use impersonation to read/,
    ],
    [rule('patch', 'pods/status'), /pod labels/, 'shop'],
    [rule('delete', 'validatingwebhookconfigurations', '', WEBHOOKS), /turn off/],
    [rule('deletecollection', 'mutatingwebhookconfigurations', '', WEBHOOKS), /turn off/],
    [rule('impersonate', 'groups'), undefined],
    [rule('impersonate', 'groups', 'system:masters'), undefined],
    [`${rule('impersonate', 'groups')}, ${rule('impersonate', 'users', 'ann')}`, /administrator/],
    [`${rule('impersonate', 'groups', 'system:masters')}, ${rule('impersonate', 'users', 'ann')}`, /do everything/],
    [`${rule('impersonate', 'groups', 'guests')}, ${rule('impersonate', 'users', 'ann')}`, undefined],
    [rule('impersonate', 'users', 'system:kube-controller-manager'), /act as User system:kube-controller-manager/],
    [rule('impersonate', 'users', 'root'), /act as User root, and so read/],
    [rule('impersonate', 'serviceaccounts', 'namespace-controller'), /namespace-controller/, 'kube-system'],
    [rule('impersonate', 'serviceaccounts', 'namespace-controller'), undefined, 'shop'],
    [rule('create', 'serviceaccounts/token', 'bot'), /act as ServiceAccount bot/, 'tools'],
    [rule('bind', 'clusterroles', 'admin', RBAC), /grant ClusterRole admin/],
    [rule('bind', 'clusterroles', 'cluster-admin', RBAC), /do everything/, 'shop'],
    [rule('bind', 'clusterroles', 'strong', RBAC), /grant ClusterRole strong/],
    [rule('bind', 'clusterroles', 'view', RBAC), undefined],
    [rule('bind', 'roles', 'admin', RBAC), undefined],
  ]
  for (const [rules, what, namespace = ''] of rows) {
    it(`${rules} in ${namespace || 'all namespaces'} is ${what ? 'a' : 'no'} warning`, () => {
      const [warning, ...others] = problemsIn(role(rules) + bind(TEAM, 'some', namespace) + strong, SECURITY).filter(
        ({ rule, severity, range }) =>
          rule === 'rbac/escalating-grant' && severity === 'warning' && range.start.line < 5,
      )
      assert.deepEqual(others, [])
      assert.match(warning?.message ?? '', what ?? /^$/)
    })
  }

  it('has the same severity for every subject, and needs the preset', () => {
    for (const subject of [TEAM, BOT, 'kind: Group, name: cluster-admins', BOT.replace('bot', 'db-operator')]) {
      assert.deepEqual(summarize(bind(subject, 'cluster-admin'), SECURITY), ['warning rbac/escalating-grant'])
      assert.deepEqual(summarize(bind(subject, 'cluster-admin')), [])
    }
  })

  it('does not call an account stronger than itself', () => {
    const severityFor = (subject: string) =>
      problemsIn(role(rule('create', 'pods')) + bind(subject, 'some', 'tools') + strong, SECURITY)[0]?.severity
    assert.deepEqual([BOT, BOT.replace('bot', 'other')].map(severityFor), ['information', 'warning'])
  })
})

describe('a role for everyone', () => {
  const WARNING = ['warning rbac/granted-to-everybody']
  const NOTE = ['information rbac/granted-to-everybody']
  const ANONYMOUS = 'kind: Group, name: "system:unauthenticated"'
  const inView = role(rule('get', 'secrets')).replace('some', `some, labels: {${RBAC}/aggregate-to-view: "true"}`)
  const rows: [title: string, text: string, recommended: string[], security: string[]][] = [
    ['an escalation', role(rule('get', 'secrets')) + bind(USERS), WARNING, WARNING],
    ['a write', role(rule('delete', 'configmaps')) + bind(USERS), WARNING, WARNING],
    ['a write to a URL', role('{nonResourceURLs: [/debug/flags/v], verbs: [put]}') + bind(USERS), WARNING, WARNING],
    ['view', bind(USERS, 'view'), [], NOTE],
    ['view without a login', bind(ANONYMOUS, 'view'), [], WARNING],
    ['Secrets in view', inView + bind(USERS, 'view'), WARNING, ['warning rbac/escalating-grant', ...WARNING]],
    ['reviews of oneself', bind(USERS.replace('authenticated', 'serviceaccounts'), 'system:basic-user'), [], NOTE],
    ['a default binding', bind(USERS, 'system:basic-user') + bind(ANONYMOUS, 'system:public-info-viewer'), [], []],
  ]
  for (const [title, text, recommended, security] of rows)
    it(title, () => assert.deepEqual([summarize(text), summarize(text, SECURITY)], [recommended, security]))
})

describe('a binding that misses a renamed object', () => {
  const reader = (name: string) => role(rule('get', 'pods'), name)
  const fixesIn = (text: string) =>
    problemsIn(text).flatMap(({ severity, fixes }) => (severity === 'warning' ? fixes.map(({ title }) => title) : []))

  for (const name of ['flags-manager-role', 'manager-role-v2', 'manager']) {
    it(`names the unbound role ${name}`, () => {
      const text = reader(name) + bind(TEAM, 'manager-role')
      assert.match(problemsIn(text)[0]?.message ?? '', new RegExp(`Did you mean ClusterRole ${name}\\?`))
      assert.deepEqual(fixesIn(text), [`Change to "${name}"`])
      assert.deepEqual(fixesIn(text + bind(TEAM, name)), [])
    })
  }

  it('does not choose between several roles, or parts of words', () => {
    assert.deepEqual(fixesIn(reader('a-reader') + reader('b-reader') + bind(TEAM, 'reader')), [])
    assert.deepEqual(fixesIn(reader('proofreader') + bind(TEAM, 'reader')), [])
  })

  it('does not name an object of another folder, or one of several accounts', () => {
    const problems = check([
      { uri: 'file:///a/role.yaml', text: reader('db-reader') },
      { uri: 'file:///b/binding.yaml', text: bind(TEAM, 'reader') },
    ])
    assert.deepEqual(problems, [])
    assert.deepEqual(summarize(account('bot-backup', 'tools') + account('web', 'tools') + bind(BOT, 'view')), [])
  })

  it('accepts the prefix of a kustomization', () => {
    const problems = check([
      { uri: 'file:///kustomization.yaml', text: 'namePrefix: my-\nresources: [a.yaml]\n' },
      { uri: 'file:///a.yaml', text: reader('reader') + bind(TEAM, 'my-reader') },
    ])
    assert.deepEqual(
      problems.filter(({ severity }) => severity === 'warning'),
      [],
    )
  })

  it('names a service account only if that has no binding', () => {
    for (const [name, namespace, value] of [
      ['bot', 'shop', 'shop'],
      ['my-bot', 'tools', 'my-bot'],
    ] as const) {
      const text = account(name, namespace) + bind(BOT, 'view')
      assert.deepEqual(fixesIn(text), [`Change to "${value}"`])
      assert.deepEqual(summarize(text + bind(`kind: ServiceAccount, name: ${name}`, 'view', namespace)), [])
    }
  })
})

describe('the header of a ServiceAccount', () => {
  const withHeader = (apiVersion: string, kind: string) =>
    `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: bot}\n`
  const wrong: [apiVersion: string, kind: string, fix: string][] = [
    [`${RBAC}/v1`, 'ServiceAccount', 'v1'],
    ['apps/v1', 'ServiceAccount', 'v1'],
    ['core/v1', 'ServiceAccount', 'v1'],
    ['v1', 'Serviceaccount', 'kind ServiceAccount'],
    ['apps/v1', 'serviceaccount', 'v1 and kind ServiceAccount'],
  ]
  for (const [apiVersion, kind, fix] of wrong) {
    it(`is rejected with ${kind} of ${apiVersion}`, () =>
      assert.deepEqual(
        problemsIn(withHeader(apiVersion, kind)).map(({ rule, fixes }) => [rule, fixes[0]?.title]),
        [['apiserver/no-kind-match', `Change to ${fix}`]],
      ))
  }

  it('needs an apiVersion, unless it is a subject', () => {
    assert.deepEqual(summarize('kind: ServiceAccount\nmetadata: {name: bot}\n'), ['error apiserver/missing-type-meta'])
    assert.deepEqual(summarize('kind: ServiceAccount\nname: bot\n'), [])
  })

  it('can be that of a custom resource', () =>
    assert.deepEqual(summarize(withHeader('iam.gcp.crossplane.io/v1alpha1', 'ServiceAccount')), []))
})

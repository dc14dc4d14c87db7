/**
 * Tests permissions that are gained indirectly: a new use of a service account, an unknown role or value, and a rule
 * with resourceNames.
 */
import { describe, expect, it } from 'vitest'
import { UNKNOWN_DANGER } from '../../../server/src/analyzers/shared/granted-rule.ts'
import { formatDiffTotals } from '../../../server/src/output/diff/plan.ts'
import { diffAfter, type Files, linesOf, withoutNoEffect } from './project.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const rule = (verbs: string, resources: string, group = '""', names = '') =>
  `{ apiGroups: [${group}], resources: [${resources}], verbs: [${verbs}], resourceNames: [${names}] }`
const role = (name: string, rules: string, labels = '') =>
  `${RBAC}\nkind: ClusterRole\nmetadata: { name: ${name}, labels: { ${labels} } }\nrules: [${rules}]\n`
const bindingTo = (subjects: string, roleName: string, name = 'binding') =>
  `${RBAC}\nkind: ClusterRoleBinding\nmetadata: { name: ${name} }\nroleRef: { kind: ClusterRole, name: ${roleName} }\nsubjects: [${subjects}]\n`
const account = (name: string, roleName: string) =>
  `apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: ${name}, namespace: shop }\n---\n${bindingTo(`{ kind: ServiceAccount, name: ${name}, namespace: shop }`, roleName, name)}`
const podSpec = (accountName: string, image = 'app:1') =>
  `{ serviceAccountName: ${accountName}, containers: [{ name: main, image: "${image}" }] }`
const object = (type: string, name: string, spec: string) =>
  `${type}\nmetadata: { name: ${name}, namespace: shop }\nspec: ${spec}\n`
const pod = (name: string, accountName: string, image?: string) =>
  object('apiVersion: v1\nkind: Pod', name, podSpec(accountName, image))
const token = (name: string, accountName: string) =>
  `apiVersion: v1\nkind: Secret\ntype: kubernetes.io/service-account-token\nmetadata: { name: ${name}, namespace: shop, annotations: { kubernetes.io/service-account.name: ${accountName} } }\n`
const chart = (template: string, values = '') => ({
  'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
  'chart/values.yaml': values,
  'chart/templates/object.yaml': template,
})

const dangersAfter = (before: Files, edits: Files) =>
  diffAfter(before, edits).permissions.flatMap(({ danger }) => danger ?? [])

describe('an account with a dangerous permission', () => {
  const FILES = {
    'roles.yaml': `${role('strong', rule('get', 'secrets, pods'))}---\n${role('weak', rule('get', 'pods'))}`,
    'ops.yaml': account('ops', 'strong'),
    'ops-pod.yaml': pod('ops', 'ops'),
    'web.yaml': account('web', 'weak'),
    'web-pod.yaml': pod('web', 'web', 'web:1'),
  }
  const cronJob = object(
    'apiVersion: batch/v1\nkind: CronJob',
    'new',
    `{ jobTemplate: { spec: { template: { spec: ${podSpec('ops')} } } } }`,
  )
  const NEW_WORKLOAD = 'Workload shop/new as ServiceAccount ops'
  const NEW_SECRET = 'Secret shop/new with the token of ServiceAccount ops'
  const RENAMED = { 'ops.yaml': account('admin', 'strong'), 'ops-pod.yaml': pod('ops', 'admin') }

  it.each<[string, Files, string]>([
    ['a further Pod', { 'new.yaml': pod('new', 'ops') }, NEW_WORKLOAD],
    ['a further CronJob', { 'new.yaml': cronJob }, NEW_WORKLOAD],
    ['a Pod in another folder', { 'jobs/new.yaml': pod('new', 'ops') }, NEW_WORKLOAD],
    ['a Pod in a new chart', chart(pod('new', 'ops')), NEW_WORKLOAD],
    ['a renamed workload that switches to it', { 'web-pod.yaml': pod('new', 'ops', 'web:1') }, NEW_WORKLOAD],
    ['a token Secret', { 'new.yaml': token('new', 'ops') }, NEW_SECRET],
    ['a token Secret in a new chart', chart(token('new', 'ops')), NEW_SECRET],
    [
      'a further Pod while it is renamed',
      { ...RENAMED, 'new.yaml': pod('new', 'admin') },
      'shop/new as ServiceAccount admin',
    ],
    [
      'a new application',
      { 'new.yaml': `${account('new', 'strong')}---\n${pod('new', 'new')}` },
      'ServiceAccount shop/new',
    ],
  ])('is listed once for %s', (_, edits, title) => {
    const diff = diffAfter(FILES, edits)
    const dangerous = diff.permissions.filter(({ danger }) => danger)
    expect(linesOf({ ...diff, permissions: dangerous, connections: [], notCompared: [] })).toEqual([
      expect.stringContaining(`${title}, in all namespaces + get on secrets`),
    ])
  })

  it.each<[string, Files]>([
    ['a new image', { 'ops-pod.yaml': pod('ops', 'ops', 'app:2') }],
    ['a further container', { 'ops-pod.yaml': pod('ops', 'ops').replace('[{', '[{ name: side }, {') }],
    ['a renamed workload', { 'ops-pod.yaml': pod('new', 'ops', 'app:2') }],
    ['a moved workload', { 'ops-pod.yaml': null, 'apps/ops.yaml': pod('ops', 'ops') }],
    ['a renamed account', RENAMED],
    ['an account that is renamed with its workload', { ...RENAMED, 'ops-pod.yaml': pod('admin', 'admin', 'app:2') }],
    ['further uses of a weak account', { 'new.yaml': `${pod('new', 'web')}---\n${token('new', 'web')}` }],
  ])('is quiet for %s', (_, edits) => {
    expect(withoutNoEffect(diffAfter(FILES, edits))).toMatchObject({ permissions: [], notCompared: [] })
  })

  it.each([token('new', 'ops'), pod('new', 'ops')])('is listed if a value switches the use on: %#', text => {
    const guarded = chart(`{{- if .Values.enabled }}\n${text}{{- end }}\n`, 'enabled: false\n')
    expect(dangersAfter({ ...FILES, ...chart('', 'enabled: false\n') }, guarded)).toHaveLength(1)
  })

  it('is not renamed if another program gets the new account', () => {
    expect(dangersAfter(FILES, { ...RENAMED, 'ops-pod.yaml': pod('other', 'admin', 'other:1') })).toHaveLength(1)
  })

  it('is not compared if no file has the account', () => {
    expect(diffAfter(FILES, { 'new.yaml': pod('new', 'elsewhere') }).notCompared).toHaveLength(1)
  })
})

const ALICE = '{ kind: User, name: alice }'
const granting = (rules: string, subjects = ALICE) => ({
  'a.yaml': `${role('r', rules)}---\n${bindingTo(subjects, 'r')}`,
})
const variable = (text: string) => `"\${${text}}"`

describe('an unknown role or value', () => {
  const boundTo = (roleName: string) => ({ 'a.yaml': bindingTo(ALICE, roleName) })
  const reading = (resources: string, subjects?: string) => granting(rule('get', resources), subjects)
  const group = (name: string) => `{ kind: Group, name: ${name} }`
  const withFlux = (files: Files) => ({
    'flux.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: { name: app, namespace: flux-system }\nspec: { path: ./app, sourceRef: { kind: GitRepository, name: flux-system } }\n`,
    'app/kustomization.yaml': 'namePrefix: x-\nresources: [a.yaml]\n',
    'app/a.yaml': files['a.yaml'] ?? null,
  })

  it.each<[string, Files, Files]>([
    ['a role outside of the files', {}, boundTo('elsewhere')],
    ['a variable as role', boundTo('view'), boundTo(variable('ROLE:=cluster-admin'))],
    ['another default for the role', boundTo(variable('ROLE:=view')), boundTo(variable('ROLE:=cluster-admin'))],
    ['the same with Flux', withFlux(boundTo(variable('ROLE:=view'))), withFlux(boundTo(variable('ROLE:=admin')))],
    ['a variable as resource', reading('pods'), reading(variable('R'))],
    ['another default for a resource', reading(variable('R:=pods')), reading(variable('R:=secrets'))],
    [
      'a template as list',
      reading(variable('R')),
      granting('{ apiGroups: [a], resources: [b], verbs: "{{ verbs }}" }'),
    ],
    ['an unknown value in a chart', {}, chart(reading('{{ now | date "secrets" }}')['a.yaml'])],
    ['a variable as verb', {}, granting(rule(variable('V'), 'secrets'))],
    ['a variable as group', {}, reading('pods', group(variable('G')))],
    ['another variable as group', reading('pods', group(variable('G'))), reading('pods', group(variable('H')))],
    [
      'bind on a role outside of the files',
      {},
      granting(rule('bind', 'clusterroles', 'rbac.authorization.k8s.io', 'x')),
    ],
  ])('may be dangerous: %s', (_, before, edits) => {
    const diff = diffAfter(before, edits)
    expect(diff.permissions[0]).toMatchObject({ change: 'gained', danger: UNKNOWN_DANGER.text, isDangerUnknown: true })
    expect(formatDiffTotals(diff)).toContain('may be dangerous')
  })

  it.each<[string, Files, Files]>([
    ['a comment', boundTo(variable('ROLE')), { 'a.yaml': `# Note\n${bindingTo(ALICE, variable('ROLE'), 'renamed')}` }],
    ['a removed binding', boundTo('elsewhere'), { 'a.yaml': null }],
    ['a replacement for cluster-admin', boundTo('cluster-admin'), boundTo('elsewhere')],
    ['any verb on ConfigMaps', {}, granting(rule(variable('V'), 'configmaps'))],
    ['a Secret with any name', {}, granting(rule('get', 'secrets', '""', variable('NAME')))],
    [
      'an account in any namespace',
      {},
      reading('pods', `{ kind: ServiceAccount, name: a, namespace: ${variable('NS')} }`),
    ],
  ])('is not dangerous: %s', (_, before, edits) => {
    expect(dangersAfter(before, edits)).toEqual([])
  })

  it('can aggregate a role with a label', () => {
    const part = (labels: string) => ({ 'a.yaml': role('part', rule('get', 'secrets'), labels) })
    const diff = diffAfter(part(''), part('example.com/aggregate-to-ops: "true"'))
    expect(linesOf(diff)).toEqual([
      'a.yaml:3 Everyone with the role that selects example.com/aggregate-to-ops=true ? may gain: get on secrets',
    ])
    expect(diff).toMatchObject({ permissions: [{ danger: expect.stringContaining('Secrets') }], notes: [] })
    expect(diffAfter(part(''), part('team: ops')).permissions).toEqual([])
  })
})

it.each([
  ['escalate', 'clusterroles', 'rbac.authorization.k8s.io', 'r', 1],
  ['bind', 'clusterroles', 'rbac.authorization.k8s.io', 'cluster-admin', 1],
  ['bind', 'clusterroles', 'rbac.authorization.k8s.io', 'view', 0],
  ['patch', 'deployments', 'apps', 'web', 1],
  ['update', 'cronjobs', 'batch', 'web', 1],
  ['patch', 'pods', '""', 'web', 1],
  ['create', 'deployments', 'apps', 'web', 0],
  ['patch', 'deployments/scale', 'apps', 'web', 0],
])('%s on %s (%s) named %s has %i dangers', (verb, resource, group, name, count) => {
  expect(dangersAfter({}, granting(rule(verb, resource, group, name)))).toHaveLength(count)
})

describe('a rule with many permissions', () => {
  const many = (count: number, make: (i: number) => string, separator = ', ') =>
    Array.from({ length: count }, (_, i) => make(i)).join(separator)
  const large = rule(
    many(27, i => `v${i}`),
    many(27, i => `r${i}`),
    many(27, i => `g${i}`),
  )

  it('is broken down once for all subjects', () => {
    const diff = diffAfter(
      {},
      granting(
        large,
        many(100, i => `{ kind: User, name: u${i} }`),
      ),
    )
    expect([diff.permissions.length, diff.notCompared]).toEqual([27 * 100, []])
  })

  it('is not compared beyond the budget', () => {
    const inNamespace = (i: number) =>
      bindingTo(ALICE, 'r', `b, namespace: n${i}`).replace('ClusterRoleBinding', 'RoleBinding')
    const diff = diffAfter({}, { 'a.yaml': `${role('r', large)}---\n${many(50, inNamespace, '---\n')}` })
    expect(diff.notCompared).toMatchObject([
      { why: 'over-limit', message: expect.stringContaining('too many permissions') },
    ])
  }, 60_000)
})

import assert from 'node:assert/strict'
import { expect, it } from 'vitest'
import { diff } from '../../../server/src/index.ts'
import { buildDiffBlocks, formatDiffTotals } from '../../../server/src/output/diff/plan.ts'
import { APPLICATIONS, CHANGED } from '../../bench/diff.ts'
import { isThorough } from '../../support/amount.ts'
import { diffAfter, type Files, linesOf } from './project.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const IN_SHOP = ', namespace: shop'

const role = (verbs = 'get', where = IN_SHOP, resources = 'pods') =>
  `${RBAC}\nkind: Role\nmetadata: { name: reader${where} }\nrules: [{ apiGroups: [""], resources: [${resources}], verbs: [${verbs}] }]\n`
const binding = (name = 'reader', where = IN_SHOP) =>
  `${RBAC}\nkind: RoleBinding\nmetadata: { name: reader${where} }\nroleRef: { kind: Role, name: ${name} }\nsubjects: [{ kind: ServiceAccount, name: web }]\n`
const pod = (name: string, where = IN_SHOP) =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}${where}, labels: { app: ${name} } }\nspec: { containers: [{ name: main }] }\n`
const policy = (port: number, where = IN_SHOP) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db${where} }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: web } } }], ports: [{ port: ${port} }] }]
`
const cilium = (app: string) =>
  `apiVersion: cilium.io/v2\nkind: CiliumNetworkPolicy\nmetadata: { name: db${IN_SHOP} }\nspec:\n  endpointSelector: { matchLabels: { app: ${app} } }\n  ingress: [{}]\n`
const calico = (app: string) =>
  `apiVersion: projectcalico.org/v3\nkind: NetworkPolicy\nmetadata: { name: db${IN_SHOP} }\nspec:\n  selector: app == '${app}'\n  ingress: [{ action: Allow }]\n`
const release = (version: string) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: cache${IN_SHOP} }
spec:
  chart:
    spec: { chart: cache, version: ${version}, sourceRef: { kind: HelmRepository, name: charts } }
`
const overlay = (namespace: string) => `namespace: ${namespace}\nresources: [../base]\n`

const ACCESS = { 'a/role.yaml': role(), 'a/binding.yaml': binding() }
const NETWORK = { 'web.yaml': pod('web'), 'db.yaml': pod('db'), 'policy.yaml': policy(80) }
const OVERLAYS = {
  'base/kustomization.yaml': 'resources: [all.yaml]\n',
  'base/all.yaml': `${role('get', '')}---\n${binding('reader', '')}`,
  'dev/kustomization.yaml': overlay('dev'),
  'prod/kustomization.yaml': overlay('prod'),
}

it.each<[string, Files, Files, string[]]>([
  ['a renamed overlay', OVERLAYS, { 'prod/kustomization.yaml': null, 'live/kustomization.yaml': overlay('prod') }, []],
  [
    'a removed overlay',
    OVERLAYS,
    { 'prod/kustomization.yaml': null },
    ['base/all.yaml:10 ServiceAccount prod/web, in prod - get on pods'],
  ],
  [
    'a file that moves to another folder',
    { ...ACCESS, 'b/web.yaml': pod('web') },
    { 'a/role.yaml': null, 'b/role.yaml': role() },
    [],
  ],
  [
    'a renamed folder',
    ACCESS,
    { 'a/role.yaml': null, 'a/binding.yaml': null, 'b/all.yaml': `${role()}---\n${binding()}` },
    [],
  ],
  [
    'another version of a remote chart',
    { 'a.yaml': release('1.0.0') },
    { 'a.yaml': release('2.0.0') },
    ['a.yaml:6 ? changes chart cache: version 1.0.0 → 2.0.0 | The address of the chart is not in these files.'],
  ],
  [
    'a policy of Calico',
    { 'a.yaml': calico('db') },
    { 'a.yaml': calico('web') },
    ['a.yaml:5 ? changes NetworkPolicy shop/db | Whichrule does not evaluate this kind of policy.'],
  ],
  [
    'a binding to an unknown role',
    {},
    { 'a.yaml': binding('other') },
    ['a.yaml:5 ServiceAccount shop/web, in shop ? may gain: unknown permissions'],
  ],
  [
    'a role that kube-apiserver now rejects',
    ACCESS,
    { 'a/role.yaml': role('') },
    [
      'a/role.yaml:4 ServiceAccount shop/web, in shop - get on pods',
      'a/role.yaml:4 ? changes Role shop/reader | kube-apiserver rejects it: the comparison is without it. "whichrule check" shows the error.',
    ],
  ],
  ['a removed workload', NETWORK, { 'web.yaml': null }, ['web.yaml:3 shop/web - the workload']],
  [
    'policies without any workload',
    { 'a.yaml': policy(80) },
    { 'a.yaml': policy(81) },
    [
      'a.yaml:6 pods with app=db in shop + from pods with app=web in shop on TCP 81',
      'a.yaml:6 pods with app=db in shop - no longer from pods with app=web in shop on TCP 80',
    ],
  ],
  [
    'files without a namespace',
    {
      'a.yaml': role('get', ''),
      'b.yaml': binding('reader', ''),
      'c.yaml': policy(80, ''),
      'd.yaml': pod('db', ''),
      'e.yaml': pod('web', ''),
    },
    { 'a.yaml': role('get, list', ''), 'c.yaml': policy(81, '') },
    [
      'a.yaml:4 ServiceAccount web, in the namespace of these files + list on pods',
      'c.yaml:6 db + from web on TCP 81',
      'c.yaml:6 db - no longer from web on TCP 80',
    ],
  ],
])('%s', (_, before, edits, lines) => {
  const found = diffAfter(before, edits)
  expect([...linesOf(found), ...found.notes]).toEqual(lines)
})

const words = (prefix: string, length = 2000) => Array.from({ length }, (_, i) => prefix + i).join(', ')
const ALIASES = Array.from({ length: 30 }, (_, i) => `x${i + 1}: &x${i + 1} [*x${i}, *x${i}, *x${i}]`)

const HOSTILE = {
  'deep nesting': `extra: ${'['.repeat(50_000)}${']'.repeat(50_000)}\n`,
  'nesting that go-yaml accepts': `extra: ${'['.repeat(9000)}${']'.repeat(9000)}\n`,
  'an alias bomb': `x0: &x0 [a]\n${ALIASES.join('\n')}\n`,
  'an alias in itself': 'extra: &x [*x]\n',
}

const OBJECTS = [
  role('list'),
  policy(81),
  pod('db'),
  cilium('db'),
  release('1.0.0'),
  'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]\n',
  'apiVersion: storage.k8s.io/v1\nkind: CSIDriver\nmetadata: { name: a }\nspec: {}\n',
]

const hostileInputs = Object.entries(HOSTILE).filter(([name]) => isThorough || !name.includes('nesting'))

it.each(hostileInputs)('%s in each kind of object', (_, extra) => {
  const filesWith = (end: string) => Object.fromEntries(OBJECTS.map((text, i) => [`${i}.yaml`, text + end]))
  const plain = { ...filesWith(''), 'binding.yaml': binding() }
  assert.doesNotThrow(() => diffAfter(plain, filesWith(extra)))
  // A field that no kind has can be rejected, but never grants anything.
  const { permissions } = diffAfter({ ...plain, ...filesWith(extra) }, filesWith(`${extra}more: 1\n`))
  assert.deepEqual(
    permissions.filter(({ change }) => change === 'gained'),
    [],
  )
})

it('a rule with millions of permissions is not broken down', () => {
  const found = diffAfter(ACCESS, { 'a/role.yaml': role(words('v'), IN_SHOP, words('r')) })
  assert.match(
    found.permissions[0]?.dependsOn?.[0] ?? '',
    /not compared, because the changed rules of the role grant more than/,
  )
})

it('many rules with millions of permissions together are not broken down', () => {
  const rules = Array.from(
    { length: 200 },
    (_, i) => `{ apiGroups: [g${i}], resources: [${words('r', 110)}], verbs: [${words('v', 110)}] }`,
  )
  const found = diffAfter(ACCESS, { 'a/role.yaml': role().replace('rules: [', `rules: [${rules}, `) })
  assert.deepEqual(
    found.permissions.map(one => one.dependsOn?.length),
    [1, undefined],
  )
})

it('lists what opens before what closes, in plain words', () => {
  const before = { 'a.yaml': pod('db', ''), 'b.yaml': role(), 'c.yaml': binding(), 'z.yaml': '' }
  const isolating = policy(80, '').replace(/podSelector.*\n.*/, 'podSelector: {}')
  const lines = linesOf(diffAfter(before, { 'b.yaml': role('list'), 'z.yaml': isolating }))
  assert.match(lines.join('\n'), /every pod in the same namespace - now isolated for ingress/)
  const opened = linesOf(diffAfter({ ...ACCESS, ...NETWORK }, { 'a/binding.yaml': null, 'policy.yaml': policy(81) }))
  assert.deepEqual(
    opened.map(line => / ([-+] \w+)/.exec(line)?.[1]),
    ['+ from', '- no', '- get'],
  )
})

it('one changed policy among many fits on a screen', () => {
  const count = isThorough ? APPLICATIONS.length : 100
  const found = diff(CHANGED['one policy'].slice(0, count), APPLICATIONS.slice(0, count))
  expect(
    buildDiffBlocks(found).flatMap(({ titles, lines }) => [
      ...titles,
      ...lines.map(({ sign, text }) => `${sign} ${text}`),
    ]),
  ).toEqual([
    'team-7/app-7',
    '+ from every pod but team-7/app-27 on every port',
    '+ from any address on every port',
    '+ from team-7/app-27 on every port but TCP 80',
  ])
  assert.equal(formatDiffTotals(found), '+3 connections, 2 dangerous')
})

it('does not take the objects of a repaired template for certain gains', () => {
  const chart = { 'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' }
  const access = `${role()}---\n${binding()}`
  const { permissions } = diffAfter(
    { ...chart, 'chart/templates/access.yaml': `{{ .Values.a.b }}\n${access}` },
    { 'chart/templates/access.yaml': access },
  )
  expect(permissions.map(({ change, dependsOn }) => [change, dependsOn?.length])).toEqual([['gained', 1]])
})

const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'chart/values.yaml': 'rbac: false\n',
}
const guarded = (text: string) => `{{- if .Values.rbac }}\n${text}{{- end }}\n`

it('compares a template that is disabled with the value that switches it on', () => {
  const access = (verbs: string) => ({ 'chart/templates/access.yaml': guarded(`${role(verbs)}---\n${binding()}`) })
  const { permissions } = diffAfter({ ...CHART, ...access('get') }, access('get, list'))
  expect(permissions).toMatchObject([{ rule: { verbs: ['list'] }, dependsOn: ['an installation with rbac=true'] }])
})

it('says which names a subject keeps', () => {
  const narrowed = role().replace('verbs:', 'resourceNames: [web-0], verbs:')
  expect(linesOf(diffAfter(ACCESS, { 'a/role.yaml': narrowed })).join()).toContain(
    '- get on pods, except those named web-0',
  )
})

it('takes each gain of anonymous users for dangerous', () => {
  const open = binding().replace('kind: ServiceAccount, name: web', 'kind: Group, name: "system:unauthenticated"')
  expect(diffAfter(ACCESS, { 'a/binding.yaml': open }).permissions[0]?.danger).toBe('do this without logging in')
})

it.each<[string, Files, Files, object[]]>([
  [
    'an account that no file has',
    NETWORK,
    { 'web.yaml': pod('web').replace('spec: {', 'spec: { serviceAccountName: admin,') },
    [
      {
        reason:
          'Pod shop/web, which runs as ServiceAccount admin (unknown: whether that account has bindings elsewhere)',
      },
    ],
  ],
  ['a syntax error', ACCESS, { 'a/binding.yaml': `${binding()}\t- "a\n` }, [{ isError: true }]],
])('lists what is not compared for %s', (_, before, edits, notCompared) => {
  expect(diffAfter(before, edits)).toMatchObject({ notCompared, notes: [] })
})

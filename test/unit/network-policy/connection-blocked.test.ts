import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check, type Problem } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'
import { assertAnswers } from './policy-texts.ts'

const object = (apiVersion: string, kind: string, name: string, fields: string, namespace = 'shop') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${name}}}\n${fields}\n`
const pod = (name: string, container = '', spec = '', namespace = 'shop') =>
  object('v1', 'Pod', name, `spec: {containers: [{name: c, image: i, ${container}}], ${spec}}`, namespace)
const service = (name: string, ports = '{port: 80, targetPort: 8080}') =>
  object('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [${ports}]}`)
const policy = (name: string, spec: string) => object('networking.k8s.io/v1', 'NetworkPolicy', name, `spec: {${spec}}`)
const configMap = (data: string) => object('v1', 'ConfigMap', 'settings', `data: {${data}}`)

const pods = (name: string) => `podSelector: {matchLabels: {app: ${name}}}`
const ingress = (rules: string, name = 'db') => policy(name, `${pods(name)}, ingress: [${rules}]`)
const egress = (rules: string) => policy('web', `${pods('web')}, policyTypes: [Egress], egress: [${rules}]`)
const denyAll = (types: string) => policy('deny', `podSelector: {}, policyTypes: [${types}]`)
const variable = (value: string, name = 'DB_URL') => `env: [{name: ${name}, value: ${JSON.stringify(value)}}]`

const URL = variable('http://db')
const ENV_FROM = 'envFrom: [{configMapRef: {name: settings}}]'
const FROM_ADMIN = `{from: [{${pods('admin')}}]}`
const TO_DB = `{to: [{${pods('db')}}], ports: [{port: 8080}]}`
const CACHE = [pod('cache'), service('cache')].join('---\n')

const BLOCKED = {
  client: pod('web', URL),
  server: pod('db'),
  service: service('db'),
  policy: ingress(FROM_ADMIN),
  further: '',
}
const CLOSED = { client: pod('web'), policy: denyAll('Ingress'), further: egress(TO_DB) }

type Changes = Partial<typeof BLOCKED>

const textWith = (changes: Changes) => Object.values({ ...BLOCKED, ...changes }).join('---\n')
const problemsIn = (files: Record<string, string>): Problem[] =>
  check(Object.entries(files).map(([uri, text]) => ({ uri, text }))).filter(
    ({ rule }) => rule === 'netpol/connection-blocked',
  )
const problemsWith = (changes: Changes) => problemsIn({ 'all.yaml': textWith(changes) })

describe('an address in a setting', () => {
  it.each([
    'http://db/path',
    'db:80',
    'db.shop:80',
    'db.shop.svc',
    'db.shop.svc.cluster.local',
    'postgres://user:secret@db/orders',
    'other:1,db:80',
    '# the database\nurl: "http://db"',
  ])('is found in %j', text => assert.equal(problemsWith({ client: pod('web', variable(text)) }).length, 1))

  it.each([
    'db',
    'db.shop',
    'db:81',
    'https://db',
    'http://db:$(PORT)',
    'http://db$(SUFFIX)',
    'http://my-db',
    'http://db.example.com',
    'http://db.lab.svc',
    'postgres://db:80@example.com',
    'registry/db:80',
    'a: b\n  # http://db',
  ])('is not found in %j', text => assert.deepEqual(problemsWith({ client: pod('web', variable(text)) }), []))

  it.each([
    ['DB_URL', pod('web', URL)],
    ['--db', pod('web', 'args: ["--db=db:80"]')],
    ['--db', pod('web', 'command: [run, --db, "db:80"]')],
    ['args', pod('web', 'args: ["curl http://db"]')],
    ['address', pod('web', ENV_FROM)],
    ['DB', pod('web', 'env: [{name: DB, valueFrom: {configMapKeyRef: {name: settings, key: address}}}]')],
    ['address', pod('web', '', 'volumes: [{name: v, configMap: {name: settings}}]')],
    ['address', pod('web', '', 'volumes: [{name: v, projected: {sources: [{configMap: {name: settings}}]}}]')],
  ])('is named %s', (name, client) => {
    const problems = problemsIn({ 'all.yaml': textWith({ client }), 'settings.yaml': configMap('address: "db:80"') })
    assert.deepEqual(
      problems.map(({ message }) => message),
      [`The pods of web cannot reach Service "db", the address in ${name}. Allow ingress on TCP 8080.`],
    )
  })

  it.each<[string, Changes]>([
    ['an allowed client', { policy: ingress(`{from: [{${pods('web')}}]}`) }],
    ['a ConfigMap that it does not read', { client: pod('web'), further: configMap('a: "db:80"') }],
    [
      'a variable that env replaces',
      { client: pod('web', `${ENV_FROM}, ${variable('none')}`), further: configMap('DB_URL: "db:80"') },
    ],
    ['a Service without known pods', { server: '' }],
    [
      'no port, and a Service with two',
      { client: pod('web', variable('db.shop.svc')), service: service('db', '{name: a, port: 1}, {name: b, port: 2}') },
    ],
    ['an ipBlock that may match', { policy: ingress('{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}') }],
    ['hostNetwork', { client: pod('web', URL, 'hostNetwork: true') }],
    [
      'another engine',
      { further: object('projectcalico.org/v3', 'NetworkPolicy', 'other', 'spec: {selector: all()}') },
    ],
    ['an allowed workload with the same setting', { further: pod('admin', URL) }],
    ['a destination with the same setting', { server: pod('db', URL) }],
    ['the port of the Service in the rule', { policy: ingress(`{from: [{${pods('web')}}], ports: [{port: 80}]}`) }],
  ])('is not reported with %s', (_, changes) => assert.deepEqual(problemsWith(changes), []))

  it.each<[string, number, Changes]>([
    ['an allowed workload with another setting', 1, { further: pod('admin', variable('http://db', 'OTHER')) }],
    [
      "the Service's port for another peer",
      1,
      { policy: ingress(`{from: [{${pods('admin')}}], ports: [{port: 80}]}`) },
    ],
    ['two clients of one destination', 1, { further: pod('api', URL) }],
    ['both ends', 1, { further: egress('') }],
    ['an egress rule to the same pods', 1, { ...CLOSED, client: BLOCKED.client }],
    [
      'two addresses that one client cannot send to',
      1,
      { client: pod('web', variable('db:80,cache:80')), policy: egress(''), further: CACHE },
    ],
    [
      'two addresses in one ConfigMap',
      1,
      {
        client: pod('web', ENV_FROM),
        further: [CACHE, ingress('', 'cache'), configMap('A: "db:80", B: "cache:80"')].join('---\n'),
      },
    ],
    [
      'two destinations with their own policies',
      2,
      { client: pod('web', variable('db:80,cache:80')), further: [CACHE, ingress('', 'cache')].join('---\n') },
    ],
  ])('with %s gives %d', (_, count, changes) => assert.equal(problemsWith(changes).length, count))

  it('links to the setting, and to the policy of the other end', () => {
    const [problem] = problemsWith({ further: egress('') })
    assert.deepEqual(
      problem?.related?.map(({ message }) => message),
      ['DB_URL of web names Service "db".', 'This policy also lacks an egress rule.'],
    )
  })

  it('is not reported if the namespace that the files are applied to decides', () => {
    const fromShop = ingress('{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]}')
    const countWithoutNamespaces = (changes: Changes) =>
      problemsIn({ 'all.yaml': textWith(changes).replaceAll('namespace: shop, ', '') }).length
    assert.deepEqual([countWithoutNamespaces({}), countWithoutNamespaces({ policy: fromShop })], [1, 0])
  })
})

describe('the target', () => {
  const overlay = (resources: string) => ({
    'a/kustomization.yaml': `resources: [${resources}]`,
    'a/all.yaml': textWith({}),
  })

  it('must have no gap', () => {
    assert.equal(problemsIn(overlay('all.yaml')).length, 1)
    assert.deepEqual(problemsIn(overlay('all.yaml, "https://example.com/more.yaml"')), [])
  })

  it('must have both workloads', () => {
    const ofClient = { 'b/kustomization.yaml': 'resources: [web.yaml]', 'b/web.yaml': BLOCKED.client }
    assert.deepEqual(problemsIn({ ...overlay('all.yaml'), 'a/all.yaml': textWith({ client: '' }), ...ofClient }), [])
  })

  it('can generate the ConfigMap', () => {
    const problems = problemsIn({
      'a/kustomization.yaml':
        'namespace: shop\nresources: [all.yaml]\nconfigMapGenerator: [{name: settings, literals: ["DB=db:80"]}]',
      'a/all.yaml': textWith({ client: pod('web', ENV_FROM) }),
    })
    assert.equal(problems.length, 1)
  })

  it.each([
    [false, '', 0],
    [false, FROM_ADMIN, 1],
    [true, '', 1],
  ])('can be a chart with enabled: %s and the rules [%s]', (isEnabled, rules, count) => {
    const problems = problemsIn({
      'c/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'c/values.yaml': `networkPolicy:\n  enabled: ${isEnabled}\n`,
      'c/templates/apps.yaml': textWith({ policy: '' }),
      'c/templates/policy.yaml': `{{- if .Values.networkPolicy.enabled }}\n${ingress(rules)}{{- end }}\n`,
    })
    assert.equal(problems.length, count)
  })
})

describe('an egress rule to pods that admit no one', () => {
  it.each<[string, Changes]>([
    ['a default deny', {}],
    ['two policies without rules', { server: [pod('db'), ingress('')].join('---\n') }],
    ['two rules', { further: egress(`${TO_DB}, {to: [{${pods('db')}}]}`) }],
  ])('is reported once with %s', (_, changes) => assert.equal(problemsWith({ ...CLOSED, ...changes }).length, 1))

  it.each<[string, Changes]>([
    ['any ingress rule', { policy: ingress(FROM_ADMIN) }],
    ['pods that are not isolated', { policy: '' }],
    ['no Service', { service: '' }],
    ['no known client', { client: '' }],
    ['a port that the pods lack', { further: egress(TO_DB.replace('8080', '9')) }],
    ['a whole namespace as the peer', { further: egress('{to: [{podSelector: {}}]}') }],
    ['a policy for all pods', { further: policy('all', `podSelector: {}, policyTypes: [Egress], egress: [${TO_DB}]`) }],
    [
      'a peer that works',
      { policy: ingress(''), further: [CACHE, egress(`{to: [{${pods('db')}}, {${pods('cache')}}]}`)].join('---\n') },
    ],
  ])('is not reported with %s', (_, changes) => assert.deepEqual(problemsWith({ ...CLOSED, ...changes }), []))
})

describe('the fix', () => {
  it.each<[string, Changes, string[]]>([
    ['changes a policy for the destination', {}, ['NetworkPolicy shop/db']],
    ['changes a policy for the client', { policy: egress('') }, ['NetworkPolicy shop/web']],
    ['adds a policy to a default deny', { policy: denyAll('Ingress') }, ['a new NetworkPolicy']],
    ['opens pods that admit no one', CLOSED, ['a new NetworkPolicy']],
    ['opens both ends', { further: denyAll('Egress') }, ['NetworkPolicy shop/db and a new NetworkPolicy']],
    ['adds a policy for each end', { policy: denyAll('Ingress, Egress') }, ['two new NetworkPolicies']],
  ])('%s', (_, changes, places) => {
    let text = textWith(changes)
    for (const place of places) {
      const fix = problemsIn({ 'all.yaml': text })[0]?.fixes[0]
      assert.equal(fix?.title, `Allow TCP 8080 from shop/web to shop/db in ${place}`)
      assert(!fix.preferred)
      text = withEdits(text, fix.edits)
    }
    assert.deepEqual(problemsIn({ 'all.yaml': text }), [])
    assertAnswers(text, { 'shop/web -> shop/db:8080': true, 'shop/web -> shop/db:8081': false })
  })
})

describe('a denial that another warning explains', () => {
  it.each([
    ['a typo in a peer', { policy: ingress(`{from: [{${pods('wbe')}}]}`) }],
    ['a typo in a port', { policy: ingress(`{from: [{${pods('web')}}], ports: [{port: 8081}]}`) }],
    ['a policy that misses its pods', { policy: policy('db', pods('store')), further: denyAll('Ingress') }],
  ])('is not reported again: %s', (_, changes) => assert.deepEqual(problemsWith(changes), []))
})

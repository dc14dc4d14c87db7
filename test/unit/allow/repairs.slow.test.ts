/**
 * Tests when `allow` corrects a mistake, when it adds a list entry, and which scope it grants.
 * test/cases/commands/allow has further cases.
 */
import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type AllowOptions, openWorkspace } from '../../../server/src/index.ts'
import { denyAll, granted, manifest, service, workload } from '../../support/allow-manifests.ts'

function allow(files: Record<string, string>, request: string, options: AllowOptions = {}) {
  const sources = Object.entries(files).map(([uri, text]) => ({ uri, text }))
  const { edits, advice = [] } = openWorkspace(sources).allow(request, options)
  return { titles: edits.map(({ title }) => title), texts: edits.map(edit => edit.files[0]?.text ?? ''), advice }
}

const policy = (place: string, labels: string, rules: string) =>
  manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    place,
    `spec: { podSelector: { matchLabels: { ${labels} } }, ${rules} }`,
  )
const pods = (app: string) => `{ podSelector: { matchLabels: { app: ${app} } } }`
const namespace = (name: string) => `{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ${name} } } }`
const APPS = workload('shop/counter') + workload('shop/db')
const REQUEST = 'shop/counter -> shop/db 8080'

describe('a part that check warns about', () => {
  const TYPO = APPS + policy('shop/db', 'app: db', `ingress: [{ from: [${pods('countre')}] }]`)

  it('is corrected first, and adding next to it is second', () => {
    assert.deepEqual(allow({ 'a.yaml': TYPO }, REQUEST).titles.slice(0, 2), [
      'Change "app: countre" to "app: counter" in NetworkPolicy shop/db. Nothing in these files has "app: countre". It also allows shop/counter -> shop/db',
      'Allow TCP 8080 from shop/counter to shop/db in NetworkPolicy shop/db',
    ])
  })

  it('stays with exact', () => {
    assert.ok(allow({ 'a.yaml': TYPO }, REQUEST, { exact: true }).texts.every(text => text.includes('countre')))
  })

  it('stays if another overlay has such pods', () => {
    const files = {
      'base/kustomization.yaml': 'resources: [a.yaml]',
      'base/a.yaml': TYPO,
      'prod/kustomization.yaml': 'resources: [../base]',
      'test/kustomization.yaml': 'resources: [../base, b.yaml]',
      'test/b.yaml': workload('shop/countre'),
    }
    const { titles } = allow(files, REQUEST, { target: 'prod' })
    assert.ok(titles.length > 0 && !titles.some(title => title.startsWith('Change')))
  })

  it('stays if it is only information', () => {
    const text = APPS + policy('shop/db', 'app: db', `ingress: [{ from: [${pods('cuontre')}] }]`)
    assert.match(allow({ 'a.yaml': text }, REQUEST).titles[0] ?? '', /^Allow/)
  })

  it('is corrected together with an addition at the other end', () => {
    const [title] = allow({ 'a.yaml': TYPO + denyAll('shop/out', 'Egress') }, REQUEST).titles
    assert.match(title ?? '', /^Change "app: countre".*\. Allow TCP 8080 .* in a new NetworkPolicy/)
  })

  describe('in the selector of the policy', () => {
    const missing = (rules = '') =>
      APPS + denyAll('shop/in') + policy('shop/db', 'tier: back', `ingress: [{ from: [${pods('counter')}] }]${rules}`)

    it('is corrected', () => {
      assert.match(allow({ 'a.yaml': missing() }, REQUEST).titles[0] ?? '', /^Select app: db in NetworkPolicy shop\/db/)
    })

    it('stays if the policy would then close something', () => {
      const { titles } = allow({ 'a.yaml': missing(', policyTypes: [Ingress, Egress]') }, REQUEST)
      assert.match(titles[0] ?? '', /^Allow/)
    })

    it('is corrected in the kustomization that adds a label', () => {
      const files = {
        'kustomization.yaml': 'resources: [a.yaml, policies]',
        'a.yaml': APPS + denyAll('shop/in'),
        'policies/kustomization.yaml':
          'resources: [b.yaml]\nlabels:\n- pairs: { owner: guards }\n  includeSelectors: true\n',
        'policies/b.yaml': policy('shop/db', 'app: db', 'ingress: [{}]'),
      }
      assert.equal(allow(files, REQUEST).texts[0], 'resources: [b.yaml]\nlabels:\n- pairs: { owner: guards }\n')
    })
  })

  describe('in a chart', () => {
    const PORTS_OF_VALUES = '{{- toYaml .Values.ports | nindent 8 }}'
    const chart = (ports: string, otherObjects = '') => ({
      'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'values.yaml': 'ports:\n  - port: 80\n',
      'templates/apps.yaml': APPS + service('shop/db', 'db') + otherObjects,
      'templates/policy.yaml': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db, namespace: shop }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress:
    - ports:
        ${ports}
`,
    })
    const CORRECTED_VALUES = 'ports:\n  - port: 8080\n'

    it('is corrected in the template', () => {
      assert.match(allow(chart('- port: 80'), REQUEST).texts[0] ?? '', /ports:\n +- port: 8080\n$/)
    })

    it('is corrected in the values', () => {
      assert.equal(allow(chart(PORTS_OF_VALUES), REQUEST).texts[0], CORRECTED_VALUES)
    })

    it('does not change a value that a Service prints too', () => {
      const spec = `spec:\n  selector: { app: counter }\n  ports:\n    ${PORTS_OF_VALUES}`
      const { texts } = allow(chart(PORTS_OF_VALUES, manifest('v1', 'Service', 'shop/counter', spec)), REQUEST)
      assert.ok(texts.length > 0 && !texts.includes(CORRECTED_VALUES))
    })
  })
})

describe('a port that matches nothing', () => {
  const DB = workload('shop/db').replace('8080 }', '8080, name: sql }, { containerPort: 7000 }')
  const fromCounter = (...ports: (string | number)[]) =>
    `{ from: [${pods('counter')}], ports: [${ports.map(port => `{ port: ${port} }`).join(', ')}] }`
  function firstEdit(rules: string, db = DB, request = REQUEST) {
    const text = workload('shop/counter') + db + policy('shop/db', 'app: db', `ingress: [${rules}]`)
    const { titles, texts } = allow({ 'a.yaml': text }, request)
    return { title: titles[0] ?? '', text: texts[0] ?? '' }
  }

  it.each([
    ['the only name of its rule', fromCounter('tls'), /^Change port tls to port sql /],
    ['a similar name', fromCounter(7000, 'sqll'), /^Change port sqll to port sql /],
    ['a similar number, also without a Service', fromCounter(7000, 8081), /^Change port 8081 to port 8080 /],
  ])('is replaced if it is %s', (_, rules, expected) => {
    assert.match(firstEdit(rules).title, expected)
  })

  it.each([
    ['another name next to a port that works', fromCounter(7000, 'metrics')],
    [
      'a name, and another rule has the port',
      `${fromCounter('metrics')}, { from: [${pods('a')}], ports: [{ port: sql }] }`,
    ],
    ['a number that is not similar', fromCounter(9100)],
  ])('stays if it is %s', (_, rules) => {
    assert.match(firstEdit(rules).title, /^Allow/)
  })

  it('stays if the program is configured with the number', () => {
    const db = DB.replace('image: app', "image: app, args: ['--admin=:8081']")
    assert.match(firstEdit(fromCounter(8081), db).title, /^Allow/)
  })

  it('becomes a number if the container port has no name', () => {
    assert.match(firstEdit(fromCounter('tls'), workload('shop/db')).title, /^Change port tls to port 8080 /)
  })

  it('becomes the requested port if all ports of the Service are closed', () => {
    const db = DB + service('shop/db', 'db').replace('8080 }', '8080 }, { port: 7000 }')
    const { title } = firstEdit(fromCounter(5555), db, 'shop/counter -> shop/db 7000')
    assert.match(title, /^Change port 5555 to port 7000 /)
  })

  it('is replaced together with a misspelled peer', () => {
    const { title, text } = firstEdit(fromCounter(80).replace('counter', 'countre'), DB + service('shop/db', 'db'))
    assert.match(title, /^Change "app: countre" to "app: counter" and port 80 to port 8080 /)
    assert.ok(text.includes(`ingress: [${fromCounter(8080)}]`))
  })
})

describe('a rule that lists peers of this sort', () => {
  const titlesFor = (peers: string, request: string) =>
    allow(
      {
        'a.yaml':
          APPS +
          workload('shop/cache') +
          workload('news/feed') +
          policy('shop/all', '', `ingress: [{ from: [${peers}] }]`),
      },
      request,
    )
  const IN_LIST = /in the list of ingress rule 1 of NetworkPolicy shop\/all\. It also allows/

  it.each([
    [`${namespace('a')}, ${namespace('b')}`, 'news/feed', /metadata\.name: news/],
    [
      '{ namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: In, values: [a] }] } }',
      'news/feed',
      /\[a, news\]/,
    ],
    [`${pods('a')}, ${pods('b')}`, 'shop/counter', /app: b .*app: counter/s],
  ])('is offered one more entry, with what else it opens: %s', (peers, source, expected) => {
    const { titles, texts } = titlesFor(peers, `${source} -> shop/db 8080`)
    const index = titles.findIndex(title => IN_LIST.test(title))
    assert.ok(index > 0)
    assert.match(texts[index] ?? '', expected)
  })
})

describe('a program', () => {
  const WEB = '{ kind: ServiceAccount, name: web, namespace: shop }'
  const ACCOUNT = manifest('v1', 'ServiceAccount', 'shop/web')
  const PODS = "{ apiGroups: [''], resources: [pods], verbs: [list] }"

  it('gets the Lease of its election in one namespace, also if it only has a ClusterRole', () => {
    const [title, ...others] = allow(
      { 'a.yaml': ACCOUNT + granted('web', PODS, WEB).replaceAll('kind: Role', 'kind: ClusterRole') },
      'get leases lock -n shop --as shop/web',
    ).titles
    assert.match(title ?? '', /^Grant get, create and update on leases .* to shop\/web \(new Role\)/)
    assert.match(others.join(), /to ClusterRole web \(for all namespaces\)/)
  })

  it('is told that its role and its binding are rejected', () => {
    const files = { 'a.yaml': ACCOUNT + granted('shop/web', PODS, WEB).replaceAll('/v1', '/v1beta1') }
    assert.match(
      allow(files, 'get pods -n shop --as shop/web').advice.join(),
      /^Role shop\/web still has an error.*,The edit does not use the role of RoleBinding shop\/web, which has an error.*v1beta1/,
    )
  })

  it('can be limited if a Role allows what it asks of all namespaces', () => {
    const files = { 'a.yaml': ACCOUNT + granted('shop/web', PODS, WEB) }
    assert.match(allow(files, 'list pods -A --as shop/web').advice.join(), /already allowed in shop.*limit the program/)
    assert.deepEqual(allow(files, 'list services -A --as shop/web').advice, [])
  })
})

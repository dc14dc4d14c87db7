import assert from 'node:assert/strict'
import { test } from 'vitest'
import { hasSameConnections } from '../../../../server/src/analyzers/network-policy/reach/installations.ts'
import { type Reach, reach } from '../../../../server/src/index.ts'
import { listElsewhere } from '../../../../server/src/output/connections/elsewhere.ts'
import { formatReach } from '../../../../server/src/output/connections/formats.ts'
import { documents } from '../../../support/remote-manifests.ts'
import { admit, app, CLOSED, deployment, type Overlay, PADDING, policy, writeOverlays } from './overlays.ts'

const BASE = [deployment('web'), deployment('api'), deployment('db'), CLOSED]

/** Lists dev, and compares the other overlays with it. */
const listDev = (dev: Overlay, others: Record<string, Overlay>, base: object[] = BASE): Reach =>
  reach(writeOverlays(base, { dev: { ...dev, objects: [...(dev.objects ?? []), ...PADDING] }, ...others }))

const compare = (dev: object[], prod: object[]): Reach => listDev({ objects: dev }, { prod: { objects: prod } })

const listRows = (list: Reach): string[] =>
  listElsewhere(list).sections.flatMap(({ title, rows }) =>
    rows.map(({ sign, ports, text }) => [`${title}:`, sign, ports, text].filter(Boolean).join(' ')),
  )

const listMarkedLines = (list: Reach): string[] =>
  formatReach(list, 'text')
    .split('\n')
    .filter(line => /denied in .*\)$/.test(line))
    .map(line => line.trim().replaceAll(/ +/g, ' '))

const block = (cidr: string, ...except: string[]) => ({ ipBlock: { cidr, except } })

test('Only the ports that the listed installation lacks are added, with their rule', () => {
  const list = compare([admit('in', app('web'), 80, 81)], [admit('in', app('web'), 81, 82)])
  assert.deepEqual(listRows(list), ['Only in prod: ✓ TCP 82 shop/web → shop/db'])
  assert(!('probe' in list))
  assert.deepEqual(listMarkedLines(list), ['✓ TCP 80-81 from web (TCP 80 denied in prod)'])
  const [{ from, rules } = assert.fail()] = list.allowedElsewhere ?? []
  assert.deepEqual([list.ends[from[0]?.end ?? -1]?.title, rules[0]?.uri], ['shop/web', 'prod/all.yaml'])
  assert.match(formatReach(list, 'text'), /^Everything else is denied in dev\. /m)
})

test('A connection that another installation opens on all ports names the exceptions', () => {
  const list = compare([admit('in', app('web'), 80)], [admit('in', app('web'))])
  assert.deepEqual(listRows(list), ['Only in prod: ✓ every port but TCP 80 shop/web → shop/db'])
})

test('A mark splits workloads that the listed installation treats alike', () => {
  const list = compare([admit('in', { podSelector: {} }, 80)], [admit('in', app('web'), 80)])
  assert.deepEqual(listRows(list), [])
  assert.deepEqual(listMarkedLines(list), [
    '✓ TCP 80 from api, db (denied in prod)',
    '✓ TCP 80 from other pods in shop (denied in prod)',
  ])
})

test('Installations with the same connections add nothing', () => {
  const list = compare(
    [admit('low', block('198.51.100.0/25'), 80), admit('high', block('198.51.100.128/25'), 80)],
    [admit('whole', block('198.51.100.0/24'), 80)],
  )
  assert.deepEqual([list.installation, listRows(list), listMarkedLines(list)], [undefined, [], []])
  assert.match(formatReach(list, 'text'), /^Everything else is denied\. /m)
})

test('Ranges that overlap differ in the rest', () => {
  const list = compare(
    [admit('in', block('198.51.100.0/24'), 80)],
    [admit('in', block('198.51.100.0/23', '198.51.100.0/25'), 80)],
  )
  assert.deepEqual(listRows(list), ['Only in prod: ✓ TCP 80 198.51.101.0/24 → shop/db'])
  assert.deepEqual(listMarkedLines(list), ['✓ TCP 80 from 198.51.100.0/24 (denied in prod for 198.51.100.0/25)'])
})

/** An overlay with its own namespace and its own name for db. The ClusterRole keeps two of them out of one cluster. */
function moveTo(namespace: string, ...objects: object[]): Overlay {
  const role = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: 'shop' },
    rules: [{ nonResourceURLs: [`/${namespace}`], verbs: ['get'] }],
  }
  const patch = JSON.stringify([{ op: 'replace', path: '/metadata/name', value: `db-${namespace}` }])
  return {
    objects: [role, ...objects],
    fields: { namespace, patches: [{ target: { kind: 'Deployment', name: 'db' }, patch }] },
  }
}

test('A workload that overlays move and rename is the same', () => {
  const base = [...BASE, admit('web', app('web'), 80)]
  const fromApi = admit('api', app('api'), 80)
  const list = listDev(moveTo('dev'), { eu: moveTo('eu', fromApi), us: moveTo('us', fromApi) }, base)
  assert.deepEqual([listRows(list), listMarkedLines(list)], [['Only in eu, us: ✓ TCP 80 eu/api → eu/db-eu'], []])
})

test('Pods that only a selector names move with the workloads', () => {
  const base = [...BASE, admit('debug', app('debug'), 80), admit('neighbors', { podSelector: {} }, 81)]
  const fromJob = admit('job', app('job'), 80)
  const list = listDev(moveTo('dev'), { eu: moveTo('eu', fromJob), us: moveTo('us', fromJob) }, base)
  assert.deepEqual(
    [listRows(list), listMarkedLines(list)],
    [['Only in eu, us: ✓ TCP 80 pods with app=job in eu → eu/db-eu'], []],
  )
})

test('A selector adds nothing if a wider one of the listed installation includes its pods', () => {
  const list = compare([admit('in', { podSelector: {} }, 80)], [admit('in', app('job'), 80, 81)])
  assert.deepEqual(listRows(list), ['Only in prod: ✓ TCP 81 pods with app=job in shop → shop/db'])
})

test('A selector adds nothing if only the listed installation has its workload', () => {
  const base = [...BASE, admit('debug', app('debug'), 80)]
  assert.equal(listDev({ objects: [deployment('debug')] }, { prod: {} }, base).installation, undefined)
})

test('A policy for pods that no file has is compared with what the listed installation does with these pods', () => {
  const forCache = policy('cache', { ...app('cache'), ingress: [{ from: [app('web')], ports: [{ port: 6379 }] }] })
  assert.deepEqual(listRows(compare([], [forCache])), [
    'Only in prod: ✓ TCP 6379 shop/web → pods with app=cache in shop',
  ])
})

test('A DNS name is compared with the wildcards of the other installation', () => {
  const lookups = { toEndpoints: [{}], toPorts: [{ ports: [{ port: '53' }], rules: { dns: [{ matchPattern: '*' }] } }] }
  const toNames = (...toFQDNs: object[]) => ({
    apiVersion: 'cilium.io/v2',
    kind: 'CiliumNetworkPolicy',
    metadata: { name: 'out', namespace: 'shop' },
    spec: { endpointSelector: app('web').podSelector, egress: [lookups, { toFQDNs }] },
  })
  const list = compare(
    [toNames({ matchPattern: '*.example.com' })],
    [toNames({ matchName: 'api.example.com' }, { matchName: 'example.org' })],
  )
  assert.deepEqual(listRows(list), ['Only in prod: ✓ every port shop/web → example.org'])
})

test('A workload that only another installation has is one row, and the rules for it are further rows', () => {
  assert.deepEqual(listRows(compare([], [deployment('tool', 'tools')])), ['Only in prod: + tools/tool'])
  assert.deepEqual(listRows(compare([], [deployment('job'), admit('in', app('job'), 80)])), [
    'Only in prod: ✓ TCP 80 shop/job → shop/db',
    'Only in prod: + shop/job',
  ])
})

test('A connection is not marked if the other installation lacks one of its ends', () => {
  assert.equal(listDev({ objects: [deployment('tool', 'tools')] }, { prod: {} }).installation, undefined)
})

test('Overlays that agree share their rows', () => {
  const overlays = Array.from({ length: 10 }, (_, i) => [`site-${i}`, { objects: [admit('in', app('api'), 80)] }])
  const list = listDev({}, Object.fromEntries(overlays))
  assert.deepEqual(listRows(list), ['Only in site-0, site-1 and 8 more: ✓ TCP 80 shop/api → shop/db'])
  assert.equal(list.allowedElsewhere?.[0]?.rules.length, 10)
})

test('A long list says what it cuts, and keeps the connections from addresses and a row of each installation', () => {
  const names = Array.from({ length: 60 }, (_, i) => `app-${i}`)
  const ingress = [...names.map(name => ({ from: [app(name)] })), { from: [block('198.51.100.0/24')] }]
  const prod = { objects: [policy('in', { ...app('db'), ingress })] }
  const list = listDev({}, { prod, stage: { objects: [admit('in', app('api'), 80)] } }, [
    ...BASE,
    ...names.map(name => deployment(name)),
  ])
  assert.equal(list.allowedElsewhere?.length, 62)
  assert.equal(listRows(list).at(-1), 'Only in stage: ✓ TCP 80 shop/api → shop/db')
  assert.equal(listRows(list)[0], 'Only in prod: ✓ every port 198.51.100.0/24 → shop/db')
  assert.match(formatReach(list, 'text'), /^This list leaves out 12 more rows for prod: /m)
})

test('A policy that is not evaluated makes the differences uncertain', () => {
  const calico = {
    apiVersion: 'projectcalico.org/v3',
    kind: 'GlobalNetworkPolicy',
    metadata: { name: 'all' },
    spec: {},
  }
  const text = formatReach(compare([admit('in', app('web'), 80)], [admit('in', app('web'), 80), calico]), 'text')
  assert.match(text, /TCP 80 +from web +\(may be denied in prod\)/)
  assert.match(text, /^Only in prod\n +\? every port .*depends on GlobalNetworkPolicy all/m)
})

test.each(['text', 'markdown', 'mermaid', 'svg'] as const)('The format %s shows the differences', format => {
  const list = compare([admit('in', app('web'), 80)], [admit('in', app('api'), 81)])
  const text = formatReach(list, format)
    .replaceAll(/<[^>]*>\s*/g, ' ')
    .replaceAll(/\s+/g, ' ')
  for (const pattern of [/ in dev\b/, /Only in prod.*shop\/api → shop\/db/, /TCP 81/, /denied in prod/])
    assert.match(text, pattern)
})

test('A list for the passed files says so once', () => {
  const list: Reach = { ...compare([], [admit('in', app('api'), 81)]), isForPassedFiles: true }
  assert.match(formatReach(list, 'text'), /^Everything else is denied in dev, according to the passed files\. /m)
  for (const format of ['text', 'markdown', 'mermaid'] as const)
    assert.equal(formatReach(list, format).split('the passed files').length, 2)
})

test('Two lists have the same connections unless one has more between ends that both have', () => {
  const listWith = (...objects: object[]) => reach([{ uri: 'all.yaml', text: documents(...BASE, ...objects) }])
  const list = listWith(admit('in', app('web'), 80))
  const others = [
    listWith(admit('renamed', app('web'), 80)),
    listWith(admit('in', app('web'), 80), deployment('tool', 'tools')),
    listWith(admit('in', app('web'), 80, 81)),
    listWith(admit('in', app('web'), 80), admit('office', block('198.51.100.0/24'), 80)),
    listWith(),
  ]
  assert.deepEqual(
    others.map(otherList => hasSameConnections(list, otherList)),
    [true, true, false, false, false],
  )
  assert.deepEqual(
    others.map(otherList => hasSameConnections(otherList, list)),
    [true, true, false, false, false],
  )
})

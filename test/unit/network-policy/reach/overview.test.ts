import assert from 'node:assert/strict'
import { test } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { buildOverview } from '../../../../server/src/output/connections/overview/overview.ts'
import { writeMall, writeWorkload } from '../../../support/mall.ts'

const CLOSED = { policyTypes: ['Ingress', 'Egress'] }

const inNamespace = (name: string) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } })

const writeClient = (namespace: string, name: string, ...egress: object[]) =>
  writeWorkload(namespace, name, { ...CLOSED, egress })

const writeServer = (namespace: string, name: string, ...ingress: object[]) =>
  writeWorkload(namespace, name, { ...CLOSED, ingress })

function listRows(section: string, ...texts: string[]): string[] {
  const { sections } = buildOverview(reach([{ uri: 'all.yaml', text: texts.join('') }]))
  const rows = sections.find(({ title }) => title.startsWith(section))?.rows ?? []
  return rows.map(({ text, ports, heading }) => [text, ports, heading].filter(Boolean).join(' | '))
}

test('A rule that the other end does not match comes first', () => {
  const toMedia = { to: [inNamespace('media')] }
  assert.deepEqual(listRows('Look', writeClient('home', 'page', toMedia), writeServer('media', 'api')), [
    'home/page → media/api | The source allows it, but the destination does not.',
  ])
  assert.deepEqual(
    listRows('Look', writeClient('home', 'page'), writeServer('media', 'api', { from: [inNamespace('home')] })),
    ['home/page → media/api | The destination allows it, but the source does not.'],
  )
})

test('A rule for all pods names no one, and does not hide a rule that does', () => {
  const toAll = { to: [{ namespaceSelector: {} }], ports: [{ port: 53 }] }
  const toMedia = { to: [inNamespace('media')], ports: [{ port: 80 }] }
  const servers = [writeServer('media', 'api'), writeServer('pay', 'ledger')]
  assert.deepEqual(listRows('Look', writeClient('home', 'page', toAll, toMedia), ...servers), [
    'home/page → media/api | The source allows it, but the destination does not.',
  ])
})

test('A rule for a namespace needs no look if it opens one of its workloads', () => {
  const client = writeClient('home', 'page', { to: [inNamespace('media')] })
  const servers = [writeServer('media', 'api', { from: [inNamespace('home')] }), writeServer('media', 'db')]
  assert.deepEqual(listRows('Look', client, ...servers), [])
  assert.deepEqual(listRows('Incoming', client, ...servers), [
    'from home/page | every port | media/api',
    'from other pods in home | every port | media/api',
  ])
})

test('Equal rows merge, and other ports keep their row', () => {
  const fromGateway = (port: number) => ({ from: [inNamespace('edge')], ports: [{ port }] })
  const servers = ['a', 'b', 'c', 'd', 'e'].map(namespace => writeServer(namespace, 'web', fromGateway(80)))
  assert.deepEqual(
    listRows('Incoming', writeClient('edge', 'gateway', {}), ...servers, writeServer('f', 'web', fromGateway(81))),
    [
      'from edge/gateway | TCP 80 | all workloads in a, b, c and 2 more namespaces',
      'from other pods in edge | TCP 80 | all workloads in a, b, c and 2 more namespaces',
      'from edge/gateway | TCP 81 | f/web',
      'from other pods in edge | TCP 81 | f/web',
    ],
  )
})

test('What is open to everyone is one row, and only sources with an egress policy get another', () => {
  const texts = [
    writeServer('shop', 'web', { ports: [{ port: 80 }] }),
    writeWorkload('jobs', 'free', {}),
    writeClient('jobs', 'limited', { ports: [{ port: 80 }] }),
  ]
  assert.deepEqual(listRows('Look', ...texts), [
    'everyone → shop/web | TCP 80 | Open to any source that has no egress policy.',
  ])
  assert.deepEqual(listRows('Incoming', ...texts), [
    'from everyone without an egress policy | TCP 80 | shop/web',
    'from jobs/limited | TCP 80 | shop/web',
  ])
})

test('A namespace is named once for a destination and its sources', () => {
  const spec = { ingress: [{ from: [{ podSelector: {} }] }] }
  const texts = ['a', 'b'].flatMap(namespace => ['web', 'db'].map(name => writeWorkload(namespace, name, spec)))
  assert.deepEqual(listRows('Incoming', ...texts), [
    'from db, web | every port | a/{db, web}',
    'from other pods in a | every port | a/{db, web}',
    'from db, web | every port | b/{db, web}',
    'from other pods in b | every port | b/{db, web}',
  ])
})

test('The rows have exactly the allowed pairs, apart from those of a workload that is open to everyone', () => {
  const listing = reach([{ uri: 'all.yaml', text: writeMall() }])
  const listed = buildOverview(listing)
    .sections.flatMap(({ rows }) => rows.flatMap(({ connections }) => connections))
    .filter(({ to }) => to.type === 'workloads' && to.members[0]?.title !== 'mall/storefront')
    .map(({ from, to }) => `${from.members[0]?.title} ${to.members[0]?.title}`)
  const workloads = listing.ends.slice(0, listing.inScope)
  const allowed = workloads.flatMap((from, i) =>
    workloads
      .filter(
        ({ title }, j) =>
          title !== 'mall/storefront' && listing.verdicts[listing.matrix[i]?.[j] ?? -1]?.allowed !== 'none',
      )
      .map(to => `${from.title} ${to.title}`),
  )
  assert.deepEqual(listed.sort(), allowed.sort())
})

/** Tests the wording of changed connections. */
import { describe, expect, it } from 'vitest'
import type { Diff } from '../../../server/src/api/diff.ts'
import {
  adviseDownload,
  buildDiffBlocks,
  formatDiffTotals,
  listDiffNotes,
} from '../../../server/src/output/diff/plan.ts'
import { denyAll, manifest, workload } from '../../support/allow-manifests.ts'
import { diffAfter } from './project.ts'

const policy = (place: string, labels: string, rules = '') =>
  manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    place,
    `spec:\n  podSelector: { matchLabels: { ${labels} } }\n  ${rules}`,
  )
const fromWeb = (port: number) =>
  `ingress: [{ from: [{ podSelector: { matchLabels: { app: web } } }], ports: [{ port: ${port} }] }]`
const TO_DNS = `egress:
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }, podSelector: { matchLabels: { k8s-app: kube-dns } } }]
      ports: [{ port: 53, protocol: UDP }]`
const release = (name: string, values = '{}') =>
  manifest(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    `shop/${name}`,
    `spec:\n  chart: { spec: { chart: ${name}, sourceRef: { kind: HelmRepository, name: charts } } }\n  values: ${values}`,
  )
const REPOSITORY = manifest(
  'source.toolkit.fluxcd.io/v1',
  'HelmRepository',
  'shop/charts',
  'spec: { url: https://charts.example.com }',
)
const PODS = workload('shop/web') + workload('shop/db')
const AGENT = workload('ops/agent', 'hostNetwork: true')

const diffOf = (unchanged: string, before: string, after: string) =>
  diffAfter({ 'rest.yaml': unchanged, 'policy.yaml': before }, { 'policy.yaml': after })

const textOf = (diff: Diff): string[] =>
  buildDiffBlocks(diff).flatMap(({ titles, lines }) => [
    ...titles,
    ...lines.map(({ sign, text, gap }) => `${sign} ${text}${gap ? ` (${gap})` : ''}`),
  ])

describe('a newly isolated workload', () => {
  const isolating = policy('shop/db', 'app: db', `${fromWeb(5432)}\n  ${TO_DNS}`)

  it('says what stays allowed, without a pod that uses hostNetwork', () => {
    const diff = diffOf(PODS + AGENT, '', isolating)
    expect(textOf(diff)).toEqual([
      'shop/db',
      '- now isolated for ingress and egress. Still allowed:',
      '= in: shop/web on TCP 5432',
      '= out: cluster DNS on UDP 53',
    ])
    expect(formatDiffTotals(diff)).toBe('1 newly isolated')
    expect(diff.connections).toContainEqual(
      expect.objectContaining({ from: { name: 'ops/agent', workloads: ['ops/agent'] }, isIncidental: true }),
    )
  })

  it('has its own list if it keeps more than its neighbors', () => {
    expect(textOf(diffOf(PODS, '', denyAll('shop/all') + policy('shop/db', 'app: db', fromWeb(5432))))).toEqual([
      'shop/db',
      '- now isolated for ingress. Still allowed:',
      '= in: shop/web on TCP 5432',
      'every pod in shop but shop/db',
      '- now isolated for ingress. Still allowed:',
      '= in: nothing',
    ])
  })

  it('is uncertain if a value has to switch the policy on', () => {
    const chart = {
      'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
      'chart/values.yaml': 'isolate: false\n',
      'chart/templates/pods.yaml': PODS,
    }
    const diff = diffAfter(chart, {
      'chart/templates/policy.yaml': `{{- if .Values.isolate }}\n${isolating}{{- end }}\n`,
    })
    expect(textOf(diff)[1]).toBe(
      '? may be isolated for ingress and egress. Still allowed: (depends on an installation with isolate=true)',
    )
  })
})

describe('a port that a new workload opens to every pod', () => {
  const everywhere = '[{ namespaceSelector: {} }]'
  const neighbors = (rules: string) =>
    [
      ...['ash', 'elm', 'fir'].map(name => policy(`${name}/all`, '', rules)),
      ...['box', 'lime', 'oak', 'pine', 'yew'].map(name => policy(`${name}/all`, '', 'policyTypes: [Ingress, Egress]')),
    ].join('')
  const linesFor = (neighborRules: string, rules: string) =>
    textOf(diffOf(neighbors(neighborRules), '', workload('shop/web') + policy('shop/web', 'app: web', rules)))

  it('is listed once, apart from the ports of other rules', () => {
    const toAsh =
      '{ to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ash } } }], ports: [{ port: 80 }] }'
    expect(
      linesFor('ingress: [{}]', `egress: [{ to: ${everywhere}, ports: [{ port: 53 }] }, ${toAsh}]`).slice(3),
    ).toEqual(['= out: every pod (if its policies allow it) on TCP 53', '= out: every pod in ash on TCP 80'])
  })

  it('is listed once for ingress', () => {
    const lines = linesFor('egress: [{ ports: [{ port: 80 }] }]', 'ingress: [{ ports: [{ port: 80 }, { port: 443 }] }]')
    expect(lines.filter(line => line.startsWith('= in'))).toEqual([
      '= in: every pod (if its policies allow it) and any address on TCP 80, TCP 443',
    ])
  })
})

describe('gaps', () => {
  const gapsOf = (diff: Diff) => [...new Set(diff.connections.flatMap(({ dependsOn = [] }) => dependsOn))]
  const chartOf = (name: string) => `the chart of HelmRelease shop/${name} (not downloaded)`
  const CHARTS = REPOSITORY + release('cache') + release('queue')

  it.each([
    ['a workload of the files', 'app: db', CHARTS, []],
    ['the pods of one release', 'app.kubernetes.io/instance: queue', CHARTS, [chartOf('queue')]],
    ['pods of unknown origin', 'app: search', CHARTS, [chartOf('cache'), chartOf('queue')]],
    ['a selector in the values', 'app: db', REPOSITORY + release('cache', '{ podSelector: {} }'), [chartOf('cache')]],
  ])('remote charts and %s', (_, labels, charts, gaps) => {
    expect(gapsOf(diffOf(PODS + charts, '', policy('shop/new', labels)))).toEqual(gaps)
  })

  it('says that a chart was left out', () => {
    expect(diffOf(PODS + CHARTS, '', policy('shop/db', 'app: db')).notes).toEqual([
      "Assumes that a remote chart's policies only select its own pods.",
    ])
  })

  it('states each once', () => {
    const policies = policy('shop/a', 'app: a') + policy('shop/b', 'app: b')
    const lines = textOf(diffOf(REPOSITORY + release('cache'), '', policies))
    expect(lines.filter(line => line.startsWith('?'))).toEqual([
      `? more may be allowed (depends on ${chartOf('cache')} [1])`,
      '? more may be allowed (depends on [1])',
    ])
  })

  it('only names a pod with hostNetwork if a rule singles it out', () => {
    const from = (pods: string) =>
      policy('shop/db', 'app: db', `ingress: [{ from: [{ namespaceSelector: {}${pods} }] }]`)
    const linesFor = (pods: string) => textOf(diffOf(PODS + AGENT, policy('shop/db', 'app: db'), from(pods)))
    expect(linesFor('')).toEqual(['shop/db', '+ from every pod on every port'])
    expect(linesFor(', podSelector: { matchLabels: { app: agent } }').join()).toContain('ops/agent uses hostNetwork')
  })
})

describe('a line that overlays share', () => {
  const overlays = {
    'base/kustomization.yaml': 'resources: [pods.yaml, policy.yaml]\n',
    'base/pods.yaml': workload('web') + workload('db'),
    'base/policy.yaml': policy('db', 'app: db', fromWeb(80)),
    'dev/kustomization.yaml': 'namespace: dev\nresources: [../base]\n',
    'prod/kustomization.yaml': 'namespace: prod\nresources: [../base]\n',
  }
  const edit = { 'base/policy.yaml': policy('db', 'app: db', fromWeb(81)) }

  it('is one block', () => {
    const diff = diffAfter(overlays, edit)
    expect(textOf(diff)).toEqual([
      'dev/db',
      'prod/db',
      '+ from <namespace>/web on TCP 81',
      '- no longer from <namespace>/web on TCP 80',
    ])
    expect(formatDiffTotals(diff)).toBe('+1 -1 connections')
  })

  it('stays apart where it has another effect', () => {
    const renamed = {
      'prod/kustomization.yaml':
        'namespace: prod\nresources: [../base]\npatches: [{ path: name.yaml, target: { name: web } }]\n',
      'prod/name.yaml': '[{ op: replace, path: /metadata/name, value: front }]\n',
    }
    expect(textOf(diffAfter({ ...overlays, ...renamed }, edit))).toEqual(
      expect.arrayContaining(['+ from dev/web on TCP 81', '+ from prod/front on TCP 81']),
    )
  })
})

describe('pods that lose their isolation', () => {
  const misspelled = policy('shop/db', 'app: bd')
  const isDangerous = (diff: Diff) => diff.connections.some(({ danger }) => danger)

  it('are no danger if only the old selector hints at them', () => {
    const diff = diffOf(PODS, misspelled, policy('shop/db', 'app: db'))
    expect(textOf(diff)).toContain('~ no longer isolated for ingress, if such pods exist')
    expect(isDangerous(diff)).toBe(false)
  })

  it.each([
    ['a file shows them', policy('shop/db', 'app: db'), misspelled],
    ['the policy is removed', misspelled, ''],
    ['the policy was for the whole namespace', denyAll('shop/db'), policy('shop/db', 'app: db')],
    ['the policy is now for another direction', misspelled, policy('shop/db', 'app: db', 'policyTypes: [Egress]')],
  ])('are a danger if %s', (_, before, after) => {
    expect(isDangerous(diffOf(PODS, before, after))).toBe(true)
  })
})

describe('a new workload', () => {
  const forEveryPod = policy('shop/db', 'app: db', 'ingress: [{ from: [{ podSelector: {} }] }]')

  it.each([
    ['no policy', '', false],
    ['a rule for every pod', forEveryPod, false],
    ['a policy that denies everything', denyAll('shop/all', 'Ingress, Egress'), false],
    ['a rule for its label', policy('shop/db', 'app: db', fromWeb(80)), true],
    ['a policy of its own', policy('shop/web', 'app: web', 'ingress: [{}]'), true],
  ])('next to %s', (_, policies, isAllowedByRule) => {
    const { connections } = diffOf(workload('shop/db') + policies, '', workload('shop/web'))
    expect(connections).toMatchObject([{ workload: { change: 'added', isAllowedByRule } }])
  })

  it('lists its connections only if a policy is about it', () => {
    const linesWith = (policies: string) => textOf(diffOf(workload('shop/web') + policies, '', workload('shop/db')))
    expect(linesWith('')).toEqual(['shop/db', '~ new workload, which no policy isolates'])
    expect(linesWith(policy('shop/db', 'app: db', fromWeb(80)))).toEqual([
      'shop/db',
      '+ new workload, with these connections:',
      '= in: shop/web on TCP 80',
      '= out: every pod but shop/db on every port',
      '= out: any address on every port',
    ])
  })
})

it('advises once to download what was not compared', () => {
  const diff = diffOf(REPOSITORY, '', release('cache') + release('queue'))
  expect(diff.notCompared).toMatchObject([{ needsDownload: true }, { needsDownload: true }])
  expect([...adviseDownload(diff, 'git:main'), ...listDiffNotes(diff)]).toEqual([
    'To compare remote sources, first run "whichrule download --baseline git:main".',
  ])
})

it('a connection that opens because a Namespace is added points at that Namespace', () => {
  const fromTeam = policy(
    'shop/db',
    'app: db',
    'ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: a } } }] }]',
  )
  const namespace = manifest('v1', 'Namespace', 'lab', '', '  labels: { team: a }\n')
  const { connections } = diffAfter({ 'rest.yaml': PODS + workload('lab/job') + fromTeam }, { 'lab.yaml': namespace })
  const opened = connections.filter(({ from, after }) => from.workloads?.includes('lab/job') && after.length > 0)
  expect(opened.map(({ to, location }) => [to.name, location.uri])).toEqual([['shop/db', 'file:///project/lab.yaml']])
})

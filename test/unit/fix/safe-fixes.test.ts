import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { test } from 'vitest'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import {
  type Connection,
  check,
  type Explanation,
  openWorkspace,
  parseRequest,
  type Request,
  type SourceText,
} from '../../../server/src/index.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'
import { isThorough, sampleOf } from '../../support/amount.ts'
import { withoutDrawings } from '../../support/fixture.ts'
import { findOutsideData } from '../../support/outside-data.ts'

const LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse']

const WHO = [
  { user: 'alice', groups: ['dev', 'system:authenticated'] },
  { user: 'system:node:node-1', groups: ['system:nodes', 'system:authenticated'] },
  ...['kube-system:job-controller', 'shop:web'].map(name => ({
    user: `system:serviceaccount:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${name.split(':')[0]}`, 'system:authenticated'],
  })),
  { user: 'system:kube-scheduler', groups: ['system:authenticated'] },
  { user: 'system:anonymous', groups: ['system:unauthenticated'] },
]
const WHAT = [
  ...['get secrets db -n shop', 'list secrets -n shop', 'update secrets db -n kube-system', 'get pods web-0 -n shop'],
  ...[
    'create pods/exec web-0 -n shop',
    'get pods/log web-0 -n shop',
    'delete pods web-0 -n shop',
    'watch configmaps -n dev',
  ],
  ...['patch deployments.apps/scale web -n shop', 'list deployments.apps -n shop', 'create jobs.batch -n shop'],
  ...['update leases.coordination.k8s.io node-1 -n kube-node-lease', 'create serviceaccounts/token web -n shop'],
  ...['get ingresses.networking.k8s.io web -n shop', 'create clusterroles.rbac.authorization.k8s.io', 'list nodes'],
  ...['get widgets.example.com gear -n shop', 'get /healthz', 'get /metrics', 'get /version', 'get /logs/kubelet.log'],
  ...[
    'create events -n shop',
    'create tokenreviews.authentication.k8s.io',
    'update mwan3rules.batch.sdewan.akraino.org a -n shop',
  ],
]
const API_REQUESTS = WHAT.flatMap(line => {
  const parsed = parseRequest(line)
  assert.ok('requests' in parsed, line)
  return WHO.flatMap(who => parsed.requests.map((request): Request => ({ ...request, ...who })))
})

/** What a policy records, as numbers for the level and the events. */
const recorded = ({ outcome }: Explanation & { kind: 'audit-policy' }) => ({
  level: LEVELS.indexOf(outcome.level),
  stages: (outcome.events ?? []).length,
})

/** Connections between pods with the labels, and to the ports, that the texts name. */
function connectionsIn(texts: readonly string[]): Connection[] {
  const all = texts.join('\n')
  const pairs = [...all.matchAll(/([\w./-]+): *"?([\w.-]+)"?/g)].map(([, key = '', value = '']) => ({ [key]: value }))
  const labels = [{}, ...pairs.filter(pair => !Object.keys(pair).some(key => FIELDS.has(key)))].slice(0, MAX_LABELS)
  const ports = [53, 80, 8080, ...[...all.matchAll(/port: *(\d+)/g)].map(([, port]) => Number(port))]
  const namespace = /namespace: *([\w-]+)/.exec(all)?.[1] ?? 'default'
  const ends = labels.flatMap(podLabels => [namespace, 'kube-system'].map(one => ({ namespace: one, podLabels })))
  const own = labels.map(podLabels => ({ namespace, podLabels }))
  return [...new Set(ports)]
    .slice(0, MAX_PORTS)
    .flatMap(port =>
      (['TCP', 'UDP'] as const).flatMap(protocol =>
        own.flatMap(pod =>
          ends.flatMap(end => [pod, end].map((from, i) => ({ from, to: i === 0 ? end : pod, protocol, port }))),
        ),
      ),
    )
}

const FIELDS = new Set(['apiVersion', 'kind', 'name', 'namespace', 'protocol', 'port', 'cidr', 'operator', 'key'])
const MAX_LABELS = 4
const MAX_PORTS = 4

function worse(before: SourceText, after: SourceText): string[] {
  const requests = before.text.includes('NetworkPolicy') ? connectionsIn([before.text, after.text]) : API_REQUESTS
  const [old, now] = [openWorkspace([before]).explain, openWorkspace([after]).explain]
  return requests
    .filter(request => {
      const answers = now(request)
      return old(request).some((was, i) => isWorse(was, answers[i]))
    })
    .map(request => JSON.stringify(request))
}

function isWorse(was: Explanation, is: Explanation | undefined): boolean {
  if (was.kind === 'audit-policy' && is?.kind === 'audit-policy') {
    const [a, b] = [recorded(was), recorded(is)]
    return b.level < a.level || b.stages < a.stages
  }
  if (was.kind === 'csi-driver' || is === undefined || is.kind === 'csi-driver') return false
  return (
    'allowed' in was.outcome && 'allowed' in is.outcome && was.outcome.allowed === false && is.outcome.allowed === true
  )
}

const root = new URL('../../fixtures/', import.meta.url)
const texts = [
  ...readdirSync(root).flatMap(folder =>
    readdirSync(new URL(`${folder}/`, root))
      .filter(file => !file.includes('.fixed.'))
      .map(file => ({
        name: `${folder}/${file}`,
        text: withoutDrawings(readFileSync(new URL(`${folder}/${file}`, root), 'utf8')),
      })),
  ),
  ...rulePages.flatMap(({ id, docs }) =>
    docs.bad === undefined ? [] : [{ name: `the example of ${id}`, text: docs.bad }],
  ),
]
const corpus = isThorough && findOutsideData('corpus/', 'the safe fixes of public files')
if (corpus) {
  const names = readdirSync(corpus, { recursive: true, encoding: 'utf8' }).filter(name => /\.ya?ml$/.test(name))
  for (const file of sampleOf(names.sort()))
    texts.push({ name: file, text: readFileSync(fileURLToPath(corpus) + file, 'utf8') })
}

let changed = 0
for (const { name, text } of texts) {
  const uri = 'file:///policy.yaml'
  const problems = check([{ uri, text }], { presets: PRESETS })
  if (!problems.some(({ fixes }) => fixes.some(fix => fix.safe))) continue
  const isAccepted = !problems.some(({ apiServer }) => apiServer?.fatal)
  if (!isAccepted) continue
  changed++
  test(`nothing is recorded less or allowed in addition after the safe fixes of ${name}`, () => {
    const fixed = fixTexts([{ uri, text }], check).texts[0]
    assert.ok(fixed)
    assert.deepEqual(worse({ uri, text }, fixed), [])
  })
}

test('there are texts to try', () => assert.ok(changed > 30, `${changed}`))

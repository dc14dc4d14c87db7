import assert from 'node:assert/strict'
import { test } from 'vitest'
import { buildMarksByUri, type Marks } from '../../../client/src/explain/marks.ts'
import { findDecidingSteps } from '../../../server/src/api/deciding-steps.ts'
import type { TraceStep } from '../../../server/src/api/explanation.ts'
import { explain } from '../../../server/src/index.ts'
import { editorFiles } from './editor-files.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: RequestResponse
    resources: [{resources: [pods]}]
  - level: Metadata
    resources:
      - resources: [pods/log]
  - level: Request

  - level: None
    users: [bob]
`

function marks(text: string, request: string): Marks {
  const found = buildMarksByUri(explain([{ uri: 'policy.yaml', text }], request)).get('policy.yaml')
  assert(found)
  return found
}

const LOG = 'get pods/log web-0 -n shop --as alice'

test('the rule that matches is highlighted from its first to its last line', () =>
  assert.deepEqual(marks(POLICY, LOG).matching, [{ first: 5, last: 7 }]))

test('the rules after it fade, with the text between them', () =>
  assert.deepEqual(marks(POLICY, LOG).faded, [{ first: 8, last: 11 }]))

test('each rule has a few words at the line that decides, and the hover has the rest', () => {
  const { notes } = marks(POLICY, LOG)
  assert.deepEqual(
    notes.map(({ line, tone, text }) => `${line} ${tone} ${text}`),
    [
      '4 near ✗ matches pods, not pods/log',
      '5 match ✓ matches this request',
      '8 other – rules 3 and 4 not reached, but rule 3 would match',
    ],
  )
  assert.match(notes[0]?.hover.join() ?? '', /^✗ rule 1: matches pods, not pods\/log/)
})

test('if several reasons belong to one line, that of the matching rule is shown', () => {
  const text = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, users: [bob]}, {level: Metadata}]\n'
  assert.deepEqual(
    marks(text, LOG).notes.map(({ text, hover }) => [text, hover.length]),
    [['✓ matches this request', 2]],
  )
})

test('the rule that keeps a request out of the log is neutral', () => {
  const { matching, denying, neutral } = marks(POLICY.replace('Metadata', 'None'), LOG)
  assert.deepEqual([matching, denying, neutral], [[], [], [{ first: 5, last: 7 }]])
})

test('nothing is highlighted or fades if no rule matches', () => {
  const { matching, faded, notes } = marks(
    POLICY.replace('- level: Request\n', '- level: None\n    users: [eve]\n'),
    'GET /healthz as alice',
  )
  assert.deepEqual([matching, faded], [[], []])
  assert.equal(notes.length, 4)
})

test('each file has its own notes', () => {
  const texts = ['a.yaml', 'b.yaml'].map(uri => ({ uri, text: POLICY }))
  assert.deepEqual([...buildMarksByUri(explain(texts, LOG)).keys()], ['a.yaml', 'b.yaml'])
})

/** "file:line note" for each file, with lines counted from 1; first the lines of matching rules. */
function drawn(folder: string, request: string): string[] {
  return [...buildMarksByUri(explain(editorFiles(folder), request))].flatMap(([uri, { notes, matching }]) => [
    ...matching.map(({ first, last }) => `${uri}:${first + 1}-${last + 1}`),
    ...notes.map(({ line, text, tone }) => `${uri}:${line + 1} ${tone} ${text}`),
  ])
}

const across: [what: string, folder: string, request: string, drawn: string[]][] = [
  [
    'a connection that is denied at ingress',
    'connections',
    'shop/web -> db/postgres TCP 5432',
    [
      'policies/from-shop.yaml:7 denied ✗ isolates the pod for ingress',
      'policies/from-shop.yaml:16 denied ✗ selects namespace analytics, not shop',
      'policies/from-shop.yaml:28 denied ✗ allows TCP 5433, not TCP 5432',
    ],
  ],
  ['a connection that no policy is about', 'connections', 'analytics/(app=report) -> 10.0.0.7 443', []],
  [
    'a request that RBAC allows and a webhook denies',
    'permissions',
    'create mwan3rules.batch.sdewan.akraino.org video -n edge --as ines',
    [
      'binding.yaml:6 denied ✗ the annotation of Role edge/app-intent is not valid and is ignored',
      'role.yaml:8 denied ✗ not valid',
    ],
  ],
  [
    'a mount, with a field that is dropped',
    'mounts',
    'mount shop/web volume creds',
    [
      'driver.yaml:14-14',
      'driver.yaml:9-9',
      'driver.yaml:14 match ✓ tokens in secrets',
      'driver.yaml:8 other ✗ dropped by kube-apiserver 1.37',
      'driver.yaml:9 match ✓ allows inline volumes',
      'pod.yaml:15-18',
      'pod.yaml:15 match ✓ can be mounted',
    ],
  ],
]
for (const [what, folder, request, wanted] of across) {
  test(`each file shows what decides in it, and near misses: ${what}`, () =>
    assert.deepEqual(drawn(folder, request), wanted))
}

test('near misses are shown first if nothing is allowed', () => {
  const [rejected] = explain(editorFiles('connections'), 'shop/web -> db/postgres TCP 5432').flatMap(findDecidingSteps)
  assert.deepEqual([rejected?.uri, rejected?.range.start.line], ['policies/from-shop.yaml', 27])
  const [allowed] = explain(editorFiles('connections'), 'shop/gateway -> shop/web TCP 80').flatMap(findDecidingSteps)
  assert.deepEqual([allowed?.uri, allowed?.range.start.line], ['policies/gateway.yaml', 11])
  const [rule] = explain([{ uri: 'policy.yaml', text: POLICY }], LOG).flatMap(findDecidingSteps)
  assert.equal(rule?.range.start.line, 5)
})

test('the server says what a step is about, also for an object in a List', () => {
  const list = `apiVersion: v1\nkind: List\nitems:\n- apiVersion: networking.k8s.io/v1\n  kind: NetworkPolicy
  metadata: {name: web, namespace: shop}\n  spec: {podSelector: {}, ingress: [{ports: [{port: 80}]}]}\n`
  const rolesOf = (steps: readonly TraceStep[]): string[] =>
    steps.flatMap(({ role, label, steps = [] }) => [`${role} ${label}`, ...rolesOf(steps)])
  const [found] = explain([{ uri: 'list.yaml', text: list }], '10.0.0.1 -> shop/(app=web) TCP 80')
  assert.deepEqual(rolesOf(found?.trace ?? []), [
    'group ingress of shop/(app=web)',
    'policy shop/web',
    'rule rule 1',
    'condition port 1',
    'note egress of 10.0.0.1',
  ])
})

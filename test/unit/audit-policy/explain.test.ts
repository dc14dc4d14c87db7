import assert from 'node:assert/strict'
import { test } from 'vitest'
import { type ApiRequest, explain, type TraceStep } from '../../../server/src/index.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: [system:kube-proxy]
    verbs: [watch]
    resources: [{group: "", resources: [endpoints, services]}]
  - level: None
    userGroups: [system:authenticated]
    nonResourceURLs: ["/api*", /version]
  - level: Request
    namespaces: [kube-system]
    resources: [{resources: [configmaps]}]
  - level: RequestResponse
    resources: [{resources: [pods]}]
  - level: Metadata
    resources: [{resources: [pods/log, pods/status]}]
  - level: Metadata
    resources: [{resources: [secrets, configmaps], resourceNames: [a, b]}]
  - level: Request
    verbs: [create, update, patch, delete, deletecollection, proxy]
    resources: [{}, {group: extensions, resources: [deployments]}]
  - level: Metadata
    userGroups: [dev, ops]
  - level: RequestResponse
    nonResourceURLs: [/healthz, /livez]
`

const alice = { user: 'alice', groups: ['dev', 'system:authenticated'] }
const bob = { user: 'bob', groups: ['qa'] }
const MARKS = { match: '✓', 'no-match': '✗', 'not-reached': '–', depends: '?' }

/** One line for each step: its result, its text and its path. */
const lines = (steps: readonly TraceStep[], indent = ''): string[] =>
  steps.flatMap(({ result, label, reason, path, steps: inner = [] }) => [
    `${indent}${MARKS[result]} ${label}: ${reason} @ ${path}`,
    ...lines(inner, `${indent}  `),
  ])

function answer(text: string, request: ApiRequest | string) {
  const [first] = explain([{ uri: 'policy.yaml', text }], request)
  assert(first)
  return { verdict: first.verdict, trace: lines(first.trace) }
}

interface Case {
  what: string
  request: ApiRequest | string
  verdict: string
  writes?: string
  /** Lines of the trace that must be there, in this order; others may be between them. */
  trace: string[]
}

const cases: Case[] = [
  {
    what: 'the rule for pods does not include their logs, the one for pods/log does',
    request: { ...alice, verb: 'get', resource: 'pods', subresource: 'log', name: 'web-0', namespace: 'shop' },
    verdict: 'Logged at level Metadata: Rule 5 is the first match',
    writes: 'ResponseStarted, ResponseComplete; no bodies',
    trace: [
      '✗ rule 1: matches user system:kube-proxy, not alice @ rules[0].users',
      '✗ rule 2: matches non-resource URLs, not the resource pods/log @ rules[1].nonResourceURLs',
      '✗ rule 3: matches namespace kube-system, not shop @ rules[2].namespaces',
      '✗ rule 4: matches pods, not pods/log (near miss) @ rules[3].resources[0].resources[0]',
      '✓ rule 5: Metadata @ rules[4]',
      '  ✓ resources: pods/log (core) @ rules[4].resources[0].resources[0]',
      '  ✓ writes: ResponseStarted, ResponseComplete; no bodies @ rules[4].level',
      '– rules 6 to 9: not reached, but rule 8 would match @ rules[5]',
    ],
  },
  {
    what: 'the verbs alone keep a rule from matching',
    request: { ...alice, verb: 'list', resource: 'endpoints', namespace: 'shop' },
    verdict: 'Logged at level Metadata: Rule 8 is the first match',
    writes: 'ResponseComplete; no bodies',
    trace: [
      '✗ rule 7: matches create, update and 4 more, not list (near miss) @ rules[6].verbs',
      '  ✗ verbs: matches create, update and 4 more, not list @ rules[6].verbs',
      '  ✓ resources: every resource (core) @ rules[6].resources[0]',
      '✓ rule 8: Metadata @ rules[7]',
      '  ✓ userGroups: dev @ rules[7].userGroups[0]',
      '– rule 9: not reached @ rules[8]',
    ],
  },
  {
    what: 'a body is named with the event that holds it',
    request: { ...bob, verb: 'create', resource: 'services', namespace: 'shop' },
    verdict: 'Logged at level Request: Rule 7 is the first match',
    writes: 'ResponseComplete; request body in ResponseComplete if it succeeds',
    trace: [
      '✗ rule 6: matches secrets and configmaps, not services @ rules[5].resources[0].resources',
      '✓ rule 7: Request @ rules[6]',
      '  ✓ verbs: create @ rules[6].verbs[0]',
      '  ✓ resources: every resource (core) @ rules[6].resources[0]',
    ],
  },
  {
    what: 'both bodies are named together',
    request: { ...bob, verb: 'update', resource: 'pods', namespace: 'shop', name: 'web-0' },
    verdict: 'Logged at level RequestResponse: Rule 4 is the first match',
    writes: 'ResponseComplete; request and response bodies in ResponseComplete if it succeeds',
    trace: ['✓ rule 4: RequestResponse @ rules[3]'],
  },
  {
    what: 'the name of the object is the one thing that is wrong',
    request: { ...bob, verb: 'get', resource: 'secrets', namespace: 'shop', name: 'c' },
    verdict: 'Not logged: No rule matches',
    trace: [
      '✗ rule 6: matches the names a and b, not c (near miss) @ rules[5].resources[0].resourceNames',
      '✗ rule 8: matches members of dev or ops, but the user is in qa @ rules[7].userGroups',
      '✗ rule 9: matches non-resource URLs, not the resource secrets @ rules[8].nonResourceURLs',
    ],
  },
  {
    what: 'a name that matches is shown',
    request: { ...bob, verb: 'get', resource: 'secrets', namespace: 'shop', name: 'b' },
    verdict: 'Logged at level Metadata: Rule 6 is the first match',
    writes: 'ResponseComplete; no bodies',
    trace: ['  ✓ resources: secrets (core) named b @ rules[5].resources[0].resources[0]'],
  },
  {
    what: 'a list of secrets has no name',
    request: { ...bob, verb: 'list', resource: 'secrets', namespace: 'shop' },
    verdict: 'Not logged: No rule matches',
    trace: [
      '✗ rule 6: matches the names a and b, but the request has no object name (near miss) @ rules[5].resources[0].resourceNames',
    ],
  },
  {
    what: 'the resource is named for a group that it has left',
    request: { ...bob, verb: 'patch', apiGroup: 'apps', resource: 'deployments', namespace: 'shop', name: 'web' },
    verdict: 'Not logged: No rule matches',
    trace: [
      '✗ rule 4: matches API group "" (core), not apps @ rules[3].resources',
      '✗ rule 7: matches API group extensions, not apps (near miss) @ rules[6].resources[1].group',
      '  ✓ verbs: patch @ rules[6].verbs[2]',
      '  ✗ resources: matches API group extensions, not apps @ rules[6].resources[1].group',
    ],
  },
  {
    what: 'of several groups none fits',
    request: { user: 'carol', groups: ['qa', 'hr'], verb: 'get', path: '/metrics' },
    verdict: 'Not logged: No rule matches',
    trace: [
      '✗ rule 2: matches members of system:authenticated, but the user is in qa and hr @ rules[1].userGroups',
      '✗ rule 3: matches resources by namespace, not the URL /metrics @ rules[2].namespaces',
      '✗ rule 8: matches members of dev or ops, but the user is in qa and hr @ rules[7].userGroups',
      '✗ rule 9: matches /healthz and /livez, not /metrics @ rules[8].nonResourceURLs',
    ],
  },
  {
    what: 'a level of None is said to log nothing, and a missing user is told',
    request: 'GET /apis',
    verdict:
      'Not logged: Rule 2 is the first match, and it has level None. No user was given, so this is the answer for any user in system:authenticated',
    trace: [
      '✓ rule 2: None @ rules[1]',
      '  ✓ userGroups: system:authenticated @ rules[1].userGroups[0]',
      '  ✓ nonResourceURLs: /api* @ rules[1].nonResourceURLs[0]',
      '  ✓ writes: nothing @ rules[1].level',
    ],
  },
  {
    what: 'after a failed authentication rules for users never match',
    request: { user: null, verb: 'get', path: '/healthz' },
    verdict:
      'Logged at level RequestResponse: Rule 9 is the first match. Authentication failed: there is no user, and rules with users or userGroups never match',
    writes: 'ResponseStarted; response body in ResponseStarted',
    trace: [
      '✗ rule 1: matches user system:kube-proxy, but authentication failed, so there is no user @ rules[0].users',
      '✗ rule 8: matches members of dev or ops, but authentication failed, so there is no user @ rules[7].userGroups',
      '✓ rule 9: RequestResponse @ rules[8]',
    ],
  },
  {
    what: 'a user without groups is in none',
    request: { user: 'carol', groups: [], verb: 'list', resource: 'nodes' },
    verdict: 'Not logged: No rule matches',
    trace: [
      '✗ rule 3: matches namespace kube-system, but the request has no namespace @ rules[2].namespaces',
      '✗ rule 8: matches members of dev or ops, but the user is in no group @ rules[7].userGroups',
    ],
  },
]

for (const { what, request, verdict, writes, trace } of cases) {
  test(what, () => {
    const found = answer(POLICY, request)
    assert.equal(found.verdict, verdict)
    if (writes) assert.ok(found.trace.some(line => line.includes(`writes: ${writes} @`)))
    assert.deepEqual(
      trace.filter(line => !found.trace.includes(line)),
      [],
      found.trace.join('\n'),
    )
    const order = trace.map(line => found.trace.indexOf(line))
    assert.deepEqual(
      [...order].sort((a, b) => a - b),
      order,
    )
  })
}

test('the rules after the one that decides are one step, however many', () => {
  const rules = Array.from({ length: 2000 }, () => '  - level: Metadata\n').join('')
  const { trace } = answer(`apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules}`, {
    ...alice,
    verb: 'get',
    path: '/',
  })
  assert.equal(trace.length, 3)
  assert.equal(trace.at(-1), '– rules 2 to 2000: not reached, but rule 2 would match @ rules[1]')
})

test('a stage that is omitted everywhere leaves nothing to write', () => {
  const text =
    'apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived, ResponseComplete]\nrules: [{level: Request}]\n'
  assert.equal(
    answer(text, { ...alice, verb: 'get', resource: 'pods' }).verdict,
    'Not logged: The only rule matches, but all stages of the request are omitted',
  )
})

const rejected: [what: string, rules: string, verdict: string][] = [
  ['no rules', '[]', 'Does not load: The policy has no rules, so kube-apiserver rejects it'],
  [
    'a level in lower case',
    '[{level: metadata}]',
    'Does not load: kube-apiserver rejects the policy: invalid level in rule 1. As written, the only rule matches, and it has the unknown level metadata',
  ],
  [
    'no level',
    '[{verbs: [get]}]',
    'Does not load: kube-apiserver rejects the policy: invalid level in rule 1. As written, the only rule matches, and it has no level',
  ],
]
for (const [what, rules, verdict] of rejected) {
  test(`a policy with ${what} is explained as far as it goes`, () =>
    assert.equal(
      answer(`apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: ${rules}\n`, { ...alice, verb: 'get', path: '/' })
        .verdict,
      verdict,
    ))
}

test('the step for the rules after the one that decides extends to the end of the last', () => {
  const [first] = explain([{ uri: 'policy.yaml', text: POLICY }], 'GET /apis')
  const { start, end } = first?.trace.at(-1)?.range ?? {}
  assert.deepEqual(
    [start, end],
    [
      { line: 11, character: 2 },
      { line: 26, character: 39 },
    ],
  )
})

import assert from 'node:assert/strict'
import { it } from 'vitest'
import type { AuditLevel, AuditStage } from '../../../server/src/api/explanation.ts'
import { acceptAuditPolicy, findAuditPolicy } from '../../../server/src/features/query/coverage.ts'
import { coverage } from '../../../server/src/index.ts'
import { countEvents } from '../../../server/src/node/audit-log/count-events.ts'
import { createLogTally } from '../../../server/src/node/audit-log/tally.ts'
import { formatLogCoverage } from '../../../server/src/node/audit-log/words.ts'
import { mainRequest, parseRequest } from '../../../server/src/request/parse-request.ts'

const policyOf = (...rules: object[]) => ({
  uri: 'policy.json',
  text: JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', omitStages: ['RequestReceived'], rules }),
})

/** The result for a log with these events: [bytes, request, level, stage]. */
function resultOf(
  policy: ReturnType<typeof policyOf>,
  events: [number, string, AuditLevel?, AuditStage?][],
  operations: Record<string, string[]> = {},
) {
  const accepted = acceptAuditPolicy(findAuditPolicy(policy), { operations })
  assert(accepted)
  const tally = createLogTally(accepted)
  for (const [bytes, text, level = 'Metadata', stage = 'ResponseComplete'] of events) {
    const request = mainRequest(parseRequest(text))
    tally.add(new Map([[JSON.stringify({ level, stage, request }), { events: 1, bytes }]]))
  }
  return tally.result()
}

it('Events count for the rule that decides, and for what the policy would log of them', () => {
  const policy = policyOf(
    { level: 'None', userGroups: ['system:nodes'], verbs: ['get'] },
    { level: 'Metadata', resources: [{ resources: ['secrets'] }] },
    { level: 'Request', verbs: ['patch'] },
    { level: 'Metadata', users: ['carol'] },
  )
  const { rules, suggestions, ...rest } = resultOf(policy, [
    [100, 'get pods a -n shop --as system:node:a'],
    [50, 'get pods b -n shop --as system:node:b'],
    [70, 'get secrets db -n shop --as alice', 'RequestResponse'],
    [30, 'get secrets db -n shop --as alice', 'Metadata', 'RequestReceived'],
    [20, 'patch pods b -n shop --as bob'],
    [10, 'get /version as bob'],
  ])
  assert.deepEqual(rest, {
    ...{ events: 6, bytes: 280, unread: 0, unused: [3] },
    predictedBytes: 82,
    higherLevel: { events: 1, bytes: 20 },
  })
  const pods = { verb: 'get', requestTarget: 'pods', user: 'system:nodes' }
  const secrets = { verb: 'get', requestTarget: 'secrets', user: 'alice' }
  const [first, second, third] = rules
  assert.deepEqual(
    [first, second, third],
    [
      { rule: 0, level: 'None', events: 2, bytes: 150, sources: [{ ...pods, events: 2, bytes: 150 }] },
      { rule: 1, level: 'Metadata', events: 1, bytes: 70, sources: [{ ...secrets, events: 1, bytes: 70 }] },
      {
        ...{ rule: 1, level: 'Metadata', isStageOmitted: true, events: 1, bytes: 30 },
        sources: [{ ...secrets, events: 1, bytes: 30 }],
      },
    ],
  )
  assert.deepEqual(
    rules.slice(3).map(({ rule, level }) => `${rule} ${level}`),
    ['2 Request', '-1 None'],
  )
})

it('Suggested rules drop routine requests of components, and nothing else', () => {
  const { suggestions } = resultOf(policyOf({ level: 'Metadata' }), [
    [100, 'update leases.coordination.k8s.io a -n kube-node-lease --as system:node:a'],
    [90, 'get leases.coordination.k8s.io b -n kube-node-lease --as system:node:b'],
    [80, 'get /livez as system:anonymous'],
    [1000, 'get secrets db -n shop --as system:serviceaccount:shop:web'],
    [1000, 'patch widgets.example.com x -n shop --as system:serviceaccount:shop:web'],
    [1000, 'get leases.coordination.k8s.io x -n shop --as alice'],
    [1000, 'list nodes --as system:anonymous'],
    [1000, 'get /livez as nobody'],
  ])
  const leases = [{ group: 'coordination.k8s.io', resources: ['leases'] }]
  assert.deepEqual(suggestions, [
    {
      rule: { level: 'None', userGroups: ['system:nodes'], verbs: ['update', 'get'], resources: leases },
      ...{ events: 2, bytes: 190 },
    },
    {
      rule: { level: 'None', users: ['system:anonymous'], verbs: ['get'], nonResourceURLs: ['/livez'] },
      ...{ events: 1, bytes: 80 },
    },
  ])
})

it("No suggested rule drops one of the user's own operations", () => {
  const events: [number, string][] = [
    [100, 'list nodes --as system:apiserver'],
    [90, 'get /livez as system:anonymous'],
    [80, 'watch nodes --as system:apiserver'],
  ]
  const rulesWith = (operations: Record<string, string[]>) =>
    resultOf(policyOf({ level: 'Metadata' }), events, operations).suggestions.map(({ rule }) => rule.verbs)
  assert.deepEqual(rulesWith({}), [['list', 'watch'], ['get']])
  assert.deepEqual(rulesWith({ 'Explore nodes': ['kubectl get nodes --as alice'], Probes: ['get /livez as bob'] }), [
    ['watch'],
  ])
})

it('No suggested rule drops an operation of the coverage table, whoever sends it', () => {
  const everything = policyOf({ level: 'Metadata' })
  const operations = coverage(everything)?.operations ?? []
  assert(operations.length > 100)
  const users = ['system:serviceaccount:shop:web', 'system:node:a', 'system:apiserver', 'alice']
  for (const { request } of operations) {
    const action = request.replace(/ (?:--as|as) .*/, '')
    const events = users.map((user): [number, string] => [
      1,
      `${action} ${action.includes(' /') ? 'as' : '--as'} ${user}`,
    ])
    assert.deepEqual(resultOf(everything, events).suggestions, [], action)
  }
})

it('An event with a control character in a name counts as damaged', () => {
  const accepted = acceptAuditPolicy(findAuditPolicy(policyOf({ level: 'Metadata' })), {})
  assert(accepted)
  const tally = createLogTally(accepted)
  tally.add(new Map([['{"request":{"user":"a\0"}}', { events: 2, bytes: 100 }]]))
  assert.equal(tally.result().unread, 2)
})

it('A rule with level None is not unused, because its own log cannot contain its events', () => {
  const policy = policyOf(
    { level: 'None', users: ['bob'] },
    { level: 'Request', users: ['carol'] },
    { level: 'Metadata' },
  )
  assert.deepEqual(resultOf(policy, [[1, 'list pods --as alice']]).unused, [1])
})

/** The event of a ClusterRole that is created with metadata.namespace. */
function createdRole(bodies: readonly string[], hasManagedFields: boolean): string {
  const level = ['Metadata', 'Request', 'RequestResponse'][bodies.length]
  const managedFields = [{ manager: 'kubectl', fieldsV1: { 'f:rules': {} } }]
  const role = { metadata: { name: 'a', ...(hasManagedFields && { managedFields }) }, rules: [{ verbs: ['get'] }] }
  return `${JSON.stringify({
    ...{
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level,
      auditID: 'a',
      stage: 'ResponseComplete',
    },
    ...{ requestURI: '/apis/rbac.authorization.k8s.io/v1/clusterroles', verb: 'create', user: { username: 'alice' } },
    objectRef: { resource: 'clusterroles', namespace: 'shop', name: 'a', apiGroup: 'rbac.authorization.k8s.io' },
    ...Object.fromEntries(bodies.map(body => [body, role])),
    requestReceivedTimestamp: '2026-01-01T00:00:00.000000Z',
  })}\n`
}

it('A higher level only makes the size uncertain for events that can gain a body', () => {
  const lines = ['get pods a -n shop', 'create pods -n shop']
  const higherAt = (level: AuditLevel) =>
    lines.map(line => resultOf(policyOf({ level }), [[100, line]]).higherLevel.events)
  assert.deepEqual(higherAt('Request'), [0, 1])
  assert.deepEqual(higherAt('RequestResponse'), [1, 1])
})

it.each([
  ['Request', 'create pods -n shop', 'at least 1.0 kB, which is at most 0.1% less.'],
  ['RequestResponse', 'create pods -n shop', 'at least 1.0 kB.'],
  ['Request', 'get pods a -n shop', 'about 1.0 kB, which is 0.1% less.'],
])('The note says whether the size is a lower bound: %s for %s', (level, line, expected) => {
  const [note] = formatLogCoverage(resultOf(policyOf({ level }), [[1000, line]])).notes
  assert.equal(note, `With this policy, the log would have ${expected}`)
})

const BOTH = ['requestObject', 'responseObject']

it.each([
  [{ level: 'RequestResponse' }, createdRole(BOTH, true)],
  [{ level: 'RequestResponse', omitManagedFields: true }, createdRole(BOTH, false)],
  [{ level: 'Request' }, createdRole(['requestObject'], true)],
  [{ level: 'Request', omitManagedFields: true }, createdRole(['requestObject'], false)],
  [{ level: 'Metadata' }, createdRole([], false)],
  [{ level: 'None' }, ''],
])('The size of the log is predicted for %j, and a namespace in the body does not count', (rule, expected) => {
  const accepted = acceptAuditPolicy(findAuditPolicy(policyOf({ level: 'None', namespaces: ['shop'] }, rule)))
  assert(accepted)
  const tally = createLogTally(accepted)
  tally.add(countEvents(Buffer.from(createdRole(BOTH, true).repeat(2)), new Set()))
  assert.equal(tally.result().predictedBytes, 2 * expected.length)
})

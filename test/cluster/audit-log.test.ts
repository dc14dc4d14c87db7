/** Does the audit log contain what `explain` and `coverage` say? */
import assert from 'node:assert/strict'
import { afterAll, beforeAll } from 'vitest'
import { type AuditOutcome, coverage, explain } from '../../server/src/index.ts'
import { seed } from '../support/amount.ts'
import { randomFrom } from '../support/random.ts'
import { findEventDifferences } from './audit/event-differences.ts'
import {
  DENIED_SENDER,
  FAILED_LOGIN_POLICY,
  type LoggedCluster,
  SENDERS,
  type Sender,
  startLoggedCluster,
} from './audit/logged-cluster.ts'
import { formatPolicy } from './audit/merge-policies.ts'
import { createOldObject, listAttempts, OPERATIONS } from './audit/operations.ts'
import { pick } from './audit/pick.ts'
import { FIXED_POLICIES, generatePolicy } from './audit/policies.ts'
import { SAMPLE_REQUESTS, type SampleRequest } from './audit/requests.ts'
import { compare } from './comparison.ts'
import { kubernetesVersion } from './control-plane/programs.ts'
import type { Difference } from './differences.ts'

const random = randomFrom(seed)
const [ALICE, PROXY, , ACCOUNT] = SENDERS

const policies = [...FIXED_POLICIES, ...Array.from({ length: 30 }, () => generatePolicy(random))]

const GROUP_POLICY = formatPolicy({
  rules: [{ level: 'None', userGroups: ['system:authenticated'] }, { level: 'Metadata' }],
})

/** For each operation, policies that log everything except one verb on its resource. */
const gaps = OPERATIONS.flatMap(operation =>
  ['create', 'update', 'patch', 'delete', 'deletecollection']
    .filter(verb => verb.startsWith('delete') === operation.effects.includes('delete'))
    .map(verb => {
      const group = operation.object.apiVersion.replace(/\/?v1$/, '')
      const gap = { level: 'None', verbs: [verb], resources: [{ group, resources: [operation.resource] }] }
      return { operation, verb, policy: formatPolicy({ rules: [gap, { level: 'Metadata' }] }) }
    }),
)

let cluster: LoggedCluster

beforeAll(async () => {
  cluster = await startLoggedCluster([...policies, GROUP_POLICY, ...gaps.map(({ policy }) => policy)])
  for (const operation of OPERATIONS) await cluster.request(createOldObject(operation))
})

afterAll(() => cluster?.stop())

function explainLine(policy: string, line: string) {
  const [explanation] = explain([{ uri: 'policy.yaml', text: policy }], line, { kubernetesVersion })
  assert(explanation?.kind === 'audit-policy', `There is no answer for "${line}" under this policy:\n${policy}`)
  return explanation
}

/** An answer that calls the request body optional names none for a request without one. */
function outcomeFor(policy: string, line: string, { body }: SampleRequest): AuditOutcome {
  const { trace, outcome } = explainLine(policy, line)
  if (body !== undefined || !JSON.stringify(trace).includes('the request body is optional')) return outcome
  return { ...outcome, events: (outcome.events ?? []).map(event => ({ ...event, requestObject: false })) }
}

function chooseSender({ sender }: SampleRequest): Sender | undefined {
  if (sender === undefined) return pick(random, SENDERS)
  return sender === 'denied' ? DENIED_SENDER : undefined
}

async function compareRequest(policy: string, request: SampleRequest) {
  const sender = chooseSender(request)
  const user = sender ? `${sender.name} groups ${[...sender.groups, 'system:authenticated'].join()}` : 'nobody'
  const line = `${request.method} ${request.path} as ${user}`
  const { status, events } = await cluster.send(policy, sender, request)
  assert.equal(status, request.status, line)
  // The answer names the bodies "if it succeeds". A failed login never does.
  const namesBodies = status < 300 || sender === undefined
  const differences = findEventDifferences(request.title, outcomeFor(policy, line, request), events, namesBodies)
  return { level: events[0]?.level, differences: differences.map(one => ({ ...one, input: `${line}\n${policy}` })) }
}

compare('the audit log has the events that explain names', async () => {
  const results = await Promise.all(
    SAMPLE_REQUESTS.flatMap(request =>
      (request.sender === 'invalid token' ? [FAILED_LOGIN_POLICY] : policies).map(one => compareRequest(one, request)),
    ),
  )
  for (const level of [undefined, 'Metadata', 'Request', 'RequestResponse'])
    assert(results.filter(result => result.level === level).length >= 60, `Few requests have level ${level ?? 'None'}.`)
  return { cases: results.length, differences: results.flatMap(({ differences }) => differences) }
})

const USER_WORDS: readonly (readonly [string, Sender])[] = [
  [`as ${PROXY.name}`, PROXY],
  [`as ${ACCOUNT.name}`, ACCOUNT],
  ['as alice groups dev,system:authenticated', ALICE],
  ['as alice groups dev', ALICE],
  ['--as alice --as-group dev', ALICE],
]

compare('the audit policy sees the groups that explain assumes', async () => {
  const differences: Difference[] = []
  for (const [words, sender] of USER_WORDS) {
    const line = `GET /version ${words}`
    const { events } = await cluster.send(GROUP_POLICY, sender, { path: '/version' })
    const [whichrule, real] = [explainLine(GROUP_POLICY, line).outcome.level, events[0]?.level ?? 'None']
    if (whichrule !== real) differences.push({ case: line, whichrule, real, input: GROUP_POLICY })
  }
  return { cases: USER_WORDS.length, differences }
})

compare('an operation that coverage shows as logged leaves an event', async () => {
  const differences: Difference[] = []
  let hidden = 0
  for (const { operation, verb, policy } of gaps) {
    const unlogged: string[] = []
    for (const attempt of listAttempts(operation)) {
      const { status, events } = await cluster.send(policy, ALICE, attempt)
      if (status < 300 && events.length === 0) unlogged.push(attempt.title)
    }
    const { operations = [], exceptions = [] } =
      coverage({ uri: 'policy.yaml', text: policy }, { kubernetesVersion }) ?? {}
    const rows = [...operations, ...exceptions].filter(({ id }) => id === operation.id)
    assert(rows.length > 0, `coverage has no operation "${operation.id}".`)
    const isLogged = rows.every(({ level }) => level !== 'None')
    if (unlogged.length > 0) hidden++
    if (isLogged === (unlogged.length === 0)) continue
    differences.push({
      case: `${operation.id} with level None for ${verb} ${operation.resource}`,
      whichrule: isLogged ? 'logged' : 'not always logged',
      real: isLogged ? `no event: ${unlogged.join(', ')}` : 'logged',
      input: policy,
    })
  }
  assert(hidden >= 10 && hidden < gaps.length, `${hidden} of ${gaps.length} policies hide an operation.`)
  return { cases: gaps.length, differences }
})

import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { AuditLevel } from '../../../server/src/api/explanation.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { logRequest } from '../../../server/src/features/allow/log.ts'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'

const uri = 'file:///policy.yaml'
const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  # Noise
  - level: None
    users: [bot]
  - level: None
    verbs: [get]
    nonResourceURLs: [/healthz]
  - level: Metadata
    omitStages: [RequestReceived]
`

function log(line: string, level: AuditLevel, text = POLICY) {
  const parsed = parseRequest(line)
  assert.ok('requests' in parsed)
  const found = runSync(logRequest(snapshotOfTexts([{ uri, text }]), { uri, document: 0 }, parsed.requests, level))
  const [edit] = found.edits
  return { ...found, title: edit?.title, text: edit?.files[0]?.text ?? '', others: edit?.alsoOpens.audit }
}

test('A new rule before the one that matches keeps its stages, and changes no other request', () => {
  const line = 'delete pods web -n shop as alice'
  const { title, text, others } = log(line, 'Request')
  assert.equal(title, 'Log delete pods web in shop by alice at level Request (new rule before rule 3)')
  assert.deepEqual(others, [])
  assert.equal(text.match(/RequestReceived/g)?.length, 2)
  assert.ok(log(line, 'Request', text).isAllowed)
  for (const other of [line.replace('web', 'db'), line.replace('shop', 'ops'), line.replace('alice', 'bob')])
    assert.ok(log(other, 'Metadata', text).isAllowed, other)
})

test('A rule that matches only the request gets the level', () => {
  const { title, text } = log('get /healthz', 'Metadata')
  assert.equal(title, 'Log get /healthz by anyone at level Metadata (change rule 2)')
  assert.equal(text, POLICY.replace('None\n    verbs', 'Metadata\n    verbs'))
  assert.match(log('get /healthz as alice', 'Metadata').title ?? '', /new rule before rule 2/)
})

test('The title warns of credentials, and of requests that a rule cannot leave out', () => {
  assert.match(log('get secrets db -n shop', 'RequestResponse').title ?? '', /Dangerous: writes the secret's data/)
  assert.doesNotMatch(log('get secrets db -n shop', 'Request').title ?? '', /Dangerous/)
  const { title = '', others } = log('list pods as nobody', 'None')
  assert.match(title, /^Do not log list pods .*It also applies to others/)
  assert.equal(others?.length, 1)
})

test('It edits a policy in a ConfigMap, a template, and one in which no rule matches', () => {
  const embedded = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: audit}\ndata:\n  policy.yaml: |\n${POLICY.replace(/^(?=.)/gm, '    ')}`
  for (const policy of [
    embedded,
    POLICY.replace('bot', '"{{ .Values.bot }}"'),
    POLICY.replace(/ {2}- level: Meta.*/s, ''),
  ]) {
    const { text, others } = log('list nodes as alice', 'Request', policy)
    assert.deepEqual(others, [], policy)
    assert.ok(log('list nodes as alice', 'Request', text).isAllowed)
  }
})

test('It says why there is no edit', () => {
  const reason = (text: string) => log('list nodes', 'Request', text).remaining[0]?.reason ?? ''
  assert.match(reason(POLICY.replace('Metadata', 'metadata')), /rejects the policy/)
  assert.match(reason(`${POLICY}omitStages: [RequestReceived, ResponseComplete]\n`), /all stages/)
  assert.match(reason('a: 1'), /No audit policy/)
})

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import { openWorkspace, usage, whoMay } from '../../../server/src/index.ts'

const read = (path: string): string => readFileSync(`${root}/examples/${path}`, 'utf8')

const FILES = ['access.yaml', 'audit-policy.yaml'].map(uri => ({ uri, text: read(`unused-permissions/${uri}`) }))
const LOG = read('unused-permissions/audit.log')
const LINES = LOG.trim().split('\n')

test('lines, parsed events and one text give the same result', () => {
  const fromLines = usage(FILES, LINES.values())
  assert.deepEqual(
    fromLines.permissions.map(({ verb, resource, status, events }) => `${verb} ${resource} ${status} ${events}`),
    [
      'get configmaps used 2',
      'list configmaps not known 0',
      'watch configmaps used 2',
      'get secrets used 1',
      'delete secrets unused 0',
      'update leases not known 0',
    ],
  )
  assert.deepEqual(
    usage(
      FILES,
      LINES.map(line => JSON.parse(line)),
    ),
    fromLines,
  )
  assert.deepEqual(usage(FILES, LOG), fromLines)
})

test('after the edit, nothing is unused', () => {
  const workspace = openWorkspace(FILES)
  const [file] = workspace.usage(LINES, { prune: true, who: { user: 'shop/web' } }).pruning?.files ?? []
  assert.equal(file?.text, FILES[0]?.text.replace('[get, delete]', '[get]'))
  assert.equal(workspace.withFile('access.yaml', file?.text).usage(LINES, { prune: true }).pruning?.removed, 0)
})

test('a log without events is a problem, and throws nothing', () => {
  for (const log of [[], ['text', '{"kind":'], undefined, 5])
    assert.equal(usage(FILES, log as string[], { prune: true }).problem?.id, 'no-events')
})

test('nothing is unused in a log that is shorter than minimumPeriod', () => {
  const { problem, pruning, log, auditPolicies } = usage(FILES, LINES, { prune: true, minimumPeriod: 15 * 24 })
  assert.deepEqual([problem?.id, pruning?.removed, auditPolicies], ['short-log', 0, ['audit-policy.yaml']])
  assert.equal(log.seconds, (Date.parse(log.to ?? '') - Date.parse(log.from ?? '')) / 1_000)
  const ofOneDay = LINES.map(line => line.replaceAll(/2026-03-\d\d/g, '2026-03-02'))
  assert.equal(usage(FILES, ofOneDay).problem?.id, 'short-log')
  assert.equal(usage(FILES, ofOneDay, { prune: true, minimumPeriod: 0 }).pruning?.removed, 1)
})

test('auditPolicy names a published policy, which the files do not have', () => {
  const access = FILES.slice(0, 1)
  assert.equal(usage(access, LINES).problem?.id, 'no-policy')
  const { problem, auditPolicies } = usage(access, LINES, { auditPolicy: 'eks' })
  assert.equal(problem, undefined)
  assert.match(String(auditPolicies), /^the audit policy that EKS published/)
})

test('whoMay has the steps to cluster-admin, and keeps possible paths apart', () => {
  const files = [{ uri: 'access.yaml', text: read('admin-paths/access.yaml') }]
  const { holders, possibleHolders = [] } = whoMay(files, 'become cluster-admin')
  assert.deepEqual(
    [...holders, ...possibleHolders].map(({ name, steps = [] }) => [
      name,
      ...steps.map(({ type, range }) => `${type} ${range?.start.line}`),
    ]),
    [
      ['backup', 'admin 11'],
      ['support', 'certain 30', 'admin 11'],
      ['developers', 'possible 39'],
    ],
  )
})

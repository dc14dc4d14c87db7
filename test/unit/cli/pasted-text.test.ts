/** Pasted text is untrusted. Tests which input `allow` rejects, and which edits it prints without writing them. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const API = 'apiVersion: rbac.authorization.k8s.io/v1'
const WEB = 'system:serviceaccount:shop:web'
const binding = (role: string, subject: string) =>
  `${API}\nkind: ClusterRoleBinding\nmetadata: {name: ${role}}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${role}}\nsubjects: [${subject}]\n`
const RBAC = [
  'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web, namespace: shop}\n',
  `${API}\nkind: ClusterRole\nmetadata: {name: web, labels: {team: shop}}\nrules:\n- {apiGroups: [""], resources: [configmaps], verbs: [get]}\n`,
  binding('web', '{kind: ServiceAccount, name: web, namespace: shop}'),
].join('---\n')

const denial = (user: string, verb: string, resource: string) =>
  `User "${user}" cannot ${verb} resource "${resource}" in API group "" at the cluster scope`

async function allow(args: string[], log = '', rbac = RBAC) {
  const folder = folderWith({ 'rbac.yaml': rbac, 'app.log': log })
  const result = await runIn(folder, ['allow', ...args])
  return { ...result, isWritten: readFileSync(join(folder, 'rbac.yaml'), 'utf8') !== rbac }
}

const writeFromLog = (...lines: string[]) => allow(['--requests', 'app.log', '--write'], lines.join('\n'))

test.each(['{{ .Values }}', '{% raw %}', '${TOKEN}', '$(TOKEN)'])('no name becomes template code: %s', async name => {
  const { stdout, status } = await allow([`services "${name}" is forbidden: ${denial(WEB, 'get', 'services')}`])
  assert.match(stdout, /would be template code/)
  assert.doesNotMatch(stdout, /^\+/m)
  assert.equal(status, 1)
})

test('no edit from pasted text grants to anonymous users', async () => {
  const event = {
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Event',
    verb: 'list',
    user: { username: 'system:anonymous' },
    objectRef: { resource: 'pods' },
  }
  for (const text of [denial('system:anonymous', 'list', 'pods'), JSON.stringify(event)]) {
    const { stdout, isWritten } = await allow([text, '--write'])
    assert.match(stdout, /No edit from pasted text grants to anonymous users/)
    assert.ok(!isWritten)
  }
  assert.ok(!(await writeFromLog('list pods -A --as system:anonymous')).isWritten)
  assert.match((await allow(['list pods -A --as system:anonymous'])).stdout, /^ +name: .?system:anonymous/m)
})

test('no edit from pasted text grants to all users through a role that aggregates another', async () => {
  const aggregated = `${API}\nkind: ClusterRole\nmetadata: {name: all}\naggregationRule: {clusterRoleSelectors: [{matchLabels: {team: shop}}]}\n`
  const rbac = [RBAC, aggregated, binding('all', '{kind: Group, name: "system:authenticated"}')].join('---\n')
  const { stdout } = await allow([denial(WEB, 'list', 'services'), '--format', 'json'], '', rbac)
  assert.notDeepEqual(JSON.parse(stdout).edits, [])
  assert.doesNotMatch(
    JSON.stringify(JSON.parse(stdout).edits.map(({ alsoOpens }: { alsoOpens: unknown }) => alsoOpens)),
    /system:authenticated/,
  )
})

test('no edit from a log grants a wildcard', async () => {
  const lines = [denial(WEB, 'list', 'services'), denial(WEB, '*', 'nodes')]
  for (const { stdout } of [
    await allow(['--requests', 'app.log'], lines.join('\n')),
    await allow([lines.join('\n')]),
  ]) {
    assert.match(stdout, /^\+.*services/m)
    assert.doesNotMatch(stdout, /^\+.*\*/m)
    assert.match(stdout, /No edit from a log grants a wildcard/)
  }
})

test('a wildcard of one escalation error is offered, and marked as dangerous', async () => {
  const error = `clusterroles.rbac.authorization.k8s.io "x" is forbidden: user "${WEB}" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held: {APIGroups:["example.com"], Resources:["widgets"], Verbs:["*"]}`
  assert.match((await allow([error])).stdout, /^# Dangerous: .*\n[\s\S]*^\+.*\*/m)
  assert.doesNotMatch((await allow(['--requests', 'app.log'], error)).stdout, /^\+/m)
})

test('--write applies a harmless edit from a log', async () => {
  const { isWritten, status } = await writeFromLog(denial(WEB, 'list', 'services'))
  assert.deepEqual({ isWritten, status }, { isWritten: true, status: 0 })
})

test.each([
  ['is dangerous', [denial(WEB, 'list', 'secrets')]],
  ['is for several subjects', [denial(WEB, 'list', 'services'), denial('mallory', 'list', 'services')]],
])('--write only prints an edit from a log that %s', async (reason, lines) => {
  const { stdout, stderr, isWritten, status } = await writeFromLog(...lines)
  assert.match(stderr, new RegExp(`nothing was written, because this edit from a log ${reason}`))
  assert.match(stdout, /^\+\+\+ b\/rbac.yaml/m)
  assert.deepEqual({ isWritten, status }, { isWritten: false, status: 1 })
})

test('a danger is printed below the grant that causes it', async () => {
  const { stdout } = await writeFromLog(denial('mallory', 'list', 'secrets'), denial(WEB, 'list', 'services'))
  assert.match(stdout, /^# Grant list on secrets .*\n# Dangerous: .*\n# Add list and watch on services/)
})

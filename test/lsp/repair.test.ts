import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { CodeAction, Range } from 'vscode-languageserver'
import { INPUT_LIMITS } from '../../server/src/base/limits.ts'
import { AUDIT_POLICY, NETWORK_POLICY, REPAIRED, ROLE, UNREPAIRED } from '../cases/repairs.ts'
import { applyEdit } from '../support/lsp/apply.ts'
import { startClient, URI } from '../support/lsp/client.ts'

/** Requests the actions at each diagnostic of a text, and returns each distinct action with the text after it. */
async function listActions(text: string, kind = 'quickfix') {
  const { open, pull, connection } = await startClient()
  open(text)
  const report = await pull()
  assert.ok(report.kind === 'full' && report.items.length > 0, 'The text has no diagnostic.')
  const requestAt = ({ range }: { range: Range }) =>
    connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri: URI },
      range,
      context: { diagnostics: [], only: [kind] },
    })
  const actions = (await Promise.all(report.items.map(requestAt))).flat()
  const actionsByTitle = new Map(actions.map(action => [action.title, action]))
  return Promise.all(
    Array.from(actionsByTitle, async ([title, action]) => {
      const { edit } = await connection.sendRequest<CodeAction>('codeAction/resolve', action)
      return { title, preferred: action.isPreferred === true, result: applyEdit(text, edit) }
    }),
  )
}

const listRepairs = async (text: string) => (await listActions(text)).filter(({ title }) => / lines? \d/.test(title))

for (const { name, valid, mistake, title, preferred } of REPAIRED)
  test(`A repair undoes ${name}, and Fix All leaves it`, async () => {
    const broken = valid.replace(...mistake)
    assert.deepEqual(await listRepairs(broken), [{ title, preferred, result: valid }])
    const [fixAll] = await listActions(broken, 'source.fixAll')
    assert.equal(fixAll?.result, broken)
  })

for (const { name, text } of UNREPAIRED)
  test(`There is no repair for ${name}`, async () => assert.deepEqual(await listRepairs(text), []))

test('A very long document gets no repair', async () => {
  const broken = AUDIT_POLICY.replace('level: None', 'level None')
  const padTo = (length: number) => broken.padEnd(length, '#')
  assert.equal((await listRepairs(padTo(INPUT_LIMITS.repairedLength))).length, 1)
  assert.deepEqual(await listRepairs(padTo(INPUT_LIMITS.repairedLength + 1)), [])
})

test('Another kind of object gets no repair, even next to a role', async () => {
  const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n\tname: rbac.authorization.k8s.io\n'
  assert.deepEqual(await listRepairs(`${ROLE.replace('pods', 'podz')}---\n${configMap}`), [])
})

const withRule = (rule: string) => NETWORK_POLICY.replace(/ {4}- from:.*/s, rule)
const PEER = '        - podSelector: {}\n'
const PORTS_AS_PEER = '        - ports:\n            - port: 5432\n'

test('Moving "ports" up to the rule leaves no empty peer behind', async () => {
  const result = withRule(`    - from:\n${PEER}      ports:\n        - port: 5432\n`)
  for (const peers of [PEER + PORTS_AS_PEER, PORTS_AS_PEER + PEER, PEER + PORTS_AS_PEER.replace('-', ' ')])
    assert.deepEqual(await listActions(withRule(`    - from:\n${peers}`)), [
      { title: 'Move "ports" up to the rule', preferred: false, result },
    ])
})

test('There is no fix that would leave a rule without peers or ports, and so allow all', async () => {
  const rules = [
    `    - from:\n${PORTS_AS_PEER}`,
    '    - from:\n      - ports:\n        - port: 5432\n',
    '    - from:\n      # The database\n      - ports: [{port: 5432}]\n',
    `    - from:\n        {{- if .Values.web }}\n${PEER}        {{- end }}\n${PORTS_AS_PEER}`,
    '    - from:\n      {{- if .Values.db }}\n      - ports:\n        - port: 5432\n      {{- end }}\n',
    `    - ports: [{port: 80}]\n      from:\n${PEER}${PORTS_AS_PEER}`,
    '    - from: [{ports: [{port: 5432}]}]\n',
    '    - ports:\n        - from:\n            - podSelector: {}\n',
  ]
  for (const rule of rules) assert.deepEqual(await listActions(withRule(rule)), [], rule)
})

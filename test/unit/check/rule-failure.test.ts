import assert from 'node:assert/strict'
import { afterEach, beforeEach, test, vi } from 'vitest'
import { LogMessageNotification } from 'vscode-languageserver'
import literalWildcard from '../../../server/src/analyzers/audit-policy/rules/literal-wildcard.ts'
import { analyzerById } from '../../../server/src/analyzers/index.ts'
import { BaselineNotification } from '../../../server/src/lsp/protocol.ts'
import { runWith } from '../../support/cli/in-process.ts'
import { startClient, URI, VSCODE } from '../../support/lsp/client.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Metadata\n'
const WITH_UNREACHABLE_RULE = `${POLICY}  - level: None\n    verbs: [get]\n`
const INVALID_ROLE =
  'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: web}\nrules: [{apiGroups: [""], resources: [pods]}]\n'
const WITH_COMMENT = `# whichrule-disable audit/literal-wildcard\n${POLICY}`

function throwBug(): never {
  throw new TypeError('a planted bug')
}

beforeEach(() => void vi.spyOn(literalWildcard, 'run').mockImplementation(throwBug))
afterEach(() => void vi.restoreAllMocks())

test('a rule that throws is an error, and the other rules and files are still checked', async () => {
  const { status, stdout, stderr } = await runWith(
    { 'audit.yaml': WITH_UNREACHABLE_RULE, 'role.yaml': INVALID_ROLE },
    'check',
  )
  assert.equal(status, 2)
  assert.match(
    stdout,
    /^audit\.yaml:1:1: error: The rule audit\/literal-wildcard failed in audit\.yaml.*"audit\/literal-wildcard: off"/m,
  )
  assert.match(stdout, /audit\/unreachable-rule/)
  assert.match(stdout, /^role\.yaml:.*apiserver\/required/m)
  assert.match(stderr, /Whichrule \d.*\n\s*TypeError: a planted bug\n\s+at /)
})

test.each([
  ['json', /"rule": ?"internal\/rule-failed"/],
  ['sarif', /"executionSuccessful": ?false/],
  ['junit', /<failure type="internal\/rule-failed"/],
  ['github', /^::error /m],
])('the format %s does not report success', async (format, failure) => {
  const { status, stdout } = await runWith({ 'audit.yaml': POLICY }, `check --fail-on never --format ${format}`)
  assert.equal(status, 2)
  assert.match(stdout, failure)
})

test.each([POLICY, WITH_COMMENT])('turning the rule off ends the failure', async text => {
  const files = { 'audit.yaml': text, '.whichrule.yaml': 'rules:\n  audit/literal-wildcard: off\n' }
  assert.equal((await runWith(files, 'check')).status, 0)
})

test('a comment does not hide the failure, and does not become unused', async () => {
  const { status, stdout } = await runWith({ 'audit.yaml': WITH_COMMENT }, 'check --preset tidy')
  assert.equal(status, 2)
  assert.doesNotMatch(stdout, /suppression\/unused/)
})

test('an exception outside of the rules only affects its document', async () => {
  vi.spyOn(analyzerById('audit-policy'), 'check').mockImplementation(throwBug)
  const { status, stdout } = await runWith({ 'all.yaml': `${INVALID_ROLE}---\n${POLICY}` }, 'check')
  assert.equal(status, 2)
  assert.match(stdout, /^all\.yaml:5:1: error: A document in all\.yaml was not checked/m)
  assert.match(stdout, /apiserver\/required/)
})

test('the editor keeps the other diagnostics, and logs the stack', async () => {
  const log: string[] = []
  const client = await startClient({ capabilities: VSCODE }, connection =>
    connection.onNotification(LogMessageNotification.type, ({ message }) => void log.push(message)),
  )
  await client.connection.sendNotification(BaselineNotification, { files: { [URI]: { text: POLICY } } })
  client.open(WITH_UNREACHABLE_RULE)
  const report = await client.pull()
  const rules = report.kind === 'full' ? report.items.map(({ code }) => code) : []
  assert.ok(rules.includes('internal/rule-failed') && rules.includes('audit/unreachable-rule'), rules.join())
  assert.match(log.join('\n'), /TypeError: a planted bug\n\s+at /)
})

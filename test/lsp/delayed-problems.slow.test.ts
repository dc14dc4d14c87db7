import assert from 'node:assert/strict'
import { test } from 'vitest'
import { CodeActionRequest, DidSaveTextDocumentNotification, type Position } from 'vscode-languageserver'
import { PLAIN, URI, VSCODE } from '../support/lsp/client.ts'
import { type Editor, openEditor, summarize, useStoppedClock } from './editor.ts'

useStoppedClock()

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
  - level: Metadata
`

const at = (line: number, character: number): Position => ({ line, character })

/** Presses Enter at `end`, and types a line key by key. The problems must be `expected` after each key. */
async function typeLine(editor: Editor, end: Position, line: string, expected: string[] = []): Promise<void> {
  const indent = line.search(/\S/)
  editor.type(`\n${line.slice(0, indent)}`, end)
  for (const [i, key] of [...line.slice(indent)].entries()) {
    editor.type(key, at(end.line + 1, indent + i))
    assert.deepEqual(await editor.problems(), expected, `after ${line.slice(0, indent + i + 1)}`)
  }
}

/** Types a rule without conditions before the others. */
const typeRule = (editor: Editor) => typeLine(editor, at(3, 6), '  - level: None')

const HIDES = [4, 5, 7].map(line => `${line} audit/unreachable-rule`)

/** Asserts that the problems are held back until exactly one second after the last keystroke. */
async function assertShownAfterOneSecond(editor: Editor, expected: string[]): Promise<void> {
  await editor.wait(999)
  assert.deepEqual(await editor.problems(), [])
  editor.client.asked.length = 0
  await editor.wait(1)
  assert(editor.client.asked.includes('workspace/diagnostic/refresh'))
  assert.deepEqual(await editor.problems(), expected)
}

const freshProblems = async (text: string) => (await openEditor({ [URI]: text })).problems()

const MISTAKES = [
  { name: 'A misspelled key', key: '', start: at(5, 8), end: at(5, 9), result: POLICY.replace('users', 'user') },
  { name: 'A lowercase level', key: 'n', start: at(4, 11), end: at(4, 12), result: POLICY.replace('None', 'none') },
  { name: 'A syntax error', key: '', start: at(5, 31), end: at(5, 32), result: POLICY.replace('"]', '"') },
]

for (const { name, key, start, end, result } of MISTAKES) {
  test(`${name} is reported one second after the keystroke`, async () => {
    const editor = await openEditor({ [URI]: POLICY })
    editor.type(key, start, URI, end)
    const expected = await freshProblems(result)
    assert.notDeepEqual(expected, [])
    await assertShownAfterOneSecond(editor, expected)
  })

  test(`${name} is sent after one second to a client that does not request diagnostics`, async () => {
    const editor = await openEditor({ [URI]: POLICY }, PLAIN)
    const { published } = editor.client
    editor.type(key, start, URI, end)
    assert.deepEqual(await editor.client.pushed(2), [])
    await editor.wait(1_000)
    while (published.at(-1)?.diagnostics.length === 0) await editor.wait(0)
    assert.deepEqual(summarize(published.at(-1)?.diagnostics ?? []), await freshProblems(result))
  })
}

test('Nothing is held back from a client that cannot be asked to request diagnostics again', async () => {
  const editor = await openEditor({ [URI]: POLICY }, { ...VSCODE, workspace: {} })
  editor.type('n', at(4, 11), URI, at(4, 12))
  const problems = editor.problems()
  await editor.wait(300)
  assert.deepEqual(await problems, await freshProblems(POLICY.replace('None', 'none')))
})

test('Each keystroke restarts the second', async () => {
  const editor = await openEditor({ [URI]: POLICY })
  await typeRule(editor)
  await editor.wait(900)
  editor.type(' ', at(4, 15))
  await assertShownAfterOneSecond(editor, HIDES)
})

test('A request for code actions on another line does not end the wait', async () => {
  const editor = await openEditor({ [URI]: POLICY })
  await typeRule(editor)
  await editor.wait(300)
  await editor.client.connection.sendRequest(CodeActionRequest.type, {
    textDocument: { uri: URI },
    range: { start: at(6, 4), end: at(6, 4) },
    context: { diagnostics: [] },
  })
  assert.deepEqual(await editor.problems(), [])
})

const INTERRUPTIONS: Record<string, (editor: Editor) => unknown> = {
  Saving: ({ client }) =>
    client.connection.sendNotification(DidSaveTextDocumentNotification.type, { textDocument: { uri: URI } }),
  'Pasting lines': editor => editor.type('# one\n# two\n', at(8, 0)),
  'Pasting into the typed line': editor => editor.type(' # noise', at(4, 15)),
  'A fix that replaces a word': editor => editor.type('Request', at(7, 11), URI, at(7, 19)),
}

for (const [name, interrupt] of Object.entries(INTERRUPTIONS))
  test(`${name} ends the wait at once`, async () => {
    const editor = await openEditor({ [URI]: POLICY })
    await typeRule(editor)
    await interrupt(editor)
    assert.deepEqual(await editor.problems(), HIDES)
    assert(editor.client.asked.includes('workspace/diagnostic/refresh'))
  })

test('A fix that removes a line is checked at once', async () => {
  const editor = await openEditor({ [URI]: POLICY })
  editor.type('', at(5, 0), URI, at(6, 0))
  assert.deepEqual(await editor.problems(), ['4 audit/unreachable-rule', '5 audit/unreachable-rule'])
})

test('An accepted suggestion counts as a keystroke', async () => {
  const editor = await openEditor({ [URI]: POLICY })
  await typeLine(editor, at(3, 6), '  - l')
  editor.type('level: None', at(4, 4), URI, at(4, 5))
  await assertShownAfterOneSecond(editor, HIDES)
})

test('The first line of a new file counts as typed when the server starts', async () => {
  const editor = await openEditor({ [URI]: '' })
  editor.client.open('apiVersion: audit.k8s.io/v1', URI, 28)
  await assertShownAfterOneSecond(editor, ['0 apiserver/required', '0 apiserver/missing-type-meta'])
})

const WORKLOAD = {
  'file:///work/orders.yaml': `apiVersion: v1
kind: Pod
metadata: {name: orders, namespace: shop, labels: {app: orders}}
spec: {containers: [{name: web, image: web, ports: [{containerPort: 80}]}]}
`,
}

const networkPolicy = (selected: string, peer: string) => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: orders, namespace: shop }
spec:
  podSelector:
    matchLabels:
      app: ${selected}
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: ${peer}
      ports:
        - port: 80
`

test('A selector that is being typed is compared with the labels of other files after one second', async () => {
  const editor = await openEditor({ ...WORKLOAD, [URI]: networkPolicy('orders', 'orders') })
  editor.type('', at(6, 16), URI, at(6, 17))
  await assertShownAfterOneSecond(editor, ['6 netpol/selects-no-pods'])
})

test('A warning about a peer stays while a port of the same rule is typed', async () => {
  const editor = await openEditor({ ...WORKLOAD, [URI]: networkPolicy('orders', 'ordres') })
  const warnings = await editor.problems()
  assert.match(warnings.join(), /^11 netpol\/[a-z-]+$/)
  await typeLine(editor, at(13, 18), '          protocol: TC', warnings)
  await editor.wait(300)
  assert.deepEqual(await editor.problems(), warnings)
  editor.type('P', at(14, 22))
  for (const milliseconds of [0, 300, 700]) {
    await editor.wait(milliseconds)
    assert.deepEqual(await editor.problems(), warnings)
  }
})

test('A problem stays until the full check, even if the keystroke solves it', async () => {
  const editor = await openEditor({ [URI]: POLICY.replace('users', '#users') })
  const problems = await editor.problems()
  assert.notDeepEqual(problems, [])
  editor.type('', at(5, 4), URI, at(5, 5))
  assert.deepEqual(await editor.problems(), problems)
  await editor.wait(300)
  assert.deepEqual(await editor.problems(), [])
})

test('A problem between two cursors stays while the user types', async () => {
  const editor = await openEditor({ ...WORKLOAD, [URI]: networkPolicy('orders', 'ordres') })
  const warnings = await editor.problems()
  const keys = [at(13, 18), at(6, 17)].map(start => ({ range: { start, end: start }, text: '0' }))
  editor.client.change(2, keys)
  assert.deepEqual(await editor.problems(), warnings)
})

test('A mistake on a finished line appears while the next rule is typed', async () => {
  const editor = await openEditor({ [URI]: POLICY })
  editor.type('n', at(4, 11), URI, at(4, 12))
  assert.deepEqual(await editor.problems(), [])
  editor.type(' ', at(6, 19))
  assert.deepEqual(await editor.problems(), await freshProblems(POLICY.replace('None', 'none')))
})

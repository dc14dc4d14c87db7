import assert from 'node:assert/strict'
import { test } from 'vitest'
import {
  type ClientCapabilities,
  type CompletionItem,
  type CompletionList,
  InsertTextFormat,
  type MarkupContent,
  type TextEdit,
} from 'vscode-languageserver'
import { applyEdit } from '../support/lsp/apply.ts'
import { cursor, PLAIN, startClient, type TestClient, URI, VSCODE } from '../support/lsp/client.ts'

const HEAD = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n'

async function offered(client: TestClient, marked: string) {
  const { text, position } = cursor(marked)
  client.open(text)
  const { items } = await client.connection.sendRequest<CompletionList>('textDocument/completion', {
    textDocument: { uri: URI },
    position,
  })
  return { text, items }
}

const labelled = (items: readonly CompletionItem[], label: string): CompletionItem => {
  const found = items.find(item => item.label === label)
  assert.ok(found, `"${label}" is not among ${items.map(item => item.label).join(', ')}`)
  return found
}

/** The text after a completion was accepted at the cursor. */
async function completed(marked: string, label: string, capabilities: ClientCapabilities): Promise<string> {
  const client = await startClient({ capabilities })
  const { text, items } = await offered(client, marked)
  return applyEdit(text, { changes: { [URI]: [labelled(items, label).textEdit as TextEdit] } })
}

const UTF8: ClientCapabilities = { ...VSCODE, general: { positionEncodings: ['utf-8'] } }

test('A level is completed, and replaces the typed part', async () => {
  assert.equal(await completed(`${HEAD}- level: Me|\n`, 'Metadata', VSCODE), `${HEAD}- level: Metadata\n`)
})

test('A position after multi-byte characters is found in bytes', async () => {
  const client = await startClient({ capabilities: UTF8 })
  const line = '- {users: ["ä😀"], level: Me}'
  client.open(`${HEAD}${line}\n`)
  const character = Buffer.byteLength(line) - 1
  const { items } = await client.connection.sendRequest<CompletionList>('textDocument/completion', {
    textDocument: { uri: URI },
    position: { line: 3, character },
  })
  const { range } = labelled(items, 'Metadata').textEdit as TextEdit
  const at = (character: number) => ({ line: 3, character })
  assert.deepEqual(range, { start: at(character - 2), end: at(character) })
})

test('A client that resolves items gets the documentation on request', async () => {
  const client = await startClient()
  const { items } = await offered(client, `${HEAD}- l|\n`)
  const level = labelled(items, 'level')
  assert.equal(level.documentation, undefined)
  const resolved = await client.connection.sendRequest<CompletionItem>('completionItem/resolve', level)
  assert.equal((resolved.documentation as MarkupContent).kind, 'markdown')
  assert.notEqual((resolved.documentation as MarkupContent).value, '')
})

test('An item from before a change of the file gets no documentation', async () => {
  const client = await startClient()
  const { items } = await offered(client, `${HEAD}- l|\n`)
  client.change(2, [{ text: HEAD }])
  const level = labelled(items, 'level')
  assert.deepEqual(await client.connection.sendRequest<CompletionItem>('completionItem/resolve', level), level)
})

test('A client that does not resolve items gets the documentation at once, and snippets only if it supports them', async () => {
  const client = await startClient({ capabilities: PLAIN })
  const { items } = await offered(client, `${HEAD}- l|\n`)
  const level = labelled(items, 'level')
  assert.equal((level.documentation as MarkupContent).kind, 'plaintext')
  assert.equal(level.insertTextFormat, undefined)
  assert.equal((level.textEdit as TextEdit).newText.includes('$'), false)
})

test('Only a suggestion with a tab stop before its end is a snippet', async () => {
  const client = await startClient()
  const { items } = await offered(client, 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nspec:\n  |\n')
  const formats = ['podSelector', 'ingress', 'policyTypes'].map(label => labelled(items, label).insertTextFormat)
  assert.deepEqual(formats, [undefined, undefined, InsertTextFormat.Snippet])
})

test('Lines of a completion are indented if the client does not do it', async () => {
  const marked = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n    - re|\n'
  const client = await startClient({ capabilities: PLAIN })
  const { items } = await offered(client, marked)
  const { newText } = labelled(items, 'resources').textEdit as TextEdit
  const [, ...rest] = newText.split('\n')
  assert.ok(rest.length > 0)
  for (const line of rest) assert.match(line, /^ {8}/)
})

test('Nothing is offered in unsupported files', async () => {
  const client = await startClient()
  const { items } = await offered(client, 'apiVersion: v1\nkind: ConfigMap\nda|\n')
  assert.deepEqual(items, [])
})

const MET = `${HEAD}  - level: Metadata\n`

/** An unwanted list would take the next Enter. */
const asked: { it: string; text: string; typed?: string; offers: boolean }[] = [
  { it: 'a blank behind a key opens a list', text: `${MET}    verbs: |`, typed: ' ', offers: true },
  { it: 'a new line below a key opens a list', text: `${MET}    verbs:\n      |`, typed: '\n', offers: true },
  { it: 'the colon of a key opens none', text: `${MET}    verbs:|`, typed: ':', offers: false },
  { it: 'indentation opens none', text: `${MET}   |`, typed: ' ', offers: false },
  { it: 'another new line opens none', text: `${MET}  |`, typed: '\n', offers: false },
  { it: 'a whole value ends the list', text: `${HEAD}  - level: Metadata|`, offers: false },
  {
    it: 'a whole value ends the list, although another begins with it',
    text: `${HEAD}  - level: Request|`,
    offers: false,
  },
]

for (const { it, text: marked, typed, offers } of asked)
  test(`While typing, ${it}`, async () => {
    const client = await startClient()
    const { text, position } = cursor(marked)
    client.open(text)
    const { items } = await client.connection.sendRequest<CompletionList>('textDocument/completion', {
      textDocument: { uri: URI },
      position,
      context: typed === undefined ? { triggerKind: 1 } : { triggerKind: 2, triggerCharacter: typed },
    })
    assert.equal(items.length > 0, offers)
  })

/** Editors ask again after letters and these characters. Otherwise, the list of the half-typed value is still open. */
test('The last character of a value ends the list', async () => {
  const client = await startClient()
  const { items } = await offered(client, `${MET}    nonResourceURLs: [|]\n`)
  const last = new Set(items.map(({ label }) => label.slice(-1)).filter(character => /\W/.test(character)))
  assert.ok(last.has('*'))
  const triggers = client.server.capabilities.completionProvider?.triggerCharacters ?? []
  assert.deepEqual(
    [...last].filter(character => !triggers.includes(character)),
    [],
  )
})

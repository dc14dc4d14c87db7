import assert from 'node:assert/strict'
import { test } from 'vitest'
import { mapUris } from '../../../server/src/lsp/connection/translate-uris.ts'
import { createClientSpellings, normalizeUri } from '../../../server/src/lsp/connection/uri-spelling.ts'

const SPELLINGS: Record<string, string[]> = {
  'file:///c%3A/Work': ['file:///c:/Work', 'file:///C:/Work/', 'file:///C%3a/Work', 'file:/C:/Work'],
  'file:///c%3A/': ['file:///C:', 'file:///C:/', 'file:///c%3A'],
  'file:///work/C%3A/x': ['file:///work/C:/x'],
  'file:///': ['file:/', 'FILE://localhost/'],
  'file:///%28a%29%40%21%24%26%27%2A%2B%2C%3B%3D~': ["file:///(%61)@!$&'*+,;=%7e"],
  'file:///J%C3%B6rg/%F0%9F%8C%B1': ['file:///Jörg/🌱', 'file:///J%c3%b6rg/%f0%9f%8c%b1'],
  'file:///100%25/a%2Fb/%2528/%FF': ['file:///100%/a%2fb/%2528/%ff'],
  'vscode-remote://ssh-remote%2Bhost/a%40b?c=(d)#e': ['vscode-remote://ssh-remote%2Bhost/a@b?c=(d)#e'],
  'untitled:Untitled (1)': [],
  'file:///\ud800': [],
}

test('all spellings of a URI have the same canonical one', () => {
  for (const [canonical, others] of Object.entries(SPELLINGS))
    for (const uri of [canonical, ...others]) assert.equal(normalizeUri(uri), canonical)
})

test('a file is spelled like its document, or else like its workspace folder', () => {
  const spellings = createClientSpellings()
  for (const uri of ['file:///C:/work/', 'file:///c:/work/a(1).yaml', 'file:///c%3A/work/b.yaml', 'file:///D:/'])
    spellings.add(uri)
  const paths = ['c%3A/work/a%281%29.yaml', 'c%3A/work/b.yaml', 'c%3A/work/c.yaml', 'c%3A/worker', 'd%3A/e.yaml']
  assert.deepEqual(
    paths.map(path => spellings.toClientUri(`file:///${path}`).replace('file:///', '')),
    ['c:/work/a(1).yaml', 'c%3A/work/b.yaml', 'C:/work/c.yaml', 'c%3A/worker', 'D:/e.yaml'],
  )
})

test("VS Code's URIs need no translation", () => {
  const spellings = createClientSpellings()
  for (const uri of Object.keys(SPELLINGS)) spellings.add(uri)
  assert.ok(spellings.areCanonical())
})

test("a user's text is never taken for a URI", () => {
  const text = 'file:///C:/a'
  const createMessage = (uri: string) => ({
    textDocument: { uri, text },
    changes: { [uri]: [{ newText: text }] },
    command: { arguments: [uri, text] },
    selection: { helm: uri, values: [uri], set: [text] },
    message: text,
    values: [text],
  })
  const message = createMessage(text)
  assert.deepEqual(mapUris(message, normalizeUri), createMessage('file:///c%3A/a'))
  assert.deepEqual(message, createMessage(text))
})

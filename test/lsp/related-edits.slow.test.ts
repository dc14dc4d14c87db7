import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Diagnostic, Range } from 'vscode-languageserver'
import { analyzers } from '../../server/src/analyzers/index.ts'
import { ExplainRequest } from '../../server/src/lsp/protocol.ts'
import { runsOf, seed } from '../support/amount.ts'
import { PASTED, startClient, type TestClient, VSCODE } from '../support/lsp/client.ts'
import { type Random, randomFrom } from '../support/random.ts'

const KUSTOMIZATION = 'file:///work/kustomization.yaml'
const URIS = [...['a', 'b', 'c'].map(name => `file:///work/${name}.yaml`), KUSTOMIZATION]

/**
 * A client without diagnostic refresh. The server then delays each response until typing pauses, and sends complete
 * results.
 */
const WAITS = { ...VSCODE, workspace: { ...VSCODE.workspace, diagnostics: {} } }

const EXPECTATIONS = [
  'shop/web -> shop/db 5432 => allowed',
  'get secrets db -n shop --as ada => denied',
  'mount shop/web volume data => mounted',
  'list pods -n shop => Metadata',
]

const pick = <T>(random: Random, from: readonly T[]): T => from[random(from.length)] as T

async function openAll(texts: ReadonlyMap<string, string>): Promise<TestClient> {
  const client = await startClient({ capabilities: WAITS, workspaceFolders: ['file:///work'] })
  for (const [uri, text] of texts) client.open(text, uri)
  // Its answer waits until the related files have been read.
  await client.connection.sendRequest(ExplainRequest, { textDocument: { uri: URIS[0] ?? '' }, request: 'get /healthz' })
  return client
}

async function itemsOf(client: TestClient): Promise<Diagnostic[][]> {
  const reports = await Promise.all(URIS.map(uri => client.pull(undefined, uri)))
  return reports.map(report => (report.kind === 'full' ? report.items : []))
}

/** Usually comments and formatting, which other documents cannot see; else another word or another document. */
function someEdit(random: Random, text: string, examples: readonly string[]): { text: string; range: Range } {
  const lines = text.split('\n')
  const line = random(lines.length)
  const own = lines[line] ?? ''
  const start = { line, character: 0 }
  const whole = { start, end: { line, character: own.length } }
  const words = text.match(/[\w./-]+/g) ?? []
  switch (random(9)) {
    case 0:
      return { text: own.replace(/[\w./-]+$/, () => pick(random, words)), range: whole }
    case 1:
      return { text: `---\n${pick(random, examples)}\n---\n`, range: { start, end: start } }
    case 2:
      return { text: `${own}  # a note`, range: whole }
    case 4:
      return { text: `# expect: ${pick(random, EXPECTATIONS)}\n`, range: { start, end: start } }
    case 3:
      return { text: own.replace(/: (\w+)$/, ': "$1"'), range: whole }
    default:
      return { text: pick(random, ['# a note\n', '\n']), range: { start, end: start } }
  }
}

function edited(text: string, { range: { start, end }, text: newText }: { text: string; range: Range }): string {
  const lines = text.split('\n')
  const before = [...lines.slice(0, start.line), (lines[start.line] ?? '').slice(0, start.character)].join('\n')
  return before + newText + [(lines[end.line] ?? '').slice(end.character), ...lines.slice(end.line + 1)].join('\n')
}

for (const { id, rules } of analyzers) {
  test(`After edits of several files with ${id}, each has the same problems as in a server that just started`, async () => {
    const random = randomFrom(seed)
    const examples = rules.flatMap(({ docs: { bad, good } }) => [bad, good])
    for (let round = 0; round < runsOf(4); round++) {
      const texts = new Map(URIS.map(uri => [uri, `${pick(random, examples)}\n---\n${pick(random, examples)}`]))
      texts.set(KUSTOMIZATION, 'resources: [a.yaml, b.yaml]\nnamespace: shop\n')
      const client = await openAll(texts)
      for (let version = 2; version < 12; version++) {
        await itemsOf(client)
        const uri = pick(random, URIS)
        const text = texts.get(uri) ?? ''
        const edit = someEdit(random, text, examples)
        texts.set(uri, edited(text, edit))
        client.change(version, [...PASTED, edit], uri)
        const fresh = await openAll(texts)
        assert.deepEqual(await itemsOf(client), await itemsOf(fresh), JSON.stringify({ round, version, uri, edit }))
        fresh.connection.dispose()
      }
      client.connection.dispose()
    }
  })
}

import type { CodeAction } from 'vscode-languageserver'
import { FIX_ALL } from '../../server/src/lsp/connection/capabilities.ts'
import { type Editor, withOpenText } from '../fuzz/editor.ts'

const at = (line: number) => ({ line, character: 0 })

type Ask = (editor: Editor, lines: readonly string[]) => Promise<unknown>

const about =
  (method: string, params: object = {}): Ask =>
  ({ ask }) =>
    ask(method, params)

/** Asks at the last word of a line with each key. */
const atPlaces =
  (method: string): Ask =>
  async ({ ask }, lines) => {
    const keys = new Map(lines.slice(0, 50).map((line, number) => [/\w+/.exec(line)?.[0], number]))
    for (const line of keys.values())
      await ask(method, { position: { line, character: lines[line]?.replace(/\W{1,9}$/, '').length } })
  }

/** Asks for the edits of the first actions, too. */
const actions =
  (only?: string[]): Ask =>
  async ({ ask, resolve }, lines) => {
    const middle = lines.length >> 1
    const range = { start: at(middle), end: at(middle + 1) }
    const offered = await ask<CodeAction[]>('textDocument/codeAction', { range, context: { diagnostics: [], only } })
    for (const action of offered.slice(0, 3)) await resolve('codeAction/resolve', action)
  }

/** What an editor asks about an open text, in this order: the first request waits until the text is read. */
const REQUESTS: Record<string, Ask> = {
  'reading a text': about('whichrule/document'),
  diagnostics: about('textDocument/diagnostic'),
  'code actions': actions(),
  'Fix All': actions([FIX_ALL]),
  completion: atPlaces('textDocument/completion'),
  references: atPlaces('textDocument/references'),
  hover: atPlaces('textDocument/hover'),
  symbols: about('textDocument/documentSymbol'),
  'folding ranges': about('textDocument/foldingRange'),
  'code lenses': about('textDocument/codeLens'),
  'inlay hints': about('textDocument/inlayHint', { range: { start: at(0), end: at(1_000_000) } }),
  explain: about('whichrule/explain', { request: 'get pods -n shop --as alice' }),
  reach: about('whichrule/reach'),
}

/** Asks everything about a text. A request that fails rejects. */
export function askEverything(text: string): Promise<void> {
  const lines = text.trimEnd().split('\n')
  return withOpenText(text, async editor => {
    for (const ask of Object.values(REQUESTS)) await ask(editor, lines)
  })
}

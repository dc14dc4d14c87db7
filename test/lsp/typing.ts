import assert from 'node:assert/strict'
import type { CompletionItem, CompletionList, TextEdit } from 'vscode-languageserver'
import { NEW_LINES } from '../../client/src/editing/typing.ts'
import { applyEdit } from '../support/lsp/apply.ts'
import { cursor, startClient, type TestClient, URI } from '../support/lsp/client.ts'

/** Accepts the first suggestion for what is typed. In the choices of a snippet it takes the first, as Enter does. */
const TAB = '⇥'

/** Shift+Tab on a line that is empty yet. */
const OUTDENT = '⇤'

/** The key End. */
const END = '⇲'

/** How an editor indents a new line: as VS Code does it with the extension, or as the line above ("keep"). */
type Indentation = 'extension' | 'keep'

/** The text before and after the cursor; `rest`: what a snippet has after its first tab stop. */
interface Typed {
  before: string
  after: string
  /** The length of the choice before the cursor that still has to be made. */
  chosen: number
}

export interface ClusterContext {
  indentation?: Indentation
  /** Another text that is open. */
  beside?: string
}

/** What a person gets who types keys at the cursor of a text ("|"), with the suggestions of the server. */
export async function typed(
  marked: string,
  keys: string,
  { indentation = 'extension', beside }: ClusterContext = {},
): Promise<string> {
  const client = await startClient()
  if (beside !== undefined) client.open(beside, 'file:///work/beside.yaml')
  const at = marked.lastIndexOf('|')
  let state: Typed = { before: marked.slice(0, at), after: marked.slice(at + 1), chosen: 0 }
  client.open(state.before + state.after)
  let version = 1
  for (const key of keys) {
    if ((key === TAB || key === '\n') && state.chosen > 0) state = { ...state, chosen: 0 }
    else if (key === TAB) {
      client.change(++version, [{ text: state.before + state.after }])
      const { position } = cursor(`${state.before}|`)
      const { items } = await client.connection.sendRequest<CompletionList>('textDocument/completion', {
        textDocument: { uri: URI },
        position,
      })
      state = accepted(state, first(items, state))
    } else if (key === OUTDENT) state = { ...state, before: state.before.replace(/ {2}$/, '') }
    else if (key === END) {
      const [rest = ''] = /^.*/.exec(state.after) ?? []
      state = { before: state.before + rest, after: state.after.slice(rest.length), chosen: 0 }
    } else if (key === '\n') state = { ...state, before: `${state.before}\n${indentOf(state.before, indentation)}` }
    else {
      state = { before: state.before.slice(0, state.before.length - state.chosen) + key, after: state.after, chosen: 0 }
      if (key === ':') state = await formatted(client, ++version, state)
    }
  }
  return `${state.before}|${state.after}`
}

/** After a key was typed by hand. */
async function formatted(client: TestClient, version: number, state: Typed): Promise<Typed> {
  const text = state.before + state.after
  client.change(version, [{ text }])
  const edits = await client.connection.sendRequest<TextEdit[]>('textDocument/onTypeFormatting', {
    textDocument: { uri: URI },
    position: cursor(`${state.before}|`).position,
    ch: ':',
    options: { tabSize: 2, insertSpaces: true },
  })
  const after = applyEdit(text, { changes: { [URI]: edits } })
  return { ...state, before: after.slice(0, after.length - state.after.length) }
}

function indentOf(before: string, indentation: Indentation): string {
  const line = before.slice(before.lastIndexOf('\n') + 1)
  const indent = /^ */.exec(line)?.[0] ?? ''
  const more = indentation === 'extension' ? NEW_LINES.find(({ after }) => after.test(line))?.more : undefined
  return indent + (more ?? '')
}

/** Of those that what is typed begins, the one that the server puts first. */
function first(items: readonly CompletionItem[], { before }: Typed): CompletionItem {
  const line = before.slice(before.lastIndexOf('\n') + 1)
  const fitting = items.filter(({ label, filterText = label, textEdit }) => {
    const word = line.slice((textEdit as TextEdit).range.start.character).trimStart()
    return filterText.toLowerCase().startsWith(word.toLowerCase())
  })
  const [found] = fitting.toSorted((a, b) => ((a.sortText ?? a.label) < (b.sortText ?? b.label) ? -1 : 1))
  assert.ok(found, `nothing is offered behind ${JSON.stringify(line)}`)
  return found
}

/** The cursor goes to the first tab stop of a snippet, and after the first of its choices. */
function accepted({ before, after }: Typed, item: CompletionItem): Typed {
  const { range, newText } = item.textEdit as TextEdit
  const line = before.slice(before.lastIndexOf('\n') + 1)
  const indent = /^ */.exec(line.slice(0, range.start.character))?.[0] ?? ''
  const inserted = item.insertTextMode === 2 ? newText.replaceAll('\n', `\n${indent}`) : newText
  const [head = '', place, ...tail] = item.insertTextFormat === 2 ? inserted.split(PLACE) : [inserted]
  const chosen = place === undefined ? '' : wordOf(place)
  const rest = tail.map((part, i) => (i % 2 === 0 ? part : wordOf(part))).join('')
  const edits = [{ range, newText: `${head}${chosen}\0${rest}` }, ...(item.additionalTextEdits ?? [])]
  const [start = '', end = ''] = applyEdit(before + after, { changes: { [URI]: edits } }).split('\0')
  return { before: start, after: end, chosen: chosen.length }
}

const PLACE = /(\$\d|\$\{\d[|:][^}]*\})/

/** What is there first in "$1", "${1:word}" or "${1|word,other|}". */
const wordOf = (place: string): string =>
  /^\$\{\d:(.*)\}$/.exec(place)?.[1] ?? /^\$\{\d\|([^,|]*)/.exec(place)?.[1] ?? ''

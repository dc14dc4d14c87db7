import { CompletionItem, CompletionList, type Position, Range, SnippetString, type TextDocument } from 'vscode'
import type { Middleware } from 'vscode-languageclient'
import { OPEN_SUGGESTIONS } from '../base/open-suggestions.ts'
import { snippetTextBeforeChoice } from './before-choice.ts'

/** Changes the server's suggestions for VS Code. `isSupported`: whether a document has supported objects. */
export const createCompletionMiddleware = (isSupported: (document: TextDocument) => boolean): Middleware => ({
  async provideCompletionItem(document, position, context, token, next) {
    const line = lineAt(document, position)
    const completions = await next(document, position, context, token)
    const items = (completions && 'items' in completions ? completions.items : completions) ?? []
    for (const item of items) {
      const text = item.insertText instanceof SnippetString ? snippetTextBeforeChoice(item.insertText.value) : undefined
      if (text !== undefined) item.insertText = text
      // Opens the next suggestions after a key was accepted. The command belongs to VS Code, so the server cannot name it.
      if (text !== undefined || hasNext(item)) item.command = OPEN_SUGGESTIONS
    }
    // An invisible item keeps VS Code from falling back to words from the open files.
    return items.length === 0 && isSupported(document) ? placeholder(document, position, line) : completions
  },
})

/** The data that the server adds to an item (server/src/lsp/language/completion.ts). */
const hasNext = (item: CompletionItem & { data?: { hasNext?: true } }): boolean => item.data?.hasNext === true

const lineAt = (document: TextDocument, { line }: Position): string => document.getText(new Range(line, 0, line + 1, 0))

/**
 * Returns a dummy suggestion that never matches, to work around two VS Code behaviors for empty lists. It falls back to
 * words from the open files, so Enter would replace a new name. It also does not ask again for text typed during the
 * request, even if the list is incomplete. `line` is the text at the time of the request.
 */
function placeholder(document: TextDocument, position: Position, line: string): CompletionList {
  const [typed = ''] = /\S*$/.exec(line.slice(0, position.character)) ?? []
  // Without typed text, VS Code would show it.
  if (typed === '' && lineAt(document, position) === line) return new CompletionList([])
  const item = new CompletionItem(' ')
  item.filterText = '\0'
  item.range = new Range(position.translate(0, -typed.length), position)
  return new CompletionList([item], true)
}

import { CompletionItem, type Position, Range, SnippetString, type TextDocument } from 'vscode'
import type { Middleware } from 'vscode-languageclient'
import { beforeChoice } from './before-choice.ts'
import { OPEN_SUGGESTIONS } from './open-suggestions.ts'

/** Changes the server's suggestions for VS Code. `isSupported`: whether a document has supported objects. */
export const suggestions = (isSupported: (document: TextDocument) => boolean): Middleware => ({
  async provideCompletionItem(document, position, context, token, next) {
    const found = await next(document, position, context, token)
    const items = (found && 'items' in found ? found.items : found) ?? []
    for (const item of items) {
      const text = item.insertText instanceof SnippetString ? beforeChoice(item.insertText.value) : undefined
      if (text !== undefined) item.insertText = text
      // Opens the next suggestions after a key was accepted. The command belongs to VS Code, so the server cannot name it.
      if (text !== undefined || hasNext(item)) item.command = OPEN_SUGGESTIONS
    }
    return items.length === 0 && isSupported(document) ? withoutWords(document, position) : found
  },
})

/** The data that the server adds to an item (server/src/lsp/completion.ts). */
const hasNext = (item: CompletionItem & { data?: { hasNext?: true } }): boolean => item.data?.hasNext === true

/**
 * Without suggestions, VS Code suggests words from the open files, and the next Enter would replace a new name by one of
 * them. A suggestion that never matches the typed text prevents this.
 */
function withoutWords(document: TextDocument, position: Position): CompletionItem[] {
  const [typed = ''] = /\S*$/.exec(document.lineAt(position).text.slice(0, position.character)) ?? []
  if (typed === '') return []
  const item = new CompletionItem(' ')
  item.filterText = '\0'
  item.range = new Range(position.translate(0, -typed.length), position)
  return [item]
}

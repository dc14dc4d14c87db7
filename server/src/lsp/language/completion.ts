import {
  type CompletionItem,
  CompletionItemKind,
  type CompletionList,
  InsertTextFormat,
  InsertTextMode,
  MarkupKind,
} from 'vscode-languageserver'
import type { Position } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import type { Completion } from '../../features/editor/completion/completion.ts'
import { completeAtPosition } from '../../features/editor/completion.ts'
import type { YamlStream } from '../../yaml/document.ts'
import type { Client } from '../client.ts'
import { streamLineText } from '../convert.ts'
import { isNonNegativeInteger, isObject, readPositionParam } from '../params.ts'
import type { OpenText } from '../session.ts'

const KINDS: Record<Completion['kind'], CompletionItemKind> = {
  field: CompletionItemKind.Field,
  value: CompletionItemKind.Value,
  snippet: CompletionItemKind.Snippet,
}

/** The data in an item that is needed to get its documentation. */
export interface CompletionData {
  uri: string
  revision: number
  /** In the client's characters. */
  position: Position
  /** The index of the item in the list. */
  index: number
  /** More suggestions follow after it is accepted. Clients that support this can request them then. */
  hasNext?: true
}

/**
 * While the list is incomplete, the client asks again after each character: for the rest, and because a complete value
 * ends the list.
 */
export function handleCompletion(text: OpenText, params: unknown): CompletionList {
  const { session, document, uri, stream, features } = text
  const { client, converter } = session
  const position = readPositionParam(params)
  const at = { uri, revision: document.revision, position }
  const serverPosition = converter.position(stream, position)
  if (!isAsked(params, stream, serverPosition)) return { isIncomplete: false, items: [] }
  const completions = completeAtPosition(uri, stream, serverPosition, features)
  if (completions.length > 0) document.suggestedAt = position.line
  const isLong = completions.length > DISPLAY_LIMITS.entries
  const isShown = isLong ? isTyped(streamLineText(stream, serverPosition.line), serverPosition) : () => true
  const shown = completions
    .flatMap((completion, index) => (isShown(completion) ? [{ found: completion, index }] : []))
    .slice(0, DISPLAY_LIMITS.entries)
  const items = shown.map(({ found: completion, index }) => ({
    label: completion.label,
    kind: KINDS[completion.kind],
    ...(completion.detail !== undefined && { detail: completion.detail }),
    ...(completion.filterText !== undefined && { filterText: completion.filterText }),
    sortText: String(index).padStart(4, '0'),
    ...insertion(completion, text),
    ...(client.completion.resolvesDocumentation
      ? { data: { ...at, index, ...(completion.hasNext?.() && { hasNext: true }) } satisfies CompletionData }
      : documentation(completion, client)),
  }))
  return { isIncomplete: isLong || shown.some(({ found: completion }) => completion.kind === 'value'), items }
}

/**
 * Whether a typed character asks for suggestions. An unwanted list would be in the way, because the next Enter accepts
 * one of its items. So suggestions appear after "verbs: " and on the line below "verbs:", but not directly after
 * "verbs:", in indentation, or on any other new line.
 */
function isAsked(params: unknown, stream: YamlStream, { line, character }: Position): boolean {
  const context = isObject(params) && isObject(params.context) ? params.context : {}
  const before = streamLineText(stream, line).slice(0, character)
  switch (context.triggerCharacter) {
    case ' ':
      return before.trim() !== ''
    case ':':
      return !/^[ -]*\w+:$/.test(before)
    case '\n':
      return (
        line > 0 &&
        before.trim() === '' &&
        streamLineText(stream, line - 1)
          .trimEnd()
          .endsWith(':')
      )
  }
  return true
}

/** Whether an item contains the text before the cursor. */
const isTyped =
  (line: string, { character }: Position) =>
  ({ range, filterText, label }: Completion): boolean =>
    (filterText ?? label).toLowerCase().includes(line.slice(range.start.character, character).toLowerCase())

/** The item with its documentation, if the file has not changed since. */
export function resolveCompletion(text: OpenText, item: CompletionItem): CompletionItem {
  const { session, document, uri, stream, features } = text
  const data = dataOf(item)
  if (data?.revision !== document.revision) return item
  const position = session.converter.position(stream, data.position)
  const completion = completeAtPosition(uri, stream, position, features)[data.index]
  return completion?.label === item.label ? { ...item, ...documentation(completion, session.client) } : item
}

export const uriOfCompletionItem = (item: CompletionItem): string | undefined => dataOf(item)?.uri

function dataOf(item: unknown): CompletionData | undefined {
  const data: unknown = isObject(item) ? item.data : undefined
  if (
    !isObject(data) ||
    typeof data.uri !== 'string' ||
    !isNonNegativeInteger(data.revision) ||
    !isNonNegativeInteger(data.index)
  )
    return undefined
  return { uri: data.uri, revision: data.revision, index: data.index, position: readPositionParam(data) }
}

function insertion(completion: Completion, { session, stream }: OpenText): Partial<CompletionItem> {
  const { snippets, adjustsIndentation } = session.client.completion
  const range = session.converter.toClient(stream, completion.range)
  const removed = completion.removes && {
    additionalTextEdits: [{ range: session.converter.toClient(stream, completion.removes), newText: '' }],
  }
  if (snippets && completion.snippet !== undefined && !ENDS_AT_STOP.test(completion.snippet)) {
    const textEdit = { range, newText: completion.snippet }
    return { ...removed, textEdit, insertTextFormat: InsertTextFormat.Snippet, ...(adjustsIndentation && ADJUSTED) }
  }
  if (adjustsIndentation) return { ...removed, textEdit: { range, newText: completion.newText }, ...ADJUSTED }
  const { line, character } = completion.range.start
  const indent = /^ */.exec(streamLineText(stream, line).slice(0, character))?.[0] ?? ''
  return { ...removed, textEdit: { range, newText: completion.newText.replaceAll('\n', `\n${indent}`) } }
}

/**
 * The only tab stop is where the cursor is anyway. In VS Code, Tab and Shift+Tab move between the tab stops of a snippet
 * instead of changing the indentation until the cursor leaves it.
 */
const ENDS_AT_STOP = /^[^$\\]*\$1$/

/** Lines after the first are indented relative to the completed line. */
const ADJUSTED = { insertTextMode: InsertTextMode.adjustIndentation }

function documentation(suggestion: Completion, { completion }: Client): Partial<CompletionItem> {
  if (suggestion.documentation === undefined) return {}
  const kind = completion.markdown ? MarkupKind.Markdown : MarkupKind.PlainText
  return { documentation: { kind, value: suggestion.documentation } }
}

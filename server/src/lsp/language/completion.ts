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
import type { Client } from '../connection/client.ts'
import { streamLineText } from '../connection/convert.ts'
import { isNonNegativeInteger, isObject, readPositionParam } from '../connection/params.ts'
import type { OpenText } from '../session/session.ts'

const KINDS: Record<Completion['kind'], CompletionItemKind> = {
  field: CompletionItemKind.Field,
  value: CompletionItemKind.Value,
  snippet: CompletionItemKind.Snippet,
}

/** The data in an item that is needed to get its documentation. */
interface CompletionData {
  uri: string
  revision: number
  /** In the client's characters. */
  position: Position
  /** The index of the item in the list. */
  index: number
  /** More suggestions follow after it is accepted. Clients that support this can request them then. */
  hasNext?: true
}

/** Answers textDocument/completion with the suggestions at the cursor, up to the display limit. */
export function handleCompletion(text: OpenText, params: unknown): CompletionList {
  const { session, document, uri, stream, features } = text
  const clientPosition = readPositionParam(params)
  const position = session.converter.position(stream, clientPosition)
  if (!wantsSuggestions(params, stream, position)) return { isIncomplete: false, items: [] }
  const completions = completeAtPosition(uri, stream, position, features)
  // The client filters a list itself. One that is too long to send has to be filtered here.
  const isTooLong = completions.length > DISPLAY_LIMITS.entries
  const line = streamLineText(stream, position.line)
  const entriesToSend = [...completions.entries()]
    .filter(([, completion]) => !isTooLong || containsTypedText(completion, line, position))
    .slice(0, DISPLAY_LIMITS.entries)
  const items = entriesToSend.map(([index, completion]) =>
    toCompletionItem(text, completion, { uri, revision: document.revision, position: clientPosition, index }),
  )
  // For an incomplete list, the client asks again after each character. That also closes the list when a value is complete.
  const hasValues = entriesToSend.some(([, completion]) => completion.kind === 'value')
  return { isIncomplete: isTooLong || hasValues, items }
}

/**
 * Converts a suggestion to an LSP item that keeps its place in the list. A client that requests documentation later
 * gets `data` in place of the documentation.
 */
function toCompletionItem(text: OpenText, completion: Completion, data: CompletionData): CompletionItem {
  const { client } = text.session
  const item = {
    label: completion.label,
    kind: KINDS[completion.kind],
    ...(completion.detail !== undefined && { detail: completion.detail }),
    ...(completion.filterText !== undefined && { filterText: completion.filterText }),
    sortText: String(data.index).padStart(4, '0'),
    ...toInsertion(completion, text),
  }
  if (!client.completion.resolvesDocumentation) return { ...item, ...toDocumentation(completion, client) }
  return { ...item, data: { ...data, ...(completion.hasNext?.() && { hasNext: true }) } satisfies CompletionData }
}

/**
 * Whether a typed character asks for suggestions. An unwanted list would be in the way, because the next Enter accepts
 * one of its items. So suggestions appear after "verbs: " and on the line below "verbs:", but not directly after
 * "verbs:", in indentation, or on any other new line.
 */
function wantsSuggestions(params: unknown, stream: YamlStream, { line, character }: Position): boolean {
  const context = isObject(params) && isObject(params.context) ? params.context : {}
  const beforeCursor = streamLineText(stream, line).slice(0, character)
  switch (context.triggerCharacter) {
    case ' ':
      return beforeCursor.trim() !== ''
    case ':':
      return !/^[ -]*\w+:$/.test(beforeCursor)
    case '\n': {
      const lineAbove = line > 0 ? streamLineText(stream, line - 1) : ''
      return beforeCursor.trim() === '' && lineAbove.trimEnd().endsWith(':')
    }
  }
  return true
}

function containsTypedText({ range, filterText, label }: Completion, line: string, cursor: Position): boolean {
  const typed = line.slice(range.start.character, cursor.character)
  return (filterText ?? label).toLowerCase().includes(typed.toLowerCase())
}

/** Adds the documentation to a completion item, unless the file has changed since the item was offered. */
export function resolveCompletion(text: OpenText, item: CompletionItem): CompletionItem {
  const { session, document, uri, stream, features } = text
  const data = readCompletionData(item)
  if (data?.revision !== document.revision) return item
  const position = session.converter.position(stream, data.position)
  const completion = completeAtPosition(uri, stream, position, features)[data.index]
  return completion?.label === item.label ? { ...item, ...toDocumentation(completion, session.client) } : item
}

export const uriOfCompletionItem = (item: CompletionItem): string | undefined => readCompletionData(item)?.uri

function readCompletionData(item: unknown): CompletionData | undefined {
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

/** Inserts a snippet if the client supports it. For a client that does not indent further lines, the text is indented here. */
function toInsertion(completion: Completion, { session, stream }: OpenText): Partial<CompletionItem> {
  const { snippets, adjustsIndentation } = session.client.completion
  const range = session.converter.toClient(stream, completion.range)
  const removal = completion.removes && {
    additionalTextEdits: [{ range: session.converter.toClient(stream, completion.removes), newText: '' }],
  }
  if (snippets && completion.snippet !== undefined && !ONLY_TAB_STOP_AT_END.test(completion.snippet)) {
    const textEdit = { range, newText: completion.snippet }
    return {
      ...removal,
      textEdit,
      insertTextFormat: InsertTextFormat.Snippet,
      ...(adjustsIndentation && ADJUST_INDENTATION),
    }
  }
  if (adjustsIndentation) return { ...removal, textEdit: { range, newText: completion.newText }, ...ADJUST_INDENTATION }
  const { line, character } = completion.range.start
  const indent = /^ */.exec(streamLineText(stream, line).slice(0, character))?.[0] ?? ''
  return { ...removal, textEdit: { range, newText: completion.newText.replaceAll('\n', `\n${indent}`) } }
}

/**
 * A snippet whose only tab stop is at its end is sent as plain text, because the cursor ends up there anyway. Inside a
 * snippet, VS Code uses Tab and Shift+Tab to move between tab stops, so they would not change the indentation.
 */
const ONLY_TAB_STOP_AT_END = /^[^$\\]*\$1$/

/** Lines after the first are indented relative to the completed line. */
const ADJUST_INDENTATION = { insertTextMode: InsertTextMode.adjustIndentation }

function toDocumentation(suggestion: Completion, { completion }: Client): Partial<CompletionItem> {
  if (suggestion.documentation === undefined) return {}
  const kind = completion.markdown ? MarkupKind.Markdown : MarkupKind.PlainText
  return { documentation: { kind, value: suggestion.documentation } }
}

import { schemaOfKind } from '../../../analyzers/schemas.ts'
import { type Schema, schemaAt } from '../../../objects/schema-terms.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { deref } from '../../../yaml/fields.ts'
import { lineAt } from '../../../yaml/lines.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import { type Completion, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'
import { fieldCompletions } from './fields.ts'
import { stringCompletions } from './in-string.ts'
import { keyCompletions } from './keys.ts'
import { indentFollowingLines, snippetToPlainText } from './snippet.ts'
import { valueCompletions } from './strings.ts'
import { type AuthorStyle, detectAuthorStyle, findColumnInDocument } from './style.ts'
import { rangeBelowKey, type TypedWord, typedWordAt } from './token.ts'

/** Everything known about the place of the cursor. */
interface CursorContext {
  cursor: Cursor
  token: TypedWord
  style: AuthorStyle
  options: FeatureOptions
  schema(path: Path): Schema | undefined
}

/** Returns the keys and values that are allowed at the cursor. */
export function completeAtCursor(cursor: Cursor, options: FeatureOptions): Completion[] {
  const { object, analyzer, spot } = cursor
  const inString = stringCompletions(cursor, options)
  if (inString) return inString
  const root = schemaOfKind(
    analyzer.id,
    createCheckContext(options, analyzer, object).version,
    analyzer.detection.schemaVariant?.(object),
  )
  const place: CursorContext = {
    cursor,
    token: typedWordAt(cursor),
    style: detectAuthorStyle(object.document, spot.path, cursor.offset),
    options,
    schema: path => schemaAt(root, path.slice(object.path.length)),
  }
  const completions =
    spot.part === 'key' ? suggestKeysAt(place, spot.path.slice(0, -1)) : suggestValuesAt(place, spot.path)
  return cursor.outdent === 0 ? completions : outdented(completions, place)
}

/**
 * Extends the completions' ranges to remove indentation. Since reindenting is a guess, only completions that start with
 * the typed word are kept.
 */
function outdented(
  completions: Completion[],
  { cursor: { object, offset, outdent, dash }, token }: CursorContext,
): Completion[] {
  const { text, lineStarts } = object.document
  const word = text.slice((lineStarts[lineAt(lineStarts, offset)] ?? 0) + token.column, offset).toLowerCase()
  const likely = completions.filter(({ label }) => labelWithoutDash(label).toLowerCase().startsWith(word))
  for (const completion of likely) {
    const { start, end } = completion.range
    completion.range = { start: { ...start, character: start.character - outdent }, end }
    if (dash !== '') completion.filterText = `${dash}${completion.filterText ?? labelWithoutDash(completion.label)}`
  }
  return likely
}

/** The label without the dash of a new item. */
export const labelWithoutDash = (label: string): string => label.replace(/^- /, '')

function suggestKeysAt(place: CursorContext, path: Path): Completion[] {
  const mapping = deref(nodeAt(place.cursor.object.document.root, path))
  return mapping?.type === 'mapping' && (mapping.flow || isAligned(place, mapping))
    ? suggestFields(place, path, mapping)
    : []
}

/**
 * Checks whether the typed word is in the same column as the mapping's other keys. The first key can be in any column.
 */
function isAligned({ cursor, token }: CursorContext, mapping: MappingNode): boolean {
  const { document } = cursor.object
  const otherEntry = mapping.entries.find(({ key }) => key.start > cursor.offset || key.end < cursor.offset)
  return otherEntry === undefined || findColumnInDocument(document, otherEntry.start) === token.column
}

/**
 * The completions for the value at a path: the fields of a mapping, the first item of a list, or the values of a
 * scalar.
 */
function suggestValuesAt(place: CursorContext, path: Path): Completion[] {
  const { cursor, token, style, options } = place
  const schema = place.schema(path)
  if (schema === undefined) return []
  const holder = deref(nodeAt(cursor.object.document.root, path.slice(0, -1)))
  const inFlow = (holder?.type === 'sequence' || holder?.type === 'mapping') && holder.flow
  if (schema.properties || schema.additionalProperties) {
    const isItem = holder?.type === 'sequence' && !inFlow
    return isItem || token.ownLine ? suggestFields(place, path) : []
  }
  if (schema.items) {
    // An item on its own line either has a dash already, or is handled by the indent candidate that inserts a dash.
    return token.quote !== undefined || (token.ownLine && !inFlow)
      ? []
      : suggestFirstItem(place, path, schema.items, inFlow)
  }
  return valueCompletions(cursor, token, { path, schema, wrapping: { before: '', after: '', inFlow } }, style, options)
}

/** Suggests the first item of a list directly after its key, in the list style that the document uses. */
function suggestFirstItem(place: CursorContext, path: Path, schema: Schema, inFlow: boolean): Completion[] {
  const { cursor, token, style, options } = place
  if (schema.properties) return inFlow ? [] : suggestItemSnippet(place, path)
  const brackets = inFlow || style.flowLists
  const wrapping = brackets
    ? { before: '[', after: ']', inFlow: true }
    : { before: `\n${' '.repeat(dashColumn(place, path))}- `, after: '', inFlow }
  return valueCompletions(cursor, token, { path: [...path, 0], schema, wrapping }, style, options)
}

/** Suggests the keys of the mapping at `path`: schema fields, or free-form keys such as labels. */
function suggestFields(place: CursorContext, path: Path, mapping?: MappingNode): Completion[] {
  const { cursor, token, style, options } = place
  const schema = place.schema(path)
  if (schema?.additionalProperties) {
    return keyCompletions(cursor, token, { path: [...path, MARK], mapping }, style, options)
  }
  const pathInObject = path.slice(cursor.object.path.length)
  return schema?.properties
    ? fieldCompletions(cursor, token, { schema, path: pathInObject, mapping }, style, options)
    : []
}

/** Offers the analyzer's snippet for the first item of a list, such as a whole rule. It goes on the lines below the key. */
function suggestItemSnippet(place: CursorContext, path: Path): Completion[] {
  const { cursor, token } = place
  const name = path
    .slice(cursor.object.path.length)
    .filter(step => typeof step === 'string')
    .join('.')
  const lines = cursor.analyzer.editing.snippets(cursor.object)[name]
  if (lines === undefined) return []
  const columns = dashColumn(place, path)
  const snippet = `\n${' '.repeat(columns)}${indentFollowingLines(lines, columns)}`
  // The label is the first line without its colon, such as "- from".
  const label = /^.*?(?=:? *(?:\n|$))/.exec(snippetToPlainText(lines))?.[0] ?? ''
  return [{ label, kind: 'snippet', ...rangeBelowKey(token), newText: snippetToPlainText(snippet), snippet }]
}

/** Returns the column for a new list's dashes, relative to the indentation of the cursor's line. */
function dashColumn({ cursor: { object }, token, style }: CursorContext, path: Path): number {
  const holder = deref(nodeAt(object.document.root, path.slice(0, -1)))
  const list = nodeAt(object.document.root, path)
  const entry = holder?.type === 'mapping' ? holder.entries.find(({ value }) => value === list) : undefined
  const key = entry ? findColumnInDocument(object.document, entry.start) : 0
  return Math.max(0, key - token.indent + style.listOffset)
}

import { formatSchemaDescription, formatSchemaType } from '../../../analyzers/shared/schema-docs.ts'
import type { Schema } from '../../../objects/schema-terms.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Quote } from '../../../yaml/edit/quote.ts'
import { keyName } from '../../../yaml/key.ts'
import type { Path } from '../../../yaml/path.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import { type Completion, type InsertedText, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'
import { indentFollowingLines, snippetChoice, snippetToPlainText } from './snippet.ts'
import { suggestValues } from './strings.ts'
import type { AuthorStyle } from './style.ts'
import { quoteForToken, type TypedWord } from './token.ts'

/** The mapping that gets a key. */
interface TargetMapping {
  schema: Schema
  /** The mapping's path from the object's root. */
  path: Path
  /** undefined if the mapping does not exist yet. */
  mapping: MappingNode | undefined
}

/** Suggests the schema fields that a mapping does not have yet. */
export function fieldCompletions(
  cursor: Cursor,
  token: TypedWord,
  parent: TargetMapping,
  style: AuthorStyle,
  options: FeatureOptions,
): Completion[] {
  const { schema, mapping } = parent
  const existingKeys = new Set(mapping?.entries.map(({ key }) => keyName(key)).filter(key => !key.includes(MARK)))
  return Object.entries(schema.properties ?? {})
    .filter(
      ([name, { readOnly }]) =>
        !readOnly && !existingKeys.has(name) && !isNamespaceOfClusterScoped(cursor, [...parent.path, name]),
    )
    .flatMap(([name, field]) => {
      const label = cursor.lead.endsWith('- ') ? `- ${name}` : name
      const texts = createFieldTexts(name, field, cursor, token, parent, style)
      const item: Completion = {
        label,
        kind: 'field',
        detail: formatSchemaType(field),
        get documentation() {
          return formatSchemaDescription(field)
        },
        ...texts,
        hasNext: () => !token.isKey && hasNext(cursor, [...cursor.object.path, ...parent.path, name], field, options),
      }
      // An empty selector selects everything, so it is as common as one with labels.
      const isSelector = field.properties?.matchLabels !== undefined && !token.isKey
      const empty = `${texts.newText.slice(0, texts.newText.indexOf(':'))}: {}`
      return isSelector ? [item, { ...EMPTY, label: `${label}: {}`, range: texts.range, newText: empty }] : [item]
    })
}

const EMPTY = { kind: 'field', detail: 'selects everything' } as const

/**
 * Checks whether completion should be triggered again after a new key. Enums and booleans do not need that, because
 * their snippet already offers the values.
 */
function hasNext(cursor: Cursor, path: Path, field: Schema, options: FeatureOptions): boolean {
  if (field['x-values'] || field.type[0] === 'boolean') return false
  if (field.properties || field.items) return true
  const { analyzer, object } = cursor
  return field.additionalProperties
    ? analyzer.editing.keys(
        object,
        { path: [...path, MARK], mark: MARK },
        createCheckContext(options, analyzer, object),
      ).length > 0
    : suggestValues(cursor, path, field, options).length > 0
}

/** Checks whether a path is metadata.namespace in a cluster-scoped object, which has no namespace. */
const isNamespaceOfClusterScoped = ({ analyzer, object }: Cursor, path: Path): boolean =>
  analyzer.storage?.clusterScopedKinds.includes(object.kind ?? '') === true && path.join('.') === 'metadata.namespace'

/** The text and snippet that insert a field. If the key already has a colon, only its name is replaced. */
function createFieldTexts(
  name: string,
  field: Schema,
  { lead, analyzer, object }: Cursor,
  token: TypedWord,
  parent: TargetMapping,
  style: AuthorStyle,
): InsertedText {
  const { mapping, path } = parent
  const flow = mapping?.flow ?? false
  if (token.isKey) return { range: token.range, newText: lead + quoteForToken(name, token, 'plain', flow) }
  const key = token.quote !== undefined || (style.json && flow) ? `"${name}"` : name
  const schemaPath = [...path, name].filter(step => typeof step === 'string').join('.')
  const columns = token.column - token.indent
  const body = createValueSnippet(field, analyzer.editing.snippets(object)[schemaPath], { flow, style, columns })
  const snippet = `${lead}${key}:${body}`
  return {
    range: token.whole,
    newText: body.includes('\n') ? snippetToPlainText(snippet) : `${lead}${key}: `,
    snippet,
    filterText: `${token.quote ?? ''}${name}`,
  }
}

interface FieldPosition {
  flow: boolean
  style: AuthorStyle
  /** The key's column, relative to the indentation of its line. */
  columns: number
}

/** Returns the snippet that follows a new key's colon. */
function createValueSnippet(
  field: Schema,
  itemSnippet: string | undefined,
  { flow, style, columns }: FieldPosition,
): string {
  const [type, alternativeType] = field.type
  const onNextLine = (lines: string, extraIndent: number) =>
    `\n${' '.repeat(columns + extraIndent)}${indentFollowingLines(lines, columns + extraIndent)}`
  if (type === 'integer' || alternativeType === 'integer') return ' $1'
  if (type === 'string') return ` ${createStringSnippet(field, style.json ? 'double' : 'plain')}`
  if (type === 'boolean') return ` ${snippetChoice(['true', 'false'])}`
  if (type === 'object') return flow ? ' {$1}' : onNextLine('$1', 2)
  // Use a bare tab stop: each item is quoted when it is completed, and a snippet choice would only cover one item.
  if (flow || (style.flowLists && field.items?.properties === undefined)) return ' [$1]'
  return onNextLine(itemSnippet ?? '- $1', style.listOffset)
}

/** Returns a tab stop for a string value, or a snippet choice if the schema lists the allowed values. */
function createStringSnippet({ 'x-values': values }: Schema, quote: Quote): string {
  const word = values ? snippetChoice(Object.keys(values)) : '$1'
  if (quote === 'double') return `"${word}"`
  return quote === 'single' ? `'${word}'` : word
}

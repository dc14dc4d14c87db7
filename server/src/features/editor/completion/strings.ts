import type { ValueSuggestion } from '../../../analyzers/contract/editing.ts'
import { escapeMarkdown } from '../../../base/markdown.ts'
import type { Schema } from '../../../objects/schema-terms.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { deref } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import { type Completion, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'
import { isHeaderKey, suggestHeaderValues } from './header.ts'
import type { AuthorStyle } from './style.ts'
import { quoteForToken, rangeBelowKey, type TypedWord } from './token.ts'

/** The text around a value. */
interface Wrapping {
  before: string
  after: string
  inFlow: boolean
}

/** Suggests the allowed values at a path. In a list, values that it already contains are omitted. */
export function valueCompletions(
  cursor: Cursor,
  token: TypedWord,
  { path, schema, wrapping }: { path: Path; schema: Schema; wrapping: Wrapping },
  style: AuthorStyle,
  options: FeatureOptions,
): Completion[] {
  const existingItems = listSiblingItems(cursor, path)
  const startsOnNextLine = wrapping.before.startsWith('\n')
  const lead = startsOnNextLine ? '' : cursor.lead
  const item = (label: string, text: string): Completion => ({
    label,
    kind: 'value',
    ...(startsOnNextLine ? rangeBelowKey(token) : { range: token.range }),
    newText: `${lead}${wrapping.before}${text}${wrapping.after}`,
  })
  const textOf = ({ value, isNumber }: ValueSuggestion) =>
    isBoolean || isNumber ? value : quoteForToken(value, token, style.quote, wrapping.inFlow)
  const isBoolean = schema.type[0] === 'boolean'
  const suggestions = isBoolean ? BOOLEANS : suggestValues(cursor, path, schema, options)
  const word = wordAt(cursor)
  // Suggest nothing once the typed word is a complete value.
  return suggestions.some(({ value }) => value === word)
    ? []
    : suggestions
        .filter(({ value }) => !existingItems.has(value))
        .map(suggestion => ({
          ...item(suggestion.value || '""', textOf(suggestion)),
          ...(suggestion.value === '' && emptyInQuotes(token)),
          ...(suggestion.detail !== undefined && { detail: suggestion.detail }),
          get documentation() {
            return suggestion.documentation?.()
          },
        }))
}

/**
 * Makes the empty-string completion replace the typed quotes as well. That moves the cursor past them, so the value is
 * not suggested again.
 */
const emptyInQuotes = ({ quote, whole }: TypedWord): Partial<Completion> | undefined =>
  quote && { range: whole, newText: `${quote}${quote}`, filterText: quote }

const BOOLEANS: readonly ValueSuggestion[] = [{ value: 'true' }, { value: 'false' }]

/**
 * Returns the suggestions for a scalar: kinds or apiVersions, the schema's enum values, or analyzer-specific values
 * such as resource names.
 */
export function suggestValues(
  { analyzer, object }: Cursor,
  path: Path,
  schema: Schema,
  options: FeatureOptions,
): readonly ValueSuggestion[] {
  const [key, ...deeper] = path.slice(object.path.length)
  if (isHeaderKey(key) && deeper.length === 0) return suggestHeaderValues(key, object).map(value => ({ value }))
  const values = schema['x-values']
  if (values) {
    return Object.entries(values).map(([value, meaning]) => ({ value, documentation: () => escapeMarkdown(meaning) }))
  }
  if (schema.type[0] !== 'string') return []
  return withoutRepeats(
    analyzer.editing.values(object, { path, mark: MARK }, createCheckContext(options, analyzer, object)),
  )
}

function withoutRepeats(suggestions: readonly ValueSuggestion[]): ValueSuggestion[] {
  const seen = new Set<string>()
  return suggestions.filter(({ value }) => !seen.has(value) && seen.add(value))
}

/**
 * Returns the typed scalar if the cursor is at its end. If it is already a valid value, a completion popup would only
 * swallow the next Enter keystroke.
 */
function wordAt({ object, spot }: Cursor): string | undefined {
  const node = deref(nodeAt(object.document.root, spot.path))
  return node?.type === 'scalar' && node.text.endsWith(MARK) && node.text !== MARK ? node.text.slice(0, -1) : undefined
}

/** The other items of the list. */
function listSiblingItems({ object }: Cursor, path: Path): Set<unknown> {
  if (typeof path.at(-1) !== 'number') return new Set()
  const list = deref(nodeAt(object.document.root, path.slice(0, -1)))
  const items = list?.type === 'sequence' ? list.items : []
  return new Set(
    items.flatMap(({ value }) => (value.type === 'scalar' && !value.text.includes(MARK) ? [value.value] : [])),
  )
}

import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { formatScalar } from '../../../yaml/edit/quote.ts'
import { keyName } from '../../../yaml/key.ts'
import type { Path } from '../../../yaml/path.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import { type Completion, type InsertedText, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'
import { escapeSnippetText, indentFollowingLines, snippetChoice, snippetToPlainText } from './snippet.ts'
import type { AuthorStyle } from './style.ts'
import { quoteForToken, type TypedWord } from './token.ts'

/** A mapping with free-form keys, such as labels, in which a key is being completed. */
interface KeyTarget {
  /** From the document's root to the new key. */
  path: Path
  /** undefined if the mapping does not exist yet. */
  mapping: MappingNode | undefined
}

/** Returns the analyzer's suggested keys, with their values, for a free-form mapping such as labels. */
export function keyCompletions(
  cursor: Cursor,
  token: TypedWord,
  { path, mapping }: KeyTarget,
  style: AuthorStyle,
  options: FeatureOptions,
): Completion[] {
  const { analyzer, object, lead } = cursor
  const existingKeys = new Set(mapping?.entries.map(({ key }) => keyName(key)))
  const inFlow = mapping?.flow ?? false
  const context = createCheckContext(options, analyzer, object)
  const initialOf = (key: string) => analyzer.editing.inString(object, [...path.slice(0, -1), key], context)?.initial()
  return analyzer.editing
    .keys(object, { path, mark: MARK }, context)
    .filter(({ key }) => !existingKeys.has(key))
    .map(({ key, values, detail, documentation }) => ({
      label: key,
      kind: 'field' as const,
      ...(detail !== undefined && { detail }),
      get documentation() {
        return documentation?.()
      },
      ...createKeyTexts(key, initialOf(key) ?? values, token, { lead, style, inFlow }),
    }))
}

interface KeyPosition {
  lead: string
  style: AuthorStyle
  inFlow: boolean
}

/**
 * Creates the text and snippet for a key with its value. `values` is either a list of choices or a snippet in an
 * embedded language.
 */
function createKeyTexts(
  key: string,
  values: readonly string[] | string,
  token: TypedWord,
  { lead, style, inFlow }: KeyPosition,
): InsertedText {
  if (token.isKey) return { range: token.range, newText: lead + quoteForToken(key, token, 'plain', inFlow) }
  const isQuoted = token.quote !== undefined || style.json
  const keyText = `${lead}${formatScalar(key, isQuoted ? 'double' : 'plain', inFlow)}: `
  const rangeAndFilter = {
    range: token.whole,
    ...(token.quote !== undefined && { filterText: `${token.quote}${key}` }),
  }
  if (typeof values === 'string') {
    const value = inFlow
      ? formatScalar(values.replaceAll(/\n */g, ''), style.json ? 'double' : 'single', true)
      : indentFollowingLines(`|-\n${values}`, token.column - token.indent + 2)
    return {
      ...rangeAndFilter,
      newText: keyText + snippetToPlainText(value),
      snippet: escapeSnippetText(keyText) + value,
    }
  }
  const formattedValues = values.map(value => formatScalar(value, style.json ? 'double' : 'plain', inFlow))
  const [onlyValue = ''] = formattedValues.length === 1 ? formattedValues : []
  if (onlyValue !== '')
    return { ...rangeAndFilter, newText: keyText + onlyValue, snippet: escapeSnippetText(keyText + onlyValue) }
  const tabStop = style.json ? '"$1"' : '$1'
  const valueSnippet = formattedValues.length > 1 ? snippetChoice(formattedValues) : tabStop
  return { ...rangeAndFilter, newText: keyText, snippet: escapeSnippetText(keyText) + valueSnippet }
}

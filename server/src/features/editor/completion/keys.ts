import { contextOf, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { formatScalar } from '../../../yaml/edit/quote.ts'
import { keyName } from '../../../yaml/key.ts'
import type { Path } from '../../../yaml/path.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import { type Completion, type InsertedText, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'
import { literal, snippetChoice } from './snippet.ts'
import type { AuthorStyle } from './style.ts'
import { inToken, type TypedWord } from './token.ts'

/** The mapping with free keys that gets one. */
export interface KeyTarget {
  /** From the document's root to the new key. */
  path: Path
  /** undefined if the mapping does not exist yet. */
  mapping: MappingNode | undefined
}

/** The keys that the kind suggests for a mapping with free keys, such as labels, with their values. */
export function keyCompletions(
  cursor: Cursor,
  token: TypedWord,
  { path, mapping }: KeyTarget,
  style: AuthorStyle,
  options: FeatureOptions,
): Completion[] {
  const { analyzer, object, lead } = cursor
  const there = new Set(mapping?.entries.map(({ key }) => keyName(key)))
  const inFlow = mapping?.flow ?? false
  const suggestions = analyzer.editing.keys(object, { path, mark: MARK }, contextOf(options, analyzer, object))
  return suggestions
    .filter(({ key }) => !there.has(key))
    .map(({ key, values, detail, documentation }) => ({
      label: key,
      kind: 'field' as const,
      ...(detail !== undefined && { detail }),
      get documentation() {
        return documentation?.()
      },
      ...textsOf(key, values, token, { lead, style, inFlow }),
    }))
}

interface KeyPosition {
  lead: string
  style: AuthorStyle
  inFlow: boolean
}

function textsOf(
  key: string,
  values: readonly string[],
  token: TypedWord,
  { lead, style, inFlow }: KeyPosition,
): InsertedText {
  if (token.isKey) return { range: token.range, newText: lead + inToken(key, token, 'plain', inFlow) }
  const isQuoted = token.quote !== undefined || style.json
  const head = `${lead}${formatScalar(key, isQuoted ? 'double' : 'plain', inFlow)}: `
  const written = values.map(value => formatScalar(value, style.json ? 'double' : 'plain', inFlow))
  const [only = ''] = written.length === 1 ? written : []
  const place = style.json ? '"$1"' : '$1'
  return {
    range: token.whole,
    newText: head + only,
    snippet: literal(head) + (only !== '' ? literal(only) : written.length > 1 ? snippetChoice(written) : place),
    ...(token.quote !== undefined && { filterText: `${token.quote}${key}` }),
  }
}

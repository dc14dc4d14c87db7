import type { StringCompletion } from '../../../analyzers/contract/editing.ts'
import { createCheckContext, type FeatureOptions } from '../../../workspace/feature-options.ts'
import { doubleQuoted } from '../../../yaml/edit/quote.ts'
import { deref } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { hostSpan } from '../../../yaml/scalar-text/runs.ts'
import { mapScalarText } from '../../../yaml/scalar-text/scalar-text.ts'
import type { ScalarStyle } from '../../../yaml/tree.ts'
import { type Completion, MARK } from './completion.ts'
import type { Cursor } from './cursor.ts'

/**
 * Returns completions for an embedded language in a YAML string, or undefined if the cursor is not in such a string.
 */
export function stringCompletions(cursor: Cursor, options: FeatureOptions): Completion[] | undefined {
  const { object, analyzer, spot } = cursor
  if (spot.part !== 'value') return undefined
  const language = analyzer.editing.inString(object, spot.path, createCheckContext(options, analyzer, object))
  const node = language && deref(nodeAt(object.document.root, spot.path))
  if (!language || node?.type !== 'scalar' || node.style === 'plain') return undefined
  const scalar = mapScalarText(object.document, node)
  if (!scalar) return []
  return language.completions(scalar.text, MARK).map(completion => ({
    ...toStringCompletionItem(completion, node.style),
    range: cursor.toRange(hostSpan(scalar, completion.span)),
  }))
}

/**
 * Makes a completion for a text inside a YAML string, escaped for the string's style. Its documentation is computed on
 * demand.
 */
function toStringCompletionItem(completion: StringCompletion, style: ScalarStyle): Omit<Completion, 'range'> {
  const { label, detail, documentation, newText, snippet } = completion
  return {
    label,
    kind: 'value',
    ...(detail !== undefined && { detail }),
    get documentation() {
      return documentation?.()
    },
    newText: escapeForScalarStyle(newText, style),
    ...(snippet !== undefined && { snippet: escapeForScalarStyle(snippet, style) }),
    // The typed text may start with a quote.
    filterText: newText.startsWith('"') ? `"${label}` : label,
  }
}

/** Escapes text for a YAML scalar of the given style. */
function escapeForScalarStyle(text: string, style: ScalarStyle): string {
  if (style === 'double') return doubleQuoted(text).slice(1, -1)
  return style === 'single' ? text.replaceAll("'", "''") : text
}

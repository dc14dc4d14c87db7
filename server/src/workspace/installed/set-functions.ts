/** The functions that Argo CD adds to Sprig's in an ApplicationSet (applicationset/utils). */

import { defineFunction, type TemplateFunction } from '../../helm/functions/signature.ts'
import { formatGoValue } from '../../helm/model/format.ts'
import { integerOfValue, type Value } from '../../helm/model/value.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'

/** SanitizeName */
export const normalizeName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z\d.\ue000-]/gu, '-')
    .slice(0, 253)
    .replace(/^[.-]+|[.-]+$/g, '')

/** SlugifyName takes an optional length, whether to cut between words, and the name. */
function slugify(args: readonly Value[]): string {
  const [length, cutsBetweenWords] = args.slice(0, -1)
  const maxLength = Number(integerOfValue(length ?? null) ?? 50)
  const slug = normalizeName(formatGoValue(args.at(-1) ?? '')).replace(/[.-]+/g, '-')
  if (hasPlaceholder(slug)) return PLACEHOLDER
  if (maxLength <= 0 || slug.length <= maxLength) return slug
  const wordEnd = cutsBetweenWords === false ? -1 : slug.lastIndexOf('-', maxLength)
  return slug.slice(0, wordEnd < 0 ? maxLength : wordEnd)
}

export const APPLICATION_SET_FUNCTIONS: ReadonlyMap<string, TemplateFunction> = new Map([
  ['normalize', defineFunction('s', normalizeName)],
  ['slugify', defineFunction('a*', slugify)],
])

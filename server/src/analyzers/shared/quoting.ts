import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { listAnd, listFirstNames, listOr } from '../../base/wording.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { displayText } from '../../yaml/placeholder.ts'

/** A value from a file or request, for lists and traces: quoted only if it could be misread. */
export function quoteIfNeeded(text: string): string {
  const short = shortened(text)
  return /^[^\s"',:;]+(?::[^\s"',:;]+)*$/.test(short) ? short : JSON.stringify(short)
}

/** A namespace after "in". */
export const formatNamespaceName = (namespace: string): string =>
  namespace === FILES_NAMESPACE ? 'a namespace that the files do not name' : quoteIfNeeded(namespace)

/** A value from a file, for sentences. */
export const quoteValue = (text: string): string => JSON.stringify(shortened(text))

function shortened(text: string): string {
  const start = displayText(text.slice(0, DISPLAY_LIMITS.valueLength + 1))
  return text.length > DISPLAY_LIMITS.valueLength ? `${start.slice(0, DISPLAY_LIMITS.valueLength - 1)}…` : start
}

type FormattedText = (text: string) => string

/** "create, update and 5 more" */
export function formatShortList(texts: readonly string[], formatted: FormattedText = quoteIfNeeded): string {
  return listFirstNames(texts, formatted)
}

/** "get, list and watch", "get, list and 5 more" */
export function joinShortList(
  texts: readonly string[],
  last: 'and' | 'or',
  formatted: FormattedText = quoteIfNeeded,
): string {
  if (texts.length > DISPLAY_LIMITS.names) return formatShortList(texts, formatted)
  const words = texts.map(text => formatted(text))
  return last === 'and' ? listAnd(words) : listOr(words)
}

/** A rule's values. `noun` names the field if the values alone are ambiguous: "namespaces dev and prod". */
export function formatRuleValues(values: readonly string[], noun?: string, formatted?: FormattedText): string {
  const list = joinShortList(values, 'and', formatted)
  return noun ? `${noun}${values.length > 1 ? 's' : ''} ${list}` : list
}

/** A rule's values, and then the requested value that is not among them: "get and list, not update". */
export const formatValueMismatch = (
  values: readonly string[],
  requested: string,
  noun?: string,
  formatted: FormattedText = quoteIfNeeded,
): string => `${formatRuleValues(values, noun, formatted)}, not ${formatted(requested)}`

/** For words that need no quotes. */
export const unquoted: FormattedText = text => text

/** An API group in a list or trace. */
export const formatApiGroup = (group: string): string => (group === '' ? '"" (core)' : quoteIfNeeded(group))

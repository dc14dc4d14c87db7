/**
 * Builds the "not in these files. Did you mean …?" texts for a request that names an unknown workload, Service or
 * service account.
 */

import type { Request } from '../../api/request.ts'
import { listAnd } from '../../base/wording.ts'
import { findSimilarlyNamed } from '../../kubernetes/similar-name.ts'
import { formatNamespacedName } from '../../objects/applied-to.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Reason } from '../contract/explanation.ts'

export interface UnknownName {
  title: string
  suggestion: string | undefined
  /** The object that `suggestion` names. */
  meant: Named | undefined
  /**
   * Whether the name is probably a typo. The same name in another namespace does not count, because users ask that on
   * purpose.
   */
  isMistake: boolean
  /** Says where it was searched for: "these files". */
  formatScope(): string
}

interface Named {
  namespace: string
  name: string
}

/**
 * Suggests an existing object for a name that was not found. A similar name counts as a typo (`isMistake`); the
 * fallback, the same name in another namespace, does not.
 */
export function describeUnknownName(
  title: string,
  requestedName: Partial<Named> & Pick<Named, 'name'>,
  existingNames: readonly Named[],
) {
  const literalNames = existingNames.filter(({ namespace, name }) => !hasPlaceholder(namespace + name))
  const similarName = findSimilarlyNamed(requestedName, literalNames)
  const intendedName = similarName ?? literalNames.find(({ name }) => name === requestedName.name)
  return {
    title,
    suggestion: intendedName && formatNamespacedName(intendedName.namespace, intendedName.name),
    meant: intendedName,
    isMistake: similarName !== undefined,
  }
}

/**
 * Returns a `dependsOn` entry for each probable typo, because the answer may be about the wrong object. With
 * `countsAllSuggestions`, the same name in another namespace gets one too.
 */
export const listNameMistakeReasons = (names: readonly UnknownName[], countsAllSuggestions = false): string[] =>
  names.flatMap(({ title, isMistake, suggestion }) =>
    isMistake || (countsAllSuggestions && suggestion) ? `what is meant by ${title}` : [],
  )

/** "web is not in these files. Did you mean shop/prod-web?" */
export function formatUnknownNames(names: readonly UnknownName[], note = ''): string {
  const absences = Array.from(
    Map.groupBy(names, ({ formatScope }) => formatScope()),
    ([scope, group]) =>
      `${listAnd(group.map(({ title }) => title))} ${group.length > 1 ? 'are' : 'is'} not in ${scope}`,
  )
  const suggestions = [...new Set(names.flatMap(({ suggestion }) => suggestion ?? []))]
  return `${absences.join(', and ')}${note}${suggestions.length > 0 ? `. Did you mean ${listAnd(suggestions)}?` : ''}`
}

/**
 * Adds the unknown names to a reason as a note. If a name is probably a typo, that text replaces the reason.
 * `meantRequest` is the request with the suggested names, and `irrelevance` says why a name does not matter.
 */
export function withUnknownNames(
  reason: Reason,
  names: readonly UnknownName[],
  meantRequest: Request,
  irrelevance = '',
): Reason {
  if (names.length === 0) return reason
  const suggestion = buildNameSuggestion(names, meantRequest)
  if (names.some(({ isMistake }) => isMistake)) return { text: formatUnknownNames(names), suggestion }
  return { ...reason, suggestion, notes: [formatUnknownNames(names, irrelevance), ...(reason.notes ?? [])] }
}

/** Like `withUnknownNames`, for a verdict that depends on the names. They come first, and the likely case follows. */
export function leadWithUnknownNames(reason: Reason, names: readonly UnknownName[], meantRequest: Request): Reason {
  if (names.length === 0 || names.some(({ isMistake }) => isMistake))
    return withUnknownNames(reason, names, meantRequest)
  const { text, notes = [], outcomeIf, conditions = [] } = reason
  const likelyCase = outcomeIf === undefined ? [] : [`It ${outcomeIf} if ${listAnd(conditions)}`]
  return {
    text: formatUnknownNames(names),
    suggestion: buildNameSuggestion(names, meantRequest),
    notes: [...likelyCase, text, ...notes],
    conditions: outcomeIf === undefined ? conditions : [],
  }
}

function buildNameSuggestion(names: readonly UnknownName[], request: Request): Reason['suggestion'] {
  const suggestedNames = names.flatMap(name => name.suggestion ?? [])
  return suggestedNames.length > 0 ? { names: listAnd(suggestedNames), request } : undefined
}

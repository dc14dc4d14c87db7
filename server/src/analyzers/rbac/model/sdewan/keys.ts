import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { findNearestWord } from '../../../../kubernetes/nearest.ts'
import { type BucketNames, bucketResources, suggestPlural } from './names.ts'
import { filterByBucketPattern, isBucketPattern, isMatchAllPattern } from './pattern.ts'

/** Why a key of the annotation matches no guarded resource. */
type KeyFault = WrongKey | { type: 'unguarded'; resource: string }

interface WrongKey {
  /** The first mistake, if there are several. */
  type: 'whitespace' | 'case' | 'singular' | 'group' | 'subresource' | 'glob' | 'typo' | 'unknown'
  /** The key without any of its mistakes; [] if that is unclear. Only a pattern can become several keys. */
  suggestion: readonly string[]
  /** The unsupported character of a pattern. */
  character?: string
}

export interface EvaluatedKey {
  /** The guarded resources that it matches. */
  matched: readonly string[]
  fault: KeyFault | undefined
}

export function evaluateBucketKey(key: string, names: BucketNames): EvaluatedKey {
  const matched = filterByBucketPattern(key, names.resources)
  return { matched, fault: matched.length > 0 ? undefined : faultOf(key, names) }
}

/** The guarded resources that keys match. */
export const resourcesMatchingKeys = (keys: readonly string[], names: BucketNames): string[] =>
  names.resources.filter(resource => keys.some(key => filterByBucketPattern(key, [resource]).length > 0))

/** The intended keys; [] if the key is correct or the intention is unclear. */
export function suggestBucketKeys(key: string, names: BucketNames): readonly string[] {
  const { fault } = evaluateBucketKey(key, names)
  return !fault || fault.type === 'unguarded' ? [] : fault.suggestion
}

/** Diagnoses an annotation key that matches no resource that the webhook guards, and suggests keys that do. */
function faultOf(key: string, names: BucketNames): KeyFault {
  const fault = mistakeIn(key, names) ?? typoIn(key, names)
  const suggestion = fault.suggestion.filter(
    suggestedKey => filterByBucketPattern(suggestedKey, names.resources).length > 0,
  )
  // The right spelling does not help if the webhook is never called for the resource.
  const [resource] = [key, ...(suggestion.length > 0 ? [] : fault.suggestion)].flatMap(spelling =>
    filterByBucketPattern(spelling, names.unguarded),
  )
  return resource === undefined ? { ...fault, suggestion } : { type: 'unguarded', resource }
}

const mistakeIn = (key: string, names: BucketNames): WrongKey | undefined =>
  whitespaceIn(key, names) ??
  slashIn(key, names) ??
  groupIn(key, names) ??
  suggestWord(key, names) ??
  globIn(key, names)

function typoIn(key: string, names: BucketNames): WrongKey {
  const suggestion = findNearestWord(key, bucketResources(names))
  return suggestion === undefined ? { type: 'unknown', suggestion: [] } : { type: 'typo', suggestion: [suggestion] }
}

const matchesAnyResource = (key: string, names: BucketNames): boolean =>
  filterByBucketPattern(key, bucketResources(names)).length > 0

/**
 * Returns a mistake of this type with its suggestion, if the partly corrected key `rest` matches a resource or can be
 * corrected further.
 */
function withRest(type: WrongKey['type'], rest: string, names: BucketNames): WrongKey | undefined {
  if (matchesAnyResource(rest, names)) return { type, suggestion: [rest] }
  const next = mistakeIn(rest, names)
  if (!next?.suggestion.length) return undefined
  return next.type === 'glob' ? next : { type, suggestion: next.suggestion }
}

function whitespaceIn(key: string, names: BucketNames): WrongKey | undefined {
  const rest = key.replace(/\s/g, '')
  return rest === key ? undefined : withRest('whitespace', rest, names)
}

/** "mwan3rules/status", "batch.sdewan.akraino.org/mwan3rules", "batch.sdewan.akraino.org/v1alpha1/mwan3rules/status". */
function slashIn(key: string, names: BucketNames): WrongKey | undefined {
  const [first = '', ...others] = key.split('/', 4)
  if (others.length === 0) return undefined
  // In "pods/*" and "*/mwan3rules", the star is not the resource.
  const resources = others.filter(part => isGroup(first, names) || !isMatchAllPattern(part))
  const [afterGroup] = resources.flatMap(part => withRest('group', part, names) ?? [])
  return (isMatchAllPattern(first) && afterGroup) || (withRest('subresource', first, names) ?? afterGroup)
}

/** "mwan3rules.batch.sdewan.akraino.org" */
function groupIn(key: string, names: BucketNames): WrongKey | undefined {
  const dot = key.indexOf('.')
  return dot >= 0 && isGroup(key.slice(dot + 1), names) ? withRest('group', key.slice(0, dot), names) : undefined
}

/** The group, its first parts, or the group after a version. */
function isGroup(written: string, { group }: BucketNames): boolean {
  const text = written.toLowerCase()
  return text !== '' && (`${group}.`.startsWith(`${text}.`) || text.endsWith(group))
}

/** A plural with uppercase letters, a kind, or a singular. */
function suggestWord(key: string, names: BucketNames): WrongKey | undefined {
  const lower = key.toLowerCase()
  if (lower !== key && matchesAnyResource(lower, names)) return { type: 'case', suggestion: [lower] }
  const plural = isBucketPattern(key) ? undefined : suggestPlural(key, names)
  return plural === undefined ? undefined : { type: 'singular', suggestion: [plural] }
}

/** Characters of other pattern languages, which the webhook compares literally. */
const FOREIGN = /[[\]{}()^$|!\\.+,]/

function globIn(key: string, names: BucketNames): WrongKey | undefined {
  const character = FOREIGN.exec(key)?.[0]
  if (character === undefined) return undefined
  return {
    type: 'glob',
    character,
    suggestion: suggestGlob(key).filter(suggestedKey => matchesAnyResource(suggestedKey, names)),
  }
}

/** The name of a resource is a DNS label. */
const MAX_RESOURCE_LENGTH = 63

/**
 * Approximates a shell pattern or regular expression with annotation keys, which support only * and ?: "(a|b).*" gives
 * "a*" and "b*". The keys can match more than the pattern, because "[a-z]" becomes "?" and "[ab]*" becomes "*". Returns
 * [] if the pattern cannot be translated, or needs too many keys.
 */
function suggestGlob(key: string): string[] {
  if (key.length > DISPLAY_LIMITS.items * MAX_RESOURCE_LENGTH) return []
  const normalizedPattern = key
    .toLowerCase()
    .replace(/^\^|\$$/g, '')
    .replace(/\\(.)/g, '$1')
    .replace(/\(([^()]*)\)/g, (_, inside: string) => `{${inside.replaceAll('|', ',')}}`)
  const alternatives = normalizedPattern.split('|').flatMap(expand)
  const keys = [...new Set(alternatives.map(simplified))]
  return keys.length > DISPLAY_LIMITS.items || keys.some(key => /[^a-z0-9*?-]/.test(key)) ? [] : keys
}

/** Expands {a,b}, (a|b) and [ab], one group after the other in all texts; stops when there are too many. */
function expand(text: string): string[] {
  let texts = [text]
  while (texts.length <= DISPLAY_LIMITS.items && texts.some(alternative => GROUP.test(alternative)))
    texts = texts.flatMap(expandFirst)
  return texts.flatMap(alternative => alternative.split(',')).slice(0, DISPLAY_LIMITS.items + 1)
}

const GROUP = /\{([^{}]*)\}|\[([^[\]]*)\](\*?)/

function expandFirst(text: string): string[] {
  const groupMatch = GROUP.exec(text)
  if (!groupMatch) return [text]
  const before = text.slice(0, groupMatch.index)
  const after = text.slice(groupMatch.index + groupMatch[0].length)
  const choices = choicesOfGroup(groupMatch)
  return choices.length > DISPLAY_LIMITS.items ? [] : choices.map(choice => before + choice.trim() + after)
}

function choicesOfGroup([, list, letters = '', star]: RegExpExecArray): string[] {
  if (list !== undefined) return list.split(',')
  return star ? ['*'] : classOf(letters)
}

/** A range or a negated class becomes "?", one unknown letter. */
function classOf(letters: string): string[] {
  if (/^[a-z0-9]+$/.test(letters)) return [...letters]
  return letters === '' ? [] : ['?']
}

/** `.*` in a regular expression becomes `*`, `.` becomes `?`, and several `*` in a row become one. */
const simplified = (text: string): string =>
  text.replace(/\.\*/g, '*').replace(/\.\+/g, '?*').replace(/\./g, '?').replace(/\*+/g, '*')

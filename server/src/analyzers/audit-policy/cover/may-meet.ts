import type { Minor } from '../../../kubernetes/version.ts'
import { urlPrefix } from '../../access-lists/url-patterns.ts'
import { groupMatches, isResourceRule, isUrlRule } from '../match/conditions.ts'
import type { AuditRule, GroupResources } from '../model.ts'

/**
 * Whether some request may match both rules. False only when that is certain: a user may be in any group, and a
 * template may fill in anything.
 */
export function mayMeet(a: AuditRule, b: AuditRule, version: Minor): boolean {
  if (a.incomplete || b.incomplete) return true
  if (isUrlRule(a) ? isResourceRule(b) : isResourceRule(a) && isUrlRule(b)) return false
  if (!listsMeet(a.users, b.users) || !listsMeet(a.verbs, b.verbs)) return false
  if (isUrlRule(a) && isUrlRule(b)) return some(a.nonResourceURLs, b.nonResourceURLs, urlsMeet)
  return listsMeet(a.namespaces, b.namespaces) && entriesMeet(a.resources, b.resources, version)
}

/** An empty list sets no condition. */
const listsMeet = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === 0 || b.length === 0 || some(a, b, (one, other) => one === other)

const some = <T>(a: readonly T[], b: readonly T[], meet: (one: T, other: T) => boolean): boolean =>
  a.length * b.length > MAX_PAIRS || a.some(one => b.some(other => meet(one, other)))

/** Longer lists are assumed to meet, because comparing them would take too long. */
const MAX_PAIRS = 10_000

function urlsMeet(a: string, b: string): boolean {
  const [one, other] = [urlPrefix(a), urlPrefix(b)]
  if (one === undefined) return other === undefined ? a === b : a.startsWith(other)
  return other === undefined ? b.startsWith(one) : one.startsWith(other) || other.startsWith(one)
}

const entriesMeet = (a: readonly GroupResources[], b: readonly GroupResources[], version: Minor): boolean =>
  a.length === 0 || b.length === 0 || some(a, b, (one, other) => entryMeets(one, other, version))

function entryMeets(a: GroupResources, b: GroupResources, version: Minor): boolean {
  if (!groupMatches(a.group, b.group, version) && !groupMatches(b.group, a.group, version)) return false
  if (a.resources.length === 0 || b.resources.length === 0) return true
  return listsMeet(a.resourceNames, b.resourceNames) && some(a.resources, b.resources, patternsMeet)
}

function patternsMeet(a: string, b: string): boolean {
  if (a === '*' || b === '*') return true
  const [one = '', part = ''] = a.split('/')
  const [other = '', otherPart = ''] = b.split('/')
  return partsMeet(one, other) && partsMeet(part, otherPart)
}

const partsMeet = (a: string, b: string): boolean => a === b || a === '*' || b === '*'

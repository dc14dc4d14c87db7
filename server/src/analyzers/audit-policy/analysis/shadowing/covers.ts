import { urlPatternPrefix } from '../../../../kubernetes/url-patterns.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { isResourceRule, isUrlRule } from '../../evaluate/conditions.ts'
import type { AuditRule } from '../../model/model.ts'
import { resourcesCover } from './resources-cover.ts'
import { verbsOfAuditRule } from './verbs-of.ts'

/**
 * Whether `a` also matches every request that `b` matches. True only if that is certain, whatever a template may fill
 * in. False if no request at all matches `b`, unless `a` matches everything.
 */
export function auditRuleCovers(a: AuditRule, b: AuditRule, version: Minor): boolean {
  if (a.incomplete) return false
  if (matchesEveryRequest(a)) return true
  if (b.incomplete || !textsCover(a.users, b.users) || !textsCover(a.userGroups, b.userGroups)) return false
  const resourceVerbs = isUrlRule(b) ? [] : verbsOfAuditRule('resource', b)
  const urlVerbs = isResourceRule(b) ? [] : verbsOfAuditRule('url', b)
  if (hasNoVerbs(resourceVerbs) && hasNoVerbs(urlVerbs)) return false
  return (
    (hasNoVerbs(resourceVerbs) || (verbsCover(a, resourceVerbs) && coversResources(a, b, version))) &&
    (hasNoVerbs(urlVerbs) || (verbsCover(a, urlVerbs) && coversUrls(a, b)))
  )
}

/** No condition at all: matches every request. */
const matchesEveryRequest = (rule: AuditRule): boolean =>
  rule.users.length + rule.userGroups.length + rule.verbs.length + rule.nonResourceURLs.length === 0 &&
  !isResourceRule(rule)

type Verbs = ReturnType<typeof verbsOfAuditRule>

const hasNoVerbs = (verbs: Verbs): boolean => verbs !== 'any' && verbs.length === 0

function verbsCover(a: AuditRule, verbs: Verbs): boolean {
  if (a.verbs.length === 0) return true
  return verbs !== 'any' && textsCover(a.verbs, verbs)
}

/** Checks whether `a` covers the namespaces and resources of `b`. */
function coversResources(a: AuditRule, b: AuditRule, version: Minor): boolean {
  return !isUrlRule(a) && textsCover(a.namespaces, b.namespaces) && resourcesCover(a.resources, b.resources, version)
}

/** Checks whether `a` covers the non-resource URLs of `b`. */
function coversUrls(a: AuditRule, b: AuditRule): boolean {
  if (isResourceRule(a)) return false
  return !isUrlRule(a) || urlsCover(a.nonResourceURLs, isUrlRule(b) ? b.nonResourceURLs : ['*'])
}

/** Checks whether list `a` matches every string that list `b` matches. An empty list matches everything. */
function textsCover(a: readonly string[], b: readonly string[]): boolean {
  if (a.length === 0) return true
  if (b.length === 0) return false
  const known = new Set(a)
  return b.every(text => known.has(text) && !hasPlaceholder(text))
}

/** Whether each path that an entry of `b` matches is matched by one of `a`. */
const urlsCover = (a: readonly string[], b: readonly string[]): boolean => b.every(createUrlCoverageTest(a))

/**
 * Returns a predicate that checks whether `patterns` match every path that a given URL pattern matches: "/api*" covers
 * "/apis*". It indexes `patterns` once instead of scanning them on each call.
 */
function createUrlCoverageTest(patterns: readonly string[]): (url: string) => boolean {
  const paths = new Set(patterns)
  const prefixes = new Set(patterns.flatMap(url => urlPatternPrefix(url) ?? []))
  const lengths = [...new Set([...prefixes].map(prefix => prefix.length))]
  const hasPrefixOf = (text: string) =>
    lengths.some(length => length <= text.length && prefixes.has(text.slice(0, length)))
  return url => {
    if (hasPlaceholder(url)) return prefixes.has('')
    const prefix = urlPatternPrefix(url)
    return prefix === undefined ? paths.has(url) || hasPrefixOf(url) : hasPrefixOf(prefix)
  }
}

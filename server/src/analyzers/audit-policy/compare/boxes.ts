import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { pathMatches } from '../../access-lists/url-patterns.ts'
import { groupMatches, isResourceRule, isUrlRule } from '../match/conditions.ts'
import type { AuditRule, GroupResources } from '../model.ts'

/** One way in which a rule matches: one of its entries, with one of its patterns. All conditions of a box must hold. */
export interface MatchBox {
  rule: AuditRule
  entry?: GroupResources
  /** "pods/log"; without one, the whole group. */
  pattern?: string
}

/** The boxes that can match resource requests or URL requests, in the order of the rules. */
export const boxesOf = (rules: readonly AuditRule[], kind: 'resource' | 'url'): MatchBox[] =>
  rules.flatMap((rule): MatchBox[] => {
    if (kind === 'url') return isResourceRule(rule) ? [] : [{ rule }]
    if (isUrlRule(rule)) return []
    if (rule.resources.length === 0) return [{ rule }]
    return rule.resources.flatMap(entry =>
      entry.resources.length === 0 ? [{ rule, entry }] : entry.resources.map(pattern => ({ rule, entry, pattern })),
    )
  })

/** One part of a request, and what boxes require of it. */
export interface Dimension {
  /** Whether the box requires anything here. */
  isFree(box: MatchBox): boolean
  holds(box: MatchBox, request: RequestAttributes): boolean
}

const listed = (list: 'verbs' | 'namespaces', part: 'verb' | 'namespace'): Dimension => ({
  isFree: ({ rule }) => rule[list].length === 0,
  holds: ({ rule }, request) => rule[list].length === 0 || rule[list].includes(request[part]),
})

/** The two parts of a pattern; undefined matches everything. See `resourceMatches`. */
function splitPattern(pattern: string | undefined): [resource: string | undefined, subresource: string | undefined] {
  if (pattern === undefined || pattern === '*') return [undefined, undefined]
  const slash = pattern.indexOf('/')
  if (slash < 0) return [pattern, '']
  const [resource, subresource] = [pattern.slice(0, slash), pattern.slice(slash + 1)]
  return subresource === '*' ? [resource, undefined] : [resource === '*' ? undefined : resource, subresource]
}

export const SENDER: Dimension = {
  isFree: ({ rule }) => rule.users.length + rule.userGroups.length === 0,
  holds: ({ rule: { users, userGroups } }, { user, groups }) =>
    (users.length === 0 || (user !== undefined && users.includes(user))) &&
    (userGroups.length === 0 || groups.some(group => userGroups.includes(group))),
}

export const VERB = listed('verbs', 'verb')
export const NAMESPACE = listed('namespaces', 'namespace')

export const API_GROUP = (version: Minor): Dimension => ({
  isFree: ({ entry }) => entry === undefined,
  holds: ({ entry }, { apiGroup }) => entry === undefined || groupMatches(entry.group, apiGroup, version),
})

export const RESOURCE: Dimension = {
  isFree: ({ pattern }) => splitPattern(pattern)[0] === undefined,
  holds: ({ pattern }, { resource }) => [undefined, resource].includes(splitPattern(pattern)[0]),
}

export const SUBRESOURCE: Dimension = {
  isFree: ({ pattern }) => splitPattern(pattern)[1] === undefined,
  holds: ({ pattern }, { subresource }) => [undefined, subresource].includes(splitPattern(pattern)[1]),
}

/** An entry without resources ignores its resourceNames. */
export const NAME: Dimension = {
  isFree: ({ entry, pattern }) => pattern === undefined || !entry?.resourceNames.length,
  holds: ({ entry, pattern }, { name }) =>
    pattern === undefined || !entry?.resourceNames.length || entry.resourceNames.includes(name),
}

export const URL_PATH: Dimension = {
  isFree: ({ rule }) => !isUrlRule(rule),
  holds: ({ rule }, { path }) => !isUrlRule(rule) || rule.nonResourceURLs.some(url => pathMatches(url, path)),
}

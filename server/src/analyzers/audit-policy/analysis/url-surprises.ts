import { memoize } from '../../../base/memoize.ts'
import { editDistance } from '../../../kubernetes/nearest.ts'
import {
  computeUrlReach,
  createUrlReachCache,
  urlPatternMatches,
  urlPatternPrefix,
} from '../../../kubernetes/url-patterns.ts'
import { type Minor, minorOfVersion } from '../../../kubernetes/version.ts'
import { nonResourceURLs } from '../../../kubernetes/well-known.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { isListed, replaceListItem, type TextList } from '../../shared/lists.ts'
import { isUrlRule } from '../evaluate/conditions.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

/** How an entry in nonResourceURLs differs from what it seems to match. */
export type UrlSurprise =
  /** The path of a request is compared without its query string. */
  | { what: 'query'; instead: string }
  /** Entry `by` of the list matches everything that this one does. */
  | { what: 'covered'; by: number }
  | { what: 'gone'; since: Minor }
  /** The path is served without a trailing slash, and no entry matches that. */
  | { what: 'slash' | 'below'; path: string; instead: string }
  /** Nothing is served at the path itself, or only a list of the paths below it. */
  | { what: 'parent' | 'alone'; instead: string }
  | { what: 'misspelt'; path: string; instead: string }

/** A nonResourceURLs entry that does not match as its author expects. */
export interface SurprisingUrl {
  rule: AuditRule
  list: TextList
  index: number
  surprise: UrlSurprise
}

/** Diagnoses all nonResourceURLs entries of a policy. Skips templated lists. */
export const findSurprisingUrls = (policy: AuditPolicy, version: Minor): SurprisingUrl[] => {
  const reachOf = createUrlReachCache()
  return policy.rules.filter(isUrlRule).flatMap(rule => {
    const list = { path: [...rule.path, 'nonResourceURLs'], items: rule.nonResourceURLs }
    if (rule.incomplete || list.items.some(hasPlaceholder)) return []
    return diagnoseUrlList(list.items, version, reachOf).flatMap((surprise, index) =>
      surprise ? [{ rule, list, index, surprise }] : [],
    )
  })
}

/**
 * Returns, for each entry of nonResourceURLs, its likely mistake or undefined: a query string, a wildcard that already
 * covers it, or a wrong path. Other lint rules report entries that can match no path at all.
 */
export function diagnoseUrlList(
  urls: readonly string[],
  version: Minor,
  reachOf = computeUrlReach,
): (UrlSurprise | undefined)[] {
  const findCoveringIndex = createCoveringUrlLookup(urls)
  // Caches the few paths that are compared with the whole list, which may be long.
  const isMatched = memoize((path: string) => urls.some(url => urlPatternMatches(url, path)))
  return urls.map((url, index) => {
    if (!isValidAuditUrl(url) || reachOf(url).kind !== 'urls') return undefined
    const queryStart = url.search(/[?#]/)
    if (queryStart > 0) return { what: 'query', instead: url.slice(0, queryStart) }
    const coveringIndex = findCoveringIndex(index)
    return coveringIndex === undefined ? diagnoseUrl(url, version, isMatched) : { what: 'covered', by: coveringIndex }
  })
}

export const changeUrlFix = (list: TextList, index: number, url: string): FixPlan => ({
  title: `Change to "${url}"`,
  preferred: true,
  changes: replaceListItem(list, index, isListed(list, url) ? [] : [url]),
})

/** kube-apiserver rejects other entries. */
export const isValidAuditUrl = (url: string): boolean => url.startsWith('/') && !url.slice(0, -1).includes('*')

/**
 * Compares a URL pattern with the paths that kube-apiserver serves. Detects removed paths, a missing "*", an extra
 * trailing slash, and typos.
 */
function diagnoseUrl(url: string, version: Minor, isMatched: (path: string) => boolean): UrlSurprise | undefined {
  const since = removedSince(url, version)
  if (since !== undefined) return { what: 'gone', since }
  const prefix = urlPatternPrefix(url)
  const stem = prefix ?? url
  const star = prefix === undefined ? '' : '*'
  const path = stem.endsWith('/') ? stem.slice(0, -1) : stem
  if (path === '') return undefined
  if (isOnlyParent(path)) return star || isMatched(`${path}/x`) ? undefined : { what: 'parent', instead: `${path}/*` }
  if (!star && isDirectory(path) && !isMatched(`${path}/x`)) return { what: 'alone', instead: `${path}*` }
  if (path !== stem && isKnownUrl(path) && !isMatched(path)) {
    return { what: star ? 'below' : 'slash', path, instead: path + star }
  }
  const suggestion = suggestKnownUrl(path, prefix !== undefined, version)
  return suggestion === undefined ? undefined : { what: 'misspelt', path: suggestion, instead: suggestion + star }
}

/** Returns a lookup from an entry's index to the index of a wildcard entry that makes it redundant. */
function createCoveringUrlLookup(urls: readonly string[]): (index: number) => number | undefined {
  const indexByPrefix = new Map<string, number>()
  urls.forEach((url, index) => {
    const prefix = urlPatternPrefix(url)
    if (prefix !== undefined && !indexByPrefix.has(prefix)) indexByPrefix.set(prefix, index)
  })
  const lengths = [...new Set([...indexByPrefix.keys()].map(prefix => prefix.length))].sort((a, b) => a - b)
  return index => {
    const url = urls[index] ?? ''
    const prefix = urlPatternPrefix(url)
    const stem = prefix ?? url
    const maxPrefixLength = prefix === undefined ? stem.length : stem.length - 1
    for (const length of lengths) {
      const coveringIndex = length > maxPrefixLength ? undefined : indexByPrefix.get(stem.slice(0, length))
      if (coveringIndex !== undefined) return coveringIndex
    }
    return undefined
  }
}

/** Paths that kube-apiserver serves or served before; with `subtree`, also everything below the path. */
interface KnownUrl {
  path: string
  subtree: boolean
  /** The first minor version without it. */
  removed: Minor
}

const SUBTREES = new Set(nonResourceURLs.flatMap(({ path }) => (path.endsWith('/*') ? [path.slice(0, -2)] : [])))

const KNOWN: readonly KnownUrl[] = nonResourceURLs
  .filter(({ ruleForm, path }) => !ruleForm && (path === '/' || !path.endsWith('/')))
  .map(({ path, removed }) => ({
    path,
    subtree: SUBTREES.has(path),
    removed: removed === undefined ? Number.POSITIVE_INFINITY : minorOfVersion(removed),
  }))

const PATHS = new Set(KNOWN.map(({ path }) => path))

const isKnownUrl = (path: string): boolean => PATHS.has(path)

/**
 * Returns the version that removed the last path that the pattern matches. Undefined if a matching path is still
 * served, or if none is known.
 */
function removedSince(url: string, version: Minor): Minor | undefined {
  const matched = KNOWN.filter(({ path }) => urlPatternMatches(url, path))
  if (matched.length === 0 || matched.some(({ removed }) => removed > version)) return undefined
  return Math.max(...matched.map(({ removed }) => removed))
}

/** Nothing is served at such a path itself, only below it: /openapi, /debug. */
const isOnlyParent = (path: string): boolean =>
  path === '/openapi' || (!PATHS.has(path) && KNOWN.some(known => known.path.startsWith(`${path}/`)))

/** The path serves only a list of the paths below it. */
const isDirectory = (path: string): boolean => ['/api', '/apis', '/logs', '/debug/pprof'].includes(path)

/** Suggests a correction for a misspelled path: /healthz for /heatlhz. */
function suggestKnownUrl(stem: string, isPrefix: boolean, version: Minor): string | undefined {
  const served = KNOWN.filter(({ removed }) => removed > version)
  const isServed = ({ path, subtree }: KnownUrl) =>
    path === stem || (isPrefix && path.startsWith(stem)) || (subtree && stem.startsWith(`${path}/`))
  if (served.some(isServed)) return undefined
  const written = stem.toLowerCase()
  const bound = stem.length < 9 ? 1 : 2
  return served.find(({ path }) => editDistance(written, path, bound) !== undefined)?.path
}

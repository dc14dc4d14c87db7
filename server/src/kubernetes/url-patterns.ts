import { memoize } from '../base/memoize.ts'
import { parseRequestInfo, type RequestInfo } from './request-info.ts'

/** A star at the end makes the entry a prefix, which does not have to end at a slash. */
export function urlPatternMatches(url: string, path: string): boolean {
  if (url === path) return true
  const prefix = urlPatternPrefix(url)
  return prefix !== undefined && path.startsWith(prefix)
}

/** The text before the star or stars at the end (strings.TrimRight); undefined without a star. */
export function urlPatternPrefix(url: string): string | undefined {
  if (!url.endsWith('*')) return undefined
  let end = url.length - 1
  while (end > 0 && url[end - 1] === '*') end--
  return url.slice(0, end)
}

/** Classifies a nonResourceURLs pattern by whether its paths are non-resource requests or resource requests. */
export type UrlReach =
  | { kind: 'urls' }
  /** All matching paths are resource requests, which nonResourceURLs never matches. */
  | { kind: 'resources'; info: RequestInfo }
  /** All matching paths are resource requests except `path`, a discovery URL with a trailing slash. */
  | { kind: 'resources-below'; info: RequestInfo; path: string }

/**
 * Classifies a pattern by parsing its shortest matching path and a longer path. Two samples are enough, because
 * extending a resource path never makes it a non-resource path.
 */
export function computeUrlReach(url: string): UrlReach {
  const prefix = urlPatternPrefix(url)
  const shortest = resourceAt(prefix ?? url)
  if (prefix === undefined) return shortest ? { kind: 'resources', info: shortest } : { kind: 'urls' }
  const below = resourceAt(`${prefix}x`)
  if (!below) return { kind: 'urls' }
  return shortest ? { kind: 'resources', info: shortest } : { kind: 'resources-below', info: below, path: prefix }
}

/** Returns a memoized `computeUrlReach`, for use within one policy. */
export const createUrlReachCache = (): ((url: string) => UrlReach) => memoize(computeUrlReach)

/**
 * Parses an unescaped path from a policy as a resource request, or returns undefined for a non-resource path. A bare
 * /api/v1/watch is invalid, so it is classified by a path below it.
 */
function resourceAt(path: string): RequestInfo | undefined {
  if (!path.includes('api')) return undefined
  const escaped = path.replaceAll('%', '%25').replaceAll('?', '%3F')
  const exact = parseRequestInfo('GET', escaped)
  const info = 'error' in exact ? parseRequestInfo('GET', `${escaped}/x`) : exact
  return 'error' in info || !info.isResourceRequest ? undefined : info
}

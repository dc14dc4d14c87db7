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

/** The kind of requests that kube-apiserver sees in the paths that an entry in nonResourceURLs matches. */
export type UrlReach =
  | { kind: 'urls' }
  /** All of them are paths of resource requests, which are never matched by URL. */
  | { kind: 'resources'; info: RequestInfo }
  /** All except one, which is a discovery document with a trailing slash. */
  | { kind: 'resources-below'; info: RequestInfo; path: string }

/**
 * Checks the shortest path and a longer one with RequestInfo. All others are like one of the two, because the path of a
 * resource only gets longer.
 */
export function computeUrlReach(url: string): UrlReach {
  const prefix = urlPatternPrefix(url)
  const shortest = resourceAt(prefix ?? url)
  if (prefix === undefined) return shortest ? { kind: 'resources', info: shortest } : { kind: 'urls' }
  const below = resourceAt(`${prefix}x`)
  if (!below) return { kind: 'urls' }
  return shortest ? { kind: 'resources', info: shortest } : { kind: 'resources-below', info: below, path: prefix }
}

/** The reach of the URLs in one policy, computed once for each. */
export const createUrlReachCache = (): ((url: string) => UrlReach) => memoize(computeUrlReach)

/**
 * Of a path as the policy writes it: nothing in it is escaped. Only below /api and /apis are resources. A bare
 * /api/v1/watch is rejected, but not the paths below it.
 */
function resourceAt(path: string): RequestInfo | undefined {
  if (!path.includes('api')) return undefined
  const escaped = path.replaceAll('%', '%25').replaceAll('?', '%3F')
  const exact = parseRequestInfo('GET', escaped)
  const info = 'error' in exact ? parseRequestInfo('GET', `${escaped}/x`) : exact
  return 'error' in info || !info.isResourceRequest ? undefined : info
}

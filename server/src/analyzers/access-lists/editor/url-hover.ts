import { escapeMarkdown, inlineCode, joinParagraphs, listFirstBullets } from '../../../base/markdown.ts'
import { computeUrlReach, urlPatternMatches, urlPatternPrefix } from '../../../kubernetes/url-patterns.ts'
import { type Minor, minorOfVersion } from '../../../kubernetes/version.ts'
import { nonResourceURLs, type WellKnownUrl } from '../../../kubernetes/well-known.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'

/** What an entry in nonResourceURLs matches, and what kube-apiserver serves there. */
export function urlHover(url: string, version: Minor): string {
  return joinParagraphs(`${inlineCode(url)} · ${formatForm(url)}`, formatMatched(url), formatServed(url, version))
}

function formatForm(url: string): string {
  if (url === '*') return 'any URL'
  return urlPatternPrefix(url) === undefined ? 'URL path' : 'URL path prefix'
}

function formatMatched(url: string): string {
  const reach = computeUrlReach(url)
  if (reach.kind === 'resources') {
    return 'This is the path of a resource request, which is matched by `resources`, not by URL.'
  }
  if (url === '*') return `All non-resource requests. ${NO_RESOURCES}`
  const prefix = urlPatternPrefix(url)
  if (prefix === undefined) return 'Only this path, not the paths below it. Query strings are ignored.'
  const below = `Every path that starts with ${inlineCode(prefix)}${beyondSegment(prefix)}.`
  return /^\/apis?(?:$|\/)/.test(prefix) || '/apis'.startsWith(prefix) ? `${below} ${NO_RESOURCES}` : below
}

const NO_RESOURCES =
  'Resource requests, such as `/api/v1/pods` or `/apis/apps/v1/deployments`, are never matched by URL.'

/** A prefix does not have to end at a slash. */
const beyondSegment = (prefix: string): string =>
  prefix.endsWith('/') || prefix === ''
    ? ''
    : `, including ${inlineCode(`${prefix}/x`)} and ${inlineCode(`${prefix}x`)}`

function formatServed(url: string, version: Minor): string | undefined {
  const served = nonResourceURLs.filter(known => isServed(known, version))
  if (urlPatternPrefix(url) === undefined) {
    const exact = served.find(({ path }) => path === url)
    return exact && `Served by kube-apiserver: ${escapeMarkdown(exact.what)}${sinceOf(exact)}.`
  }
  const matched = served.filter(({ path, ruleForm }) => !ruleForm && urlPatternMatches(url, path))
  if (matched.length === 0) return undefined
  const lines = listFirstBullets(
    matched,
    known => `${inlineCode(known.path)}: ${escapeMarkdown(known.what)}${sinceOf(known)}`,
  )
  return ['Served by kube-apiserver:', ...lines].join('\n')
}

const sinceOf = ({ since }: WellKnownUrl): string => (since === undefined ? '' : ` (since ${since})`)

const isServed = ({ since, removed, notKubeApiserver, path }: WellKnownUrl, version: Minor): boolean =>
  !notKubeApiserver &&
  (since === undefined || minorOfVersion(since) <= version) &&
  (removed === undefined || minorOfVersion(removed) > version) &&
  (path === '/' || !path.endsWith('/'))

/** `first`, then the paths that kube-apiserver serves. */
export function urlSuggestions(first: readonly string[], version: Minor): ValueSuggestion[] {
  const served = nonResourceURLs.filter(url => isServed(url, version)).map(({ path }) => path)
  return [...first, ...served, '*'].map(value => ({ value, documentation: () => urlHover(value, version) }))
}

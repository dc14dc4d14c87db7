/** Sprig's functions for URLs, which use Go's net/url. */
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { failAsUnsupported, failRendering, spendCharacters } from '../model/failure.ts'
import { formatHex } from '../model/format.ts'
import { createDict, type Dict, type Value } from '../model/value.ts'
import { defineFunction, type Functions } from './signature.ts'

function parseUrl(url: string): Value {
  const parts =
    /^(?:([a-z][a-z\d+.-]*):(?=\/\/))?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s.exec(url)
  const [, scheme = '', userinfo = '', host = '', path = '', query = '', fragment = ''] = parts ?? []
  if (/[%\s]/.test(url) || /^[^/]*:/.test(path)) failAsUnsupported('urlParse of this URL')
  const hostname = host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1')
  return createDict({ scheme, host, hostname, path, query, opaque: '', fragment, userinfo })
}

/** The characters that shouldEscape of net/url escapes in each part. A placeholder stays, so that it remains unknown. */
const ESCAPED = {
  user: /[^\w.~$&+,;=\ue000-]/gu,
  host: /[^\w.~!$&'()*+,;=:[\]<>"\ue000-]/gu,
  path: /[^\w.~$&+,/:;=@\ue000-]/gu,
  fragment: /[^\w.~$&+,/:;=?@!()*\ue000-]/gu,
}

function escapePart(text: string, part: keyof typeof ESCAPED): string {
  spendCharacters(text.length)
  return text.replace(ESCAPED[part], character =>
    Array.from(utf8ToBytes(character), byte => `%${formatHex(byte, 2).toUpperCase()}`).join(''),
  )
}

function partOf(parts: Dict, key: string): string {
  const value = parts.has(key) ? parts.get(key)?.value : ''
  return typeof value === 'string' ? value : failRendering(`urlJoin needs a string for "${key}"`)
}

/**
 * Formats "user:password@". Sprig parses the userinfo as part of a URL, so characters that such parsing would decode,
 * reject or treat as delimiters are unsupported.
 */
function formatUserinfo(userinfo: string): string {
  if (userinfo === '') return ''
  if (/[^\w.:~!$&'()*+,;=@\ue000-]/.test(userinfo)) failAsUnsupported('urlJoin with this userinfo')
  const colon = userinfo.indexOf(':')
  const nameAndPassword = colon < 0 ? [userinfo] : [userinfo.slice(0, colon), userinfo.slice(colon + 1)]
  return `${nameAndPassword.map(text => escapePart(text, 'user')).join(':')}@`
}

/** What is between the scheme and the query, if the URL is not opaque. */
function formatLocation(scheme: string, userinfo: string, host: string, path: string): string {
  const authority = userinfo + escapePart(host, 'host')
  const escapedPath = path === '*' ? path : escapePart(path, 'path')
  // A colon in the first segment would be read as the end of a scheme.
  if (scheme === '' && authority === '') return /^[^/]*:/.test(escapedPath) ? `./${escapedPath}` : escapedPath
  if (authority === '' && path === '') return ''
  const lacksSlash = host !== '' && path !== '' && !path.startsWith('/')
  return `//${authority}${lacksSlash ? '/' : ''}${escapedPath}`
}

/** URL.String of net/url. */
function joinUrl(parts: Dict): string {
  const scheme = partOf(parts, 'scheme')
  const userinfo = formatUserinfo(partOf(parts, 'userinfo'))
  const location = formatLocation(scheme, userinfo, partOf(parts, 'host'), partOf(parts, 'path'))
  const query = partOf(parts, 'query')
  const fragment = escapePart(partOf(parts, 'fragment'), 'fragment')
  return [
    scheme && `${scheme}:`,
    partOf(parts, 'opaque') || location,
    query && `?${query}`,
    fragment && `#${fragment}`,
  ].join('')
}

export const URL_FUNCTIONS: Functions = {
  urlParse: defineFunction('s', parseUrl),
  urlJoin: defineFunction('d', joinUrl),
}

/** One file has many valid URIs. The server compares URIs as strings, so it only uses one canonical spelling. */

import { encodeUriSegment } from '../../workspace/files/paths.ts'

/** The scheme, the authority and the path of a URI. A query or a fragment can follow. */
const URI_PARTS = /^([a-z][a-z\d+.-]+:)(?=\/)(\/\/[^/?#]*)?([^?#]*)/i

/** A percent escape, or a character that needs one. A lone surrogate cannot be encoded. */
const ESCAPE_OR_RESERVED = /%[\dA-Fa-f]{2}|[^\w.~/\p{Surrogate}-]/gu

/**
 * Returns the canonical spelling of a URI. It is the one of VS Code, so that the most common client needs no
 * translation. A URI without an absolute path, such as "untitled:1", stays as it is.
 */
export const normalizeUri = (uri: string): string =>
  uri.replace(
    URI_PARTS,
    (_, scheme: string, authority: string | undefined, path: string) =>
      normalizeOrigin(scheme.toLowerCase() + (authority ?? '')) + normalizePath(path),
  )

/** Encodes one of the engine's paths, which are decoded URIs. */
export const pathToUri = (path: string): string => normalizeUri(path.replaceAll(/[%?#]/g, encodeURIComponent))

const normalizeOrigin = (origin: string): string => (/^file:(?:\/\/localhost)?$/i.test(origin) ? 'file://' : origin)

/** Normalizes the escapes, the drive letter and the trailing slash. Only a root keeps that slash: "c:" is not "c:/". */
const normalizePath = (path: string): string =>
  path
    .replace(ESCAPE_OR_RESERVED, normalizeEscape)
    .replace(/(?<=.)\/$/, '')
    .replace(/^\/([a-z])%3A(?:\/|$)/i, (_, drive: string) => `/${drive.toLowerCase()}%3A/`)

function normalizeEscape(text: string): string {
  const isEscape = text.length === '%00'.length
  if (!isEscape) return encodeUriSegment(text)
  const character = String.fromCharCode(Number.parseInt(text.slice(1), 16))
  return /[\w.~-]/.test(character) ? character : text.toUpperCase()
}

/** How one client spells the URIs of its documents and workspace folders. */
export interface ClientSpellings {
  /**
   * Records the URI of a document or a folder. It is kept after a document is closed, because its diagnostics are
   * cleared later.
   */
  add(clientUri: string): void
  /** Whether the client has only used canonical spellings so far. */
  areCanonical(): boolean
  /** Spells a canonical URI like its document, or else like the nearest workspace folder around it. */
  toClientUri(uri: string): string
}

export function createClientSpellings(): ClientSpellings {
  const spellings = new Map<string, string>()
  let areCanonical = true
  return {
    add(clientUri) {
      const uri = removeTrailingSlash(normalizeUri(clientUri))
      const spelling = removeTrailingSlash(clientUri)
      spellings.set(uri, spelling)
      areCanonical &&= uri === spelling
    },
    areCanonical: () => areCanonical,
    toClientUri(uri) {
      for (let end = uri.length; end > 0; end = uri.lastIndexOf('/', end - 1)) {
        const spelling = spellings.get(uri.slice(0, end))
        if (spelling !== undefined) return spelling + uri.slice(end)
      }
      return uri
    },
  }
}

const removeTrailingSlash = (uri: string): string => uri.replace(/\/$/, '')

import { withoutDownloadCache } from '../../../server/src/api/answer-notes.ts'

/**
 * The shortest unique name of each file: the last part of its path, with as many parent folders as needed. The name of a
 * downloaded file starts at its chart. The names also differ from those of `otherUris`.
 */
export function shortestUniqueFileNames(
  uris: readonly string[],
  otherUris: readonly string[] = [],
): Map<string, string> {
  const distinctUris = [...new Set(uris)]
  const nameOf = (uri: string): string => {
    const downloadedPath = withoutDownloadCache(uri)
    if (downloadedPath !== uri) return decoded(downloadedPath)
    const paths = [...distinctUris, ...otherUris].filter(otherUri => otherUri !== uri).map(uriSegments)
    const segments = uriSegments(uri)
    const isTaken = (length: number) =>
      paths.some(path => lastSegments(path, length) === lastSegments(segments, length))
    const lengths = segments.map((_, index) => index + 1)
    return lastSegments(segments, lengths.find(length => !isTaken(length)) ?? segments.length)
  }
  return new Map(distinctUris.map(uri => [uri, nameOf(uri)]))
}

/** The last part of a URI's path, decoded. */
export const fileNameOfUri = (uri: string): string => lastSegments(uriSegments(uri), 1)

const lastSegments = (parts: readonly string[], length: number): string => parts.slice(-length).join('/')

/** The URI of an unsaved file has no slash after its scheme. */
const uriSegments = (uri: string): string[] =>
  uri
    .replace(/^untitled:/, '')
    .split('/')
    .map(decoded)

function decoded(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}

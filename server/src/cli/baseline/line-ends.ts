/**
 * Makes a diff ignore line-ending changes. With core.autocrlf, even a clean checkout differs from its commit in line
 * endings.
 */

const CRLF = '\r\n'

/** Uses Git's heuristic: a file with a zero byte is binary. */
const isBinary = (content: Buffer): boolean => content.includes(0)

const replaceLineEnds = (content: Buffer, lineEnd: string): Buffer =>
  Buffer.from(content.toString('latin1').replace(/\r?\n/g, lineEnd), 'latin1')

/** Returns a text with LF in place of CRLF, and other content as it is. */
export const withLineFeeds = (content: Buffer): Buffer =>
  content.includes(CRLF) && !isBinary(content) ? replaceLineEnds(content, '\n') : content

/**
 * Converts the baseline version of a file to the current version's line endings. The current version is never
 * converted, because a template can test for line endings.
 */
export function withLineEndsOf(current: Buffer, earlier: Buffer): Buffer {
  if (current === earlier || isBinary(earlier)) return earlier
  if (!current.includes(CRLF)) return withLineFeeds(earlier)
  return withLineFeeds(current).equals(withLineFeeds(earlier)) ? current : replaceLineEnds(earlier, CRLF)
}

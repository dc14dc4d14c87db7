/** Line ends are no change. With core.autocrlf, a clean checkout has other ones than its commit. */

const CRLF = '\r\n'

/** Like Git, this takes a file with a zero byte for binary. */
const isBinary = (content: Buffer): boolean => content.includes(0)

const replaceLineEnds = (content: Buffer, lineEnd: string): Buffer =>
  Buffer.from(content.toString('latin1').replace(/\r?\n/g, lineEnd), 'latin1')

/** Returns a text with LF in place of CRLF, and other content as it is. */
export const withLineFeeds = (content: Buffer): Buffer =>
  content.includes(CRLF) && !isBinary(content) ? replaceLineEnds(content, '\n') : content

/**
 * Gives the earlier version of a file the line ends of the current one. The current one is never converted, because a
 * template can test for them.
 */
export function withLineEndsOf(current: Buffer, earlier: Buffer): Buffer {
  if (current === earlier || isBinary(earlier)) return earlier
  if (!current.includes(CRLF)) return withLineFeeds(earlier)
  return withLineFeeds(current).equals(withLineFeeds(earlier)) ? current : replaceLineEnds(earlier, CRLF)
}

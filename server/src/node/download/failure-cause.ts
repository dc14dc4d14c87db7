import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { truncate, withoutPeriod } from '../../base/wording.ts'

interface Cause {
  words: RegExp
  summary: string
  /** The source may well arrive the next time, so `assumeEmpty` is not advised. */
  isTemporary?: true
}

/** Patterns for Go's error messages (Helm, kubectl) and curl's (Git). The first match wins. */
const COMMON_CAUSES: readonly Cause[] = [
  {
    words: /proxyconnect|could not resolve proxy|CONNECT tunnel failed/i,
    summary: 'The proxy does not connect to the server.',
  },
  { words: /no such host|could not resolve host/i, summary: 'No such host.' },
  { words: /dial tcp: lookup /, summary: 'The host cannot be looked up.', isTemporary: true },
  {
    words: /connection refused|network is unreachable|no route to host|failed to connect/i,
    summary: 'The server cannot be reached.',
  },
  {
    words: /i\/o timeout|timed out|deadline exceeded|handshake timeout|did not finish within/i,
    summary: 'The server does not answer.',
    isTemporary: true,
  },
  {
    words: /(?: :|error:|status code:?) (?:5\d\d|429)\b|connection reset|unexpected EOF|too many requests/i,
    summary: 'The server has an error, or is busy.',
    isTemporary: true,
  },
  {
    words: /x509: |certificate problem|certificate verification failed/i,
    summary: "The server's certificate is not trusted.",
  },
  { words: /host key verification failed/i, summary: "SSH does not trust the server's key. Connect once with ssh." },
  {
    words:
      /unauthorized|forbidden|authentication failed|could not read Username|permission denied \(|(?:error:|status code) 40[13]\b/i,
    summary: 'The server requires a login, or denies access.',
  },
  { words: / not found\b/i, summary: 'The server does not have this name or version.' },
]

const findCause = (reason: string): Cause | undefined => COMMON_CAUSES.find(({ words }) => words.test(reason))

export const isTemporaryFailure = (reason: string): boolean => findCause(reason)?.isTemporary === true

/** Shortens the reason of a failed download to a text that fits into a notification, and that many sources can share. */
export function summarizeFailureReason(reason: string): string {
  const cause = findCause(reason)
  if (!cause) return truncate(`${withoutPeriod(reason)}.`, DISPLAY_LIMITS.hintLength)
  return cause.isTemporary ? `${cause.summary} Try again later.` : cause.summary
}

import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { truncate, withoutPeriod } from '../../base/wording.ts'

/** Patterns for Go's error messages (Helm, kubectl) and curl's (Git). The first match wins. */
const COMMON_CAUSES: readonly (readonly [words: RegExp, cause: string])[] = [
  [/proxyconnect|could not resolve proxy|CONNECT tunnel failed/i, 'The proxy does not connect to the server.'],
  [/no such host|could not resolve host/i, 'No such host.'],
  [/dial tcp: lookup /, 'The host cannot be looked up.'],
  [/connection refused|network is unreachable|no route to host|failed to connect/i, 'The server cannot be reached.'],
  [/i\/o timeout|timed out|deadline exceeded|handshake timeout/i, 'The server does not answer.'],
  [/x509: |certificate problem|certificate verification failed/i, "The server's certificate is not trusted."],
  [
    /unauthorized|forbidden|authentication failed|could not read Username|(?:error:|status code) 40[13]\b/i,
    'The server requires a login, or denies access.',
  ],
  [/ not found\b/i, 'The server does not have this name or version.'],
]

/** Shortens the reason of a failed download to a sentence that fits into a notification, and that many sources can share. */
export function summarizeFailureReason(reason: string): string {
  const commonCause = COMMON_CAUSES.find(([words]) => words.test(reason))?.[1]
  return commonCause ?? truncate(`${withoutPeriod(reason)}.`, DISPLAY_LIMITS.hintLength)
}

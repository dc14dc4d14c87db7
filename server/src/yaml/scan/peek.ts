import { fetchToken } from './fetch.ts'
import type { Scanner } from './scanner.ts'
import { isValidSimpleKey } from './simple-key.ts'
import type { Token } from './token.ts'

/** The first token cannot be returned while it may still start a key. */
function mayBecomeKey(s: Scanner, head: Token): boolean {
  const key = head.keyLevel < 0 ? undefined : s.keys[head.keyLevel]
  return key !== undefined && isValidSimpleKey(s, key)
}

/** The next token, which stays in the queue. It is valid until two more have been taken. */
export function peekToken(s: Scanner): Token {
  if (!s.available) {
    for (;;) {
      const head = s.queue[s.head]
      if (head !== undefined && !mayBecomeKey(s, head)) break
      fetchToken(s)
    }
    s.available = true
  }
  return s.queue[s.head] as Token
}

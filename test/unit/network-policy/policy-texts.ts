import assert from 'node:assert/strict'
import { type ConnectionOutcome, type Explanation, explain } from '../../../server/src/index.ts'

/** The one answer about a connection. */
export function answerTo(yaml: string, request: string): Explanation & { outcome: ConnectionOutcome } {
  const [answer, ...others] = explain([{ uri: 'policies.yaml', text: yaml }], request)
  assert(answer?.kind === 'network-policy' && others.length === 0, `There is not exactly one answer to ${request}.`)
  return answer
}

export const outcomeOf = (yaml: string, request: string): ConnectionOutcome => answerTo(yaml, request).outcome

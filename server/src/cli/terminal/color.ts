import type { Mark } from '../../api/answer-notes.ts'
import type { Severity } from '../../api/problem.ts'

/** Colors text for a terminal, or leaves it as it is. Colors only repeat what words and signs say. */
export interface Paint {
  bold(text: string): string
  dim(text: string): string
  severity(severity: Severity, text: string): string
  result(result: Mark, text: string): string
}

const ESCAPE = '\u001b['
const RESET = { color: `${ESCAPE}39m`, weight: `${ESCAPE}22m` }
const SEVERITY: Record<Severity, number> = { error: 31, warning: 33, information: 36, hint: 34 }
const RESULT: Record<Mark, number> = { match: 32, danger: 31, 'no-match': 31, depends: 33, 'not-reached': 90 }

/** Every sequence that a Paint writes. */
export const COLOUR_CODES: ReadonlySet<string> = new Set([
  ...[1, 2, ...Object.values(SEVERITY), ...Object.values(RESULT)].map(code => `${ESCAPE}${code}m`),
  ...Object.values(RESET),
])

export function createPaint(color: boolean): Paint {
  const plain = (text: string) => text
  if (!color) return { bold: plain, dim: plain, severity: (_, text) => text, result: (_, text) => text }
  return {
    bold: text => `${ESCAPE}1m${text}${RESET.weight}`,
    dim: text => `${ESCAPE}2m${text}${RESET.weight}`,
    severity: (severity, text) => `${ESCAPE}${SEVERITY[severity]}m${text}${RESET.color}`,
    result: (result, text) => `${ESCAPE}${RESULT[result]}m${text}${RESET.color}`,
  }
}

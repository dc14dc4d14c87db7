import type { ScalarValue } from '../resolve.ts'
import type { ScalarNode } from '../tree.ts'
import { type JsonCursor, reportJsonError, reportUnexpectedCharacter } from './cursor.ts'
import { scanJsonString } from './string.ts'

const LITERALS: ReadonlyMap<string, ScalarValue> = new Map<string, ScalarValue>([
  ['true', true],
  ['false', false],
  ['null', null],
])
const NUMBER = /^-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?$/

const node = (start: number, end: number, style: 'plain' | 'double', text: string, value: ScalarValue): ScalarNode => ({
  type: 'scalar',
  start,
  end,
  tag: undefined,
  anchor: undefined,
  style,
  text,
  value,
})

function scanQuoted(c: JsonCursor): ScalarNode {
  const start = c.pos
  const text = scanJsonString(c)
  return node(start, c.pos, 'double', text, text)
}

/** A word: a literal, a number, or text that is not valid in JSON, which is read as a string. */
function scanWord(c: JsonCursor, errorContext: string): ScalarNode {
  const start = c.pos
  const delimiter = /[\s,:[\]{}"']/g
  delimiter.lastIndex = start + 1
  c.pos = delimiter.exec(c.text)?.index ?? c.text.length
  const text = c.text.slice(start, c.pos)
  const literal = LITERALS.get(text)
  if (literal !== undefined) return node(start, c.pos, 'plain', text, literal)
  const number = NUMBER.test(text) ? Number(text) : Number.NaN
  if (Number.isFinite(number)) return node(start, c.pos, 'plain', text, number)
  if (NUMBER.test(text)) reportJsonError(c, 'cannot unmarshal number', start, c.pos)
  else
    reportJsonError(
      c,
      `invalid character '${String.fromCodePoint(text.codePointAt(0) as number)}' ${errorContext}`,
      start,
      c.pos,
    )
  return node(start, c.pos, 'plain', text, text)
}

export function scanJsonScalar(c: JsonCursor): ScalarNode {
  const quote = c.text[c.pos]
  if (quote === "'") reportUnexpectedCharacter(c, 'looking for beginning of value')
  return quote === '"' || quote === "'" ? scanQuoted(c) : scanWord(c, 'looking for beginning of value')
}

export function scanJsonKey(c: JsonCursor): ScalarNode {
  const where = 'looking for beginning of object key string'
  if (c.text[c.pos] === '"') return scanQuoted(c)
  reportUnexpectedCharacter(c, where)
  if (c.text[c.pos] === "'") return scanQuoted(c)
  const problems = c.problems.length
  const key = scanWord(c, where)
  c.problems.length = Math.min(c.problems.length, problems)
  return { ...key, value: key.text }
}

/** A missing value. */
export const missingScalar = (at: number): ScalarNode => node(at, at, 'plain', '', null)

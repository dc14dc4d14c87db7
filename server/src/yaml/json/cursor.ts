import type { Comment, SyntaxProblem } from '../tree.ts'

/** The state of reading a JSON text. */
export interface JsonCursor {
  readonly text: string
  pos: number
  problems: SyntaxProblem[]
  comments: Comment[]
}

const MAX_PROBLEMS = 100

export function reportJsonError(c: JsonCursor, message: string, start: number, end: number): void {
  if (c.problems.length < MAX_PROBLEMS) c.problems.push({ message, start, end: Math.min(end, c.text.length) })
}

/**
 * An error at the current character, with the message of Go's encoding/json: "invalid character 'x' after array
 * element".
 */
export function reportUnexpectedCharacter(c: JsonCursor, where: string): void {
  if (c.pos >= c.text.length) {
    const last = c.text.trimEnd().length
    reportJsonError(c, 'unexpected end of JSON input', Math.max(last - 1, 0), last)
  } else {
    const character = String.fromCodePoint(c.text.codePointAt(c.pos) as number)
    reportJsonError(c, `invalid character '${character}' ${where}`, c.pos, c.pos + character.length)
  }
}

const isSpace = (code: number): boolean => code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09

function endOfComment(text: string, start: number): number {
  if (text[start] === '#' || text[start + 1] === '/') {
    const end = /[\r\n]/g
    end.lastIndex = start
    return end.exec(text)?.index ?? text.length
  }
  const end = text.indexOf('*/', start + 2)
  return end < 0 ? text.length : end + 2
}

/**
 * Skips white space and comments. Comments are also reported, because Go rejects them; `errorContext` ends that
 * message.
 */
export function skipJsonSpace(c: JsonCursor, errorContext: string): void {
  const { text } = c
  for (;;) {
    while (isSpace(text.charCodeAt(c.pos))) c.pos++
    const next = text[c.pos + 1]
    if (text[c.pos] !== '#' && !(text[c.pos] === '/' && (next === '/' || next === '*'))) return
    reportUnexpectedCharacter(c, errorContext)
    const start = c.pos
    c.pos = endOfComment(text, start)
    c.comments.push({ start, end: c.pos, text: text.slice(start, c.pos) })
  }
}

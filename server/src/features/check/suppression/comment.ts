import type { Comment, Span } from '../../../yaml/tree.ts'

/** A comment that disables rules for the next line or for the whole document. */
export interface SuppressionComment {
  scope: 'next-line' | 'document'
  comment: Comment
  rules: NamedRule[]
}

/** A rule id as written in the comment; the span is in the document. */
export interface NamedRule {
  id: string
  span: Span
}

/** A comment that starts with "whichrule-" but is not a known directive. */
export interface UnknownComment {
  scope: 'unknown'
  word: NamedRule
}

const PREFIX = 'whichrule-'
const SCOPES: ReadonlyMap<string, SuppressionComment['scope']> = new Map([
  ['whichrule-disable-next-line', 'next-line'],
  ['whichrule-disable', 'document'],
])

/**
 * Parses a comment such as `# whichrule-disable-next-line RULE, RULE -- reason`. Returns undefined for ordinary
 * comments.
 */
export function readSuppression(comment: Comment): SuppressionComment | UnknownComment | undefined {
  if (!comment.text.includes(PREFIX)) return undefined
  const [first, ...rest] = wordsOf(comment)
  if (!first?.id.startsWith(PREFIX)) return undefined
  const scope = SCOPES.get(first.id)
  if (scope === undefined) return { scope: 'unknown', word: first }
  const reason = rest.findIndex(word => word.id === '--')
  return { scope, comment, rules: reason < 0 ? rest : rest.slice(0, reason) }
}

const LOCKED_GROUPS = ['internal/', 'config/', 'suppression/', 'expect/']

/** Rules that comments cannot disable. */
export const cannotBeDisabled = (rule: string): boolean =>
  rule === 'yaml/syntax' || LOCKED_GROUPS.some(group => rule.startsWith(group))

function wordsOf(comment: Comment): NamedRule[] {
  const words = comment.text.matchAll(/[^\s,#]+/g)
  return Array.from(words, match => {
    const start = comment.start + match.index
    return { id: match[0], span: { start, end: start + match[0].length } }
  })
}

/** Whether only spaces come before the comment on its line. */
export function isOwnLine(comment: Comment, text: string): boolean {
  const before = text[blankStart(comment, text) - 1]
  return before === undefined || before === '\n' || before === '\r'
}

/**
 * Returns the span to delete to remove a comment. It includes leading spaces, and the line break if nothing else is on
 * the line.
 */
export function spanWithLine(comment: Comment, text: string): Span {
  const start = blankStart(comment, text)
  if (!isOwnLine(comment, text)) return { start, end: comment.end }
  const lineBreak = /^(?:\r\n|\r|\n)?/.exec(text.slice(comment.end, comment.end + 2))?.[0] ?? ''
  return { start, end: comment.end + lineBreak.length }
}

function blankStart(comment: Comment, text: string): number {
  let start = comment.start
  while (text[start - 1] === ' ' || text[start - 1] === '\t') start--
  return start
}

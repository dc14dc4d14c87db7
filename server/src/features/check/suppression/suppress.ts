import type { Comment } from '../../../yaml/tree.ts'
import { cannotBeDisabled, isOwnLine, readSuppression, type SuppressionComment } from './comment.ts'
import { notesOnComment, notesOnRule, type SuppressionEntry, type SuppressionNote } from './notes.ts'

/** Accessors for the caller's problem type. Line numbers must match those of `lineOf`. */
interface Suppressible<P> {
  rule(problem: P): string
  /** A comment above any of these lines disables the problem. */
  lines(problem: P): readonly number[]
  /** The document's text, to which the comments' offsets refer. */
  text: string
  /** All rule ids. */
  ruleIds: ReadonlySet<string>
}

/**
 * Removes the problems that a comment in their document disables, and reports comments that have no effect. Syntax
 * errors and problems with the configuration or with Whichrule's comments cannot be suppressed.
 */
export function applySuppressions<P>(
  comments: readonly Comment[],
  lineOf: (offset: number) => number,
  problems: readonly P[],
  context: Suppressible<P>,
): { kept: P[]; notes: SuppressionNote[] } {
  const suppressions = comments.map(readSuppression).filter(item => item !== undefined)
  if (suppressions.length === 0) return { kept: [...problems], notes: [] }
  const findSuppressedLine = nextContentLine(comments, lineOf, context.text)
  const entries = suppressions.flatMap(item =>
    item.scope === 'unknown' ? [] : entriesOf(item, lineOf, findSuppressedLine),
  )
  const table: EntryTable = new Map(entries.toReversed().map(entry => [suppressionKey(entry.id, entry.line), entry]))
  const kept = problems.filter(problem => !isSuppressed(problem, table, context))
  // After a syntax error few problems are reported, so the effect of the comments is unknown.
  const hasSyntaxError = problems.some(problem => context.rule(problem) === 'yaml/syntax')
  const notes = [
    ...suppressions.flatMap(notesOnComment),
    ...entries.flatMap(entry => notesOnRule(entry, context, hasSyntaxError)),
  ]
  return { kept, notes: notes.sort((a, b) => a.span.start - b.span.start) }
}

/** The first entry for each rule and line. Later duplicates are reported as unused. */
type EntryTable = ReadonlyMap<string, SuppressionEntry>

const suppressionKey = (rule: string, line: number | undefined): string => `${rule}\n${line ?? ''}`

function isSuppressed<P>(problem: P, entries: EntryTable, describe: Suppressible<P>): boolean {
  const rule = describe.rule(problem)
  if (cannotBeDisabled(rule)) return false
  const hits = [...describe.lines(problem), undefined].map(line => entries.get(suppressionKey(rule, line)))
  for (const hit of hits) if (hit) hit.used = true
  return hits.some(hit => hit !== undefined)
}

function entriesOf(
  from: SuppressionComment,
  lineOf: (offset: number) => number,
  targetOf: (line: number) => number,
): SuppressionEntry[] {
  const line = from.scope === 'document' ? undefined : targetOf(lineOf(from.comment.start))
  return from.rules.map(({ id, span }) => ({ id, span, from, line, used: false }))
}

/**
 * Returns a function that maps the line of a "disable-next-line" comment to the line that it applies to. Comment-only
 * lines are skipped, so that comments can be stacked.
 */
function nextContentLine(
  comments: readonly Comment[],
  lineOf: (offset: number) => number,
  text: string,
): (line: number) => number {
  const next = new Map<number, number>()
  for (const comment of comments.toReversed()) {
    const line = lineOf(comment.start)
    if (isOwnLine(comment, text)) next.set(line, next.get(line + 1) ?? line + 1)
  }
  return line => next.get(line + 1) ?? line + 1
}

import type { ProblemTag, Severity } from '../../../api/problem.ts'
import { findNearestWord } from '../../../kubernetes/nearest.ts'
import type { Span } from '../../../yaml/tree.ts'
import {
  cannotBeDisabled,
  type NamedRule,
  type SuppressionComment,
  spanWithLine,
  type UnknownComment,
} from './comment.ts'

/** One rule in a comment. */
export interface SuppressionEntry extends NamedRule {
  from: SuppressionComment
  /** The line to which it applies; undefined: the whole document. */
  line: number | undefined
  used: boolean
}

/** A problem with a suppression comment. The fix replaces one span of the document. */
export interface SuppressionNote {
  rule: 'suppression/unused' | 'suppression/unknown-rule'
  severity: Severity
  message: string
  span: Span
  tags?: readonly ProblemTag[]
  fix?: { title: string; span: Span; newText: string }
}

/** Reports an unknown comment, or one without a rule. */
export function notesOnComment(item: SuppressionComment | UnknownComment): SuppressionNote[] {
  if (item.scope === 'unknown') {
    const message = `"${item.word.id}" has no effect. Use whichrule-disable-next-line (for one line) or whichrule-disable (for the document).`
    return [{ rule: 'suppression/unknown-rule', severity: 'warning', message, span: item.word.span }]
  }
  if (item.rules.length > 0) return []
  const message = 'This comment has no effect, because it names no rule.'
  return [{ rule: 'suppression/unknown-rule', severity: 'warning', message, span: spanOf(item) }]
}

/** Reports a rule that does not exist, cannot be disabled, or reports nothing for the comment to hide. */
export function notesOnRule(
  entry: SuppressionEntry,
  { ruleIds, text }: { ruleIds: ReadonlySet<string>; text: string },
  hasSyntaxError: boolean,
): SuppressionNote[] {
  if (entry.used) return []
  if (!ruleIds.has(entry.id)) return [unknownRule(entry, ruleIds)]
  if (hasSyntaxError) return []
  const message = cannotBeDisabled(entry.id)
    ? `"${entry.id}" cannot be disabled by a comment.`
    : `The comment is not needed: "${entry.id}" reports nothing ${entry.line === undefined ? 'in this document' : 'on the next line'}.`
  const tags = ['unnecessary'] as const
  const fix = createRemovalFix(entry, text)
  return [{ rule: 'suppression/unused', severity: 'hint', message, span: entry.span, tags, ...(fix && { fix }) }]
}

function unknownRule(entry: SuppressionEntry, ruleIds: ReadonlySet<string>): SuppressionNote {
  const guess = findNearestWord(entry.id, ruleIds)
  const hint = guess === undefined ? '' : ` Did you mean "${guess}"?`
  return {
    rule: 'suppression/unknown-rule',
    severity: 'warning',
    message: `This comment has no effect: there is no rule "${entry.id}".${hint}`,
    span: entry.span,
    ...(guess !== undefined && { fix: { title: `Change to "${guess}"`, span: entry.span, newText: guess } }),
  }
}

/** Returns a fix that removes the comment, unless the comment also names other rules. */
function createRemovalFix(entry: SuppressionEntry, text: string): SuppressionNote['fix'] {
  if (entry.from.rules.length > 1) return undefined
  return { title: 'Remove the comment', span: spanWithLine(entry.from.comment, text), newText: '' }
}

function spanOf({ comment }: SuppressionComment): Span {
  return { start: comment.start, end: comment.end }
}

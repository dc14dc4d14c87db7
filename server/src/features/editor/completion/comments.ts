import type { Position, Range } from '../../../api/text.ts'
import { ANSWER_WORDS } from '../../../config/expectations.ts'
import { rulePages } from '../../../rules/index.ts'
import { formatRuleMarkdown } from '../../../rules/markdown.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { innermostObjectAt } from '../../../workspace/object-at.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { rangeOfSpan } from '../../../yaml/lines.ts'
import { offsetAt } from '../../../yaml/position.ts'
import type { Comment, Span } from '../../../yaml/tree.ts'
import { cannotBeDisabled } from '../../check/suppression/comment.ts'
import { listRequestExamples } from '../request-examples.ts'
import type { Completion } from './completion.ts'

/**
 * Returns completions in "explain", "expect" and "disable" comments. Returns [] in other comments, and undefined
 * outside comments.
 */
export function commentCompletions(
  uri: string,
  place: StreamDocument,
  position: Position,
  options: FeatureOptions,
): Completion[] | undefined {
  const policies = supportedObjects(uri, place)
  const commentCursor = commentAt(place, policies, position)
  if (commentCursor === undefined) return undefined
  if (policies.length === 0) return []
  const textBeforeCursor = commentCursor.comment.text.slice(0, commentCursor.offset - commentCursor.comment.start)
  const directiveMatch = /^#[#\s]*(?:explain|expect):\s*/.exec(textBeforeCursor)
  const arrowIndex = textBeforeCursor.indexOf('=>')
  if (directiveMatch && arrowIndex >= 0) return textCompletions(commentCursor, arrowIndex + 2, answersOf(policies))
  if (directiveMatch)
    return textCompletions(commentCursor, directiveMatch[0].length, listRequestExamples(policies, options))
  return /^#[#\s]*whichrule-disable(?:-next-line)?\s(?!.*--\s)/.test(textBeforeCursor)
    ? ruleCompletions(commentCursor, textBeforeCursor)
    : []
}

interface CommentCursor {
  comment: Comment
  offset: number
  toRange(span: Span): Range
}

/** Finds the comment at a position, either in the file itself or in a policy embedded in a string. */
function commentAt(
  place: StreamDocument,
  supported: readonly SupportedObject[],
  position: Position,
): CommentCursor | undefined {
  const at = offsetAt(place, position)
  const commentAtCursor = findCommentAtOffset(place.document.comments, at)
  if (commentAtCursor) return { comment: commentAtCursor, offset: at, toRange: span => rangeOfSpan(place, span) }
  const inner = innermostObjectAt(supported, place, at)
  const embeddedComment = inner?.object.embedding && findCommentAtOffset(inner.object.document.comments, inner.offset)
  return inner && embeddedComment && { comment: embeddedComment, offset: inner.offset, toRange: inner.object.toRange }
}

const findCommentAtOffset = (comments: readonly Comment[], offset: number): Comment | undefined =>
  comments.find(({ start, end }) => start < offset && offset <= end)

const answersOf = (supported: readonly SupportedObject[]): string[] => [
  ...new Set(supported.flatMap(({ analyzer }) => ANSWER_WORDS[analyzer.id])),
]

/** Creates completions that replace the comment from `from` up to "=>" or the end. */
function textCompletions({ comment, toRange }: CommentCursor, from: number, texts: readonly string[]): Completion[] {
  const arrow = comment.text.indexOf('=>', from)
  const range = toRange({ start: comment.start + from, end: arrow < 0 ? comment.end : comment.start + arrow })
  const blank = /\s$/.test(comment.text.slice(0, from)) ? '' : ' '
  return texts.map(text => ({
    label: text,
    kind: 'value',
    range,
    newText: `${blank}${text}${arrow < 0 ? '' : ' '}`,
  }))
}

/** The rule names for a comment that disables rules. `before` is the text of the comment up to the cursor. */
function ruleCompletions({ comment, offset, toRange }: CommentCursor, before: string): Completion[] {
  const word = before.split(/[\s,]/).at(-1) ?? ''
  const after = /^[^\s,]*/.exec(comment.text.slice(before.length))?.[0] ?? ''
  const range = toRange({ start: offset - word.length, end: offset + after.length })
  return rulePages
    .filter(({ id }) => !cannotBeDisabled(id))
    .map(rule => ({
      label: rule.id,
      kind: 'value',
      detail: rule.severity,
      get documentation() {
        return formatRuleMarkdown(rule)
      },
      range,
      newText: rule.id,
    }))
}

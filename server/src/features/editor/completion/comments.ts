import type { Position, Range } from '../../../api/text.ts'
import { rulePages } from '../../../rules/index.ts'
import { formatRuleMarkdown } from '../../../rules/markdown.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { type SupportedObject, supportedObjects } from '../../../workspace/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { rangeOfSpan } from '../../../yaml/lines.ts'
import { offsetAt } from '../../../yaml/position.ts'
import type { Comment, Span } from '../../../yaml/tree.ts'
import { cannotBeDisabled } from '../../check/suppression/comment.ts'
import { ANSWER_WORDS } from '../../query/comments/answer-words.ts'
import { innermostObjectAt } from '../object-at.ts'
import { listRequestExamples } from '../request-examples.ts'
import type { Completion } from './completion.ts'

/** Completions in "explain" and "disable" comments; [] in other comments, undefined outside of comments. */
export function commentCompletions(
  uri: string,
  place: StreamDocument,
  position: Position,
  options: FeatureOptions,
): Completion[] | undefined {
  const supported = supportedObjects(uri, place)
  const here = commentAt(place, supported, position)
  if (here === undefined) return undefined
  if (supported.length === 0) return []
  const before = here.comment.text.slice(0, here.offset - here.comment.start)
  const asks = /^#[#\s]*(?:explain|expect):\s*/.exec(before)
  const answers = before.indexOf('=>')
  if (asks && answers >= 0) return textCompletions(here, answers + 2, answersOf(supported))
  if (asks) return textCompletions(here, asks[0].length, listRequestExamples(supported, options))
  return /^#[#\s]*whichrule-disable(?:-next-line)?\s(?!.*--\s)/.test(before) ? ruleCompletions(here, before) : []
}

interface Here {
  comment: Comment
  offset: number
  toRange(span: Span): Range
}

/** Of the file itself, or of a policy in one of its strings. */
function commentAt(place: StreamDocument, supported: readonly SupportedObject[], position: Position): Here | undefined {
  const at = offsetAt(place, position)
  const commentAtCursor = grant(place.document.comments, at)
  if (commentAtCursor) return { comment: commentAtCursor, offset: at, toRange: span => rangeOfSpan(place, span) }
  const inner = innermostObjectAt(supported, place, at)
  const held = inner?.object.embedding && grant(inner.object.document.comments, inner.offset)
  return inner && held && { comment: held, offset: inner.offset, toRange: inner.object.toRange }
}

const grant = (comments: readonly Comment[], offset: number): Comment | undefined =>
  comments.find(({ start, end }) => start < offset && offset <= end)

const answersOf = (supported: readonly SupportedObject[]): string[] => [
  ...new Set(supported.flatMap(({ analyzer }) => ANSWER_WORDS[analyzer.id])),
]

/** Texts for the rest of a comment, up to the expected answer. */
function textCompletions({ comment, toRange }: Here, from: number, texts: readonly string[]): Completion[] {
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
function ruleCompletions({ comment, offset, toRange }: Here, before: string): Completion[] {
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

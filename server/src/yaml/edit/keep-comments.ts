import type { YamlDocument } from '../document.ts'
import type { Comment } from '../tree.ts'
import { afterBreak, detectLineEnding, indentOfLine, lineEnd, lineStart } from './lines.ts'
import type { SpanEdit } from './span-edit.ts'

/**
 * Adjusts edits so that any comment they would delete is reinserted on its own line. `edits` must be sorted by offset.
 */
export function keepComments({ text, comments }: YamlDocument, edits: readonly SpanEdit[]): SpanEdit[] {
  if (comments.length === 0) return [...edits]
  const written = edits.map(({ newText }) => newText).join('\n')
  const kept: SpanEdit[] = []
  for (const edit of edits) {
    const isLost = ({ start, end }: Comment) =>
      edit.span.start <= start && end <= edit.span.end && !written.includes(text.slice(start, end))
    const lost = comments.filter(isLost).map(({ start, end }) => text.slice(start, end))
    if (lost.length === 0) kept.push(edit)
    else if (lineEnd(text, edit.span.start) === edit.span.start) kept.push(afterLine(text, edit, lost))
    else kept.push(aboveLine(text, edit, lost, kept))
  }
  return kept
}

/** Reinserts the comments below the current line, for an edit that begins at the end of that line. */
function afterLine(text: string, { span, newText }: SpanEdit, comments: readonly string[]): SpanEdit {
  const indent = ' '.repeat(indentOfLine(text, afterBreak(text, span.start)))
  return { span, newText: comments.map(comment => detectLineEnding(text) + indent + comment).join('') + newText }
}

/**
 * Reinserts the comments above the edit's first line. Earlier edits on that line are popped from `earlier` and merged
 * into the result, to avoid overlaps.
 */
function aboveLine(text: string, edit: SpanEdit, comments: readonly string[], earlier: SpanEdit[]): SpanEdit {
  const start = lineStart(text, edit.span.start)
  let joined = edit
  for (let last = earlier.at(-1); last && last.span.end > start; last = earlier.at(-1)) {
    earlier.pop()
    const between = text.slice(last.span.end, joined.span.start)
    joined = {
      span: { start: last.span.start, end: joined.span.end },
      newText: last.newText + between + joined.newText,
    }
  }
  const { span, newText } = joined
  const indent = ' '.repeat(indentOfLine(text, start))
  const lines = comments.map(comment => indent + comment + detectLineEnding(text)).join('')
  if (span.start <= start) return { span, newText: lines + newText }
  return { span: { start, end: span.end }, newText: lines + text.slice(start, span.start) + newText }
}

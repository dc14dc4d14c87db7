import type { YamlDocument } from '../document.ts'
import type { SpanEdit } from '../span-edit.ts'
import type { Comment } from '../tree.ts'
import { afterBreak, detectLineEnding, indentOfLine, lineEnd, lineStart } from './lines.ts'

/**
 * Adjusts edits so that any comment they would delete is reinserted on its own line. `edits` must be sorted by offset.
 */
export function keepComments({ text, comments }: YamlDocument, edits: readonly SpanEdit[]): SpanEdit[] {
  if (comments.length === 0) return [...edits]
  const insertedText = edits.map(({ newText }) => newText).join('\n')
  const adjustedEdits: SpanEdit[] = []
  for (const edit of edits) {
    const isLost = ({ start, end }: Comment) =>
      edit.span.start <= start && end <= edit.span.end && !insertedText.includes(text.slice(start, end))
    const lostComments = comments.filter(isLost).map(({ start, end }) => text.slice(start, end))
    if (lostComments.length === 0) adjustedEdits.push(edit)
    else if (lineEnd(text, edit.span.start) === edit.span.start) adjustedEdits.push(afterLine(text, edit, lostComments))
    else adjustedEdits.push(aboveLine(text, edit, lostComments, adjustedEdits))
  }
  return adjustedEdits
}

/** Reinserts the comments below the current line, for an edit that begins at the end of that line. */
function afterLine(text: string, { span, newText }: SpanEdit, comments: readonly string[]): SpanEdit {
  const indent = ' '.repeat(indentOfLine(text, afterBreak(text, span.start)))
  return { span, newText: comments.map(comment => detectLineEnding(text) + indent + comment).join('') + newText }
}

/**
 * Reinserts the comments above the edit's first line. Edits on that line are popped from `earlierEdits` and merged into
 * the result, to avoid overlaps.
 */
function aboveLine(text: string, edit: SpanEdit, comments: readonly string[], earlierEdits: SpanEdit[]): SpanEdit {
  const start = lineStart(text, edit.span.start)
  let mergedEdit = edit
  for (
    let previousEdit = earlierEdits.at(-1);
    previousEdit && previousEdit.span.end > start;
    previousEdit = earlierEdits.at(-1)
  ) {
    earlierEdits.pop()
    const between = text.slice(previousEdit.span.end, mergedEdit.span.start)
    mergedEdit = {
      span: { start: previousEdit.span.start, end: mergedEdit.span.end },
      newText: previousEdit.newText + between + mergedEdit.newText,
    }
  }
  const { span, newText } = mergedEdit
  const indent = ' '.repeat(indentOfLine(text, start))
  const lines = comments.map(comment => indent + comment + detectLineEnding(text)).join('')
  if (span.start <= start) return { span, newText: lines + newText }
  return { span: { start, end: span.end }, newText: lines + text.slice(start, span.start) + newText }
}

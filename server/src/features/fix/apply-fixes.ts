import type { Fix } from '../../api/problem.ts'
import type { Position, TextEdit } from '../../api/text.ts'
import { countLeading } from '../../base/search.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { lineStartsOf } from '../../yaml/lines.ts'

interface OffsetEdit {
  start: number
  end: number
  newText: string
}

/** A text to which fixes are applied one by one, as long as they do not touch each other. */
interface EditedText {
  /** Checks that none of the edits conflicts with an edit that was already added. */
  fits(edits: readonly TextEdit[]): boolean
  add(edits: readonly TextEdit[]): void
  result(): string
  moves(): MapOffset
}

/** Maps an old offset to the edited text. Returns two offsets, before and after, if text was inserted exactly there. */
export type MapOffset = (offset: number) => number[]

/** Creates an accumulator for the non-overlapping edits of several fixes to one text. */
export function createEditedText(text: string): EditedText {
  const lineStarts = lineStartsOf(text)
  const acceptedEdits: OffsetEdit[] = []
  const toOffsets = ({ range, newText }: TextEdit): OffsetEdit => {
    const offset = ({ line, character }: Position) => (lineStarts[line] ?? text.length) + character
    return { start: offset(range.start), end: offset(range.end), newText }
  }
  return {
    fits: edits => edits.map(toOffsets).every(edit => isFree(acceptedEdits, edit)),
    add(edits) {
      for (const edit of edits.map(toOffsets)) acceptedEdits.splice(insertionIndex(acceptedEdits, edit), 0, edit)
    },
    result: () => apply(text, acceptedEdits),
    moves: () => createOffsetMapper(acceptedEdits),
  }
}

/** Converts file-relative edits to document-relative edits. */
export const toDocumentEdits = ({ line }: Pick<StreamDocument, 'line'>, edits: readonly TextEdit[]): TextEdit[] =>
  edits.map(({ range: { start, end }, newText }) => ({
    range: { start: { ...start, line: start.line - line }, end: { ...end, line: end.line - line } },
    newText,
  }))

/** Applies each fix completely or not at all, and returns the applied ones. */
export function applyFixes(texts: ReadonlyMap<string, string>, fixes: readonly Fix[]) {
  const edited = new Map(Array.from(texts, ([uri, text]) => [uri, createEditedText(text)]))
  const applied = fixes.filter(fix => {
    const uris = [...new Set(fix.edits.map(({ uri }) => uri))]
    const parts = uris.map(uri => ({ text: edited.get(uri), edits: fix.edits.filter(edit => edit.uri === uri) }))
    if (!parts.every(({ text, edits }) => text?.fits(edits))) return false
    for (const { text, edits } of parts) text?.add(edits)
    return true
  })
  return {
    applied,
    texts: new Map(Array.from(edited, ([uri, text]) => [uri, text.result()])),
    moves: new Map(Array.from(edited, ([uri, text]) => [uri, text.moves()])),
  }
}

/** Maps offsets to the edited text. If text was inserted exactly at an offset, both ends of that text are returned. */
function createOffsetMapper(sortedEdits: readonly OffsetEdit[]): MapOffset {
  /** How far the text after each edit moved. */
  const shifts: number[] = []
  for (const { start, end, newText } of sortedEdits) shifts.push((shifts.at(-1) ?? 0) + newText.length - (end - start))
  return offset => {
    const editIndex = insertionIndex(sortedEdits, { start: offset, end: offset, newText: '' })
    const shiftedOffset = offset + (shifts[editIndex - 1] ?? 0)
    const nextEdit = sortedEdits[editIndex]
    return nextEdit?.start === offset && nextEdit.end === offset
      ? [shiftedOffset, shiftedOffset + nextEdit.newText.length]
      : [shiftedOffset]
  }
}

/** The position of an edit among others that are sorted by start. */
function insertionIndex(sorted: readonly OffsetEdit[], { start }: OffsetEdit): number {
  return countLeading(sorted, edit => edit.start < start)
}

function isFree(sorted: readonly OffsetEdit[], edit: OffsetEdit): boolean {
  const place = insertionIndex(sorted, edit)
  const before = sorted[place - 1]
  const after = sorted[place]
  return (before === undefined || isEditBefore(before, edit)) && (after === undefined || isEditBefore(edit, after))
}

/**
 * Checks whether `a` comes before `b` without conflict. An insertion must not touch another edit, because their order
 * would be undefined.
 */
const isEditBefore = (a: OffsetEdit, b: OffsetEdit): boolean =>
  a.start === a.end || b.start === b.end ? a.end < b.start : a.end <= b.start

function apply(text: string, sorted: readonly OffsetEdit[]): string {
  const parts: string[] = []
  let at = 0
  for (const { start, end, newText } of sorted) {
    parts.push(text.slice(at, start), newText)
    at = end
  }
  return [...parts, text.slice(at)].join('')
}

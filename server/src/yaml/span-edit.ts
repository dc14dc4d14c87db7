import type { Span } from './tree.ts'

/** Replaces `span` with `newText`. Offsets are those of the text before any edit. */
export interface SpanEdit {
  span: Span
  newText: string
}

/** A piece table for a text that is being edited: spans of the original text, with inserted strings between them. */
export type Pieces = readonly (Span | string)[]

/**
 * Applies edits to a piece table (spans of the original text, and inserted strings). Returns undefined if two edits
 * overlap or one exceeds the end.
 */
export function rewritePieces(pieces: Pieces, edits: readonly SpanEdit[]): Pieces | undefined {
  const newPieces: (Span | string)[] = []
  const remainingPieces = [...pieces].reverse()
  let position = 0
  /** Moves to `offset` in the edited text, and keeps or drops the text before it. */
  const advance = (offset: number, keep: boolean): boolean => {
    while (position < offset) {
      const piece = remainingPieces.pop()
      if (piece === undefined) return false
      const [head, tail] = split(piece, offset - position)
      if (tail !== undefined) remainingPieces.push(tail)
      if (keep) newPieces.push(head)
      position += lengthOf(head)
    }
    return true
  }
  for (const { span, newText } of inOrder(edits)) {
    if (span.start < position || !advance(span.start, true) || !advance(span.end, false)) return undefined
    newPieces.push(newText)
  }
  return [...newPieces, ...remainingPieces.reverse()]
}

const inOrder = (edits: readonly SpanEdit[]): SpanEdit[] =>
  [...edits].sort((a, b) => a.span.start - b.span.start || a.span.end - b.span.end)

const lengthOf = (piece: Span | string): number => (typeof piece === 'string' ? piece.length : piece.end - piece.start)

function split(piece: Span | string, length: number): [Span | string, (Span | string)?] {
  if (lengthOf(piece) <= length) return [piece]
  if (typeof piece === 'string') return [piece.slice(0, length), piece.slice(length)]
  const middle = piece.start + length
  return [
    { start: piece.start, end: middle },
    { start: middle, end: piece.end },
  ]
}

/** Converts a piece table to sorted, non-adjacent edits of the original text. */
export function piecesToEdits(text: string, pieces: Pieces): SpanEdit[] {
  const edits: SpanEdit[] = []
  let keptTextEnd = 0
  let newText = ''
  const flushEdit = (nextKeptStart: number) => {
    if (newText !== text.slice(keptTextEnd, nextKeptStart))
      edits.push({ span: { start: keptTextEnd, end: nextKeptStart }, newText })
    newText = ''
  }
  for (const piece of pieces) {
    if (typeof piece === 'string') newText += piece
    else if (piece.end > piece.start) {
      if (piece.start > keptTextEnd || newText !== '') flushEdit(piece.start)
      keptTextEnd = piece.end
    }
  }
  if (keptTextEnd < text.length || newText !== '') flushEdit(text.length)
  return edits
}

/** Applies the edits to the text. All offsets are those of `text`, and edits cannot overlap. */
export function applySpanEdits(text: string, edits: readonly SpanEdit[]): string {
  let out = ''
  let at = 0
  for (const { span, newText } of inOrder(edits)) {
    out += text.slice(at, span.start) + newText
    at = Math.max(at, span.end)
  }
  return out + text.slice(at)
}

export const insertion = (at: number, newText: string): SpanEdit => ({ span: { start: at, end: at }, newText })

export const deletion = (start: number, end: number): SpanEdit => ({ span: { start, end }, newText: '' })

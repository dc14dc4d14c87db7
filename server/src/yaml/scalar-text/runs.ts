import { countLeading } from '../../base/search.ts'
import type { Span } from '../tree.ts'

/**
 * Maps a segment of a scalar's decoded text to a contiguous span of the host document. The span is either verbatim text
 * or a single escape sequence.
 */
export interface Run {
  /** The offset in the scalar's text. */
  at: number
  /** The offset in the text that contains it. */
  host: Span
}

/** The text of a scalar, with the place of every character. */
export interface ScalarText {
  text: string
  runs: readonly Run[]
  /** The indentation of a block scalar's lines; undefined for a quoted one. */
  indent?: number
}

function runOf({ runs }: ScalarText, offset: number): number {
  return countLeading(runs, ({ at }) => at <= offset) - 1
}

/**
 * The start of the character at `offset` in the host. For the end of the text, the position after the last character.
 */
export function hostStart(scalar: ScalarText, offset: number): number {
  const run = scalar.runs[runOf(scalar, offset)]
  if (!run) return scalar.runs[0]?.host.start ?? 0
  return offset >= scalar.text.length ? run.host.end : Math.min(run.host.start + offset - run.at, run.host.end)
}

/** The end of the character before `offset` in the host. */
export function hostEnd(scalar: ScalarText, offset: number): number {
  const index = runOf(scalar, offset - 1)
  const run = scalar.runs[index]
  if (offset === 0 || !run) return hostStart(scalar, offset)
  const end = scalar.runs[index + 1]?.at ?? scalar.text.length
  return offset >= end ? run.host.end : Math.min(run.host.start + offset - run.at, run.host.end)
}

/** A span of the scalar's text in the host. */
export function hostSpan(scalar: ScalarText, span: Span): Span {
  const start = hostStart(scalar, span.start)
  return { start, end: span.end > span.start ? hostEnd(scalar, span.end) : start }
}

/**
 * Converts an offset in the YAML source to an offset in the scalar's decoded text; undefined outside of the scalar.
 * Each run maps a source span (`host`) to a decoded offset (`at`).
 */
export function offsetInScalar({ runs, text }: ScalarText, sourceOffset: number): number | undefined {
  const nextIndex = countLeading(runs, ({ host }) => host.start <= sourceOffset)
  const run = runs[nextIndex - 1]
  if (run === undefined || (sourceOffset > run.host.end && nextIndex === runs.length)) return undefined
  return Math.min(run.at + sourceOffset - run.host.start, runs[nextIndex]?.at ?? text.length)
}

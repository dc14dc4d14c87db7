import type { ExpectedJson } from '../../../../../yaml/parse/read-json.ts'
import type { SpanEdit } from '../../../../../yaml/span-edit.ts'
import { deletion, insertion } from '../../../../../yaml/span-edit.ts'
import type { Fault, FaultType } from './fault.ts'

interface OpenBracket {
  bracket: '{' | '['
  entries: number
}

/** The state while reading invalid JSON; collects all faults with the edits that fix them. */
export interface JsonScanner {
  readonly text: string
  pos: number
  expected: ExpectedJson
  frames: OpenBracket[]
  faults: Fault[]
  /** The offset after the last token. */
  end: number
  /** The offset of the last comma. */
  comma: number
  /** The outermost value: the offsets of its start and of its closing bracket. */
  rootStart: number
  rootEnd: number
  rootEmpty: boolean
}

export const createJsonScanner = (text: string): JsonScanner => ({
  text,
  pos: 0,
  expected: 'value',
  frames: [],
  faults: [],
  end: 0,
  comma: -1,
  rootStart: 0,
  rootEnd: -1,
  rootEmpty: true,
})

export function reportJsonFault(
  s: JsonScanner,
  type: FaultType,
  start: number,
  end: number,
  edits: readonly SpanEdit[] = [],
): void {
  s.faults.push({ type, span: { start, end }, text: s.text.slice(start, end), edits })
}

/** Reports superfluous characters from `start` to `end`. */
export const reportExtraText = (s: JsonScanner, type: FaultType, start: number, end: number): void =>
  reportJsonFault(s, type, start, end, [deletion(start, end)])

/** Reports missing characters after the last token. */
export const reportMissingText = (s: JsonScanner, type: FaultType, what: string): void =>
  reportJsonFault(s, type, Math.max(s.end - 1, 0), s.end, [insertion(s.end, what)])

export const isInJsonObject = (s: JsonScanner): boolean => s.frames.at(-1)?.bracket === '{'

/** A value is followed by a comma or a bracket, or by nothing at the top level. */
export function finishJsonValue(s: JsonScanner): void {
  s.end = s.pos
  s.expected = s.frames.length === 0 ? 'nothing' : 'comma'
  const frame = s.frames.at(-1)
  if (frame) frame.entries++
  else s.rootEnd = s.pos
}

/** Reports that the rest cannot be interpreted. */
export function reportUnreadable(s: JsonScanner, start: number, end: number): false {
  reportJsonFault(s, 'other', start, end)
  return false
}

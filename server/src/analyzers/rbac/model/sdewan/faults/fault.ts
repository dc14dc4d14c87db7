import type { SpanEdit } from '../../../../../yaml/span-edit.ts'
import type { Span } from '../../../../../yaml/tree.ts'

/** Common mistakes in JSON. */
export type FaultType =
  | 'trailing comma'
  | 'extra comma'
  | 'missing comma'
  | 'missing colon'
  | 'comment'
  | 'single quotes'
  | 'typographic quotes'
  | 'bare key'
  | 'bare word'
  | 'no braces'
  | 'missing end'
  | 'extra end'
  | 'several objects'
  | 'backslash'
  | 'control character'
  | 'odd blank'
  | 'open string'
  | 'nothing'
  | 'other'

/** One mistake in the JSON; offsets refer to that string. */
export interface Fault {
  type: FaultType
  span: Span
  /** The wrong characters. */
  text: string
  /** The edits that fix it. */
  edits: readonly SpanEdit[]
}

/** A fault together with all others of its type. */
export interface FaultGroup extends Fault {
  count: number
}

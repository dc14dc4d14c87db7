import type { Change } from '../change.ts'
import type { SpanEdit } from '../span-edit.ts'

/** Edits, and the changes that remain for the resulting text. */
export interface EditStep {
  edits: readonly SpanEdit[]
  next: readonly Change[]
}

export const finalStep = (edits: readonly SpanEdit[] | undefined): EditStep | undefined => edits && { edits, next: [] }

import { findTemplateParts } from './find-parts.ts'
import type { TemplatePart } from './part.ts'

/**
 * The conditions for a part of a text: "{{- if .Values.enabled }}"; after an else, also the conditions before it. The
 * span is from the start of the first of these parts to the end of the last.
 */
export interface TemplateCondition {
  start: number
  end: number
  /** The parts, separated by spaces. */
  text: string
}

/** The conditions around a place in the text, starting with the innermost. */
export function conditionsAround(text: string, offset: number): TemplateCondition[] {
  const open: TemplatePart[][] = []
  for (const part of findTemplateParts(text)) {
    if (part.start >= offset) break
    if (part.kind === 'open') open.push([part])
    else if (part.kind === 'close') open.pop()
    else if (part.kind === 'middle') open.at(-1)?.push(part)
  }
  return open.reverse().map(parts => ({
    start: parts[0]?.start ?? 0,
    end: parts.at(-1)?.end ?? 0,
    text: parts.map(({ start, end }) => text.slice(start, end)).join(' '),
  }))
}

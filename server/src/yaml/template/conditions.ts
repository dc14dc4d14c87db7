import { findTemplateParts } from './find-parts.ts'
import type { TemplatePart } from './part.ts'

/**
 * The conditions for a part of a text: "{{- if .Values.enabled }}"; after an else, also the conditions before it. The
 * span is from the start of the first of these parts to the end of the last.
 */
interface TemplateCondition {
  start: number
  end: number
  /** The parts, separated by spaces. */
  text: string
}

/**
 * Lists the template blocks around an offset, innermost first. In an else branch, the text is "{{ if .a }} {{ else }}".
 */
export function conditionsAround(text: string, offset: number): TemplateCondition[] {
  const blockStack: TemplatePart[][] = []
  for (const part of findTemplateParts(text)) {
    if (part.start >= offset) break
    if (part.kind === 'open') blockStack.push([part])
    else if (part.kind === 'close') blockStack.pop()
    else if (part.kind === 'middle') blockStack.at(-1)?.push(part)
  }
  return blockStack.reverse().map(parts => ({
    start: parts[0]?.start ?? 0,
    end: parts.at(-1)?.end ?? 0,
    text: parts.map(({ start, end }) => text.slice(start, end)).join(' '),
  }))
}

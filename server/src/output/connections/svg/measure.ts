import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { truncate } from '../../../base/wording.ts'

export interface Size {
  width: number
  height: number
}

export const LINE = 16
const CHARACTER = 6.7

/** An estimate that is rarely too small, because text cannot be measured here. */
const textWidth = (text: string): number => text.length * CHARACTER

/** The text of a label. */
export const shortenLabel = (text: string): string => truncate(text, DISPLAY_LIMITS.valueLength)

export function measureText(lines: readonly string[], padding: number): Size {
  const width = lines.reduce((most, line) => Math.max(most, textWidth(line)), 0)
  return { width: width + 2 * padding, height: lines.length * LINE + padding }
}

/** Wraps text at spaces, and after the namespace of a name. */
export function wrapText(text: string, width: number): string[] {
  const lines: string[] = []
  for (const word of text.split(/(?<= |\/(?!\d))/)) {
    const last = lines.pop()
    lines.push(...(last && textWidth((last + word).trimEnd()) > width ? [last, word] : [(last ?? '') + word]))
  }
  return lines.map(line => line.trimEnd())
}

import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { shorten } from '../../../base/wording.ts'

export interface Size {
  width: number
  height: number
}

export const LINE = 16
const CHARACTER = 6.7

/** An estimate that is rarely too small, because text cannot be measured here. */
const textWidth = (text: string): number => text.length * CHARACTER

/** The text of a label. */
export const labelText = (text: string): string => shorten(text, DISPLAY_LIMITS.valueLength)

export function measureText(lines: readonly string[], padding: number): Size {
  const width = lines.reduce((most, line) => Math.max(most, textWidth(line)), 0)
  return { width: width + 2 * padding, height: lines.length * LINE + padding }
}

/** Wraps text at spaces. */
export function wrapText(text: string, width: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`
    if (line !== '' && textWidth(longer) > width) {
      lines.push(line)
      line = word
    } else line = longer
  }
  return line === '' ? lines : [...lines, line]
}

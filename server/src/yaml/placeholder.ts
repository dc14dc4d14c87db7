/** Represents template output in a scalar's text. */
export const PLACEHOLDER = '\ue000'

/** While parsing, replaces each character of a template line without output. */
export const CONTROL_LINE = '\ue001'

/** The same for a template line with output. */
export const OUTPUT_LINE = '\ue002'

/** Whether a template writes a part of the text. */
export const hasPlaceholder = (text: string): boolean => text.includes(PLACEHOLDER)

/** The text for people: "{{…}}-viewer". */
export const displayText = (text: string): string => text.replaceAll(PLACEHOLDER, '{{…}}')

/** Checks whether `text` can render to `filled`, treating each placeholder as a wildcard. */
export function canBecomeText(text: string, filled: string): boolean {
  const [start = '', ...others] = text.split(PLACEHOLDER)
  const end = others.pop()
  if (end === undefined) return text === filled
  let from = start.length
  for (const part of others) {
    const partOffset = filled.indexOf(part, from)
    if (partOffset < 0) return false
    from = partOffset + part.length
  }
  return filled.startsWith(start) && filled.endsWith(end) && from + end.length <= filled.length
}

const MARKS = /[\ue000-\ue002]+/g

/** Replaces consecutive marks with a single one. */
export const collapsePlaceholders = (text: string): string => text.replace(MARKS, PLACEHOLDER)

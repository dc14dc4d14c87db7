import { stripVTControlCharacters } from 'node:util'

/** The indentation of a line, with the branches of a tree and the sign of a step. */
const LEAD = /^[ │├└─]*(?:[✓✗–?!=+-] )?/

/** A line of source code or its carets, which must stay aligned. */
const EXCERPT = /^ +\d* \|(?: |$)/

/** Wraps text at spaces. Further lines keep the indentation of the first, and continue the branches of a tree. */
export const wrapToWidth = (text: string, width: number): string =>
  text
    .split('\n')
    .flatMap(line => wrapLine(line, width))
    .join('\n')

/** Wraps a line at spaces, ignoring color codes. Continuation lines keep the indentation and the tree lines. */
function wrapLine(line: string, width: number): string[] {
  const plainText = stripVTControlCharacters(line)
  if (plainText.length <= width || EXCERPT.test(plainText)) return [line]
  const prefix = LEAD.exec(plainText)?.[0] ?? ''
  // Without an indentation, the rest of a table's row would look like the next row.
  const isRow = prefix === '' && plainText.includes('  ')
  const indent = isRow ? '  ' : prefix.replaceAll('├', '│').replace(/[^│]/g, ' ')
  const lines: string[] = []
  let current = ''
  let length = 0
  for (const [, spaces = '', word = ''] of line.matchAll(/( *)([^ ]+)/g)) {
    const wordLength = stripVTControlCharacters(word).length
    if (length > prefix.length && length + spaces.length + wordLength > width) {
      lines.push(current)
      current = indent + word
      length = indent.length + wordLength
    } else {
      current += spaces + word
      length += spaces.length + wordLength
    }
  }
  return [...lines, current]
}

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

function wrapLine(line: string, width: number): string[] {
  const plain = stripVTControlCharacters(line)
  if (plain.length <= width || EXCERPT.test(plain)) return [line]
  const lead = LEAD.exec(plain)?.[0] ?? ''
  // Without an indentation, the rest of a table's row would look like the next row.
  const isRow = lead === '' && plain.includes('  ')
  const indent = isRow ? '  ' : lead.replaceAll('├', '│').replace(/[^│]/g, ' ')
  const lines: string[] = []
  let current = ''
  let length = 0
  for (const [, gap = '', word = ''] of line.matchAll(/( *)([^ ]+)/g)) {
    const wordLength = stripVTControlCharacters(word).length
    if (length > lead.length && length + gap.length + wordLength > width) {
      lines.push(current)
      current = indent + word
      length = indent.length + wordLength
    } else {
      current += gap + word
      length += gap.length + wordLength
    }
  }
  return [...lines, current]
}

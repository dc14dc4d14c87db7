/** Lays out the rows of `whichrule permissions`, so that one long rule or name does not widen every line. */
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { wrapWords } from '../../base/wording.ts'
import { createColumn } from '../../output/columns.ts'
import type { Paint } from '../terminal/color.ts'

export interface GrantRow {
  /** What is granted, or to whom. Its cells are empty if the row continues the previous one. */
  heading: string[]
  details: string[]
  where: string
  dangers?: string[]
}

const INDENT = '  '
const SEPARATOR = '  '

export const fitsOnLine = (line: string): boolean => line.length <= DISPLAY_LIMITS.permissionLine

/** Breaks a long text between its words. The further lines are indented more than the first. */
export function wrapLine(text: string, indent = ''): string[] {
  const printable = toPrintableLine(text)
  if (fitsOnLine(indent + printable)) return [indent + printable]
  const hangingIndent = indent + INDENT + INDENT
  const lines = wrapWords(printable, DISPLAY_LIMITS.permissionLine - hangingIndent.length)
  return lines.map((line, i) => (i === 0 ? indent : hangingIndent) + line)
}

/** A table with one line for each row. If that is too wide, the details of each row are below its heading. */
export function formatGrantTable(rows: readonly GrantRow[], paint: Paint): string[] {
  const padCells = createCellPadder(rows)
  const isNarrow = rows.every(row => fitsOnLine(padCells(row) + SEPARATOR + row.where))
  const formatTableRow = (row: GrantRow) => [padCells(row) + SEPARATOR + paint.dim(toPrintableLine(row.where))]
  return rows.flatMap(row => [
    ...(isNarrow ? formatTableRow(row) : formatStackedRow(row, paint)),
    ...(row.dangers ?? []).map(danger => paint.severity('error', `${INDENT}! can ${toPrintableLine(danger)}`)),
  ])
}

const listCells = ({ heading, details }: GrantRow): string[] => [...heading, ...details].map(toPrintableLine)

function createCellPadder(rows: readonly GrantRow[]): (row: GrantRow) => string {
  const table = rows.map(listCells)
  const columns = (table[0] ?? []).map((_, i) => createColumn(table.map(cells => cells[i] ?? '')))
  return row => {
    const cells = listCells(row)
    return columns.map((pad, i) => pad(cells[i] ?? '')).join(SEPARATOR)
  }
}

function formatStackedRow({ heading, details, where }: GrantRow, paint: Paint): string[] {
  const title = heading.join(SEPARATOR)
  const titleLines = title === '' ? [] : wrapLine(title)
  const detailLines = wrapLine(details.join(SEPARATOR), INDENT)
  const detailText = detailLines.join('\n')
  const place = toPrintableLine(where)
  if (fitsOnLine(detailText + SEPARATOR + place)) return [...titleLines, detailText + SEPARATOR + paint.dim(place)]
  return [...titleLines, ...detailLines, INDENT + INDENT + paint.dim(place)]
}

import { toPrintableLine } from '../../../base/printable.ts'
import { createColumn } from '../../columns.ts'
import { OVERVIEW_SIGNS, type Overview, type OverviewRow } from './overview.ts'

/** The maximum width of the ports column. A longer list overflows in its own row, and does not widen the column. */
const PORTS_WIDTH = 22

export const createPortsColumn = (rows: readonly { ports: string }[]) =>
  createColumn(rows.map(({ ports }) => ports).filter(({ length }) => length <= PORTS_WIDTH))

/** A paragraph for each section, one line for the uncertain connections, the paragraphs of `elsewhere`, and what is denied. */
export const formatOverview = ({ sections, uncertain, denied }: Overview, elsewhere: readonly string[]): string[] => [
  ...sections.map(({ title, rows }) => toParagraph([title, ...formatRows(rows)])),
  ...(uncertain ? [toParagraph([`${OVERVIEW_SIGNS.depends} ${uncertain.title}.`])] : []),
  ...elsewhere,
  toParagraph([`${denied} For all names and the rules, use --workload NAME.`]),
]

export const toParagraph = (lines: readonly string[]): string => `${lines.map(toPrintableLine).join('\n')}\n`

/** Formats rows, with each heading printed once. */
function formatRows(rows: readonly OverviewRow[]): string[] {
  const padPorts = createPortsColumn(rows)
  return rows.flatMap(({ type, ports, text, heading, deniedElsewhere }, i) => {
    const line = `${OVERVIEW_SIGNS[type]} ${ports === '' ? '' : `${padPorts(ports)}  `}${text}${deniedElsewhere ? `  (${deniedElsewhere})` : ''}`
    return heading === rows[i - 1]?.heading ? `    ${line}` : [`  ${heading}`, `    ${line}`]
  })
}

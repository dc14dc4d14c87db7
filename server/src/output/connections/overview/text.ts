import { createColumn } from '../../columns.ts'
import { OVERVIEW_SIGNS, type Overview, type OverviewRow } from './overview.ts'

/** A longer list of ports only moves its own row. */
const PORTS_WIDTH = 22

/** A paragraph for each section, and one for what is denied. */
export const formatOverview = ({ sections, denied }: Overview): string[] => [
  ...sections.map(({ title, rows }) => [title, ...formatRows(rows), ''].join('\n')),
  `${denied} For all names and the rules, use --workload NAME.\n`,
]

/** Rows with the same note have it once, above them. */
function formatRows(rows: readonly OverviewRow[]): string[] {
  const padPorts = createColumn(rows.map(({ ports }) => ports).filter(({ length }) => length <= PORTS_WIDTH))
  return rows.flatMap(({ type, ports, text, note }, i) => {
    const line = `${OVERVIEW_SIGNS[type]} ${ports === '' ? '' : `${padPorts(ports)}  `}${text}`
    if (note === undefined) return `  ${line}`
    return note === rows[i - 1]?.note ? `    ${line}` : [`  ${note}`, `    ${line}`]
  })
}

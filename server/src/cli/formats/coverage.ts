import { formatDecidingRule, formatRecordedLevel } from '../../analyzers/shared/recordings.ts'
import type { Coverage } from '../../api/coverage.ts'
import { codeInTable, escapeMarkdown } from '../../base/markdown.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { groupCoverageRows } from '../../features/query/coverage-rows.ts'
import { formatLogCoverage, type LogWords } from '../../node/audit-log/words.ts'
import { createColumn } from '../../output/columns.ts'
import type { View } from '../check/report.ts'
import { createPaint, type Paint } from '../terminal/color.ts'

export const COVERAGE_FORMATS = ['text', 'markdown', 'json'] as const

export function formatCoverage(coverage: Coverage, format: (typeof COVERAGE_FORMATS)[number], view: View): string {
  if (format === 'json') return `${JSON.stringify(coverage)}\n`
  return format === 'markdown' ? markdown(coverage) : text(coverage, createPaint(view.color))
}

function text(coverage: Coverage, paint: Paint): string {
  const { operations } = coverage
  const padTitle = createColumn(operations.map(({ title }) => title))
  const padLevel = createColumn(operations.map(formatRecordedLevel), { minWidth: 15 })
  const padRule = createColumn(operations.map(formatDecidingRule), { minWidth: 8 })
  const groups = groupCoverageRows(coverage).map(([group, groupRows]) => {
    const rows = groupRows.map(row => {
      const level = padLevel(formatRecordedLevel(row))
      const coloredLevel = row.level === 'None' ? paint.result('no-match', level) : level
      return `  ${padTitle(row.title)}  ${coloredLevel}  ${padRule(formatDecidingRule(row))}  ${paint.dim(row.request)}`.trimEnd()
    })
    return `${paint.bold(group)}\n${rows.join('\n')}\n`
  })
  return [...groups, ...logAsText(coverage, paint)].join('\n')
}

function markdown(coverage: Coverage): string {
  const rows = groupCoverageRows(coverage).flatMap(([group, groupRows]) => [
    `| **${escapeMarkdown(group)}** | | | |`,
    ...groupRows.map(row => {
      const request = row.request === '' ? '' : codeInTable(toPrintableLine(row.request))
      return `| ${escapeMarkdown(toPrintableLine(row.title))} | ${formatRecordedLevel(row)} | ${formatDecidingRule(row)} | ${request} |`
    }),
  ])
  const table = ['| operation | logged | by | for example |', '| --- | --- | --- | --- |', ...rows, ''].join('\n')
  return [table, ...logAsMarkdown(coverage)].join('\n')
}

/** Formats how much of an audit log each rule produces. A row without a level is a detail of the rule above it. */
function logAsText({ log }: Coverage, paint: Paint): string[] {
  if (!log) return []
  const logWords = formatLogCoverage(log)
  if (log.events === 0) return [`${paint.bold(logWords.title)}\n`, ...notesOn(logWords)]
  const rows = [{ share: 'share', size: 'size', events: 'events', what: 'rule', level: 'level' }, ...logWords.rows]
  const padShare = createColumn(
    rows.map(({ share }) => share),
    { minWidth: 6, align: 'right' },
  )
  const padSize = createColumn(
    rows.map(({ size }) => size),
    { align: 'right' },
  )
  const padEvents = createColumn(
    rows.map(({ events }) => events),
    { align: 'right' },
  )
  const padRule = createColumn(
    rows.flatMap(({ what, level }) => (level === '' ? [] : [what])),
    { minWidth: 8 },
  )
  const table = rows.map(({ share, size, events, what, level }) => {
    const amounts = `  ${padShare(share)}  ${padSize(size)}  ${padEvents(events)}`
    return level === '' ? paint.dim(`${amounts}    ${toPrintableLine(what)}`) : `${amounts}  ${padRule(what)}  ${level}`
  })
  return [`${[paint.bold(logWords.title), ...table].join('\n')}\n`, ...notesOn(logWords)]
}

/** Formats how much of an audit log each rule produces. A row without a level is a detail of the rule above it. */
function logAsMarkdown({ log }: Coverage): string[] {
  if (!log) return []
  const logWords = formatLogCoverage(log)
  if (log.events === 0) return [`${logWords.title}\n`, ...notesOn(logWords)]
  const cells = logWords.rows.map(({ share, size, events, what, level }) => {
    const label = level === '' ? codeInTable(toPrintableLine(what)) : `**${what}** (${level})`
    return `| ${label} | ${share} | ${size} | ${events} |`
  })
  const table = [
    `${logWords.title}\n`,
    '| requests | share | size | events |',
    '| --- | ---: | ---: | ---: |',
    ...cells,
    '',
  ]
  return [table.join('\n'), ...notesOn(logWords, '```')]
}

function notesOn({ notes, suggestions }: LogWords, fence = ''): string[] {
  const list = notes.length === 0 ? [] : [`${notes.map(note => `- ${note}`).join('\n')}\n`]
  if (!suggestions) return list
  const { title, yaml } = suggestions
  return [...list, `${title}\n`, fence === '' ? yaml : `${fence}yaml\n${yaml}${fence}\n`]
}

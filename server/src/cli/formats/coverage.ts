import { decidingRuleInWords, levelInWords } from '../../analyzers/recordings.ts'
import type { Coverage } from '../../api/coverage.ts'
import { printable } from '../../base/printable.ts'
import { coverageGroups } from '../../features/query/coverage-rows.ts'
import { type LogWords, logInWords } from '../../node/audit-log/words.ts'
import { type Paint, paintFor } from '../color.ts'
import type { View } from '../report.ts'

export const COVERAGE_FORMATS = ['text', 'markdown', 'json'] as const

export function formatCoverage(found: Coverage, format: (typeof COVERAGE_FORMATS)[number], view: View): string {
  if (format === 'json') return `${JSON.stringify(found)}\n`
  return format === 'markdown' ? markdown(found) : text(found, paintFor(view.color))
}

function text(found: Coverage, paint: Paint): string {
  const { operations } = found
  const width = Math.max(...operations.map(({ title }) => title.length))
  const groups = coverageGroups(found).map(([group, own]) => {
    const rows = own.map(row => {
      const level = levelInWords(row).padEnd(15)
      const shown = row.level === 'None' ? paint.result('no-match', level) : level
      return `  ${row.title.padEnd(width)}  ${shown}  ${decidingRuleInWords(row).padEnd(8)}  ${paint.dim(row.request)}`.trimEnd()
    })
    return `${paint.bold(group)}\n${rows.join('\n')}\n`
  })
  return [...groups, ...logAsText(found, paint)].join('\n')
}

function markdown(found: Coverage): string {
  const rows = coverageGroups(found).flatMap(([group, own]) => [
    `| **${group}** | | | |`,
    ...own.map(row => {
      const request = row.request === '' ? '' : `\`${row.request}\``
      return `| ${row.title.replaceAll('|', '\\|')} | ${levelInWords(row)} | ${decidingRuleInWords(row)} | ${request} |`
    }),
  ])
  const table = ['| operation | logged | by | for example |', '| --- | --- | --- | --- |', ...rows, ''].join('\n')
  return [table, ...logAsMarkdown(found)].join('\n')
}

function logAsText({ log }: Coverage, paint: Paint): string[] {
  if (!log) return []
  const found = logInWords(log)
  if (log.events === 0) return [`${paint.bold(found.title)}\n`, ...notesOn(found)]
  const rows = [{ share: 'share', size: 'size', events: 'events', what: 'rule', level: 'level' }, ...found.rows]
  const widthOf = (column: 'size' | 'events') => Math.max(...rows.map(row => row[column].length))
  const table = rows.map(({ share, size, events, what, level }) => {
    const amounts = `  ${share.padStart(6)}  ${size.padStart(widthOf('size'))}  ${events.padStart(widthOf('events'))}`
    return level === '' ? paint.dim(`${amounts}    ${printable(what)}`) : `${amounts}  ${what.padEnd(8)}  ${level}`
  })
  return [`${[paint.bold(found.title), ...table].join('\n')}\n`, ...notesOn(found)]
}

function logAsMarkdown({ log }: Coverage): string[] {
  if (!log) return []
  const found = logInWords(log)
  if (log.events === 0) return [`${found.title}\n`, ...notesOn(found)]
  const cells = found.rows.map(({ share, size, events, what, level }) => {
    const shown = level === '' ? `\`${printable(what)}\`` : `**${what}** (${level})`
    return `| ${shown.replaceAll('|', '\\|')} | ${share} | ${size} | ${events} |`
  })
  const table = [
    `${found.title}\n`,
    '| requests | share | size | events |',
    '| --- | ---: | ---: | ---: |',
    ...cells,
    '',
  ]
  return [table.join('\n'), ...notesOn(found, '```')]
}

function notesOn({ notes, suggestions }: LogWords, fence = ''): string[] {
  const list = notes.length === 0 ? [] : [`${notes.map(note => `- ${note}`).join('\n')}\n`]
  if (!suggestions) return list
  const { title, yaml } = suggestions
  return [...list, `${title}\n`, fence === '' ? yaml : `${fence}yaml\n${yaml}${fence}\n`]
}

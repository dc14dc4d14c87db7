/** Formats the results as Markdown, for the terminal and for the summary of a pull request. */
import type { CommandResults } from './commands.ts'

export interface Result extends CommandResults {
  readonly name: string
  /** The holders that only the base lists. */
  readonly vanished: readonly string[]
  /** What was compared. It is absent if an error ended the repository's checks. */
  readonly counts?: Counts
}

interface Counts {
  readonly files: number
  readonly objects: number
  readonly exactObjects: number
  readonly skippedBuilds: number
  readonly connections: number
  readonly listedVerdicts: number
}

const COLUMNS: Readonly<Record<string, (result: Result) => string | number | undefined>> = {
  repository: ({ name }) => name,
  'policy files': ({ counts }) => counts?.files,
  'built objects': ({ counts }) => counts?.objects,
  'compared in every field': ({ counts }) => counts?.exactObjects,
  'skipped builds': ({ counts }) => counts?.skippedBuilds,
  connections: ({ counts }) => counts?.connections,
  'verdicts compared with lists': ({ counts }) => counts?.listedVerdicts,
  failures: ({ failures }) => failures.length,
}

/** It is longer than usual, because a message can quote Markdown. */
const FENCE = '`````'

/** Formats the whole report. The changes come last, because a job summary cuts off a long report. */
export function formatReport(results: readonly Result[], base: string | undefined): string {
  const failed = results.filter(({ failures }) => failures.length > 0).length
  const comparison = [
    formatSection(`Holders that only ${base} lists`, 'text', results, ({ vanished }) => vanished),
    formatSection(`Much slower than ${base}`, 'text', results, ({ slowdowns }) => slowdowns),
    formatSection(`Output that differs from ${base}`, 'diff', results, ({ changes }) => changes),
  ]
  return [
    `# Real repositories: ${results.length - failed} passed, ${failed} failed`,
    formatTable(results),
    formatSection('Failures', 'text', results, ({ failures }) => failures),
    ...(base === undefined ? [] : comparison),
  ].join('\n\n')
}

function formatTable(results: readonly Result[]): string {
  const titles = Object.keys(COLUMNS)
  const rows = results.map(result => Object.values(COLUMNS).map(read => read(result) ?? ''))
  return [titles, titles.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`).join('\n')
}

function formatSection(
  title: string,
  language: string,
  results: readonly Result[],
  select: (result: Result) => readonly string[],
): string {
  const blocks = results
    .filter(result => select(result).length > 0)
    .map(result => `### ${result.name}\n\n${FENCE}${language}\n${select(result).join('\n\n')}\n${FENCE}`)
  return `## ${title}\n\n${blocks.join('\n\n') || 'None.'}`
}

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import { formatFileLine } from '../../api/answer-notes.ts'
import type { Diff } from '../../api/diff.ts'
import { groupBy } from '../../base/group-by.ts'
import { inlineCode } from '../../base/markdown.ts'
import { toPrintableLine } from '../../base/printable.ts'
import type { Line } from '../../output/diff/lines.ts'
import { type Block, buildDiffBlocks, formatDiffTotals, listDiffNotes } from '../../output/diff/plan.ts'
import { createPaint, type Paint } from '../color.ts'

export const DIFF_FORMATS = ['text', 'markdown', 'json'] as const

export function formatDiff(
  diff: Diff,
  format: (typeof DIFF_FORMATS)[number],
  color: boolean,
  baseline?: string,
): string {
  if (format === 'json') return `${JSON.stringify(diff)}\n`
  const paint = createPaint(color && format === 'text')
  const blocks = Array.from(groupBy(buildDiffBlocks(diff), ({ titles }) => titles.join('\n')).values(), same =>
    [
      ...(same[0]?.titles ?? []).map(title => paint.bold(toPrintableLine(title))),
      ...same.flatMap(block => linesOf(block, paint)),
    ].join('\n'),
  )
  const notes = listDiffNotes(diff, baseline).map(note => paint.dim(toPrintableLine(note)))
  const parts = notes.length > 0 ? [...blocks, notes.join('\n')] : blocks
  const totals = toPrintableLine(formatDiffTotals(diff))
  if (format === 'text') return `${[...parts, paint.bold(totals)].join('\n\n')}\n`
  // In code, a name cannot become a link, a picture or a mention. GitHub colors the lines that start with + and -.
  const body = parts.join('\n\n').replace(/^ {2}(?=[-+~?=] )/gm, '')
  const fence = '`'.repeat((body.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length + 1), 3))
  return `### What this change opens and closes\n\n${inlineCode(totals)}\n${body && `\n${fence}diff\n${body}\n${fence}\n`}`
}

const RESULTS = { '+': 'match', '-': 'no-match', '~': 'depends', '?': 'depends', '=': 'match' } as const

function linesOf({ location, deployments, lines }: Block, paint: Paint): string[] {
  const file = location && formatFileLine(location.uri, location.range)
  const place = location && `${location.isRemoved ? 'removed ' : ''}${location.object} at ${file}`
  // The name of a file already shows the folder or chart that it is in.
  const isEvident =
    deployments.length === 1 &&
    deployments.every(deployment => ['', '.'].includes(deployment) || `${location?.uri}/`.startsWith(`${deployment}/`))
  const cause = [place, !isEvident && `for ${formatShortList(deployments, unquoted)}`].filter(Boolean).join(', ')
  const lineText = ({ sign, text, danger, gap }: Line) =>
    `  ${paint.result(RESULTS[sign], `${sign} ${toPrintableLine(text)}`)}` +
    (danger ? `  ${paint.bold(paint.severity('error', `! ${toPrintableLine(danger)}`))}` : '') +
    (gap ? `  ${paint.dim(`(${toPrintableLine(gap)})`)}` : '')
  return [...lines.map(lineText), ...(cause ? [paint.dim(`    ${toPrintableLine(cause)}`)] : [])]
}

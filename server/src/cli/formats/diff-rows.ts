/** Turns the blocks of a diff report into rows for the terminal, or for Markdown. */

import { formatFileLine } from '../../api/answer-notes.ts'
import type { DiffLocation } from '../../api/diff.ts'
import { formatTargetNames, isTargetEvident } from '../../api/target-names.ts'
import { describeChange } from '../../api/uncompared-change.ts'
import { inlineCode } from '../../base/markdown.ts'
import { toPrintableLine } from '../../base/printable.ts'
import type { Block } from '../../output/diff/blocks.ts'
import type { Line } from '../../output/diff/lines.ts'
import type { Paint } from '../terminal/color.ts'

/** A line of the report's body. */
export interface ReportRow {
  text: string
  /** A title or an empty line, with which a shortened body must not end. */
  isHeading?: true
  /** The location or the reason of the row's block, which a shortened body keeps. */
  causeRows?: ReportRow[]
  /** How Markdown shows it. Default: in a code block. Prose has no names from the files. */
  markup?: 'prose' | 'table'
}

export const EMPTY_ROW: ReportRow = { text: '', isHeading: true }

interface Style {
  paint: Paint
  isMarkdown: boolean
}

export const toBlockRows = (blocks: readonly Block[], { paint, isMarkdown }: Style): ReportRow[] =>
  blocks.flatMap((block, i) => {
    if (block.doubt === undefined) return toChangeRows(block, paint)
    return isMarkdown ? toTableRows(block) : toOmissionRows(block, blocks[i + 1]?.doubt === block.doubt, paint)
  })

function formatLocation({ isRemoved, object, uri, range, release }: DiffLocation): string {
  const place = `${isRemoved ? 'removed ' : ''}${object} at ${formatFileLine(uri, range)}`
  return release ? `${place}, from ${formatLocation(release)}` : place
}

const RESULTS = { '+': 'match', '-': 'no-match', '~': 'depends', '?': 'depends', '=': 'match' } as const

/**
 * Formats changes with a common cause: one row each, then a row with the object, and the charts or overlays it affects.
 */
function toChangeRows({ location, targets, lines }: Block, paint: Paint): ReportRow[] {
  const targetNames = !isTargetEvident(targets, location?.uri) && `for ${formatTargetNames(targets)}`
  const cause = [location && formatLocation(location), targetNames].filter(Boolean).join(', ')
  const lineText = ({ sign, text, danger, gap }: Line) =>
    `  ${paint.result(RESULTS[sign], `${sign} ${toPrintableLine(text)}`)}` +
    (danger ? `  ${paint.bold(paint.severity('error', `! ${toPrintableLine(danger)}`))}` : '') +
    (gap ? `  ${paint.dim(`(${toPrintableLine(gap)})`)}` : '')
  const causeRows = cause ? [{ text: paint.dim(`    ${toPrintableLine(cause)}`) }] : []
  return [...lines.map(line => ({ text: lineText(line), causeRows })), ...causeRows]
}

function formatPlace({ omission }: Line): string {
  const { uri = '', range } = omission?.changedLine ?? {}
  return toPrintableLine(range ? formatFileLine(uri, range) : uri)
}

/** Files with the same reason share its row. */
function toOmissionRows({ lines, doubt = '' }: Block, sharesReason: boolean, paint: Paint): ReportRow[] {
  const causeRows = [{ text: paint.dim(`    ${toPrintableLine(doubt)}`) }]
  const rows = lines.map((line, i) => {
    const { range } = line.omission?.changedLine ?? {}
    const place = i > 0 && range ? `  and line ${range.start.line + 1}` : `? ${formatPlace(line)}`.trimEnd()
    return { text: `${paint.result('depends', place)}  ${toPrintableLine(line.text)}`, causeRows }
  })
  return sharesReason ? rows : [...rows, ...causeRows]
}

function toTableRows({ lines, doubt = '' }: Block): ReportRow[] {
  const changes = lines.map((line, i) => {
    const { change, label, changedLine } = line.omission ?? {}
    const parts = change ? describeChange(change) : []
    const text = parts.map(part => (typeof part === 'string' ? quoteNames(part) : quote(part.key))).join('')
    const start = i > 0 && changedLine?.range ? `line ${changedLine.range.start.line + 1}: ` : ''
    return [start + text, label && quote(label)].filter(Boolean).join(' ')
  })
  const place = lines[0] && formatPlace(lines[0])
  return [
    { text: `| ${place ? quote(place) : ''} | ${changes.join('<br>')} | ${quoteNames(doubt)} |`, markup: 'table' },
  ]
}

/** Even in a code span, a pipe ends a cell. */
const quote = (text: string): string => inlineCode(toPrintableLine(text)).replace(/\\*\|/g, '\\|')

/** Puts each word that is not plain into a code span, so that no name becomes a link, an image or a mention. */
const quoteNames = (text: string): string =>
  toPrintableLine(text).replace(/\S+/g, word => {
    const [, name = '', end = ''] = /^(.*?)([,.:;]?)$/.exec(word) ?? []
    return /^(?:[A-Za-z]+(?:'s)?|\d{1,6}|→|)$/.test(name) ? word : quote(name) + end
  })

const TABLE_HEAD = ['| Review | Change | Why it is not compared |', '| --- | --- | --- |']

/** Splits a body into code blocks, tables and prose. */
export function toMarkdownParagraphs(body: readonly ReportRow[]): string[][] {
  const runs: ReportRow[][] = []
  for (const row of body) {
    const run = runs.at(-1)
    if (run && run[0]?.markup === row.markup && row.markup !== 'prose') run.push(row)
    else runs.push([row])
  }
  return runs.map(run => {
    const texts = run.map(({ text }) => text)
    if (run[0]?.markup === 'table') return [...TABLE_HEAD, ...texts]
    return run[0]?.markup === 'prose' ? texts : toCodeBlock(texts)
  })
}

/** A code block keeps names from becoming links, images or mentions. GitHub colors the lines that start with + and -. */
function toCodeBlock(texts: readonly string[]): string[] {
  const lines = texts
    .slice(texts.findIndex(Boolean), texts.findLastIndex(Boolean) + 1)
    .map(text => text.replace(/^ {2}(?=[-+~?=] )/, ''))
  const backticks = lines.join('\n').match(/`+/g) ?? []
  const fence = '`'.repeat(backticks.reduce((most, { length }) => Math.max(most, length + 1), 3))
  return lines.length > 0 ? [`${fence}diff`, ...lines, fence] : []
}

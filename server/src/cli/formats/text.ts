import type { Problem, RelatedPlace } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import { groupBy } from '../../objects/group-by.ts'
import { type Paint, paintFor } from '../colour.ts'
import { printable } from '../printable.ts'
import { type CheckReport, isFailure, riskOf, SEVERITIES, type View } from '../report.ts'
import { excerptOf, splitLines } from './excerpt.ts'

/** For people: one block for each problem. Its first line is "file:line:column: severity: message [rule]". */
export function text(report: CheckReport, { colour }: View): string {
  const paint = paintFor(colour)
  const { problems, texts, isBrief, minor = [] } = report
  // Each different error has to be seen, but not each copy of it.
  const groups = groupBy(isBrief ? problems : [], ({ rule, severity, message }) =>
    severity === 'error' ? `${rule} ${message}` : rule,
  )
  const repeated = [...groups.values()].filter(isRepeated)
  const counted = new Set(repeated.flatMap(same => same.slice(1)))
  const shown = problems
    .filter(one => !counted.has(one))
    .map(one => (isBrief && one.related ? { ...one, related: one.related.slice(0, MOST_RELATED) } : one))
  const isOverview = isBrief && shown.length > 1 && !isFailure(report)
  const blocks = isOverview
    ? shown.map(one => `${headline(one, paint)}\n`).join('')
    : problemBlocks(shown, texts, paint)
  const more = [
    ...(isOverview ? ['details'] : []),
    ...Array.from(
      groupBy([...counted], ({ rule }) => rule),
      ([rule, same]) => `${same.length} more of ${rule}`,
    ),
    ...bySeverity(minor),
  ]
  const least = SEVERITIES.findLast(one => minor.some(({ severity }) => severity === one)) ?? 'warning'
  const rest =
    more.length === 0 ? '' : `${paint.dim(`Not shown: ${more.join(', ')}. List them with --severity ${least}.`)}\n`
  return `${blocks}${blocks === '' ? '' : '\n'}${paint.bold(totals(report))}\n${rest}`
}

/** Two problems are both shown, unless a warning only repeats the other one, as in a generated copy. */
const isRepeated = ([first, second, third]: readonly Problem[]): boolean =>
  third !== undefined || (second?.severity === 'warning' && first?.message === second.message)

/** This keeps the default output for one problem within ten lines. */
const MOST_RELATED = 3

const bySeverity = (problems: readonly Problem[]): string[] =>
  SEVERITIES.flatMap(severity => {
    const number = problems.filter(problem => problem.severity === severity).length
    return number === 0 ? [] : [severity === 'information' ? `${number} informational` : count(number, severity)]
  })

/** Only the blocks, separated by empty lines; `texts` by URI. */
export function problemBlocks(
  problems: readonly Problem[],
  texts: ReadonlyMap<string, string>,
  paint: Paint = paintFor(false),
): string {
  const lines = new Map(Array.from(texts, ([uri, content]) => [uri, splitLines(content)]))
  return problems.map(problem => block(problem, lines.get(problem.uri) ?? [], paint)).join('\n')
}

function headline({ severity, message, rule, range, uri }: Problem, paint: Paint): string {
  const place = paint.bold(`${printable(uri)}:${position(range)}:`)
  return `${place} ${paint.severity(severity, severity)}: ${printable(message)} ${paint.dim(`[${rule}]`)}`
}

function block(problem: Problem, lines: readonly string[], paint: Paint): string {
  const { severity, range } = problem
  const number = String(range.start.line + 1)
  const margin = ' '.repeat(number.length)
  const { line, carets } = excerptOf(lines, range)
  const bar = paint.dim('|')
  return [
    headline(problem, paint),
    `  ${paint.dim(number)} ${bar} ${line}`,
    `  ${margin} ${bar} ${paint.severity(severity, carets)}`,
    ...notes(problem).map(note => `  ${margin} ${paint.dim('=')} ${note}`),
    '',
  ].join('\n')
}

function notes({ versions, related = [], fixes, uri }: Problem): string[] {
  const preferred = fixes.find(fix => fix.preferred) ?? fixes[0]
  return [
    ...(versions === undefined ? [] : [`in Kubernetes ${versions}`]),
    ...related.map(place => relatedNote(place, uri)),
    ...(preferred ? [`fix: ${printable(preferred.title)}`] : []),
  ]
}

function relatedNote(place: RelatedPlace, uri: string): string {
  const where = place.uri === uri ? `line ${place.range.start.line + 1}` : `${place.uri}:${position(place.range)}`
  return `${printable(where)}: ${printable(place.message)}`
}

const position = ({ start }: Range): string => `${start.line + 1}:${start.character + 1}`

/** "3 problems (1 error, 2 warnings) in 2 files. --fix fixes 1." */
function totals({ problems, minor = [], files, writable, notUtf8, ignored, unread, empty }: CheckReport): string {
  const others = [
    ...(ignored > 0 ? [`${ignored} more ignored`] : []),
    ...(unread > 0 ? [`${unread} more not read`] : []),
  ]
  const where = count(files.length, 'file') + (others.length > 0 ? ` (${others.join(', ')})` : '')
  const without = emptyNote(files.length, empty())
  const none =
    minor.length === 0
      ? 'problems'
      : minor.some(({ severity }) => severity === 'warning')
        ? 'errors'
        : 'errors or warnings'
  if (problems.length === 0) return `No ${none} in ${where}${without}.`
  const fixes = fixNote(problems.filter(({ uri }) => writable.has(uri)))
  const left = problems.filter(({ fixes, uri }) => notUtf8.has(uri) && fixes.some(fix => fix.preferred)).length
  const leave = left === 0 ? '' : ` --fix skips ${left} in files that are not in UTF-8.`
  return `${count(problems.length, 'problem')} (${bySeverity(problems).join(', ')}) in ${where}${without}.${fixes}${leave}`
}

function fixNote(problems: readonly Problem[]): string {
  const safe = problems.filter(({ fixes }) => fixes.some(fix => fix.safe)).length
  const unsafe = problems.filter(({ fixes }) => riskOf(fixes) !== undefined).length
  if (safe === 0) return unsafe === 0 ? '' : ` --fix --unsafe fixes ${unsafe}.`
  return unsafe === 0 ? ` --fix fixes ${safe}.` : ` --fix fixes ${safe}, --fix --unsafe ${safe + unsafe}.`
}

/** A file without supported objects has no problems, but that does not mean it is correct. */
function emptyNote(files: number, empty: number): string {
  if (empty === 0) return ''
  if (files === 1) return ', which contains no supported objects'
  if (files === empty) return ', none of which contains supported objects'
  return `, ${empty} of which ${empty === 1 ? 'contains' : 'contain'} no supported objects`
}

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`

import { formatConfiguredTargets, withoutDownloadCache } from '../../api/answer-notes.ts'
import type { Problem, RelatedPlace } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import { memoize } from '../../base/memoize.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { SEVERITIES } from '../../rules/severity.ts'
import { splitLines } from '../../yaml/lines.ts'
import {
  type CheckReport,
  describeSkippedExpectations,
  riskOfFixes,
  statusOfExpectation,
  type View,
} from '../check/report.ts'
import type { NameObject } from '../input/group.ts'
import { createPaint, type Paint } from '../terminal/color.ts'
import { createConfidentialLineTest } from './confidential.ts'
import { extractExcerpt } from './excerpt.ts'

/** For people: one block for each problem. Its first line is "file:line:column: severity: message [rule]". */
export function formatTextReport(report: CheckReport, { color, nameObject }: View): string {
  const paint = createPaint(color)
  const { problems, texts, minor: hiddenProblems = [] } = report
  const blocks = formatProblemBlocks(problems, texts, paint, nameObject)
  const lowestHiddenSeverity = SEVERITIES.findLast(level => hiddenProblems.some(({ severity }) => severity === level))
  const skipped = describeSkippedExpectations(report.expectations).map(({ message }) => toPrintableLine(message))
  const advice = [
    ...(report.defaultFolder?.ignoresStdin
      ? ['Standard input was ignored. To check it, run "whichrule check -".']
      : []),
    ...(lowestHiddenSeverity
      ? [`Not shown: ${bySeverity(hiddenProblems).join(', ')}. Add --severity ${lowestHiddenSeverity} to see more.`]
      : []),
  ]
  const summary = totals(report, nameObject) + formatExpectationCount(report) + formatAssumedCount(report)
  return `${blocks && `${blocks}\n`}${[paint.bold(summary), ...skipped, ...advice.map(paint.dim)].join('\n')}\n`
}

const bySeverity = (problems: readonly Problem[]): string[] =>
  SEVERITIES.flatMap(severity => {
    const number = problems.filter(problem => problem.severity === severity).length
    return number === 0 ? [] : [severity === 'information' ? `${number} informational` : count(number, severity)]
  })

/**
 * Formats the problems without the summary. `texts` maps URIs to file contents. A duplicate message gets no excerpt or
 * fix, and informational duplicates are only counted.
 */
export function formatProblemBlocks(
  problems: readonly Problem[],
  texts: ReadonlyMap<string, string>,
  paint: Paint = createPaint(false),
  nameObject?: NameObject,
): string {
  const linesOf = memoize((uri: string) => splitLines(texts.get(uri) ?? ''))
  const isConfidentialLine = createConfidentialLineTest(texts)
  const groups = Map.groupBy(problems, ({ severity, rule, message }) => `${severity} ${rule} ${message}`)
  const repeatsByFirst = new Map(Array.from(groups.values(), group => [group[0], group.length - 1]))
  return problems
    .flatMap(problem => {
      const repeats = repeatsByFirst.get(problem)
      const isPrintedOnce = problem.severity === 'information'
      if (repeats === undefined) return isPrintedOnce ? [] : repeat(problem, paint, nameObject)
      return block(
        problem,
        isConfidentialLine(problem.uri, problem.range.start.line) ? undefined : linesOf(problem.uri),
        isPrintedOnce ? repeats : 0,
        paint,
        nameObject,
      )
    })
    .join('\n')
}

const repeat = (problem: Problem, paint: Paint, nameObject?: NameObject): string =>
  [
    headline(problem, paint, nameObject),
    ...notes(problem, nameObject).map(note => `  ${paint.dim('=')} ${note}`),
    '',
  ].join('\n')

function headline({ severity, message, rule, range, uri }: Problem, paint: Paint, nameObject?: NameObject): string {
  const place = paint.bold(`${toPrintableLine(nameObject?.(uri, range) ?? `${uri}:${position(range)}`)}:`)
  return `${place} ${paint.severity(severity, severity)}: ${toPrintableLine(message)} ${paint.dim(`[${rule}]`)}`
}

function block(
  problem: Problem,
  lines: readonly string[] | undefined,
  omittedPlaces: number,
  paint: Paint,
  nameObject?: NameObject,
): string {
  const { severity, range, fixes } = problem
  const fix = fixes.find(({ preferred }) => preferred) ?? fixes[0]
  const number = nameObject?.(problem.uri) ? '' : String(range.start.line + 1)
  const margin = ' '.repeat(number.length)
  const excerpt = lines && extractExcerpt(lines, range)
  const bar = paint.dim('|')
  const footnotes = [
    ...notes(problem, nameObject),
    ...(fix ? [`fix: ${toPrintableLine(fix.title)}`] : []),
    ...(omittedPlaces > 0 ? [`also in ${count(omittedPlaces, 'other place')} (--format json lists all)`] : []),
  ]
  return [
    headline(problem, paint, nameObject),
    ...(excerpt
      ? [
          `  ${paint.dim(number)} ${bar} ${excerpt.line}`,
          `  ${margin} ${bar} ${paint.severity(severity, excerpt.carets)}`,
        ]
      : []),
    ...footnotes.map(note => `  ${margin} ${paint.dim('=')} ${note}`),
    '',
  ].join('\n')
}

function notes({ versions, related = [], uri }: Problem, nameObject?: NameObject): string[] {
  return [
    ...(versions === undefined ? [] : [`in Kubernetes ${versions}`]),
    ...related.map(place => relatedNote(place, uri, nameObject)),
  ]
}

function relatedNote(place: RelatedPlace, uri: string, nameObject?: NameObject): string {
  const where =
    place.uri === uri
      ? `line ${place.range.start.line + 1}`
      : `${withoutDownloadCache(place.uri)}:${position(place.range)}`
  return `${toPrintableLine(nameObject?.(place.uri, place.range) ?? where)}: ${toPrintableLine(place.message)}`
}

const position = ({ start }: Range): string => `${start.line + 1}:${start.character + 1}`

/** "3 problems (1 error, 2 warnings) in 2 files. 1 can be fixed with --fix." */
function totals(
  {
    problems,
    minor: hiddenProblems = [],
    files,
    writable,
    notUtf8,
    ignored,
    unread,
    empty: countEmptyFiles,
    failedTargets = [],
    defaultFolder,
  }: CheckReport,
  nameObject?: NameObject,
): string {
  const empty = countEmptyFiles()
  const skippedNotes = [
    ...(empty > 0 && empty < files.length ? [`${empty} with nothing to check`] : []),
    ...(ignored > 0 ? [`${ignored} more ignored`] : []),
    ...(unread > 0 ? [`${unread} more not read`] : []),
  ]
  const cluster = files.length === 1 ? nameObject?.(files[0] ?? '') : undefined
  const where =
    (cluster ?? count(files.length, 'file')) + (skippedNotes.length > 0 ? ` (${skippedNotes.join(', ')})` : '')
  const emptyFilesNote = empty > 0 && empty === files.length ? emptyNote(empty) : ''
  const problemsNoun = nameReportedProblems(hiddenProblems)
  const folderNote = defaultFolder ? 'Checked the current folder. ' : ''
  if (problems.length === 0)
    return `${folderNote}No ${problemsNoun} in ${where}${emptyFilesNote}${failureNote(failedTargets)}.`
  const fixes = fixNote(problems.filter(({ uri }) => writable.has(uri)))
  const unfixableCount = problems.filter(
    ({ fixes, uri }) => notUtf8.has(uri) && fixes.some(fix => fix.preferred),
  ).length
  const encodingNote = unfixableCount === 0 ? '' : ` --fix skips ${unfixableCount} in files that are not in UTF-8.`
  const total = `${count(problems.length, 'problem')} (${bySeverity(problems).join(', ')})`
  // A broken expectation is in .whichrule.yaml, which need not be among the checked files.
  const place =
    emptyFilesNote && !problems.some(({ uri }) => files.includes(uri)) ? '' : ` in ${where}${emptyFilesNote}`
  return `${folderNote}${total}${place}.${fixes}${encodingNote}`
}

/** " 4 of 5 expectations met." */
function formatExpectationCount({ expectations }: CheckReport): string {
  const statuses = expectations.map(statusOfExpectation).filter(status => status !== 'skipped')
  const met = statuses.filter(status => status === 'met').length
  const total = count(statuses.length, 'expectation')
  if (statuses.length === 0) return ''
  if (met === 0) return ` ${total} not met.`
  const scope = formatExpectationScope(expectations.filter(expectation => statusOfExpectation(expectation) === 'met'))
  return met === statuses.length ? ` ${total} met${scope}.` : ` ${met} of ${total} met${scope}.`
}

/** " in the configured target prod", or ", 2 of them in the configured target prod". */
function formatExpectationScope(met: CheckReport['expectations']): string {
  const narrowed = met.filter(({ configuredTargets }) => configuredTargets.length > 0)
  if (narrowed.length === 0) return ''
  const names = formatConfiguredTargets([...new Set(narrowed.flatMap(({ configuredTargets }) => configuredTargets))])
  return narrowed.length === met.length ? ` in ${names}` : `, ${narrowed.length} of them in ${names}`
}

function formatAssumedCount({ assumedEmpty: { length } }: CheckReport): string {
  if (length === 0) return ''
  return ` ${count(length, 'source')} ${length === 1 ? 'is' : 'are'} assumed to be empty.`
}

/** Returns the noun for "No problems in 3 files", which must not cover the minor problems that exist. */
function nameReportedProblems(minor: readonly Problem[]): string {
  if (minor.length === 0) return 'problems'
  return minor.some(({ severity }) => severity === 'warning') ? 'errors' : 'errors or warnings'
}

function fixNote(problems: readonly Problem[]): string {
  const safe = problems.filter(({ fixes }) => fixes.some(fix => fix.safe)).length
  const unsafe = problems.filter(({ fixes }) => riskOfFixes(fixes) !== undefined).length
  if (safe === 0) return unsafe === 0 ? '' : ` ${unsafe} can be fixed with --fix --unsafe.`
  const more = unsafe === 0 ? '' : `, and ${unsafe} more with --fix --unsafe`
  return ` ${safe} can be fixed with --fix${more}.`
}

/** A file without supported objects has no problems, but that does not mean it is correct. */
const emptyNote = (files: number): string =>
  files === 1 ? ', which contains no supported objects' : ', none of which contains supported objects'

function failureNote(targets: readonly string[]): string {
  const [first] = targets
  if (first === undefined) return ''
  return `, but ${targets.length > 1 ? count(targets.length, 'target') : toPrintableLine(first)} could not be fully built`
}

const count = (number: number, noun: string): string => `${number} ${noun}${number === 1 ? '' : 's'}`

/** Compares the answers of `explain` with what a log shows. */
import type { Explanation } from '../../api/explanation.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { formatCount } from '../../base/wording.ts'
import type { CommandAnswers } from '../../features/query/command-answers.ts'
import { decideCommand } from '../../features/query/overall.ts'
import { formatRequestTitle } from '../../request/format-request.ts'
import type { RequestLine } from '../requests.ts'

/** A line with several answers has the first of their verdicts in this list. */
const VERDICTS = [
  'Denied',
  'Not mounted',
  'Depends',
  'Allowed',
  'Mounted',
  'Not logged',
  'Logged',
  'Unanswered',
] as const

export interface AnsweredLine extends RequestLine {
  word: (typeof VERDICTS)[number]
}

/** Returns one verdict for all requests of a line, such as those of a kubectl command. */
export function chooseLineVerdict({ answers, main }: CommandAnswers<Explanation>): AnsweredLine['word'] {
  if (decideCommand(answers, main).condition) return 'Depends'
  const requiredAnswers = answers.filter(({ request }) => !('verb' in request && request.isOptional))
  const words: string[] = requiredAnswers.flatMap(({ explanations }) => explanations.map(({ word }) => word))
  return VERDICTS.find(verdict => words.includes(verdict)) ?? 'Unanswered'
}

const isDenied = ({ word }: AnsweredLine): boolean => word === 'Denied' || word === 'Not mounted'

/** A connection that was also dropped did not work: the client's node forwards a packet that the server's node drops. */
const hasWorked = ({ occurrences }: AnsweredLine): boolean => !!occurrences?.allowed && !occurrences.denied

const isLog = (lines: readonly AnsweredLine[]): boolean =>
  lines.some(({ occurrences }) => occurrences?.allowed || occurrences?.denied)

/** Checks whether `--fail-on denied` fails: for any denial, except for a log's events that did not work before. */
export function hasFailingDenial(lines: readonly AnsweredLine[]): boolean {
  const denials = lines.filter(isDenied)
  if (!isLog(lines)) return denials.length > 0
  return denials.some(line => hasWorked(line) || !line.requests.some(request => 'isPasted' in request))
}

/** Formats the counts, and for a log, the requests that worked and that the files deny. */
export function formatReplaySummary(lines: readonly AnsweredLine[]): string[] {
  const verdictCounts = VERDICTS.flatMap(verdict => {
    const { length } = lines.filter(line => line.word === verdict)
    return length > 0 ? `${formatCount(length)} ${verdict.toLowerCase()}` : []
  })
  const counts = `${formatNumberOf(lines.length, 'request')}: ${verdictCounts.join(', ')}.`
  if (!isLog(lines)) return [counts]
  const eventCount = lines.reduce((sum, { occurrences }) => sum + (occurrences?.all ?? 0), 0)
  const brokenLines = lines.filter(line => isDenied(line) && hasWorked(line))
  return [
    `${formatNumberOf(eventCount, 'event')}, ${counts}`,
    `Allowed in the log, but denied by these files: ${formatCount(brokenLines.length)}`,
    ...brokenLines.map(formatBrokenLine),
  ]
}

function formatBrokenLine({ requests, occurrences }: AnsweredLine): string {
  const title = toPrintableLine(requests.map(formatRequestTitle).join('; '))
  return `  ${title}  (${formatNumberOf(occurrences?.all ?? 0, 'event')})`
}

const formatNumberOf = (count: number, noun: string): string => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`

import { formatDecidingRule, formatRecordedLevel } from '../../analyzers/shared/recordings.ts'
import type { LogCoverage, LogSuggestion, LogVolume } from '../../api/coverage.ts'
import { formatIndexRanges } from '../../base/wording.ts'
import { isLoggedSource } from './tally.ts'

/** Smaller sources are left out. */
const SMALLEST_SHARE = 0.01

/** One rule, or one of its sources. */
interface LogRow {
  /** "23.4%" */
  share: string
  /** "250.1 MB" */
  size: string
  events: string
  /** "rule 3", or for a source "update leases.coordination.k8s.io by system:nodes". */
  what: string
  /** "" for a source. */
  level: string
  /** The rule's 0-based index. Missing for a source, and for the events that no rule matches. */
  rule?: number
}

/** The formatted report about an audit log. */
export interface LogWords {
  title: string
  rows: LogRow[]
  notes: string[]
  /** Rules that would drop more, as YAML, and a sentence about them. */
  suggestions?: { title: string; yaml: string }
}

export function formatLogCoverage(log: LogCoverage): LogWords {
  const amounts = ({ events, bytes }: LogVolume) => ({
    share: percent(bytes, log.bytes),
    size: sizeOf(bytes),
    events: count(events),
  })
  return {
    title: `Audit log: ${volume(log)}`,
    rows: log.rules.flatMap(row => [
      {
        ...amounts(row),
        what: formatDecidingRule(row),
        ...(row.rule >= 0 && { rule: row.rule }),
        level: row.isStageOmitted ? 'stage omitted' : formatRecordedLevel(row),
      },
      ...row.sources
        .filter(({ bytes }) => bytes >= log.bytes * SMALLEST_SHARE)
        .map(({ verb, requestTarget, user, ...size }) => {
          const who = user === undefined ? 'without a user' : `by ${user}`
          return { ...amounts(size), what: `${verb} ${requestTarget} ${who}`, level: '' }
        }),
    ]),
    notes: notesOn(log),
    ...(log.suggestions.length > 0 && {
      suggestions: {
        title: 'To log less, add such rules at the beginning. They drop no security-relevant operations.',
        yaml: log.suggestions
          .map(({ rule, bytes }) => yamlItem(rule, `would save ${percent(bytes, log.bytes)}`))
          .join(''),
      },
    }),
  }
}

function notesOn(log: LogCoverage): string[] {
  const damaged = `${count(log.unread)} ${log.unread === 1 ? 'line is' : 'lines are'} damaged or not an audit event.`
  return [...(log.events > 0 ? notesOnEvents(log) : []), ...(log.unread > 0 ? [damaged] : [])]
}

/** Describes in sentences how the policy would change the size of an existing audit log. */
function notesOnEvents({
  rules,
  unused: unusedRules,
  predictedBytes,
  higherLevel: higherLevelVolume,
  ...totals
}: LogCoverage): string[] {
  const droppedVolume = { events: 0, bytes: 0 }
  for (const row of rules.filter(row => !isLoggedSource(row))) {
    droppedVolume.events += row.events
    droppedVolume.bytes += row.bytes
  }
  const isLowerBound = higherLevelVolume.events > 0
  const savingsText = `${isLowerBound ? 'at most ' : ''}${percent(totals.bytes - predictedBytes, totals.bytes)}`
  return [
    predictedBytes !== totals.bytes || droppedVolume.events > 0
      ? `With this policy, the log would have ${isLowerBound ? 'at least' : 'about'} ${sizeOf(predictedBytes)}${predictedBytes < totals.bytes ? `, which is ${savingsText} less` : ''}.`
      : 'This policy would drop nothing of the log.',
    droppedVolume.events > 0 && `It would drop ${volume(droppedVolume)}.`,
    isLowerBound && `It would log ${volume(higherLevelVolume)} at a higher level, which can need more space.`,
    unusedRules.length > 0 &&
      `No event matches ${unusedRules.length === 1 ? 'rule' : 'rules'} ${formatIndexRanges(unusedRules)}.`,
    totals.areSourcesEstimated === true &&
      'The log has so many different events that the sizes of sources are lower bounds.',
    totals.areSizesUnknown === true &&
      'The real sizes are not known, because GKE converts its events. These sizes only count the fields that Whichrule reads.',
    'Requests and stages that were not logged at that time are unknown.',
  ].filter(note => note !== false)
}

/** A rule as an item of a list. */
function yamlItem({ level, ...others }: LogSuggestion['rule'], comment: string): string {
  const lines = Object.entries(others).map(([key, value]) => `    ${key}: ${inYaml(value)}\n`)
  return `  - level: ${level} # ${comment}\n${lines.join('')}`
}

function inYaml(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inYaml).join(', ')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const fields = Object.entries(value).map(([key, inner]) => `${key}: ${inYaml(inner)}`)
  return `{ ${fields.join(', ')} }`
}

const volume = ({ events, bytes }: LogVolume): string =>
  `${count(events)} ${events === 1 ? 'event' : 'events'} (${sizeOf(bytes)})`

const count = (number: number): string => number.toLocaleString('en-US')

const sizeOf = (bytes: number): string =>
  bytes < 1_000_000 ? `${decimal(bytes / 1_000)} kB` : `${decimal(bytes / 1_000_000)} MB`

const percent = (part: number, whole: number): string => `${decimal(whole === 0 ? 0 : (100 * part) / whole)}%`

const decimal = (number: number): string =>
  number.toLocaleString('en-US', { minimumFractionDigits: 1, maximumFractionDigits: 1 })

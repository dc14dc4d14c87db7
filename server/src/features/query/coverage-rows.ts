import type { Coverage, RecordedRequest, Recording } from '../../api/coverage.ts'
import { formatIndexRanges } from '../../base/wording.ts'

/** Formats 0-based rule indexes as a phrase such as "template values in rules 2 to 4". */
export function formatTemplateValues(rules: readonly number[]): string {
  if (rules.length === 0) return 'template values'
  return `template values in ${rules.length === 1 ? 'rule' : 'rules'} ${formatIndexRanges(rules)}`
}

interface CoverageTableRow extends Recording {
  title: string
  /** An example, if the requests of the operation are not all recorded in the same way. */
  request: string
  /** All requests of the row, each with what its events contain. */
  requests: string[]
}

/** The rows of the table, by their heading. */
export const groupCoverageRows = ({ operations, exceptions }: Coverage): [string, CoverageTableRow[]][] =>
  Array.from(
    Map.groupBy([...operations, ...exceptions].map(asLogged), ({ group }) => group),
    ([group, requests]) => [group, coverageRows(requests)],
  )

/**
 * Returns a summary such as "Records 38 of 42 sensitive operations, and 2 more in part", or undefined if the result
 * depends on template values or is incomplete.
 */
export function formatCoveragePhrase(coverage: Coverage): string | undefined {
  if (coverage.templatedRules || coverage.hasUnlistedExceptions) return undefined
  const { operations, exceptions } = coverage
  const requestsByOperation = [...Map.groupBy([...operations, ...exceptions], ({ id }) => id).values()]
  const isLogged = ({ contains }: RecordedRequest) => contains !== 'nothing'
  const fully = requestsByOperation.filter(requests => requests.every(isLogged)).length
  const partly = requestsByOperation.filter(requests => requests.some(isLogged)).length - fully
  return `Records ${fully} of ${requestsByOperation.length} sensitive operations${partly > 0 ? `, and ${partly} more in part` : ''}`
}

/** Shows a request as level None if all its stages are omitted, because it then produces no events. */
const asLogged = (request: RecordedRequest): RecordedRequest =>
  request.contains === 'nothing' ? { ...request, level: 'None' } : request

/** Creates one row per operation, or several if its requests differ in level or matching rule. */
const coverageRows = (requests: readonly RecordedRequest[]): CoverageTableRow[] =>
  [...Map.groupBy(requests, ({ title }) => title)].flatMap(([title, sameTitle]) => {
    const ways = [...Map.groupBy(sameTitle, ({ level, rule }) => `${level} ${rule}`).values()]
    return ways.flatMap((same, i) => {
      const [first] = same
      const requests = same.map(({ request, contains }) => `${request}: logs ${contains}`)
      const request = ways.length > 1 ? (first?.request ?? '') : ''
      return first ? [{ title: i === 0 ? title : '', request, requests, level: first.level, rule: first.rule }] : []
    })
  })

/** Returns the caveats for a coverage report (several policies in the file, a limit, or template values), if any. */
export function formatCoverageLimits(coverage: Coverage): string | undefined {
  const template = coverage.templatedRules && formatTemplateValues(coverage.templatedRules)
  const notes = [
    coverage.hasOtherPolicies && 'The file contains several audit policies. The answers are about the first.',
    coverage.hasUnlistedExceptions &&
      'The rules list too many users, namespaces and names to try them all, so they may drop more than the table shows.',
    template &&
      `The policy is a template. The answers leave out what depends on ${template}. To be certain, render it first.`,
  ]
  return notes.filter(Boolean).join(' ') || undefined
}

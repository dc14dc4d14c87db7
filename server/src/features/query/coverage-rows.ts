import type { Coverage, RecordedRequest, Recording } from '../../api/coverage.ts'
import { groupBy } from '../../base/group-by.ts'
import { formatIndexRanges } from '../../base/wording.ts'

/** "template values in rules 2 to 4" */
export function formatTemplateValues(rules: readonly number[]): string {
  if (rules.length === 0) return 'template values'
  return `template values in ${rules.length === 1 ? 'rule' : 'rules'} ${formatIndexRanges(rules)}`
}

export interface CoverageTableRow extends Recording {
  title: string
  /** An example, if the requests of the operation are not all recorded in the same way. */
  request: string
  /** All requests of the row, each with what its events contain. */
  requests: string[]
}

/** The rows of the table, by their heading. */
export const groupCoverageRows = ({ operations, exceptions }: Coverage): [string, CoverageTableRow[]][] =>
  Array.from(
    groupBy([...operations, ...exceptions].map(asLogged), ({ group }) => group),
    ([group, requests]) => [group, coverageRows(requests)],
  )

/** "Records 38 of 42 sensitive operations, and 2 more in part"; undefined if that depends on template values. */
export function formatCoveragePhrase(coverage: Coverage): string | undefined {
  if (coverage.templatedRules) return undefined
  const { operations, exceptions } = coverage
  const requestsByOperation = [...groupBy([...operations, ...exceptions], ({ id }) => id).values()]
  const isLogged = ({ contains }: RecordedRequest) => contains !== 'nothing'
  const fully = requestsByOperation.filter(requests => requests.every(isLogged)).length
  const partly = requestsByOperation.filter(requests => requests.some(isLogged)).length - fully
  return `Records ${fully} of ${requestsByOperation.length} sensitive operations${partly > 0 ? `, and ${partly} more in part` : ''}`
}

/** If all stages of a request are omitted, it is not logged at any level. */
const asLogged = (request: RecordedRequest): RecordedRequest =>
  request.contains === 'nothing' ? { ...request, level: 'None' } : request

/** One row for each operation, or for each way in which its requests are recorded. */
const coverageRows = (requests: readonly RecordedRequest[]): CoverageTableRow[] =>
  [...groupBy(requests, ({ title }) => title)].flatMap(([title, sameTitle]) => {
    const ways = [...groupBy(sameTitle, ({ level, rule }) => `${level} ${rule}`).values()]
    return ways.flatMap((same, i) => {
      const [first] = same
      const requests = same.map(({ request, contains }) => `${request}: logs ${contains}`)
      const request = ways.length > 1 ? (first?.request ?? '') : ''
      return first ? [{ title: i === 0 ? title : '', request, requests, level: first.level, rule: first.rule }] : []
    })
  })

/** What the answers leave out, if anything. */
export function formatCoverageLimits(coverage: Coverage): string | undefined {
  const template = coverage.templatedRules && formatTemplateValues(coverage.templatedRules)
  const notes = [
    coverage.hasOtherPolicies && 'The file contains several audit policies. The answers are about the first.',
    template &&
      `The policy is a template. The answers leave out what depends on ${template}. To be certain, render it first.`,
  ]
  return notes.filter(Boolean).join(' ') || undefined
}

import type { Coverage, RecordedRequest, Recording } from '../../api/coverage.ts'
import { groupBy } from '../../base/group-by.ts'

/** The entries of `Coverage.dependsOn`. That for a template can go on with the rules that are left out. */
export const GAPS = {
  template: 'template values',
  otherPolicies: 'the further audit policies in the file',
} as const

const templateGapOf = ({ dependsOn }: Coverage) => dependsOn.find(gap => gap.startsWith(GAPS.template))

export interface CoverageTableRow extends Recording {
  title: string
  /** An example, if the requests of the operation are not all recorded in the same way. */
  request: string
  /** All requests of the row, each with what its events contain. */
  requests: string[]
}

/** The rows of the table, by their heading. */
export const coverageGroups = ({ operations, exceptions }: Coverage): [string, CoverageTableRow[]][] =>
  Array.from(
    groupBy([...operations, ...exceptions].map(asLogged), ({ group }) => group),
    ([group, own]) => [group, coverageRows(own)],
  )

/** "Records 38 of 42 operations that matter, and 2 more in part"; undefined if that depends on template values. */
export function coverageInWords(found: Coverage): string | undefined {
  if (templateGapOf(found)) return undefined
  const { operations, exceptions } = found
  const all = [...groupBy([...operations, ...exceptions], ({ id }) => id).values()]
  const isLogged = ({ contains }: RecordedRequest) => contains !== 'nothing'
  const fully = all.filter(requests => requests.every(isLogged)).length
  const partly = all.filter(requests => requests.some(isLogged)).length - fully
  return `Records ${fully} of ${all.length} operations that matter${partly > 0 ? `, and ${partly} more in part` : ''}`
}

/** If all stages of a request are omitted, it is not logged at any level. */
const asLogged = (one: RecordedRequest): RecordedRequest =>
  one.contains === 'nothing' ? { ...one, level: 'None' } : one

/** One row for each operation, or for each way in which its requests are recorded. */
const coverageRows = (requests: readonly RecordedRequest[]): CoverageTableRow[] =>
  [...groupBy(requests, ({ title }) => title)].flatMap(([title, own]) => {
    const ways = [...groupBy(own, ({ level, rule }) => `${level} ${rule}`).values()]
    return ways.flatMap((same, i) => {
      const [first] = same
      const requests = same.map(({ request, contains }) => `${request}: logs ${contains}`)
      const request = ways.length > 1 ? (first?.request ?? '') : ''
      return first ? [{ title: i === 0 ? title : '', request, requests, level: first.level, rule: first.rule }] : []
    })
  })

/** What the answers leave out, if anything. */
export function limitsInWords(found: Coverage): string | undefined {
  const template = templateGapOf(found)
  const notes = [
    found.dependsOn.includes(GAPS.otherPolicies) &&
      'The file contains several audit policies. The answers are about the first.',
    template &&
      `The policy is a template. The answers leave out what depends on ${template}. To be certain, render it first.`,
  ]
  return notes.filter(Boolean).join(' ') || undefined
}

import { decidingRuleInWords, levelInWords } from '../analyzers/recordings.ts'
import { coverageOf } from '../features/query/coverage.ts'
import { coverageGroups, coverageInWords, limitsInWords } from '../features/query/coverage-rows.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { rangeFinder } from '../objects/ranges.ts'
import { supportedObjects } from '../workspace/supported-objects.ts'
import { atEntry } from '../yaml/path.ts'
import type { CoverageResult } from './protocol.ts'
import type { OpenText } from './session.ts'

/** The first audit policy of an open file. */
export const policyOf = (open: OpenText): KubernetesObject | undefined => policiesOf(open)[0]

const policiesOf = ({ uri, stream }: OpenText): KubernetesObject[] =>
  stream.documents
    .flatMap(at => supportedObjects(uri, at))
    .flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? [object] : []))

/** Answers whichrule/coverage. */
export function coverageRequest(open: OpenText): CoverageResult | null {
  const { uri, stream, options, session, scope } = open
  const policy = policyOf(open)
  const recorded = policy && coverageOf(policiesOf(open), { ...options, operations: scope.settings.operations })
  if (!recorded) return null
  const rangeOf = rangeFinder(policy)
  const note = limitsInWords(recorded)
  return {
    summary: coverageInWords(recorded),
    groups: coverageGroups(recorded).map(([title, rows]) => ({
      title,
      rows: rows.map((row, i) => ({
        title: rows.findLast((earlierRow, before) => before <= i && earlierRow.title !== '')?.title ?? '',
        ...{ request: row.request, logged: levelInWords(row), isLogged: row.level !== 'None' },
        requests: row.requests,
        rule: {
          text: decidingRuleInWords(row),
          ...(row.rule >= 0 && {
            place: {
              uri,
              range: session.converter.toClient(stream, rangeOf(atEntry([...policy.path, 'rules', row.rule]))),
            },
          }),
        },
      })),
    })),
    ...(note !== undefined && { note }),
  }
}

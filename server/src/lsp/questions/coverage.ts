import { decidingRuleInWords, recordedLevelInWords } from '../../analyzers/recordings.ts'
import { computeCoverage } from '../../features/query/coverage.ts'
import { coverageInWords, coverageLimitsInWords, groupCoverageRows } from '../../features/query/coverage-rows.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createRangeFinder } from '../../objects/ranges.ts'
import { supportedObjects } from '../../workspace/supported-objects.ts'
import { atEntry } from '../../yaml/path.ts'
import type { CoverageResult } from '../protocol.ts'
import type { OpenText } from '../session.ts'

/** The first audit policy of an open file. */
export const findFirstAuditPolicy = (open: OpenText): KubernetesObject | undefined => policiesOf(open)[0]

const policiesOf = ({ uri, stream }: OpenText): KubernetesObject[] =>
  stream.documents
    .flatMap(at => supportedObjects(uri, at))
    .flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? [object] : []))

/** Answers whichrule/coverage. */
export function handleCoverage(open: OpenText): CoverageResult | null {
  const { uri, stream, options, session, scope } = open
  const policy = findFirstAuditPolicy(open)
  const recorded = policy && computeCoverage(policiesOf(open), { ...options, operations: scope.settings.operations })
  if (!recorded) return null
  const rangeOf = createRangeFinder(policy)
  const note = coverageLimitsInWords(recorded)
  return {
    summary: coverageInWords(recorded),
    groups: groupCoverageRows(recorded).map(([title, rows]) => ({
      title,
      rows: rows.map((row, i) => ({
        title: rows.findLast((earlierRow, before) => before <= i && earlierRow.title !== '')?.title ?? '',
        ...{ request: row.request, logged: recordedLevelInWords(row), isLogged: row.level !== 'None' },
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

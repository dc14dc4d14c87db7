import type { KubernetesObject } from '../objects/object.ts'
import { coverageOf, policyIn } from '../service/coverage.ts'
import {
  changesInWords,
  coverageGroups,
  decidingRuleInWords,
  levelInWords,
  templateInWords,
} from '../service/coverage-rows.ts'
import { rangeFinder } from '../service/ranges.ts'
import { recognised } from '../service/recognised.ts'
import { atEntry } from '../yaml/path.ts'
import type { CoverageResult } from './protocol.ts'
import type { OpenText } from './session.ts'

/** The first audit policy of an open file. */
export const policyOf = ({ uri, stream }: OpenText): KubernetesObject | undefined =>
  stream.documents.flatMap(at => recognised(uri, at)).find(({ kind }) => kind.id === 'audit-policy')?.object

/** Answers whichrule/coverage. */
export function coverageRequest(open: OpenText): CoverageResult | null {
  const { uri, stream, options, session, scope } = open
  const found = policyOf(open)
  const text = session.baselines.textOf(uri)
  const old = text === undefined ? undefined : policyIn({ uri, text })
  const recorded = found && coverageOf(found, { ...options, operations: scope.settings.operations }, old)
  if (!recorded) return null
  const rangeOf = rangeFinder(found)
  const changes = changesInWords(recorded)
  const note = templateInWords(recorded)
  return {
    groups: coverageGroups(recorded).map(([title, rows]) => ({
      title,
      rows: rows.map(row => ({
        ...{ title: row.title, request: row.request, logged: levelInWords(row), isLogged: row.level !== 'None' },
        requests: row.requests,
        rule: {
          text: decidingRuleInWords(row),
          ...(row.rule >= 0 && {
            place: {
              uri,
              range: session.converter.toClient(stream, rangeOf(atEntry([...found.path, 'rules', row.rule]))),
            },
          }),
        },
      })),
    })),
    ...(changes && { changes }),
    ...(note !== undefined && { note }),
  }
}

import { formatDecidingRule, formatRecordedLevel } from '../../analyzers/shared/recordings.ts'
import { checkDocument } from '../../features/check/diagnostics.ts'
import { computeCoverage } from '../../features/query/coverage.ts'
import { formatCoverageLimits, formatCoveragePhrase, groupCoverageRows } from '../../features/query/coverage-rows.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createRangeFinder } from '../../objects/ranges.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import { atEntry } from '../../yaml/path.ts'
import type { CoverageResult, CoverageRow, ReachPart, UnusablePolicy } from '../protocol.ts'
import type { OpenText } from '../session/session.ts'

export const findFirstAuditPolicy = (text: OpenText): KubernetesObject | undefined => listAuditPolicies(text)[0]

const listAuditPolicies = ({ uri, stream }: OpenText): KubernetesObject[] =>
  stream.documents
    .flatMap(streamDocument => supportedObjects(uri, streamDocument))
    .flatMap(({ analyzer, object }) => (analyzer.id === 'audit-policy' ? [object] : []))

/** Answers whichrule/coverage: the level at which the file's audit policy logs each security-relevant operation. */
export function handleCoverage(text: OpenText): CoverageResult | UnusablePolicy {
  const policies = listAuditPolicies(text)
  const [policy] = policies
  const coverage = policy && computeCoverage(policies, { ...text.options, operations: text.scope.settings.operations })
  if (!coverage) return describeUnusablePolicy(text)
  const locateRule = createRuleLocator(text, policy)
  const note = formatCoverageLimits(coverage)
  return {
    summary: formatCoveragePhrase(coverage),
    groups: groupCoverageRows(coverage).map(([title, rows]) => ({ title, rows: toPageRows(rows, locateRule) })),
    ...(note !== undefined && { note }),
  }
}

/** Says why a file has no audit policy that can be evaluated. */
export function describeUnusablePolicy(text: OpenText): UnusablePolicy {
  const { uri, stream, options, session } = text
  const document = stream.documents[findFirstAuditPolicy(text)?.index ?? 0]
  const problems = document ? checkDocument(uri, document, { ...options, as: 'audit-policy' }) : []
  const error = problems.find(({ severity }) => severity === 'error')
  if (!error) return { unusable: { text: 'This file has no audit policy that kube-apiserver accepts.' } }
  return { unusable: { text: error.message, place: { uri, range: session.converter.toClient(stream, error.range) } } }
}

type LocateRule = (ruleIndex: number) => ReachPart['place']

export function createRuleLocator({ uri, stream, session }: OpenText, policy: KubernetesObject): LocateRule {
  const findRange = createRangeFinder(policy)
  return ruleIndex => {
    const range = findRange(atEntry([...policy.path, 'rules', ruleIndex]))
    return { uri, range: session.converter.toClient(stream, range) }
  }
}

type GroupRows = ReturnType<typeof groupCoverageRows>[number][1]

/**
 * Converts a group's rows to those of the coverage page. Each gets its operation's title and, if a rule decides it,
 * that rule's place.
 */
function toPageRows(rows: GroupRows, locateRule: LocateRule): CoverageRow[] {
  let title = ''
  return rows.map(row => {
    // A row without a title continues the operation of the row above it.
    if (row.title !== '') title = row.title
    return {
      title,
      request: row.request,
      logged: formatRecordedLevel(row),
      isLogged: row.level !== 'None',
      requests: row.requests,
      rule: { text: formatDecidingRule(row), ...(row.rule >= 0 && { place: locateRule(row.rule) }) },
    }
  })
}

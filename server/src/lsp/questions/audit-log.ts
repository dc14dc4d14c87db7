import type { CancellationToken } from 'vscode-languageserver'
import { memoizeByObject } from '../../base/memoize.ts'
import { acceptAuditPolicy } from '../../features/query/coverage.ts'
import { computeLogCoverage } from '../../node/audit-log/read-log.ts'
import { formatLogCoverage } from '../../node/audit-log/words.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { readItemUris } from '../connection/params.ts'
import type { LogResult, UnusablePolicy } from '../protocol.ts'
import type { OpenText, Session } from '../session/session.ts'
import { createRuleLocator, describeUnusablePolicy, findFirstAuditPolicy } from './coverage.ts'

/** The page is refreshed after each edit, and a log can take minutes to read. */
const lastResults = memoizeByObject((_: Session): { key?: string; log?: LogResult } => ({}))

/**
 * Answers whichrule/auditLog: replays log files against the open audit policy, and reports the volume per rule. Returns
 * null if the host cannot read logs.
 */
export async function handleAuditLog(
  text: OpenText,
  { files, selectedAt }: { files: unknown; selectedAt?: unknown },
  token: CancellationToken,
): Promise<LogResult | UnusablePolicy | null> {
  const { logs } = text.session.host
  if (!logs) return null
  const object = findFirstAuditPolicy(text)
  const policy = acceptAuditPolicy(object, { ...text.options, operations: text.scope.settings.operations })
  if (!object || !policy) return describeUnusablePolicy(text)
  const last = lastResults(text.session)
  const key = JSON.stringify([files, selectedAt, nodeToValue(object.root), policy.version, policy.ownRequests])
  let log = selectedAt !== undefined && last.key === key ? last.log : undefined
  if (!log) {
    const problems: string[] = []
    const coverage = await computeLogCoverage(policy, readItemUris(files), {
      ...logs,
      isCanceled: () => token.isCancellationRequested,
      fail: problem => problems.push(problem),
    })
    log = { ...formatLogCoverage(coverage), problems }
    if (!token.isCancellationRequested) Object.assign(last, { key, log })
  }
  const locateRule = createRuleLocator(text, object)
  return { ...log, rows: log.rows.map(row => (row.rule === undefined ? row : { ...row, place: locateRule(row.rule) })) }
}

import type { CancellationToken } from 'vscode-languageserver'
import { acceptAuditPolicy } from '../../features/query/coverage.ts'
import { computeLogCoverage } from '../../node/audit-log/read-log.ts'
import { formatLogCoverage } from '../../node/audit-log/words.ts'
import { readItemUris } from '../connection/params.ts'
import type { LogResult } from '../protocol.ts'
import type { OpenText } from '../session/session.ts'
import { findFirstAuditPolicy } from './coverage.ts'

/**
 * Answers whichrule/auditLog: replays log files against the open audit policy, and reports the volume per rule. Returns
 * null without a valid policy, or if the host cannot read logs.
 */
export async function handleAuditLog(
  text: OpenText,
  { files }: { files: unknown },
  token: CancellationToken,
): Promise<LogResult | null> {
  const { logs } = text.session.host
  const { operations } = text.scope.settings
  const policy = acceptAuditPolicy(findFirstAuditPolicy(text), { ...text.options, operations })
  if (!logs || !policy) return null
  const problems: string[] = []
  const log = await computeLogCoverage(policy, readItemUris(files), {
    ...logs,
    isCanceled: () => token.isCancellationRequested,
    fail: problem => problems.push(problem),
  })
  return { ...formatLogCoverage(log), problems }
}

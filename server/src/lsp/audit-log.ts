import type { CancellationToken } from 'vscode-languageserver'
import { acceptedPolicyOf } from '../features/query/coverage.ts'
import { logCoverage } from '../node/audit-log/read-log.ts'
import { logInWords } from '../node/audit-log/words.ts'
import { policyOf } from './coverage.ts'
import { urisIn } from './params.ts'
import type { LogResult } from './protocol.ts'
import type { OpenText } from './session.ts'

/** Answers whichrule/auditLog. */
export async function auditLogRequest(
  text: OpenText,
  { files }: { files: unknown },
  token: CancellationToken,
): Promise<LogResult | null> {
  const { logs } = text.session.host
  const { operations } = text.scope.settings
  const policy = acceptedPolicyOf(policyOf(text), { ...text.options, operations })
  if (!logs || !policy) return null
  const problems: string[] = []
  const log = await logCoverage(policy, urisIn(files), {
    ...logs,
    isCanceled: () => token.isCancellationRequested,
    fail: problem => problems.push(problem),
  })
  return { ...logInWords(log), problems }
}

/** Formats the level at which an audit policy logs a request, and the deciding rule, for `coverage` and `diff`. */
import type { Recording } from '../../api/coverage.ts'
import type { AuditChange } from '../../api/diff.ts'
import type { AuditOutcome } from '../../api/explanation.ts'
import { formatRequest } from '../../request/line/format-request.ts'

export const toRecording = ({ level, ruleIndex }: AuditOutcome): Recording => ({ level, rule: ruleIndex })

export const formatRecordedLevel = ({ level }: Recording): string => (level === 'None' ? 'not logged' : level)
export const formatDecidingRule = ({ rule }: Recording): string => (rule < 0 ? 'no rule' : `rule ${rule + 1}`)

/** Formats a change of the audit log. Its request is one example of all that the same two rules decide. */
export function formatAuditChange({ request, before, after, detail }: AuditChange): string {
  const [was, is] = [before, after].map(
    recording => `${formatRecordedLevel(recording)} (${formatDecidingRule(recording)})`,
  )
  return `requests such as ${formatRequest(request)}: ${was} before, ${is} now${detail ? `, with ${detail}` : ''}`
}

/**
 * Handles pasted audit events that were authorized. They need no permission, so the user probably wants fewer of them
 * in the audit log.
 */

import type { Allowance } from '../../api/allow.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { formatRequestTitle } from '../../request/line/format-request.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { logRequest } from './log.ts'

export const NOT_DENIED = 'The event was not denied, so no permission is missing'

export const wasAuthorized = (request: Request): request is ApiRequest =>
  'verb' in request && request.wasAllowed === true

/** Returns an edit that sets the request's level to None, for each audit policy that logs the request. */
export function* logLess(request: ApiRequest, snapshot: Snapshot, options: ExplainOptions): Task<Allowance> {
  const policies = snapshot.written().policies.filter(({ analyzer }) => analyzer.id === 'audit-policy')
  const allowances = yield* mapTask(policies, ({ object }) =>
    logRequest(snapshot, { uri: object.uri, document: object.index }, [request], 'None', options),
  )
  const edits = allowances.flatMap(allowance => allowance.edits)
  if (edits.length > 0) return { edits, isAllowed: false, advice: [`${NOT_DENIED}.`], remaining: [] }
  return { edits, isAllowed: false, remaining: [{ request: formatRequestTitle(request), reason: NOT_DENIED }] }
}

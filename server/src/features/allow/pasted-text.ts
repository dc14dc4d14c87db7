/**
 * Treats pasted text as untrusted. A website visitor can inject lines into a log, and someone may pipe that log into
 * `allow`.
 */

import { isAdminRequest } from '../../api/admin-request.ts'
import type { PermissionChange } from '../../api/diff.ts'
import type { Request } from '../../api/request.ts'
import { describeTestedConnection } from '../../request/kubectl/connection-test.ts'
import { isScopeCutOff } from '../../request/model/normalize.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'

/** Where a request comes from. `pasted` is one error or event, and `log` is a text with any number of them. */
type RequestOrigin = 'typed' | 'pasted' | 'log'

export function createOriginFinder(requests: readonly Request[], isLog: boolean): (request: Request) => RequestOrigin {
  const hasSeveral = requests.filter(isPasted).length > 1
  return request => {
    if (isLog) return 'log'
    if (!isPasted(request)) return 'typed'
    return hasSeveral ? 'log' : 'pasted'
  }
}

const isPasted = (request: Request): boolean => 'isPasted' in request && request.isPasted === true

/**
 * Returns the reason why a request gets no edit, without a final period. Usually, an edit would be unsafe. Returns
 * undefined for other requests.
 */
export function explainRefusal(request: Request, origin: RequestOrigin): string | undefined {
  if ('volume' in request) return NO_MOUNT_EDITS
  if (isAdminRequest(request)) return 'No edit opens a path to cluster-admin. Ask for the request that the user needs'
  if ('verb' in request && request.testedConnection !== undefined)
    return describeTestedConnection(request.testedConnection)
  if (stringsIn(request).some(text => TEMPLATE_CODE.test(text))) return 'One of its names would be template code'
  if (origin === 'typed' || !('verb' in request)) return undefined
  if (isScopeCutOff(request))
    return 'An edit needs the scope. Paste the error up to its namespace or "at the cluster scope"'
  const isAnonymous = listParticipants(request).some(({ type, name }) => type === 'user' && name === 'system:anonymous')
  if (isAnonymous) return 'No edit from pasted text grants to anonymous users. If you mean it, type the request'
  if (origin === 'log' && asksForWildcard(request))
    return 'No edit from a log grants a wildcard. If you mean it, paste this error alone'
  return undefined
}

const NO_MOUNT_EDITS =
  'There are no edits for mounts. Run "whichrule explain" for the cause, or "whichrule check" for fixes'

/** Matches the start of a Go template or Jinja action or comment, or of a Flux, shell or kustomize variable. */
const TEMPLATE_CODE = /\{[{%#]|\$[{(]/

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(stringsIn) : []
}

function asksForWildcard(request: Request): boolean {
  if (!('verb' in request)) return false
  const { verb, fallbackVerb, apiGroup, resource, subresource, path, body } = request
  const rules = body?.rules?.map(({ resourceNames, ...lists }) => Object.values(lists))
  return stringsIn([verb, fallbackVerb, apiGroup, resource, subresource, path, rules]).some(text => text.includes('*'))
}

/**
 * Checks whether a permission change affects anonymous users or a catch-all group. This can happen indirectly, because
 * editing a role also affects the subjects of the roles that aggregate it.
 */
export const isForEveryone = ({ subject }: PermissionChange): boolean => EVERYONE.has(`${subject.kind} ${subject.name}`)

const EVERYONE: ReadonlySet<string> = new Set([
  'User system:anonymous',
  'Group system:unauthenticated',
  'Group system:authenticated',
  'Group system:serviceaccounts',
])

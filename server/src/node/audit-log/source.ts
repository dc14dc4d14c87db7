import type { LogSource, LogVolume } from '../../api/coverage.ts'
import type { ApiRequest } from '../../api/request.ts'
import { formatResource } from '../../request/line/format-request.ts'
import { normalizeRequest, type RequestAttributes } from '../../request/model/normalize.ts'

/** Where events come from, without the namespaces and names of objects. */
export interface Origin
  extends Pick<RequestAttributes, 'user' | 'verb' | 'apiGroup' | 'resource' | 'subresource' | 'path'> {}

export type Source = Origin & LogVolume

/** All nodes count as one source, because they send the same requests. */
export const NODES = 'system:nodes'

export function originOfRequest(request: ApiRequest): Origin {
  const { user, groups, verb, apiGroup, resource, subresource, path } = normalizeRequest(request)
  const requestTarget = { apiGroup, resource, subresource, path: resource === '' ? path : '' }
  return { user: groups.includes(NODES) ? NODES : user, verb, ...requestTarget }
}

export const describeLogSource = ({ user, verb, events, bytes, ...requestTarget }: Source): LogSource => ({
  ...(user !== undefined && { user }),
  verb,
  requestTarget: requestTarget.resource === '' ? requestTarget.path : formatResource(requestTarget),
  events,
  bytes,
})

export const byBytesDescending = (a: LogVolume, b: LogVolume): number => b.bytes - a.bytes

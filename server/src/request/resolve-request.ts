/** Completes a request that a user wrote, whether as a line, as a document or as an object of the library. */

import type { ApiRequest, End, ParsedRequest, Request } from '../api/request.ts'
import { parseServiceAccountUser } from '../kubernetes/identities.ts'
import { isPodsEnd, parseConnectionEnd } from './line/connection.ts'
import { normalizeRequest, OTHER } from './model/normalize.ts'
import { EXAMPLES, type Rejected, requestProblem } from './model/problem.ts'
import type { RequestFiles } from './model/request-files.ts'

/** Resolves the DNS names and the namespace "other" in requests, and rejects a request without a verb. */
export function resolveRequests(parsed: ParsedRequest, files: RequestFiles | undefined): ParsedRequest {
  if ('problem' in parsed) return parsed
  const requests: Request[] = []
  for (const request of parsed.requests) {
    const resolved = resolveRequest(request, files)
    if ('problem' in resolved) return resolved
    requests.push(resolved)
  }
  return { ...parsed, requests }
}

function resolveRequest(request: Request, files: RequestFiles | undefined): Request | Rejected {
  if ('volume' in request) return request
  if ('verb' in request) return resolveApiRequest(request, files)
  const [from, to] = [resolveEnd(request.from, files), resolveEnd(request.to, files)]
  if ('problem' in from) return from
  return 'problem' in to ? to : { ...request, from, to }
}

function resolveApiRequest(request: ApiRequest, files: RequestFiles | undefined): ApiRequest | Rejected {
  if (request.isPasted) return request
  if (request.verb === '')
    return requestProblem(0, `This request has no verb. Examples: ${EXAMPLES.verb}, or ${EXAMPLES.http}.`)
  const users = [normalizeRequest(request).user, request.actingAs?.name]
  const namespaces = [request.namespace, ...users.map(user => parseServiceAccountUser(user ?? '')?.namespace)]
  return namespaces.some(name => isUnnamed(name, files)) ? { ...request, hasUnnamedNamespace: true } : request
}

function resolveEnd(end: End, files: RequestFiles | undefined): End | Rejected {
  if (!isPodsEnd(end)) return end
  if ('podName' in end && end.namespace === undefined && end.podName.includes('.'))
    return parseConnectionEnd({ text: end.podName, offset: 0, quoted: false }, files)
  return isUnnamed(end.namespace, files) ? { ...end, hasUnnamedNamespace: true } : end
}

const isUnnamed = (namespace: string | undefined, files: RequestFiles | undefined): boolean =>
  namespace === OTHER && !files?.hasNamespace?.(OTHER)

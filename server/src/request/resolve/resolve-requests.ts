/**
 * Completes a request that a user wrote, whether as a line, as a document or as an object of the library.
 * It runs before targets are chosen. What differs between clusters, such as the workloads that labels select, is decided for each row.
 */

import type { ApiRequest, ParsedRequest, Request } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import { completedTask } from '../../base/task.ts'
import { parseServiceAccountUser } from '../../kubernetes/identities.ts'
import { normalizeRequest, OTHER, toChosenNamespace } from '../model/normalize.ts'
import type { Rejected } from '../model/problem.ts'
import { EXAMPLES, requestProblem } from '../model/problem.ts'
import type { NameLookups, RequestFiles } from '../model/request-files.ts'
import type { ParsedText, WrittenRequests } from '../model/written.ts'
import { findFailedConnections } from './dial-error.ts'
import { isUnnamedNamespace, NO_FILES, resolveConnection } from './ends.ts'

/**
 * Looks up the names of parsed requests in the files, infers the source of a dial error, and rejects a request without a verb.
 * `namespace` is the one that the user applies the files to.
 */
export function* resolveRequests(parsed: ParsedText, files?: RequestFiles, namespace?: string): Task<ParsedRequest> {
  if ('problem' in parsed) return parsed
  const lookups = files?.names ? withNamespace(files.names, namespace) : NO_FILES
  if ('dialError' in parsed)
    return yield* findFailedConnections(parsed.dialError, lookups, toChosenNamespace(namespace))
  const requests: Request[] = []
  for (const request of parsed.requests) {
    const resolved = yield* resolveRequest(request, lookups)
    if ('problem' in resolved) return resolved
    requests.push(resolved)
  }
  return { ...parsed, requests }
}

/** The files are applied to the namespace of --namespace, so they have it. */
const withNamespace = (lookups: NameLookups, namespace: string | undefined): NameLookups => ({
  ...lookups,
  hasNamespace: name => (name === namespace ? completedTask(true) : lookups.hasNamespace(name)),
})

function resolveRequest(request: WrittenRequests['requests'][number], lookups: NameLookups): Task<Request | Rejected> {
  if ('volume' in request) return completedTask(request)
  return 'verb' in request ? resolveApiRequest(request, lookups) : resolveConnection(request, lookups)
}

function* resolveApiRequest(request: ApiRequest, lookups: NameLookups): Task<ApiRequest | Rejected> {
  if (request.isPasted) return request
  if (request.verb === '')
    return requestProblem(0, `This request has no verb. Examples: ${EXAMPLES.verb}, or ${EXAMPLES.http}.`)
  const users = [normalizeRequest(request).user, request.actingAs?.name]
  const namespaces = [request.namespace, ...users.map(user => parseServiceAccountUser(user ?? '')?.namespace)]
  const hasUnnamedNamespace = namespaces.includes(OTHER) && (yield* isUnnamedNamespace(OTHER, lookups))
  return hasUnnamedNamespace ? { ...request, hasUnnamedNamespace } : request
}

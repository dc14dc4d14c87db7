import type { ApiRequest } from '../api/request.ts'
import { hasFixedGroups } from '../kubernetes/identities.ts'
import { type Rejected, requestProblem } from './problem.ts'
import { userNamed } from './user.ts'

/**
 * What kube-apiserver answers to a request that is not allowed (forbiddenMessage of k8s.io/apiserver
 * pkg/endpoints/handlers/responsewriters/errors.go), with the object's name before it. In logs and in a Status as JSON,
 * quotes are escaped.
 */
const FORBIDDEN =
  /(?:"([^"\\]*)\\*"\s+is\s+forbidden:\s+)?User\s+\\*"((?:[^"\\]|\\+[^"\\])*)\\*"\s+cannot\s+(\S+)\s+(?:path\s+\\*"([^"\\]*)\\*"|resource\s+\\*"([^"\\]*)\\*"\s+in\s+API\s+group\s+\\*"([^"\\]*)\\*"(?:\s+in\s+the\s+namespace\s+\\*"([^"\\]*)\\*")?)/g

/** The requests that the errors in a text are about, each once. */
export function forbiddenRequests(text: string): ApiRequest[] {
  const found = Array.from(text.matchAll(FORBIDDEN), requestOf)
  return [...new Map(found.map(request => [JSON.stringify(request), request])).values()]
}

/** What rejects a request after RBAC has allowed it, by the words of its error. */
const REJECTIONS: readonly [RegExp, string][] = [
  [
    /is attempting to grant RBAC permissions not currently held/,
    'A user cannot grant permissions that they do not have. Grant the user these permissions, or the verb escalate on the role, or bind for a binding.',
  ],
  [
    /violates PodSecurity/,
    'Pod Security admission rejected this pod, not RBAC. Change the pod, or the level in the labels of its namespace.',
  ],
  [
    /(?:exceeded|failed) quota:/,
    'A ResourceQuota of the namespace rejected this object, not RBAC. Change the object or the quota.',
  ],
  [
    /admission webhook \\*"[^"]*" denied the request/,
    'An admission webhook rejected this request, not RBAC. Its message says why.',
  ],
  [/is forbidden: /, 'Admission control rejected this request after RBAC had allowed it, so no role can change that.'],
]

/** Why no rule of a role decides about an error; undefined if the text is not such an error. */
export function rejectionIn(text: string): Rejected | undefined {
  for (const [words, message] of REJECTIONS) {
    const at = text.search(words)
    if (at >= 0) return requestProblem(at, message)
  }
  return undefined
}

function requestOf([
  ,
  name = '',
  user = '',
  verb = '',
  path,
  what = '',
  apiGroup,
  namespace = '',
]: string[]): ApiRequest {
  const sender = { ...userNamed(user.replace(/\\+/g, '\\')), ...(!hasFixedGroups(user) && { hasUnknownGroups: true }) }
  if (path !== undefined) return { ...sender, isResourceRequest: false, verb, path }
  const [resource = '', subresource = ''] = what.split('/')
  return { ...sender, isResourceRequest: true, verb, apiGroup, resource, subresource, namespace, name }
}

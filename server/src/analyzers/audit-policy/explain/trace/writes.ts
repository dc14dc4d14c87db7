import type { AuditEvent, AuditOutcome } from '../../../../api/explanation.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'

/** kube-apiserver drops an event whose body is not JSON. Kubernetes 1.37 converts the patch (kubernetes/kubernetes#139419). */
const losesYamlPatches = (version: Minor): boolean => version < 37

/**
 * Describes the stages and bodies that are logged for a request: "RequestReceived, ResponseComplete; request body in
 * ResponseComplete if it succeeds".
 */
export function formatAuditEvents(
  { level, events = [] }: AuditOutcome,
  { user, verb }: RequestAttributes,
  version: Minor,
): string {
  if (events.length === 0) return 'no events, because their stages are omitted'
  const stages = events.map(({ stage }) => stage)
  const hasRequestBody = events.some(({ requestObject }) => requestObject)
  // A denied request has no request body, and each request that fails has a Status as its response body.
  const dependsOnSuccess = hasRequestBody || (level === 'RequestResponse' && stages.at(-1) !== 'RequestReceived')
  const condition = dependsOnSuccess && user !== undefined ? ' if it succeeds' : ''
  const canBeLost =
    losesYamlPatches(version) && hasRequestBody && verb === 'patch' && !stages.includes('RequestReceived')
  const lossNote = canBeLost ? ' (the event can be lost if the patch is sent as YAML)' : ''
  const optionalBodyNote = hasRequestBody && verb.startsWith('delete') ? ' (the request body is optional)' : ''
  return `${stages.join(', ')}; ${formatBodies(events)}${condition}${lossNote}${optionalBodyNote}`
}

function formatBodies(events: readonly AuditEvent[]): string {
  const event = events.find(({ requestObject, responseObject }) => requestObject || responseObject)
  if (event === undefined) return 'no bodies'
  const bodies = [event.requestObject ? 'request' : '', event.responseObject ? 'response' : ''].filter(Boolean)
  return `${bodies.join(' and ')} ${bodies.length > 1 ? 'bodies' : 'body'} in ${event.stage}`
}

import {
  listAuditOperations,
  listEquivalentRequests,
} from '../../analyzers/audit-policy/analysis/coverage/operations.ts'
import type { LogSuggestion } from '../../api/coverage.ts'
import type { ApiRequest } from '../../api/request.ts'
import { ANONYMOUS } from '../../kubernetes/identities.ts'
import { joinSubresource } from '../../kubernetes/resources.ts'
import { toApiRequest } from '../../request/model/normalize.ts'
import { byBytesDescending, NODES, type Origin, originOfRequest, type Source } from './source.ts'

/** Smaller sources are not worth a rule. */
const SMALLEST_SHARE = 0.01

/**
 * Suggests `level: None` rules for the largest sources of routine events. A source is a combination of user, verb and
 * resource. No suggestion drops a security-relevant operation or one of `configuredRequests`, for any user.
 */
export function suggestAuditRules(
  loggedSources: readonly Source[],
  totalBytes: number,
  configuredRequests: readonly ApiRequest[],
): LogSuggestion[] {
  const protectedRequests = [
    ...listAuditOperations()
      .flatMap(listEquivalentRequests)
      .map(({ request }) => toApiRequest(request)),
    ...configuredRequests,
  ]
  const protectedTargets = new Set(protectedRequests.map(request => targetOf(originOfRequest(request))))
  const droppableSources = loggedSources.filter(source => isRoutine(source) && !protectedTargets.has(targetOf(source)))
  const groups = Map.groupBy(droppableSources, ({ user, apiGroup, resource, subresource, path }) =>
    JSON.stringify([user, apiGroup, resource, subresource, path]),
  )
  return [...groups.values()]
    .map(sources => ({
      rule: ruleFor(sources),
      events: sum(sources.map(source => source.events)),
      bytes: sum(sources.map(source => source.bytes)),
    }))
    .filter(suggestion => suggestion.bytes >= totalBytes * SMALLEST_SHARE)
    .sort(byBytesDescending)
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0)

const HEALTH_CHECK = /^\/(?:livez|readyz|healthz)(?:\/[a-z0-9/-]+)?$/
const READ: ReadonlySet<string> = new Set(['get', 'list', 'watch'])
/** Resources whose writes are only heartbeats, status reports or permission checks. */
const ROUTINE_WRITES: ReadonlySet<string> = new Set([
  'leases.coordination.k8s.io',
  'events.',
  'events.events.k8s.io',
  'endpoints.',
  'endpointslices.discovery.k8s.io',
  'subjectaccessreviews.authorization.k8s.io',
])
/** Administrators use this account in some distributions. */
const ADMIN = 'system:admin'

/** Checks whether a source is noise: health checks, or the reads and routine writes of system components. */
function isRoutine({ user, verb, apiGroup, resource, subresource, path }: Source): boolean {
  if (user === undefined) return false
  if (resource === '') return HEALTH_CHECK.test(path)
  if (!user.startsWith('system:') || user === ANONYMOUS || user === ADMIN) return false
  return READ.has(verb) || subresource === 'status' || ROUTINE_WRITES.has(`${resource}.${apiGroup}`)
}

const targetOf = ({ verb, apiGroup, resource, subresource, path }: Origin): string =>
  JSON.stringify([verb, apiGroup, resource, subresource, path])

/** Builds the rule that drops `sources`, which must differ only in their verb. */
function ruleFor(sources: readonly Source[]): LogSuggestion['rule'] {
  const [{ user = '', apiGroup, resource, subresource, path } = sources[0] as Source] = sources
  return {
    level: 'None',
    ...(user === NODES ? { userGroups: [user] } : { users: [user] }),
    verbs: [...new Set(sources.map(({ verb }) => verb))],
    ...(resource === ''
      ? { nonResourceURLs: [path] }
      : { resources: [{ group: apiGroup, resources: [joinSubresource(resource, subresource)] }] }),
  }
}

import type { AuditLevel } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { impliedGroups } from '../../../kubernetes/identities.ts'
import { joinSubresource } from '../../../kubernetes/resources.ts'
import { normalizeRequest } from '../../../request/model/normalize.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import type { AuditRule } from '../model/model.ts'

/**
 * Builds the narrowest rule that matches the request. If the request has no user, namespace or name, the rule matches
 * any.
 */
export function buildExactAuditRule(request: ApiRequest, level: AuditLevel): AuditRule {
  const { user, groups, verb, resourceRequest, apiGroup, resource, subresource, namespace, name, path } =
    normalizeRequest(request)
  const listOf = (value: string | undefined) => (value ? [value] : [])
  const isAnyUser = user === DEFAULT_USER
  const entry = {
    path: [],
    group: apiGroup,
    groupGiven: true,
    empty: false,
    resourcesKnown: true,
    resources: [joinSubresource(resource, subresource)],
    resourceNames: listOf(name),
  }
  return {
    index: -1,
    path: [],
    level,
    levelKnown: true,
    incomplete: false,
    omitStages: [],
    omitManagedFields: undefined,
    users: isAnyUser ? [] : listOf(user),
    userGroups: isAnyUser ? groups.filter(group => !impliedGroups(user).includes(group)) : [],
    verbs: [verb],
    resources: resourceRequest ? [entry] : [],
    namespaces: listOf(namespace),
    nonResourceURLs: resourceRequest ? [] : [path],
  }
}

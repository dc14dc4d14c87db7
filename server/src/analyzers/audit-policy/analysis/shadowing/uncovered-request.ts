import { urlPatternPrefix } from '../../../../kubernetes/url-patterns.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { apiGroupMatches, isResourceRule, isUrlRule } from '../../evaluate/conditions.ts'
import type { AuditRule, GroupResources } from '../../model/model.ts'
import { parseResourceCoverage } from './resources-cover.ts'
import { verbsOfAuditRule } from './verbs-of.ts'

/** A value that no policy lists, so that few other rules match. */
const UNHEARD_OF = 'unheard-of'

/**
 * A request that the rule matches and that few other rules are likely to match; undefined if no request matches the
 * rule, for example because no request has its verbs.
 */
export function buildRareRequest(rule: AuditRule, version: Minor): RequestAttributes | undefined {
  const resourceRequest = !isUrlRule(rule) && (isResourceRule(rule) || rareVerb(rule, 'url') === undefined)
  const verb = rareVerb(rule, resourceRequest ? 'resource' : 'url')
  if (verb === undefined) return undefined
  const requestTarget = resourceRequest ? resourceTarget(rule, version) : urlTarget(rule)
  if (requestTarget === undefined) return undefined
  return {
    user: rule.users[0] ?? UNHEARD_OF,
    groups: rule.userGroups.slice(0, 1),
    verb,
    resourceRequest,
    apiGroup: requestTarget.apiGroup ?? '',
    apiVersion: '',
    resource: requestTarget.resource ?? '',
    subresource: requestTarget.subresource ?? '',
    namespace: requestTarget.namespace ?? '',
    name: requestTarget.name ?? '',
    path: requestTarget.path ?? '',
  }
}

/**
 * Picks a verb that the rule matches. If the rule lists no verbs, picks a verb that other rules are unlikely to list.
 */
function rareVerb(rule: AuditRule, kind: 'resource' | 'url'): string | undefined {
  const verbs = verbsOfAuditRule(kind, rule)
  if (verbs === 'any') return UNHEARD_OF
  return rule.verbs.length === 0 ? 'proxy' : verbs[0]
}

type KnownAttributes = Partial<RequestAttributes>

function urlTarget({ nonResourceURLs: [url] }: AuditRule): KnownAttributes {
  const prefix = url === undefined ? '/' : urlPatternPrefix(url)
  return { path: prefix === undefined ? url : prefix + UNHEARD_OF }
}

/**
 * Picks a resource, namespace and name that the rule matches. Where the rule accepts any value, it uses a made-up value
 * that other rules are unlikely to list. Returns undefined if no entry of `resources` can match.
 */
function resourceTarget(rule: AuditRule, version: Minor): KnownAttributes | undefined {
  const namespace = rule.namespaces[0] ?? UNHEARD_OF
  if (rule.resources.length === 0) {
    return { apiGroup: UNHEARD_OF, resource: UNHEARD_OF, namespace, name: UNHEARD_OF }
  }
  for (const entry of rule.resources) {
    const requestTarget = entryTarget(entry, version)
    if (requestTarget !== undefined) return { ...requestTarget, namespace }
  }
  return undefined
}

function entryTarget({ group, resources, resourceNames }: GroupResources, version: Minor): KnownAttributes | undefined {
  const [reach] = resources.length === 0 ? parseResourceCoverage('*') : resources.flatMap(parseResourceCoverage)
  if (reach === undefined) return undefined
  return {
    apiGroup: apiGroupMatches(group, UNHEARD_OF, version) ? UNHEARD_OF : group,
    resource: 'resource' in reach ? reach.resource : UNHEARD_OF,
    subresource: 'subresource' in reach ? reach.subresource : UNHEARD_OF,
    name: (resources.length > 0 ? resourceNames[0] : undefined) ?? UNHEARD_OF,
  }
}

import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { urlPrefix } from '../../access-lists/url-patterns.ts'
import { isResourceRule, isUrlRule } from '../match/conditions.ts'
import type { AuditRule } from '../model.ts'
import { targetsOf } from './entry-targets.ts'
import { NO_NAMES } from './own-names.ts'
import { type Principal, principalsFor } from './principals.ts'
import { type RequestTarget, resourceTarget, urlTarget } from './targets.ts'

/** The values for each part of a request that may match the rule, the most common first. */
export interface Domain {
  principals: readonly Principal[]
  targets: readonly RequestTarget[]
  /** undefined: those of the target. */
  verbs: readonly string[] | undefined
  namespaces: readonly string[]
}

/** The number of values to try for each part, because a rule may list thousands. */
const MAX = 60

export function domainOf(rule: AuditRule, targets: readonly RequestTarget[], own = NO_NAMES): Domain {
  const namespaces = rule.namespaces.length === 0 ? [...own.namespaces, ...ORDINARY_NAMESPACES] : rule.namespaces
  return {
    principals: principalsFor(rule, own.users).slice(0, MAX),
    targets: targets.slice(0, MAX),
    verbs: rule.verbs.length === 0 ? undefined : rule.verbs.filter(isPlain),
    namespaces: namespaces.filter(isPlain).slice(0, MAX),
  }
}

const isPlain = (text: string): boolean => !hasPlaceholder(text)

const ORDINARY_NAMESPACES: readonly string[] = ['shop', 'dev', 'team-a', 'kube-system']

const ORDINARY_RESOURCES: readonly RequestTarget[] = [
  resourceTarget('', 'pods', ''),
  resourceTarget('', 'configmaps', ''),
  resourceTarget('apps', 'deployments', ''),
  resourceTarget('', 'services', ''),
  resourceTarget('', 'secrets', ''),
  resourceTarget('', 'nodes', ''),
  resourceTarget('', 'events', ''),
  resourceTarget('', 'pods', 'log'),
  resourceTarget('', 'pods', 'exec'),
  resourceTarget('apps', 'deployments', 'scale'),
  resourceTarget('batch', 'jobs', ''),
  resourceTarget('rbac.authorization.k8s.io', 'clusterroles', ''),
  resourceTarget('coordination.k8s.io', 'leases', ''),
  resourceTarget('', 'serviceaccounts', 'token'),
  resourceTarget('example.com', 'widgets', ''),
  resourceTarget('example.com', 'widgets', 'status'),
]

const ORDINARY_URLS: readonly RequestTarget[] = [
  '/version',
  '/healthz',
  '/readyz',
  '/metrics',
  '/api',
  '/openapi/v2',
  '/login',
].map(urlTarget)

/** The targets that match the rule's resources or URLs; common ones for a rule without them. */
export function targetsFor(rule: AuditRule, version: Minor): RequestTarget[] {
  if (isUrlRule(rule)) return rule.nonResourceURLs.slice(0, MAX).filter(isPlain).flatMap(pathsOf).map(urlTarget)
  if (rule.resources.length > 0) return rule.resources.slice(0, MAX).flatMap(entry => targetsOf(entry, version))
  return isResourceRule(rule) ? [...ORDINARY_RESOURCES] : [...ORDINARY_RESOURCES, ...ORDINARY_URLS]
}

/** Paths that a pattern matches. */
function pathsOf(url: string): string[] {
  const prefix = urlPrefix(url)
  if (prefix === undefined) return [url]
  if (prefix === '' || prefix === '/') return ['/version', '/healthz', '/metrics', '/login']
  return prefix.endsWith('/') ? [`${prefix}status`, `${prefix}x`] : [prefix, `${prefix}/status`, `${prefix}x`]
}

import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AuditRule } from '../model.ts'

/**
 * Every verb that a resource request may have (RequestInfo, k8s.io/apiserver pkg/endpoints/request): "" for an
 * HTTP method without a verb, proxy and watch for the old paths of that name.
 */
const RESOURCE_VERBS: readonly string[] = [
  'get',
  'list',
  'watch',
  'create',
  'update',
  'patch',
  'delete',
  'deletecollection',
  'proxy',
  '',
]

/** The verb of a non-resource request is its lowercase method, and a method may be any token (RFC 9110). */
const URL_VERB = /^[-!#$%&'*+.^_`|~0-9a-z]+$/

/** The verbs of a rule that resource or non-resource requests can have; 'any' if they are unlimited or unknown. */
export function verbsOfAuditRule(kind: 'resource' | 'url', rule: AuditRule): readonly string[] | 'any' {
  if (rule.verbs.length === 0) return kind === 'resource' ? RESOURCE_VERBS : 'any'
  const isSuggested = (verb: string) => hasPlaceholder(verb) || canRequestHaveVerb(kind, verb)
  return rule.verbs.every(isSuggested) ? rule.verbs : rule.verbs.filter(isSuggested)
}

export const canRequestHaveVerb = (kind: 'resource' | 'url', verb: string): boolean =>
  kind === 'resource' ? RESOURCE_VERBS.includes(verb) : URL_VERB.test(verb)

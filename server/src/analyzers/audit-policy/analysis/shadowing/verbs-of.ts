import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import type { AuditRule } from '../../model/model.ts'

/**
 * Every verb that a resource request can have (RequestInfo, k8s.io/apiserver pkg/endpoints/request). "" is for HTTP
 * methods without an API verb. The legacy /proxy/ and /watch/ paths produce proxy and watch.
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
  const isPossibleVerb = (verb: string) => hasPlaceholder(verb) || canRequestHaveVerb(kind, verb)
  return rule.verbs.every(isPossibleVerb) ? rule.verbs : rule.verbs.filter(isPossibleVerb)
}

export const canRequestHaveVerb = (kind: 'resource' | 'url', verb: string): boolean =>
  kind === 'resource' ? RESOURCE_VERBS.includes(verb) : URL_VERB.test(verb)

import { inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { formatGroupMembers, formatWellKnownUser } from '../../access-lists/editor/identity-words.ts'
import { verbHover } from '../../access-lists/editor/verb-hover.ts'
import { suggestGroupForPattern } from '../../access-lists/identities.ts'
import { isRequestVerb } from '../../access-lists/verb-mistakes.ts'
import { requestKindOfAuditRule } from '../analysis/verbs.ts'
import type { AuditRule } from '../model/model.ts'

const KNOWN: ReadonlyMap<string, string> = new Map([
  ['default', 'The default for objects without a namespace. Also contains the Service of the API server.'],
  ['kube-system', "The cluster's components: DNS, kube-proxy, controllers, their Secrets and Leases."],
  ['kube-public', 'For resources that everyone can read, even without authentication.'],
  ['kube-node-lease', 'The Leases that kubelets renew every ten seconds as heartbeats.'],
])

export function auditNamespaceHover(name: string): string {
  if (name === '') {
    return joinParagraphs(
      `${inlineCode('""')} · no namespace`,
      'Requests without a namespace: those for cluster-scoped resources such as nodes, and list, watch or deletecollection for all namespaces.',
    )
  }
  const rest = name.includes('*')
    ? 'Compared literally: "*" is not a wildcard here.'
    : 'Requests in this namespace, and requests for the Namespace object itself. Does not match a list over all namespaces.'
  return joinParagraphs(`${inlineCode(name)} · namespace`, KNOWN.get(name), rest)
}

/** Audit rules are compared with the authenticated user, never with the impersonated one. */
export function auditIdentityHover(name: string, sort: 'user' | 'group'): string {
  const known = sort === 'user' ? formatWellKnownUser(name) : formatGroupMembers(name)
  return joinParagraphs(`${inlineCode(name)} · ${sort}`, known ?? formatLiteral(name))
}

function formatLiteral(name: string): string {
  const group = name.includes('*') ? suggestGroupForPattern(name) : undefined
  const instead = group === undefined ? '' : ` Use the group ${inlineCode(group)} instead.`
  if (name.includes('*')) return `Compared literally: "*" is not a wildcard here.${instead}`
  return 'Compared literally with the authenticated user. With `kubectl --as`, that is the real user, not the impersonated one.'
}

/**
 * Returns the hover for a verb. Also handles "" (an HTTP method without an API verb) and rare methods that are valid
 * but have no description.
 */
export function auditVerbHover(verb: string, rule: AuditRule): string {
  const requests = requestKindOfAuditRule(rule)
  const rare = isRequestVerb(verb, requests) ? '' : undefined
  const specialMeaning = verb === '' ? 'Requests whose HTTP method has no API verb, such as OPTIONS.' : rare
  return verbHover(verb, requests, specialMeaning)
}

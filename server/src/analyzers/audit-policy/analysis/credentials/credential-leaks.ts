import type { AuditOutcome } from '../../../../api/explanation.ts'
import type { ApiRequest } from '../../../../api/request.ts'
import { isBuiltInGroup } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { type RequestAttributes, toApiRequest } from '../../../../request/model/normalize.ts'
import { apiGroupMatches, CONDITIONS, resourcePatternMatches } from '../../evaluate/conditions.ts'
import { buildAuditOutcome, outcomeOfAuditRule } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../../model/model.ts'
import { findActionExamples } from '../search/examples.ts'
import { CREDENTIALS, type Credential } from './credentials.ts'

/** A rule that logs a credential, and an example request. */
export interface Leak {
  rule: AuditRule
  credential: Credential
  request: ApiRequest
  /** Where the credential is logged: 'body' is the request body, 'answer' is only the response body. */
  part: 'body' | 'answer'
}

interface CredentialLeaks {
  /** Grouped by rule, in rule order, with one leak per credential. Empty for a partly templated policy. */
  leaks: Leak[][]
  /** False if the policy distinguishes too many requests to search all of them. */
  isComplete: boolean
}

/**
 * Finds the rules that write credentials, such as the bodies of Secrets, to the audit log. The leaks are grouped by
 * rule. `isComplete` is false if the search reached its limit.
 */
export function findCredentialLeaks(policy: AuditPolicy, version: Minor): CredentialLeaks {
  const groups = new Set(policy.rules.flatMap(rule => rule.resources.map(({ group }) => group)))
  // A third-party API group is assumed to exist only if the policy mentions it.
  const relevantCredentials = CREDENTIALS.filter(({ group }) => isBuiltInGroup(group) || groups.has(group))
  const results = relevantCredentials.map(credential => leaksOf(policy, credential, version))
  const sortedLeaks = results.flatMap(({ leaks }) => leaks).sort((a, b) => a.rule.index - b.rule.index)
  return {
    leaks: [...Map.groupBy(sortedLeaks, ({ rule }) => rule).values()],
    isComplete: results.every(result => result.isComplete),
  }
}

/**
 * Finds the rules that log one credential. Searches one verb at a time, and skips rules that are already known to leak.
 */
function leaksOf(policy: AuditPolicy, credential: Credential, version: Minor): { leaks: Leak[]; isComplete: boolean } {
  const { group, resource, subresource, inRequest: requestBodyVerbs, inResponse: responseBodyVerbs } = credential
  const leaks = new Map<AuditRule, Leak>()
  const lastReachableIndex =
    policy.rules.find(rule => matchesWholeResource(rule, credential, version))?.index ?? Number.POSITIVE_INFINITY
  // If a resource does not `always` hold credentials (ConfigMaps), a rule that lists it explicitly is not reported.
  const bodyLoggingRules = policy.rules.filter(
    rule =>
      rule.index <= lastReachableIndex &&
      recordsBodies(rule) &&
      (credential.always || !isResourceListed(rule, credential)),
  )
  for (const verb of new Set([...requestBodyVerbs, ...responseBodyVerbs])) {
    const rulesToSearch = new Set(bodyLoggingRules.filter(rule => !leaks.has(rule) && mayLeak(rule, verb, credential)))
    if (rulesToSearch.size === 0) continue
    const action = { apiGroup: group, resource, subresource, verb }
    const { requests, isComplete } = findActionExamples(policy, action, version, rulesToSearch)
    for (const [rule, request] of requests) {
      const part = leakingPart(verb, buildAuditOutcome(outcomeOfAuditRule(policy, rule), request), credential)
      if (part) leaks.set(rule, { rule, credential, request: toApiRequest(request), part })
    }
    if (!isComplete) return { leaks: [...leaks.values()], isComplete }
  }
  return { leaks: [...leaks.values()], isComplete: true }
}

/** Prefilters a rule by verb and level. Level Request does not log the response. */
function mayLeak({ verbs, level }: AuditRule, verb: string, { inRequest }: Credential): boolean {
  return (verbs.length === 0 || verbs.includes(verb)) && (level === 'RequestResponse' || inRequest.includes(verb))
}

/**
 * Checks whether the rule matches every request for the credential's resource. Most policies have such a rule, and
 * skipping the rules after it keeps the search fast enough for every keystroke.
 */
function matchesWholeResource(rule: AuditRule, { group, resource, subresource }: Credential, version: Minor): boolean {
  if (CONDITIONS.some(({ name, given }) => name !== 'resources' && given(rule))) return false
  const takes = ({ resources, resourceNames }: GroupResources) =>
    resources.length === 0 ||
    (resourceNames.length === 0 && resources.some(pattern => resourcePatternMatches(pattern, resource, subresource)))
  return (
    rule.resources.length === 0 ||
    rule.resources.some(entry => apiGroupMatches(entry.group, group, version) && takes(entry))
  )
}

const recordsBodies = ({ level }: AuditRule): boolean => level === 'Request' || level === 'RequestResponse'

/**
 * Checks whether the rule lists the resource explicitly. For ConfigMaps, this shows that logging the bodies is
 * intended.
 */
const isResourceListed = ({ resources }: AuditRule, { group, name }: Credential): boolean =>
  resources.some(entry => entry.group === group && entry.resources.includes(name))

/** Returns the credential that the request's events definitely contain, if any. */
export const findLeakedCredential = (
  { apiGroup, resource, subresource, verb }: RequestAttributes,
  outcome: AuditOutcome,
) =>
  CREDENTIALS.filter(
    credential =>
      credential.group === apiGroup && credential.resource === resource && credential.subresource === subresource,
  ).find(credential => credential.always && leakingPart(verb, outcome, credential))

/**
 * Returns which logged body contains the credential, if any. Uses the events instead of the level, because the stage
 * with the bodies may be omitted.
 */
function leakingPart(verb: string, { events = [] }: AuditOutcome, credential: Credential): Leak['part'] | undefined {
  if (credential.inRequest.includes(verb) && events.some(event => event.requestObject)) return 'body'
  const answered = credential.inResponse.includes(verb) && events.some(event => event.responseObject)
  return answered ? 'answer' : undefined
}

import type { AuditOutcome } from '../../../../api/explanation.ts'
import type { ApiRequest } from '../../../../api/request.ts'
import { groupBy } from '../../../../base/group-by.ts'
import { isBuiltInGroup } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { type RequestAttributes, toApiRequest } from '../../../../request/normalize.ts'
import { findActionExamples } from '../../compare/examples.ts'
import { apiGroupMatches, CONDITIONS, resourcePatternMatches } from '../../evaluate/conditions.ts'
import { buildAuditOutcome, outcomeOfAuditRule } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../../model.ts'
import { CREDENTIALS, type Credential } from './credentials.ts'

/** A rule that logs a credential, and an example request. */
export interface Leak {
  rule: AuditRule
  credential: Credential
  request: ApiRequest
  /** The body that contains it: of the request, or only of the response. */
  part: 'body' | 'answer'
}

export interface CredentialLeaks {
  /** By rule, in the order of the rules; one for each credential. [] for a policy partly written by a template. */
  leaks: Leak[][]
  /** False if the policy distinguishes too many requests to search all of them. */
  isComplete: boolean
}

export function findCredentialLeaks(policy: AuditPolicy, version: Minor): CredentialLeaks {
  const groups = new Set(policy.rules.flatMap(rule => rule.resources.map(({ group }) => group)))
  // Groups of custom resources count only in policies that name them: other clusters do not have them.
  const possible = CREDENTIALS.filter(({ group }) => isBuiltInGroup(group) || groups.has(group))
  const results = possible.map(credential => leaksOf(policy, credential, version))
  const sortedLeaks = results.flatMap(({ leaks }) => leaks).sort((a, b) => a.rule.index - b.rule.index)
  return {
    leaks: [...groupBy(sortedLeaks, ({ rule }) => rule).values()],
    isComplete: results.every(result => result.isComplete),
  }
}

/** Tries verb by verb, so that a rule that leaks is not tried again. */
function leaksOf(policy: AuditPolicy, credential: Credential, version: Minor): { leaks: Leak[]; isComplete: boolean } {
  const { group, resource, subresource, inRequest, inResponse } = credential
  const leaks = new Map<AuditRule, Leak>()
  const shield = policy.rules.find(rule => answersAll(rule, credential, version))?.index ?? Number.POSITIVE_INFINITY
  const suspects = policy.rules.filter(
    rule => rule.index <= shield && recordsBodies(rule) && (credential.always || !names(rule, credential)),
  )
  for (const verb of new Set([...inRequest, ...inResponse])) {
    const asked = new Set(suspects.filter(rule => !leaks.has(rule) && mayLeak(rule, verb, credential)))
    if (asked.size === 0) continue
    const action = { apiGroup: group, resource, subresource, verb }
    const { requests, isComplete } = findActionExamples(policy, action, version, asked)
    for (const [rule, request] of requests) {
      const part = leakingPart(verb, buildAuditOutcome(outcomeOfAuditRule(policy, rule), request), credential)
      if (part) leaks.set(rule, { rule, credential, request: toApiRequest(request), part })
    }
    if (!isComplete) return { leaks: [...leaks.values()], isComplete }
  }
  return { leaks: [...leaks.values()], isComplete: true }
}

/** Considers only the verb: at level Request the response is not logged. */
function mayLeak({ verbs, level }: AuditRule, verb: string, { inRequest }: Credential): boolean {
  return (verbs.length === 0 || verbs.includes(verb)) && (level === 'RequestResponse' || inRequest.includes(verb))
}

/** Most policies have such a rule. The rules after it never apply, so a key press needs no search for them. */
function answersAll(rule: AuditRule, { group, resource, subresource }: Credential, version: Minor): boolean {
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

/** A rule that names a resource without certain credentials is meant to log its bodies. */
const names = ({ resources }: AuditRule, { group, name }: Credential): boolean =>
  resources.some(entry => entry.group === group && entry.resources.includes(name))

/** The credential that the events of a request contain for certain. */
export const findLeakedCredential = (
  { apiGroup, resource, subresource, verb }: RequestAttributes,
  outcome: AuditOutcome,
) =>
  CREDENTIALS.filter(
    credential =>
      credential.group === apiGroup && credential.resource === resource && credential.subresource === subresource,
  ).find(credential => credential.always && leakingPart(verb, outcome, credential))

/** The events show whether a body is logged at all: not if its stage is omitted. */
function leakingPart(verb: string, { events = [] }: AuditOutcome, credential: Credential): Leak['part'] | undefined {
  if (credential.inRequest.includes(verb) && events.some(event => event.requestObject)) return 'body'
  const answered = credential.inResponse.includes(verb) && events.some(event => event.responseObject)
  return answered ? 'answer' : undefined
}

import type { ApiRequest } from '../../../../api/request.ts'
import { isBuiltInGroup } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { CONDITIONS, groupMatches, resourceMatches } from '../../match/conditions.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../../model.ts'
import { type ExampleRequest, witnesses } from '../../sample/example-request.ts'
import { CREDENTIALS, type Credential } from './credentials.ts'

/** A rule that logs a credential, and an example request. */
export interface Leak {
  rule: AuditRule
  credential: Credential
  request: ApiRequest
  /** The body that contains it: of the request, or only of the response. */
  part: 'body' | 'answer'
}

/** By rule, in the order of the rules; one for each credential. [] for a policy partly written by a template. */
export function credentialLeaks(policy: AuditPolicy, version: Minor): Leak[][] {
  const byRule = new Map<AuditRule, Leak[]>()
  const groups = new Set(policy.rules.flatMap(rule => rule.resources.map(({ group }) => group)))
  // Groups of custom resources count only in policies that name them: other clusters do not have them.
  const possible = CREDENTIALS.filter(({ group }) => isBuiltInGroup(group) || groups.has(group))
  for (const leak of possible.flatMap(credential => leaksOf(policy, credential, version))) {
    const known = byRule.get(leak.rule)
    if (known) known.push(leak)
    else byRule.set(leak.rule, [leak])
  }
  return [...byRule.values()].sort(([a], [b]) => (a?.rule.index ?? 0) - (b?.rule.index ?? 0))
}

/** Tries verb by verb, so that a rule that leaks is not tried again. */
function leaksOf(policy: AuditPolicy, credential: Credential, version: Minor): Leak[] {
  const { group, resource, subresource, inRequest, inResponse } = credential
  const leaks = new Map<AuditRule, Leak>()
  const shield = policy.rules.find(rule => answersAll(rule, credential, version))?.index ?? policy.rules.length
  const suspects = policy.rules.filter(
    rule => rule.index <= shield && recordsBodies(rule) && (credential.always || !names(rule, credential)),
  )
  for (const verb of new Set([...inRequest, ...inResponse])) {
    const asked = new Set(suspects.filter(rule => !leaks.has(rule) && mayLeak(rule, verb, credential)))
    if (asked.size === 0) continue
    const shape = { apiGroup: group, resource, subresource, verbs: [verb] }
    for (const witness of witnesses(policy, shape, version, rule => asked.has(rule))) {
      const { rule, request } = witness
      const part = leakingPart(witness, credential)
      if (part) leaks.set(rule, { rule, credential, request, part })
    }
  }
  return [...leaks.values()]
}

/** Considers only the verb: at level Request the response is not logged. */
function mayLeak({ verbs, level }: AuditRule, verb: string, { inRequest }: Credential): boolean {
  return (verbs.length === 0 || verbs.includes(verb)) && (level === 'RequestResponse' || inRequest.includes(verb))
}

/** Rules after such a rule never apply and are not tried. */
function answersAll(rule: AuditRule, { group, resource, subresource }: Credential, version: Minor): boolean {
  if (CONDITIONS.some(({ name, given }) => name !== 'resources' && given(rule))) return false
  const takes = ({ resources, resourceNames }: GroupResources) =>
    resources.length === 0 ||
    (resourceNames.length === 0 && resources.some(pattern => resourceMatches(pattern, resource, subresource)))
  return (
    rule.resources.length === 0 || rule.resources.some(one => groupMatches(one.group, group, version) && takes(one))
  )
}

const recordsBodies = ({ level }: AuditRule): boolean => level === 'Request' || level === 'RequestResponse'

/** A rule that names a resource without certain credentials is meant to log its bodies. */
const names = ({ resources }: AuditRule, { group, name }: Credential): boolean =>
  resources.some(entry => entry.group === group && entry.resources.includes(name))

/** The events show whether a body is logged at all: not if its stage is omitted. */
function leakingPart({ request, outcome }: ExampleRequest, credential: Credential): Leak['part'] | undefined {
  const events = outcome.events ?? []
  if (credential.inRequest.includes(request.verb) && events.some(event => event.requestObject)) return 'body'
  const answered = credential.inResponse.includes(request.verb) && events.some(event => event.responseObject)
  return answered ? 'answer' : undefined
}

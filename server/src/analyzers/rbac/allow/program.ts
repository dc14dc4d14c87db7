/**
 * The edits for a service account. It is a program, and will send its request again for other objects and in other namespaces.
 * So it gets what it needs to go on working, in the role that it already has.
 */

import type { ApiRequest, GrantedRule } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { joinGrantedRules } from '../diff/join-rules.ts'
import { toSingleRule } from '../diff/single-permissions.ts'
import { authorize } from '../evaluate/decide.ts'
import type { IndexedRole } from '../model.ts'
import { findApplicableRoles, findBestRole, type Grantee, isPrivateRole, rulesOnResource } from './grantee.ts'

/** A permission that is missing, and the request that needs it. */
export interface Need {
  request: ApiRequest
  permission: RequestAttributes
}

/** The rules that a program needs, by the role that gets them; undefined is a new role. */
export function assignRulesToRoles(
  needs: readonly Need[],
  grantee: Grantee,
): Map<IndexedRole | undefined, GrantedRule[]> {
  const roles = findApplicableRoles(grantee).filter(role => isPrivateRole(role, grantee))
  const byRole = groupBy(needs, ({ permission }) => findBestRole(toSingleRule(permission, false), roles))
  return new Map(
    Array.from(byRole, ([role, roleNeeds]) => [
      role,
      joinGrantedRules(roleNeeds.flatMap(need => usualRules(need, role, grantee))),
    ]),
  )
}

function usualRules(need: Need, role: IndexedRole | undefined, { index }: Grantee): GrantedRule[] {
  const isNamed = need.permission.name !== '' && keepsName(need, role)
  const permission = isNamed ? need.permission : { ...need.permission, name: '' }
  const isMissing = (verb: string) => verb === permission.verb || !authorize({ ...permission, verb }, index).allowed
  return verbsThatBelongTogether(permission)
    .filter(isMissing)
    .map(verb => toSingleRule({ ...permission, verb }, isNamed))
}

/** An informer lists and then watches. The event recorder of client-go creates an Event, and patches it when it repeats. */
function verbsThatBelongTogether({ verb, resource, subresource, resourceRequest }: RequestAttributes): string[] {
  const pairs = [['list', 'watch'], ...(resource === 'events' && subresource === '' ? [['create', 'patch']] : [])]
  return (resourceRequest ? pairs.find(pair => pair.includes(verb)) : undefined) ?? [verb]
}

/** With these verbs, the name is an identity or a role to act with, and not one of many objects to work on. */
const VERBS_ON_IDENTITIES = ['impersonate', 'bind', 'escalate', 'use', 'approve', 'sign', 'attest']

function keepsName({ request, permission }: Need, role: IndexedRole | undefined): boolean {
  if (permission.resource === 'secrets' || VERBS_ON_IDENTITIES.includes(permission.verb)) return true
  // To write a role, a program needs that role's rules as they are.
  if (permission.resource !== request.resource) return true
  const rules = role ? rulesOnResource(role, toSingleRule(permission, false)) : []
  const withVerb = rules.filter(({ verbs }) => verbs.includes(permission.verb))
  return (withVerb.length > 0 ? withVerb : rules).some(({ resourceNames }) => resourceNames.length > 0)
}

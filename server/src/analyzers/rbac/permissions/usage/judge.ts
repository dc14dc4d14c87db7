/** Says of each permission of a role whether a log shows it as used or unused, or why that is not known. */

import { USUAL_VERBS } from '../../../../api/answer-notes.ts'
import type { Who } from '../../../../api/permissions.ts'
import { flatMapTask, type Task } from '../../../../base/task.ts'
import type { Definition } from '../../../../cluster/read-definition.ts'
import { isBuiltInGroup, joinSubresource, lookUpResource } from '../../../../kubernetes/resources.ts'
import { resourceVerbs } from '../../../../kubernetes/well-known.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atEntry } from '../../../../yaml/path.ts'
import type { UsageDraft } from '../../../contract/usage.ts'
import { listSpecialVerbs } from '../../analysis/verbs.ts'
import { roleRuleAllows } from '../../evaluate/match.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { isStoredDefault } from '../../model/default-roles.ts'
import type { IndexedRole, PolicyRule } from '../../model/model.ts'
import type { RareTask } from './hidden-uses.ts'
import type { IsUnplaced, LogEvidence } from './log-evidence.ts'
import type { LoggedUse } from './logged-uses.ts'
import { createRoleUsersFinder } from './role-users.ts'
import { isUseOfRole } from './subject-doubts.ts'
import { findUnknownReason, type ReasonContext } from './unknown-reasons.ts'

export type JudgedPermission = UsageDraft & { rule: PolicyRule }

export interface JudgedRole {
  role: IndexedRole
  /** "User alice", "Group dev". */
  holders: readonly string[]
  permissions: JudgedPermission[]
  /** The number of different requests in the log that the role allows. */
  allowedRequests: number
  /** The user of the question has the role, or the question has no user. */
  isAsked: boolean
  /** As in `RoleUsers`. */
  loggedNamespaces: readonly string[]
}

export interface UsageSettings {
  evidence: LogEvidence
  definitions: readonly Definition[]
  who: Required<Who> | undefined
  isUnplaced: IsUnplaced
  /** Those of all installations, also disabled ones. */
  tasks: readonly RareTask[]
}

export function* judgeRoles(index: RbacIndex, settings: UsageSettings): Task<JudgedRole[]> {
  const { evidence, definitions, who } = settings
  const findUsers = createRoleUsersFinder(index, settings)
  const isServed = createServedTest(definitions, evidence.log.uses)
  const askedHolders = who && [`User ${who.user}`, ...who.groups.map(group => `Group ${group}`)]
  // The controller overwrites the rules of an aggregated role, and a later role with the same name replaces an earlier one.
  const hasOwnRules = (role: IndexedRole) =>
    !isStoredDefault(role) &&
    !(role.model.kind === 'ClusterRole' && role.model.aggregationRule) &&
    index.role(role.namespace, role.model.metadata.name) === role
  return yield* flatMapTask(index.roles.filter(hasOwnRules), role => {
    const users = findUsers(role)
    const holders = [...new Set(users.grants.map(({ holder }) => holder))]
    const isAsked = !askedHolders || holders.some(holder => askedHolders.includes(holder))
    const usesByItem = Map.groupBy(users.uses, ({ request }) => itemOf(request))
    const hasUse = (verb: string, apiGroup: string, item: string) =>
      usesByItem.get(item)?.some(({ request }) => request.verb === verb && request.apiGroup === apiGroup) ?? false
    const context = { ...evidence, users, hasUse, isServed, definitions }
    const permissions = role.model.rules.flatMap(rule =>
      [...new Set([...rule.resources, ...rule.nonResourceURLs])].flatMap(item => {
        const isPattern = item.includes('*') || rule.nonResourceURLs.length > 0
        return judgeItem({ role, rule, item }, isPattern ? users.uses : (usesByItem.get(item) ?? []), context)
      }),
    )
    const allowedRequests = users.uses.filter(use => isUseOfRole(use, role)).length
    return [
      {
        role,
        holders,
        permissions: withoutEmptyRole(permissions),
        isAsked,
        allowedRequests,
        loggedNamespaces: users.loggedNamespaces,
      },
    ]
  })
}

/** A role that would become empty is more likely for a task that has not run. */
function withoutEmptyRole(permissions: JudgedPermission[]): JudgedPermission[] {
  if (!permissions.every(({ status }) => status === 'unused')) return permissions
  const reason = 'its subjects used nothing of the role'
  return permissions.map(permission => ({ ...permission, status: 'not known', reason, isForWholeRole: true }))
}

const itemOf = ({ resource, subresource }: RequestAttributes): string => joinSubresource(resource, subresource)

function createServedTest(definitions: readonly Definition[], uses: readonly LoggedUse[]): ReasonContext['isServed'] {
  const logged = new Set(
    uses.flatMap(({ request, sender }) => (sender ? `${request.apiGroup} ${itemOf(request)}` : [])),
  )
  const defined = new Set(definitions.map(({ group, resource }) => `${group} ${resource}`))
  return (apiGroup, item) => {
    if (isBuiltInGroup(apiGroup) && lookUpResource(apiGroup, item)) return true
    const parent = `${apiGroup} ${item.replace(/\/(?:status|scale)$/, '')}`
    return logged.has(`${apiGroup} ${item}`) || logged.has(parent) || defined.has(parent)
  }
}

interface RuleItem {
  role: IndexedRole
  rule: PolicyRule
  item: string
}

function judgeItem(
  { role, rule, item }: RuleItem,
  uses: readonly LoggedUse[],
  context: ReasonContext,
): JudgedPermission[] {
  const isUrl = rule.nonResourceURLs.length > 0
  const narrowed = isUrl ? { ...rule, nonResourceURLs: [item] } : { ...rule, resources: [item] }
  const usesByVerb = Map.groupBy(
    uses.filter(({ request }) => roleRuleAllows(narrowed, request) === true),
    ({ request }) => request.verb,
  )
  // A rule with several groups and resources also has pairs that do not exist. Only a known group shows that.
  const isKnown = (group: string) => isBuiltInGroup(group) || context.definitions.some(each => each.group === group)
  const servingGroups = rule.apiGroups.filter(group => !isKnown(group) || context.isServed(group, item))
  const apiGroups = servingGroups.length > 0 ? servingGroups : rule.apiGroups
  const verbs = rule.verbs.includes('*')
    ? [...usesByVerb.keys(), ...listVerbsOfWildcard(apiGroups, item, context)]
    : rule.verbs
  return Array.from(new Set(verbs), verb => {
    const events = (usesByVerb.get(verb) ?? []).reduce((sum, use) => sum + use.events, 0)
    const common = { role: role.title, verb, apiGroups, resource: item, resourceNames: rule.resourceNames, events }
    const place = { rule, object: role.object, at: atEntry(rule.path) }
    if (events > 0) return { ...common, status: 'used', ...place }
    const { doubt } = context.users
    if (doubt) return { ...common, status: 'not known', reason: doubt, isForWholeRole: true, ...place }
    const [unknown] = isUrl
      ? [{ reason: 'another server may check the URL without an event' }]
      : apiGroups.flatMap(apiGroup => findUnknownReason({ rule, verb, apiGroup, item }, context) ?? [])
    return { ...common, status: unknown ? 'not known' : 'unused', ...unknown, ...place }
  })
}

/** Returns "*" itself if the verbs of the resource are not known. */
function listVerbsOfWildcard(apiGroups: readonly string[], item: string, { isServed }: ReasonContext): string[] {
  if (apiGroups.length === 0 || !apiGroups.every(group => isServed(group, item))) return ['*']
  return apiGroups.flatMap(group => {
    const known = lookUpResource(group, item)
    // A request with the verb "proxy" would have an event.
    const special = listSpecialVerbs(group, item).filter(verb => !resourceVerbs.has(verb))
    const served = known && new Set((known.subresource ?? known.resource).verbs)
    return [...USUAL_VERBS.filter(verb => served?.has(verb) ?? true), ...special]
  })
}

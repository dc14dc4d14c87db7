/**
 * Corrects role rules that would allow a denied request if they did not have the wrong API group or a misspelled
 * plural.
 */

import type { GrantedRule } from '../../../api/request.ts'
import { quotedAnd } from '../../../base/wording.ts'
import { findGroupAbsence, formatApiGroupPhrase } from '../../../kubernetes/api-groups.ts'
import type { GroupResource } from '../../../kubernetes/resource-table.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import type { Change } from '../../../yaml/change.ts'
import { withoutSubresource } from '../../access-lists/access-lists.ts'
import { servedGroupsOfList, suggestIntendedGroups } from '../../access-lists/dead-groups.ts'
import { type FaultyItem, findFaultyResources } from '../../access-lists/faulty-items.ts'
import type { CheckContext } from '../../contract/context.ts'
import { findAbsentResources } from '../analysis/gone.ts'
import { accessListsOfRole } from '../analysis/lists.ts'
import { findNearPlurals, type MistakenItem } from '../analysis/near-plural.ts'
import { createRbacContext } from '../analysis/rbac-context.ts'
import type { RuleResources } from '../analysis/resource-rules.ts'
import { roleGroupMoveFixes } from '../analysis/right-groups.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'
import type { IndexedRole, PolicyRule } from '../model/model.ts'
import { findApplicableRoles } from './grantee.ts'

export interface RuleCorrection {
  role: IndexedRole
  /** 'Change "batchs" to "batches" in ClusterRole kiln' */
  title: string
  changes: readonly Change[]
  /** The entries that are replaced. They match no request. */
  dead: GrantedRule
  /** The same entries after the correction. */
  granted: GrantedRule
}

/**
 * Finds corrections for the user's rules that name the wrong resource or API group, such as "deployments" in the core
 * group. Returns at most one for each rule, and none unless together they grant all the permissions.
 */
export function findResourceCorrections(
  permissions: readonly RequestAttributes[],
  grantee: Grantee,
  context: CheckContext,
): RuleCorrection[] {
  const mistakes = findApplicableRoles(grantee).flatMap(indexed =>
    listMistakenItems(indexed, context).map(mistake => ({ ...mistake, indexed })),
  )
  const causes = permissions.flatMap(permission => mistakes.find(mistake => isMeantFor(mistake, permission)) ?? [])
  if (causes.length < permissions.length) return []
  const corrections = Array.from(
    Map.groupBy(causes, ({ rule }) => rule).values(),
    ([cause]) => cause && correctRule(cause, mistakes, context.version),
  )
  return corrections.every(correction => correction !== undefined) ? corrections : []
}

const isMeantFor = ({ rule, to }: MistakenItem, permission: RequestAttributes): boolean =>
  roleRuleAllows({ ...rule, apiGroups: [to.group], resources: [to.resource] }, permission) === true

/** Lists the entries of a role's `resources` for which rbac/unknown-resource knows the intended resource (`to`). */
function listMistakenItems({ object, model }: IndexedRole, context: CheckContext): MistakenItem[] {
  const rbacContext = createRbacContext(object, model, context)
  const lists = accessListsOfRole(rbacContext, context.version)
  const faultyItems = lists.memo(findFaultyResources).flatMap(faultyItem => {
    const { list, index, item } = faultyItem
    return listIntendedResources(faultyItem).map(to => ({ role: list.role, rule: list.rule, index, item, to }))
  })
  return [
    ...faultyItems,
    ...lists
      .memo(findAbsentResources)
      .flatMap(({ home: intendedResource, ...absentItem }) =>
        intendedResource ? { ...absentItem, to: intendedResource } : [],
      ),
    ...lists.resources.flatMap(list => listItemsOfMisspelledGroup(list, context.version)),
    ...findNearPlurals(rbacContext),
  ]
}

function listIntendedResources({ list, fault }: FaultyItem): GroupResource[] {
  const resource = 'suggestion' in fault ? fault.suggestion : undefined
  if (resource === undefined) return []
  return (fault.fault === 'wrong-group' ? [fault.group] : list.groups).map(group => ({ group, resource }))
}

/** The items of a rule whose only group never existed, such as "core" or "apps/v1". */
function listItemsOfMisspelledGroup(list: RuleResources, version: Minor): MistakenItem[] {
  const { role, rule, groups } = list
  const isRemoved = groups.some(group => findGroupAbsence(group, version))
  if (groups.length !== 1 || isRemoved || servedGroupsOfList(list, version).length > 0) return []
  return suggestIntendedGroups(list).flatMap(group =>
    rule.resources.map((item, index) => ({ role, rule, index, item, to: { group, resource: item } })),
  )
}

/**
 * Builds the correction for one rule: a move to another API group, or a renamed resource. As in the quick fix, a move
 * includes all items that belong in the same group. A rename also applies to subresources.
 */
function correctRule(
  cause: MistakenItem & { indexed: IndexedRole },
  mistakes: readonly MistakenItem[],
  version: Minor,
): RuleCorrection | undefined {
  const { rule, to, indexed: role } = cause
  const isMove = !rule.apiGroups.includes(to.group)
  const items = mistakes
    .filter(mistake => mistake.rule === rule && mistake.to.group === to.group)
    .filter(({ item }) => isMove || withoutSubresource(item) === withoutSubresource(cause.item))
  const changes = isMove ? roleGroupMoveFixes(cause, items, version)[0]?.changes : items.map(renameItem)
  if (!changes) return undefined
  const writtenResources = items.map(({ item }) => item)
  const intendedResources = items.map(item => item.to.resource)
  const action = isMove
    ? `Use ${formatApiGroupPhrase(to.group)} for ${quotedAnd(intendedResources)}`
    : `Change ${quotedAnd(writtenResources)} to ${quotedAnd(intendedResources)}`
  return {
    role,
    title: `${action} in ${role.title}`,
    changes,
    dead: withResources(rule, rule.apiGroups, writtenResources),
    granted: withResources(rule, [to.group], intendedResources),
  }
}

const renameItem = ({ rule, index, to }: MistakenItem): Change => ({
  op: 'set',
  path: [...rule.path, 'resources', index],
  value: to.resource,
})

const withResources = (rule: PolicyRule, apiGroups: readonly string[], resources: string[]): GrantedRule => ({
  apiGroups: [...apiGroups],
  resources,
  ...(rule.resourceNames.length > 0 && { resourceNames: [...rule.resourceNames] }),
  verbs: [...rule.verbs],
})

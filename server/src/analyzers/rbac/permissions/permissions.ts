import type { Action, Permission } from '../../../api/permissions.ts'
import { formatMore, listAnd } from '../../../base/wording.ts'
import { createGrantingRule, type GrantingRule } from '../../../kubernetes/rule-number.ts'
import { FILES_NAMESPACE, FILES_NAMESPACE_REASON } from '../../../objects/applied-to.ts'
import { hasEncryptedValues } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { ExplainContext } from '../../contract/context.ts'
import type { PermissionsDraft, WithLocation } from '../../contract/permissions.ts'
import { formatUnknownNames, listNameMistakeReasons } from '../../shared/unknown-names.ts'
import type { EffectiveRule } from '../evaluate/aggregate.ts'
import { listDefaultGrants } from '../evaluate/decide.ts'
import type { GrantedRole, RbacIndex } from '../evaluate/rbac-index.ts'
import { type DefaultGrant, locateGrantedRule, unknownGrantReason } from '../evaluate/results.ts'
import { type BucketLimits, createBucketLimits } from '../evaluate/sdewan/writable.ts'
import { findUnknownAccount } from '../explain/unknown-account.ts'
import type { IndexedBinding } from '../model/model.ts'
import { resolveBucketNames } from '../model/sdewan/names.ts'
import { formatRoleRule, formatSubject } from '../model/words.ts'
import { createActionLister } from './actions.ts'
import { collectGrants, type GrantedRule } from './grants.ts'

/** The permissions of a user or group, with the lines that grant them. */
export function listUserPermissions(
  user: string,
  groups: readonly string[],
  index: RbacIndex,
  { bucketPermission, cluster }: Pick<ExplainContext, 'bucketPermission' | 'cluster'>,
): PermissionsDraft {
  const limitsOf = createBucketLimits(user, groups, index, resolveBucketNames(bucketPermission))
  const { rules, leftOut: omittedCount, unknown: uncertainGrants } = collectGrants(user, groups, index)
  const actionsOf = createActionLister(rules, index)
  const unknownNames = findUnknownAccount(user, index, cluster)
  return {
    notes: unknownNames.map(unknownName => formatUnknownNames([unknownName])),
    user,
    groups: [...groups],
    permissions: rules.map(rule => permissionOf(rule, actionsOf(rule), limitsOf)),
    dependsOn: [
      ...new Set([
        ...listNameMistakeReasons(unknownNames),
        ...uncertainGrants.map(unknownGrantReason),
        ...rules.flatMap(({ binding }) => namespaceReason(binding) ?? []),
        ...(omittedCount > 0 ? [`${formatMore(omittedCount, 'permission')}, for which the list is too long`] : []),
      ]),
    ],
    byDefault: formatDefaultGrants(listDefaultGrants(index, { who: { user, groups } })),
  }
}

/** "Group system:authenticated has ClusterRole system:discovery and ClusterRole system:basic-user" */
export const formatDefaultGrants = (grants: readonly DefaultGrant[]): string[] =>
  Array.from(
    Map.groupBy(grants, ({ subject }) => subject),
    ([subject, subjectGrants]) => `${subject} has ${listAnd(subjectGrants.map(({ role }) => role))}`,
  )

/** Converts a granted rule to an entry of a user's permission list. `namespace` is '' for all, and null if unknown. */
function permissionOf(
  { binding, subject, given: grantedRole, effective: effectiveRule }: GrantedRule,
  actions: Action[],
  limitsOf: BucketLimits,
): WithLocation<Permission> {
  const { verbs, apiGroups, resources, resourceNames, nonResourceURLs } = effectiveRule.rule
  const limits = limitsOf(effectiveRule.rule, binding.namespace)
  return {
    verbs,
    apiGroups,
    resources,
    resourceNames,
    nonResourceURLs,
    words: [formatRoleRule(effectiveRule.rule), ...limits].join('; '),
    actions,
    ...(limits.length > 0 && { limits }),
    namespace: namespaceReason(binding) === undefined ? binding.namespace : null,
    subject: formatSubject(subject, binding.namespace),
    ...nameGrantingRule(grantedRole, effectiveRule),
    via: binding.title,
    ...locateGrantedRule(binding, grantedRole, effectiveRule),
  }
}

/** "Role shop/reader rules[0]"; without the index for a default role that is not in the files. */
export const nameGrantingRule = (given: GrantedRole, { index }: EffectiveRule): GrantingRule =>
  createGrantingRule(given.title, given.role ? index : undefined)

/** Why the namespace of a binding is unknown; undefined if it is known. */
function namespaceReason({ namespace, title, object }: IndexedBinding): string | undefined {
  if (namespace === FILES_NAMESPACE) return FILES_NAMESPACE_REASON
  if (!hasPlaceholder(namespace)) return undefined
  return hasEncryptedValues(object)
    ? `the encrypted namespace of ${title}`
    : `the namespace that a template fills in for ${title}`
}

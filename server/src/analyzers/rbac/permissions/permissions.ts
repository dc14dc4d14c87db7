import type { Permission, UnknownRole } from '../../../api/permissions.ts'
import { groupBy } from '../../../base/group-by.ts'
import { listAnd } from '../../../base/wording.ts'
import { atEntry } from '../../../yaml/path.ts'
import type { CheckContext } from '../../context.ts'
import type { PermissionsDraft, WithLocation } from '../../permissions.ts'
import type { EffectiveRule } from '../aggregate.ts'
import { defaultGrants } from '../explain/decide.ts'
import type { DefaultGrant } from '../explain/evaluatement.ts'
import { unknownInWords } from '../explain/trace/binding-step.ts'
import type { GrantedRole, MatchedSubject, RbacIndex } from '../rbac-index.ts'
import { bucketNames } from '../sdewan/names.ts'
import { type BucketLimits, createBucketLimits } from '../sdewan/writable.ts'
import { ruleInWords, subjectInWords } from '../words.ts'
import { type GrantedRule, grantsOf } from './grants.ts'

/** The permissions of a user or group, with the lines that grant them. */
export function permissionsOf(
  user: string,
  groups: readonly string[],
  index: RbacIndex,
  { bucketPermission }: Pick<CheckContext, 'bucketPermission'>,
): PermissionsDraft {
  const limitsOf = createBucketLimits(user, groups, index, bucketNames(bucketPermission))
  const { rules, unknown } = grantsOf(user, groups, index)
  return {
    user,
    groups: [...groups],
    permissions: rules.map(rule => permissionOf(rule, limitsOf)),
    unknown: unknown.map(unknownRole),
    byDefault: defaultsInWords(defaultGrants(index, { who: { user, groups } })),
  }
}

/** "Group system:authenticated has ClusterRole system:discovery and ClusterRole system:basic-user" */
export const defaultsInWords = (grants: readonly DefaultGrant[]): string[] =>
  Array.from(
    groupBy(grants, ({ subject }) => subject),
    ([subject, own]) => `${subject} has ${listAnd(own.map(({ role }) => role))}`,
  )

function permissionOf(
  { binding, subject, given, effective }: GrantedRule,
  limitsOf: BucketLimits,
): WithLocation<Permission> {
  const { verbs, apiGroups, resources, resourceNames, nonResourceURLs } = effective.rule
  return {
    ...{ verbs, apiGroups, resources, resourceNames, nonResourceURLs },
    words: [ruleInWords(effective.rule), ...limitsOf(effective.rule, binding.namespace)].join('; '),
    namespace: binding.namespace,
    subject: subjectInWords(subject, binding.namespace),
    by: grantedRuleTitle(given, effective),
    via: binding.title,
    ...standingOf({ binding, given, effective }),
  }
}

/** "Role shop/reader rules[0]"; without the index for a default role that is not in the files. */
export const grantedRuleTitle = (given: GrantedRole, { index }: EffectiveRule): string =>
  given.role ? `${given.title} rules[${index}]` : given.title

/** The place of the rule if it is in the files, otherwise of the binding. */
function standingOf({
  binding,
  given,
  effective,
}: Omit<GrantedRule, 'subject'>): Pick<WithLocation<Permission>, 'object' | 'at'> {
  const role = effective.from ?? given.role
  return role
    ? { object: role.object, at: atEntry(effective.rule.path) }
    : { object: binding.object, at: atEntry([...binding.model.path, 'roleRef']) }
}

export function unknownRole({
  binding,
  subject,
  given,
}: MatchedSubject & { given: GrantedRole }): WithLocation<UnknownRole> {
  return {
    role: given.title,
    via: binding.title,
    subject: subjectInWords(subject, binding.namespace),
    namespace: binding.namespace,
    reason: given.complete ? 'if the template fills in this user' : unknownInWords(given),
    object: binding.object,
    at: atEntry([...binding.model.path, 'roleRef']),
  }
}

import type { AnyRole, PolicyRule } from '../model.ts'
import { type BucketNames, bucketResources } from './names.ts'

/** A place where the rules of a role name a resource of the guarded group. */
interface GuardedResourceUse {
  rule: PolicyRule
  /** The index in rule.resources. */
  index: number
  resource: string
}

const WRITE_VERBS: readonly string[] = ['create', 'update', 'patch', 'delete', 'deletecollection']

export const READ_VERBS: readonly string[] = ['get', 'list', 'watch']

export const ruleHasGuardedGroup = ({ apiGroups }: PolicyRule, { group }: BucketNames): boolean =>
  apiGroups.includes(group) || apiGroups.includes('*')

export const grantsWrites = ({ verbs }: PolicyRule): boolean =>
  verbs.some(verb => verb === '*' || WRITE_VERBS.includes(verb))

/** The resources of the guarded group that the rules name, whatever their apiGroups. */
export const findGuardedResourceUses = (rules: readonly PolicyRule[], names: BucketNames): GuardedResourceUse[] =>
  rules.flatMap(rule =>
    rule.resources.flatMap((resource, index) =>
      bucketResources(names).includes(resource) ? [{ rule, index, resource }] : [],
    ),
  )

/** The guarded resources of all rules that pass the test; "*" means all of them. */
export function guardedResourcesOfRole(
  { rules }: AnyRole,
  names: BucketNames,
  includesRule: (rule: PolicyRule) => boolean,
): ReadonlySet<string> {
  const listedResources = rules.filter(includesRule).flatMap(({ resources }) => resources)
  return new Set(
    listedResources.includes('*')
      ? bucketResources(names)
      : listedResources.filter(resource => bucketResources(names).includes(resource)),
  )
}

import type { AccessLists } from '../../access-lists/access-lists.ts'
import { findDeadGroups } from '../../access-lists/dead-groups.ts'
import { findFaultyResources } from '../../access-lists/faulty-items.ts'
import type { PolicyRule } from '../model/model.ts'
import { findAbsentResources } from './gone.ts'
import type { RuleResources } from './resource-rules.ts'

/** Returns the rules that name an unknown or unserved resource or API group. Pass it to `memo` to cache the result. */
export function findFaultyRoleRules({ memo }: AccessLists<RuleResources>): ReadonlySet<PolicyRule> {
  const lists = [...memo(findFaultyResources), ...memo(findDeadGroups)].map(({ list }) => list)
  return new Set([...lists, ...memo(findAbsentResources)].map(({ rule }) => rule))
}

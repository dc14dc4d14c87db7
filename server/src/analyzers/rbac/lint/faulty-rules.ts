import type { AccessLists } from '../../access-lists/access-lists.ts'
import { deadGroups } from '../../access-lists/dead-groups.ts'
import { faultyItems } from '../../access-lists/faulty-items.ts'
import type { PolicyRule } from '../model.ts'
import { absentItems } from './gone.ts'
import type { RuleResources } from './resource-rules.ts'

/** Rules that do not grant what their author intended; for `shared`. */
export function faultyRules({ memo }: AccessLists<RuleResources>): ReadonlySet<PolicyRule> {
  const lists = [...memo(faultyItems), ...memo(deadGroups)].map(({ list }) => list)
  return new Set([...lists, ...memo(absentItems)].map(({ rule }) => rule))
}

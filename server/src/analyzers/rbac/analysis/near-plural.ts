/** Finds the entries of a role that are nearly the plural of a custom resource, such as "batchs" for "batches". */

import type { Definition } from '../../../cluster/read-definition.ts'
import { editDistance } from '../../../kubernetes/nearest.ts'
import { findResourceFault } from '../../../kubernetes/resource-fault.ts'
import type { GroupResource } from '../../../kubernetes/resource-table.ts'
import { findResourceInGroup, isBuiltInGroup } from '../../../kubernetes/resources.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { withoutSubresource } from '../../access-lists/access-lists.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { RbacContext } from './rbac-context.ts'
import { listResourceRules, type RuleOfRole } from './resource-rules.ts'

/** An item of a rule's `resources`, and the resource that its author meant. */
export interface MistakenItem extends RuleOfRole {
  index: number
  item: string
  to: GroupResource
}

/** A plural counts as near if it is one or two letters away. */
const NEAR = 2

/**
 * Finds misspelled plurals of the known CRDs. Skips an entry if the role also lists the correct plural: the entry is
 * then a leftover, or a resource whose CRD is not in the files.
 */
export function findNearPlurals(context: RbacContext): MistakenItem[] {
  const rules = listResourceRules(context)
  const isListedInRole = ({ group, resource }: Definition) =>
    rules.some(({ rule }) => rule.apiGroups.includes(group) && rule.resources.includes(resource))
  return rules.flatMap(({ role, rule }) =>
    rule.resources.flatMap((item, index) => {
      const definition = findNearDefinition(item, rule.apiGroups, context.context)
      if (!definition || isListedInRole(definition)) return []
      const resource = definition.resource + item.slice(withoutSubresource(item).length)
      return { role, rule, index, item, to: { group: definition.group, resource } }
    }),
  )
}

/** Finds the CRD in `groups` whose plural an unknown `resources` entry misspells: "widget" finds "widgets". */
function findNearDefinition(item: string, groups: readonly string[], context: CheckContext): Definition | undefined {
  const name = withoutSubresource(item)
  if (groups.every(isBuiltInGroup) || name.includes('*') || hasPlaceholder(name)) return undefined
  const definitions = (context.listDefinitions?.() ?? []).filter(({ group }) => groups.includes(group))
  const isKnown =
    definitions.some(({ resource }) => resource === name) || groups.some(group => findResourceInGroup(group, name))
  if (isKnown) return undefined
  const distanceTo = ({ resource }: Definition) => editDistance(name, resource, NEAR) ?? Infinity
  const [nearest] = definitions
    .filter(definition => distanceTo(definition) <= NEAR && !hasPlaceholder(definition.resource))
    .sort((a, b) => distanceTo(a) - distanceTo(b))
  // Another check reports the faults in well-known groups.
  return nearest && !findResourceFault(nearest.group, item, context.version) ? nearest : undefined
}

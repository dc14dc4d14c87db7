import { findGroupAbsence } from '../../../kubernetes/api-groups.ts'
import { findResourceInGroup, lookUpResource } from '../../../kubernetes/resources.ts'
import { formatMinor, type Minor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { type AccessLists, withoutSubresource } from '../../access-lists/access-lists.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import {
  describeUnservedTime,
  type FaultyItem,
  findFaultyResources,
  type UnservedTime,
} from '../../access-lists/faulty-items.ts'
import { defineRule } from '../../contract/rule.ts'
import { removeRoleRuleItems } from '../analysis/edit-rule.ts'
import { type AbsentItem, findAbsentResources } from '../analysis/gone.ts'
import { accessListsOfRole } from '../analysis/lists.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import type { RuleOfRole, RuleResources } from '../analysis/resource-rules.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/resource-not-served',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'A resource that the selected Kubernetes version does not serve.',
    why: 'The resource no longer exists (or does not exist yet), so the rule grants less than it seems to.',
    exceptions: [
      'The resource has moved to another API group. The rule rbac/unknown-resource reports that case.',
      'The resource exists as an alpha or beta API in the selected Kubernetes version.',
      'The role is in an unrendered template, and you have not set a Kubernetes version. A template may be written for several versions.',
      'The role allows writing roles or bindings, so it may need the entry. Kubernetes only lets users grant permissions that they have themselves, even for resources that do not exist.',
    ],
    fixes:
      'The quick fix removes a resource that no longer exists. It is not applied automatically, because a user still needs the permission in order to create another role that lists the resource.',
    bad: roleExample([
      roleRuleExample('[policy]', '[podsecuritypolicies]', '[use]', '[restricted]'),
      roleRuleExample('[policy]', '[poddisruptionbudgets]', '[get]'),
    ]),
    good: roleExample([roleRuleExample('[policy]', '[poddisruptionbudgets]', '[get]')]),
  },
  messages: {
    gone: '"{item}" {matches} nothing: it was removed{from} in Kubernetes {minor}.{instead}',
    group: '"{item}" {matches} nothing: group "{group}" was removed in Kubernetes {minor}.',
    comes: 'Before Kubernetes {minor} "{item}" {matches} nothing: it does not exist yet.',
  },
  check({ object, context }, { report, memo }) {
    if (context.isVersionAssumed && object.document.template) return
    for (const unserved of memo(accessListsOfRole).memo(unservedItems)) {
      const { rule, index, item, when, minor, group = '' } = unserved
      const instead = unserved.instead === '' ? '' : ` Replacement: ${unserved.instead}.`
      const at = atValue([...rule.path, 'resources', index])
      const extra = when === 'comes' ? {} : { fixes: removal(unserved) }
      report(
        when === 'gone' && group && !findResourceInGroup(group, withoutSubresource(item)) ? 'group' : when,
        at,
        { item, group, from: group ? ` from group "${group}"` : '', minor: formatMinor(minor), instead },
        extra,
      )
    }
  },
})

function removal(unserved: UnservedItem): FixPlan[] {
  const changes = removeRoleRuleItems(unserved, 'resources', [unserved.index])
  return changes ? [{ title: `Remove "${unserved.item}" (matches nothing)`, preferred: true, changes }] : []
}

/** An entry in `resources` that no longer exists, or does not exist yet. */
interface UnservedItem extends RuleOfRole, UnservedTime {
  index: number
  item: string
  /** Set if the whole group is absent. Another group may have had the resource for longer. */
  group?: string
}

/** Returns the entries that this version does not serve, except resources that moved to another group. */
const unservedItems = ({ memo }: AccessLists<RuleResources>, minor: Minor): UnservedItem[] => [
  ...memo(findFaultyResources).flatMap(faultyItem => ofLivingGroup(faultyItem, minor)),
  ...memo(findAbsentResources).flatMap(absentItem => (absentItem.home ? [] : ofAbsentGroup(absentItem, minor))),
]

function ofLivingGroup(
  { fault, list: { role, rule }, index, item }: FaultyItem<RuleResources>,
  minor: Minor,
): UnservedItem[] {
  return fault.fault === 'not-served' ? [{ role, rule, index, item, ...describeUnservedTime(fault, minor) }] : []
}

/** Finds the Kubernetes version that adds ('comes') or removed ('gone') a resource whose API group is not served. */
function ofAbsentGroup({ role, rule, index, item, group }: AbsentItem, minor: Minor): UnservedItem[] {
  const absence = findGroupAbsence(group, minor)
  if (!absence) return []
  const itemFields = { role, rule, index, item, group, instead: '' }
  if ('comes' in absence) return [{ ...itemFields, when: 'comes', minor: absence.comes }]
  const removalVersion =
    lookUpResource(group, item)?.subresource?.removed ??
    findResourceInGroup(group, withoutSubresource(item))?.removed ??
    absence.gone
  return [{ ...itemFields, when: 'gone', minor: removalVersion }]
}

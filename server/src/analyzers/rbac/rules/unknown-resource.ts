import { INPUT_LIMITS } from '../../../base/limits.ts'
import { formatApiGroupPhrase } from '../../../kubernetes/api-groups.ts'
import type { GroupResource } from '../../../kubernetes/resource-table.ts'
import { findResourceInGroup, groupRemovedIn } from '../../../kubernetes/resources.ts'
import { formatMinor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atKey, atValue } from '../../../yaml/path.ts'
import { withoutSubresource } from '../../access-lists/access-lists.ts'
import { deadResourcePatternCheck } from '../../access-lists/checks/dead-resource-pattern.ts'
import { unknownGroupCheck } from '../../access-lists/checks/unknown-group.ts'
import { unknownResourceCheck } from '../../access-lists/checks/unknown-resource.ts'
import { wrongGroupCheck } from '../../access-lists/checks/wrong-group.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { correctItemFix } from '../../shared/lists.ts'
import { toEditableRuleList } from '../analysis/edit-rule.ts'
import { type AbsentItem, findAbsentResources } from '../analysis/gone.ts'
import { accessListsOfRole } from '../analysis/lists.ts'
import { findNearPlurals } from '../analysis/near-plural.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { hasTooManyResourcePairs, listResourceRules, listUntemplatedRules } from '../analysis/resource-rules.ts'
import { roleGroupMoveFixes } from '../analysis/right-groups.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { toLocatedObject } from '../evaluate/rbac-index.ts'
import { findAggregationTarget } from '../model/default-roles.ts'
import { isRoleModel, type PolicyRule } from '../model/model.ts'

const movedGroup = defineCheck<RbacContext>()({
  severity: 'information',
  messages: {
    moved: '"{item}" {matches} nothing here: it was removed from group "{group}" in Kubernetes {minor}. Use {right}.',
  },
  check(_, { report, version, memo }) {
    const movedItems = memo(accessListsOfRole).memo(findAbsentResources).filter(isMoved)
    for (const [rule, items] of Map.groupBy(movedItems, item => item.rule)) {
      const [first] = items
      const listed = new Set(rule.resources)
      const moves = items.map(({ index, home }) => ({ index, to: home }))
      const fixes = roleGroupMoveFixes(first, moves, version)
      for (const { index, item, home, group } of items) {
        if (index !== first.index && item !== withoutSubresource(item) && listed.has(withoutSubresource(item))) continue
        const gone = findResourceInGroup(group, withoutSubresource(item))?.removed ?? groupRemovedIn(group) ?? version
        const data = { item, right: formatApiGroupPhrase(home.group), group, minor: formatMinor(gone) }
        const at = atValue([...rule.path, 'resources', index])
        report('moved', at, data, { fixes: index === first.index ? fixes : [] })
      }
    }
  },
})

type Moved = AbsentItem & { home: GroupResource }

const isMoved = (item: AbsentItem): item is Moved => item.home !== undefined

const nearPlural = defineCheck<RbacContext>()({
  severity: 'information',
  messages: {
    near: 'No CRD of group "{group}" in this repository has the plural "{name}". Did you mean "{suggestion}"?',
  },
  check(context, { report }) {
    const mistakes = findNearPlurals(context)
    if (mistakes.length === 0 || !isInstalled(context)) return
    for (const { rule, index, item, to } of mistakes) {
      const data = { group: to.group, name: withoutSubresource(item), suggestion: to.resource }
      const fixes = correctItemFix(toEditableRuleList(rule, 'resources'), index, [to.resource])
      report('near', atValue([...rule.path, 'resources', index]), data, { fixes })
    }
  },
})

/** Whether a role is bound or aggregated. Other roles are often unused scaffolding. */
function isInstalled({ object, model, context }: RbacContext): boolean {
  if (!isRoleModel(model)) return false
  if (findAggregationTarget(model) !== undefined) return true
  const index = getDeployedRbacIndex(object, context)
  const isCollected = index.roles.some(role => index.rulesOf(role).some(({ from }) => from?.model === model))
  return isCollected || index.bindingsOf(toLocatedObject(object, model)).length > 0
}

const subresourceAsName = defineCheck<RbacContext>()({
  messages: {
    found: 'This covers only a pod named "{name}". For the subresource, add "pods/{name}" to "resources".',
  },
  check(context, { report }) {
    for (const { rule } of listResourceRules(context)) {
      const isOfPods = rule.resources.every(item => item === 'pods') && rule.apiGroups.includes('')
      if (!isOfPods) continue
      rule.resourceNames.forEach((name, index) => {
        if (!SUBRESOURCES?.has(name)) return
        report('found', atValue([...rule.path, 'resourceNames', index]), { name }, { fixes: fixesFor(rule) })
      })
    }
  },
})

const SUBRESOURCES = findResourceInGroup('', 'pods')?.subresources

function fixesFor(rule: PolicyRule): FixPlan[] {
  if (!rule.resourceNames.every(name => SUBRESOURCES?.has(name))) return []
  const value = rule.resourceNames.map(name => `pods/${name}`)
  const changes: FixPlan['changes'] = [
    { op: 'set', path: [...rule.path, 'resources'], value },
    { op: 'remove', path: [...rule.path, 'resourceNames'] },
  ]
  return [{ title: `Grant ${value.join(', ')} for every pod`, changes }]
}

const tooManyPairs = defineCheck<RbacContext>()({
  messages: {
    skipped:
      'The entries of this rule are not checked: it has more than {most} pairs of an API group and a resource. Split it.',
  },
  check(context, { report }) {
    for (const { rule } of listUntemplatedRules(context).filter(({ rule }) => hasTooManyResourcePairs(rule)))
      report(
        'skipped',
        atKey([...rule.path, 'resources']),
        { most: INPUT_LIMITS.resourcePairs },
        { severity: 'information' },
      )
  },
})

export default defineRule<RbacContext>()({
  id: 'rbac/unknown-resource',
  severity: 'warning',
  docs: {
    finds: 'An API group or resource that matches no request, such as "Pod" instead of "pods".',
    why: [
      'RBAC compares API groups and resources literally with the URL of the request. Kubernetes accepts a role with a wrong name, but the requests that you meant to allow are denied.',
      'Write an API group without its version, and the core group as "". Write a resource as the lowercase plural that "kubectl api-resources" lists, with the group that serves it in your Kubernetes version. Write a subresource after a slash, as in pods/exec, and not in resourceNames. The only wildcards are "*" and "*/SUBRESOURCE", as in "*/status".',
      'The severity is information or hint if the entry is probably a harmless leftover. For example, Kubernetes has removed the resource from that group, or the role also has the correct entry.',
    ].join('\n\n'),
    exceptions: [
      'The entry is for a custom resource. Whichrule then only reports uppercase letters, typos in well-known API groups, and names that are nearly the plural of a CRD in your repository.',
      'The name is not an API resource, but Kubernetes uses it in permission checks. Examples are nodes/metrics, signers and deployments/finalizers.',
    ],
    fixes:
      'The quick fix corrects the API group or the resource, or moves the resource to a rule for its own group. This changes what the role grants, so the fix is not applied automatically.',
    bad: roleExample([
      roleRuleExample('[""]', '[Secret, pods/logs]', '[get]'),
      roleRuleExample('[extensions]', '[deployments]', '[get]'),
    ]),
    good: roleExample([
      roleRuleExample('[""]', '[secrets, pods/log]', '[get]'),
      roleRuleExample('[apps]', '[deployments]', '[get]'),
    ]),
  },
  checks: [
    tooManyPairs,
    ...[deadResourcePatternCheck, unknownGroupCheck, unknownResourceCheck, wrongGroupCheck].map(check =>
      check('rbac', accessListsOfRole),
    ),
    movedGroup,
    nearPlural,
    subresourceAsName,
  ],
})

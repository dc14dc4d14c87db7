import type { Definition } from '../../../cluster/read-definition.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { withoutSubresource } from '../../access-lists/access-lists.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { joinShortList } from '../../shared/quoting.ts'
import { findNamespacedVerbs, isClusterScopedItem } from '../analysis/cluster-scoped.ts'
import { roleRuleCovers } from '../analysis/covers.ts'
import { removeRoleRuleItems } from '../analysis/edit-rule.ts'
import { listClusterWideRules } from '../analysis/other-rules.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { hasTooManyResourcePairs, listResourceRules, type RuleOfRole } from '../analysis/resource-rules.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { toLocatedObject } from '../evaluate/rbac-index.ts'
import { isRoleModel, type PolicyRule } from '../model/model.ts'

const inRole = defineCheck<RbacContext>()({
  severity: 'information',
  messages: {
    found:
      'A Role cannot grant access to cluster-scoped resources such as {item}. Use a ClusterRole and a ClusterRoleBinding.',
    granted: '"{item}" has no effect in a Role, because it is cluster-scoped. A ClusterRole in {source} also lists it.',
    namespaces: 'A Role covers only its own namespace. To {verbs} {item}, use a ClusterRole and a ClusterRoleBinding.',
  },
  check(context, { report, memo }) {
    // Uses `object.kind`, because `model.kind` is only a guess if the kind is templated.
    if (context.object.kind !== 'Role') return
    for (const roleRule of listResourceRules(context)) {
      const { rule } = roleRule
      const listed = new Set(rule.resources)
      rule.resources.forEach((item, index) => {
        if (!isClusterScopedItem(rule, item, () => memo(listDefinitionsIfBound))) return
        const at = atValue([...rule.path, 'resources', index])
        const namespacedVerbs = findNamespacedVerbs(rule, item)
        const verbs = namespacedVerbs
          ? rule.verbs.filter(verb => verb !== '*' && !namespacedVerbs.has(verb))
          : rule.verbs
        // A subresource is not reported in addition to its resource.
        if (verbs.length === 0 || (item.includes('/') && (namespacedVerbs || listed.has(withoutSubresource(item)))))
          return
        const isWhole = verbs.length === rule.verbs.length
        const fixes = namespacedVerbs ? [] : removal(roleRule, index)
        if (
          memo(listClusterWideRules).some(otherRule => roleRuleCovers(otherRule, { ...rule, verbs, resources: [item] }))
        ) {
          if (isWhole) report('granted', at, { item }, { fixes, severity: 'hint' })
          return
        }
        const data = { item, verbs: joinShortList(verbs, 'and') }
        report(namespacedVerbs ? 'namespaces' : 'found', at, data, { fixes })
      })
    }
  },
})

/** Operators ship unbound admin, editor and viewer roles for each of their CRDs. No one depends on these roles. */
function listDefinitionsIfBound({ object, model, context }: RbacContext): readonly Definition[] {
  if (!isRoleModel(model)) return []
  const bindings = getDeployedRbacIndex(object, context).bindingsOf(toLocatedObject(object, model))
  return bindings.length > 0 ? (context.listDefinitions?.() ?? []) : []
}

function removal(roleRule: RuleOfRole, index: number): FixPlan[] {
  const changes = removeRoleRuleItems(roleRule, 'resources', [index])
  return changes ? [{ title: `Remove "${roleRule.rule.resources[index]}" (matches nothing)`, changes }] : []
}

const throughRoleBinding = defineCheck<RbacContext>()({
  messages: {
    all: 'This {matches} nothing: {what} {are} not in a namespace, and a RoleBinding covers only its own. Use a ClusterRoleBinding.',
    some: 'This RoleBinding does not grant access to {what}, which {are} not in a namespace. Use a ClusterRoleBinding.',
  },
  check({ model, object, context, hasDeployed }, { report }) {
    if (!hasDeployed || model.kind !== 'RoleBinding' || model.roleRef.kind !== 'ClusterRole') return
    if (object.kind !== model.kind || hasPlaceholder(model.roleRef.name)) return
    const index = getDeployedRbacIndex(object, context)
    const { role, rules: effective } = index.roleOf(toLocatedObject(object, model))
    if (!role || role.model.incomplete) return
    const rules = effective.map(({ rule }) => rule)
    const lost = rules.flatMap(rule => listClusterScopedEntries(rule).map(item => ({ rule, item })))
    if (lost.length === 0) return
    const isAll = rules.every(isEntirelyClusterScoped)
    const writtenRule = lost.find(({ rule }) => role.model.rules.includes(rule))?.rule
    if (!isAll && (!writtenRule || index.bindingsOf(role).some(({ namespace }) => namespace === ''))) return
    const items = [...new Set(lost.map(({ item }) => item))]
    const what = joinShortList(items, 'and')
    const are = items.length === 1 && items[0]?.startsWith('/') ? 'is' : 'are'
    const related = writtenRule ? [{ at: atEntry(writtenRule.path), message: 'The rule.', object: role.object }] : []
    const at = atValue([...model.roleRef.path, 'name'])
    const extra = { related, ...(!isAll && { severity: 'information' as const }) }
    report(isAll ? 'all' : 'some', at, { what, are, role: role.model.metadata.name }, extra)
  },
})

const isEntirelyClusterScoped = (rule: PolicyRule): boolean =>
  !rule.incomplete && listClusterScopedEntries(rule).length === rule.resources.length + rule.nonResourceURLs.length

/** The resources and URLs of a rule that are not in a namespace. */
const listClusterScopedEntries = (rule: PolicyRule): string[] => [
  ...rule.nonResourceURLs,
  ...(hasTooManyResourcePairs(rule) ? [] : rule.resources).filter(
    item => isClusterScopedItem(rule, item) && !findNamespacedVerbs(rule, item),
  ),
]

export default defineRule<RbacContext>()({
  id: 'rbac/cluster-scoped-in-role',
  severity: 'warning',
  docs: {
    finds: 'A cluster-scoped permission that is granted only in a namespace, where it has no effect.',
    why: [
      'Roles and RoleBindings grant access only in their own namespace. Requests for nodes, persistentvolumes or URLs such as /metrics have no namespace, so they are denied. Use a ClusterRole with a ClusterRoleBinding.',
      "The severity is warning if a RoleBinding grants nothing at all, because everything in its ClusterRole is cluster-scoped. Other cases have the severity information. An entry in a Role is only a hint if a related ClusterRole has the same permission. A ClusterRole is related if it has the Role's name, or is bound cluster-wide to the same service account.",
    ].join('\n\n'),
    exceptions: [
      'The permission works in a namespace, although its resource is cluster-scoped. This is true of get, update, patch and delete on the Role\'s own Namespace, "use" on security policies, and "bind" on clusterroles.',
      'Every user can already create the resource, as with selfsubjectrulesreviews.',
      'The resource is a custom resource. Whichrule only checks a custom resource if its CRD is in your files, and a Role that has a binding lists the resource.',
      'A RoleBinding uses a ClusterRole that also has namespaced permissions, and that ClusterRole also has a ClusterRoleBinding.',
    ],
    fixes:
      'The quick fix removes the resource from the Role. It is not applied automatically, because you may need to move the permission to a ClusterRole instead.',
    bad: roleExample([roleRuleExample('[""]', '[pods, nodes]', '[get, list]')], { kind: 'Role' }),
    good: roleExample([roleRuleExample('[""]', '[pods]', '[get, list]')], { kind: 'Role' }),
  },
  checks: [inRole, throughRoleBinding],
})

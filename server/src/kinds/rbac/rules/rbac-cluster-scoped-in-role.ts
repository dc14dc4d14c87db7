import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { roleExample, ruleExample } from '../../access-lists/examples.ts'
import { joined } from '../../quoting.ts'
import { defineRule } from '../../rule.ts'
import { isClusterScoped, ownNamespaceVerbs } from '../advice/cluster-scoped.ts'
import { roleRuleCovers } from '../advice/covers.ts'
import { removeItems } from '../advice/edit-rule.ts'
import { nearestBindings } from '../advice/escalating-grants.ts'
import { type RuleOfRole, resourceRules } from '../advice/resource-rules.ts'
import { indexAround } from '../around-index.ts'
import { accountOf } from '../defaults.ts'
import { isRole, type PolicyRule } from '../model.ts'
import type { RbacContext } from '../rbac-context.ts'
import { placedRbac } from '../rbac-index.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/cluster-scoped-in-role',
  severity: 'warning',
  docs: {
    finds: 'A cluster-scoped resource in a Role: nodes, persistentvolumes, clusterroles.',
    why: 'A Role grants access only in its own namespace. Requests for cluster-scoped resources have no namespace, so no Role applies and they are denied. Use a ClusterRole with a ClusterRoleBinding.',
    ignores:
      'get, update, patch and delete of namespaces, which a Role grants for its own namespace; "use" of security policies, which is checked in the namespace of the pod; "bind" on clusterroles; unknown custom resources. If a ClusterRole with the same name or for the same service account grants it, the severity is hint.',
    fixes: 'Removes it. Not applied automatically, because the access may be needed.',
    bad: roleExample([ruleExample('[""]', '[pods, nodes]', '[get, list]')], { kind: 'Role' }),
    good: roleExample([ruleExample('[""]', '[pods]', '[get, list]')], { kind: 'Role' }),
  },
  messages: {
    found:
      'A Role cannot grant access to cluster-scoped resources such as {item}. Use a ClusterRole and a ClusterRoleBinding.',
    namespaces: 'A Role covers only its own namespace. To {verbs} {item}, use a ClusterRole and a ClusterRoleBinding.',
  },
  check(review, { report, shared }) {
    // The model only guesses a kind that a template fills in.
    if (review.object.kind !== 'Role') return
    for (const found of resourceRules(review)) {
      const { rule } = found
      const hasNamespaces = rule.resources.includes('namespaces')
      rule.resources.forEach((item, index) => {
        if (!isClusterScoped(rule, item)) return
        const at = atValue([...rule.path, 'resources', index])
        const own = ownNamespaceVerbs(rule, item)
        const isGranted = (verbs: PolicyRule['verbs']) =>
          shared(clusterWideRules).some(other => roleRuleCovers(other, { ...rule, verbs, resources: [item] }))
        if (!own) {
          report(
            'found',
            at,
            { item },
            { fixes: removal(found, index), severity: isGranted(rule.verbs) ? 'hint' : 'warning' },
          )
          return
        }
        const others = rule.verbs.filter(verb => verb !== '*' && !own.has(verb))
        if (others.length === 0) return
        // The problem of "namespaces" also covers its subresources.
        if (item.startsWith('namespaces/') && hasNamespaces) return
        const ifMissing = others.length === rule.verbs.length ? 'warning' : 'information'
        const severity = isGranted(others) ? 'hint' : ifMissing
        report('namespaces', at, { item, verbs: joined(others, 'and') }, { severity })
      })
    }
  },
})

const MOST = { bindings: 10, rules: 100 }

/** The rules of a ClusterRole with the same name, and of those that are bound to the role's only service account. */
function clusterWideRules({ object, context, model }: RbacContext): PolicyRule[] {
  if (!isRole(model)) return []
  const index = indexAround(object, context)
  const [account, ...others] = new Set(
    nearestBindings(placedRbac(object, model), index)
      .slice(0, MOST.bindings)
      .flatMap(({ model }) => model.subjects.slice(0, MOST.bindings).map(one => accountOf(one, model))),
  )
  const bound = account === undefined || others.length > 0 ? [] : index.boundUser(account)
  const roles = bound
    .slice(0, MOST.bindings)
    .map(({ binding }) => (binding.namespace === '' ? index.roleOf(binding).role : undefined))
  return [index.role('', model.metadata.name), ...roles].flatMap(role => role?.model.rules.slice(0, MOST.rules) ?? [])
}

function removal(found: RuleOfRole, index: number): FixPlan[] {
  const changes = removeItems(found, 'resources', [index])
  return changes ? [{ title: `Remove "${found.rule.resources[index]}" (grants nothing)`, changes }] : []
}

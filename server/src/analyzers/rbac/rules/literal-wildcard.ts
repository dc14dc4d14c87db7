import { isBuiltInGroup } from '../../../kubernetes/resources.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { bindingExample, joinDocuments, roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { listResourceRules } from '../analysis/resource-rules.ts'
import { isLiteralWildcard } from '../analysis/set-subject.ts'
import { isBindingModel, type PolicyRule, type Subject } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/literal-wildcard',
  severity: 'warning',
  docs: {
    finds: "A wildcard in a resource name or a subject's name, where wildcards are not supported.",
    why: 'Names of objects, users and groups are compared literally; prefixes are not supported. Without resourceNames a rule covers every name. All users are in the group system:authenticated, and all service accounts of a namespace in system:serviceaccounts:NAMESPACE.',
    exceptions: [
      'Names of signers and audiences, which do support "*"; names of service accounts (see rbac/wrong-subject-kind). For custom resources the severity is information.',
    ],
    fixes: 'Removes resourceNames if "*" is meant as every name. This grants more, so it is not applied automatically.',
    bad: roleExample([roleRuleExample('[""]', '[configmaps]', '[get]', '["shop-*"]')], { kind: 'Role' }),
    good: joinDocuments(
      roleExample([roleRuleExample('[""]', '[configmaps]', '[get]', '[shop-settings]')], { kind: 'Role' }),
      bindingExample('{kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io}'),
    ),
  },
  messages: {
    name: '"{name}" matches no object name: wildcards are not supported here.',
    every: '"*" is not a wildcard here, so no name matches. To match every name, remove resourceNames.',
    user: '"{name}" matches no user or group: wildcards are not supported here.',
    everybody:
      '"*" is not a wildcard here, so no user matches. To match every user, use the group system:authenticated.',
  },
  check(context, { report }) {
    for (const { rule } of listResourceRules(context)) {
      if (rule.resources.every(item => !hasLiteralNames(item))) continue
      rule.resourceNames.forEach((name, index) => {
        if (!name.includes('*') || hasPlaceholder(name)) return
        const at = atValue([...rule.path, 'resourceNames', index])
        // Programs that use RBAC for their own resources may check any name.
        const severity = rule.apiGroups.some(isBuiltInGroup) ? 'warning' : 'information'
        const fixes = name === '*' ? everyName(rule) : []
        report(name === '*' ? 'every' : 'name', at, { name }, { severity, fixes })
      })
    }
    for (const { name, path } of subjectsOf(context)) {
      report(name === '*' ? 'everybody' : 'user', atValue([...path, 'name']), { name })
    }
  },
})

const hasLiteralNames = (item: string): boolean =>
  !['signers', 'nodes', 'groups', 'admissionReviewAPIGroups', '*'].includes(item) && !hasPlaceholder(item)

const everyName = (rule: PolicyRule): FixPlan[] => [
  {
    title: 'Remove resourceNames (grants every name)',
    changes: [{ op: 'remove', path: [...rule.path, 'resourceNames'] }],
  },
]

const subjectsOf = ({ model }: RbacContext): Subject[] =>
  isBindingModel(model) ? model.subjects.filter(isLiteralWildcard) : []

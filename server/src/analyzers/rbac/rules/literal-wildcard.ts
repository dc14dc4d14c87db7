import { isBuiltInGroup } from '../../../kubernetes/resources.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { bindingExample, joinDocuments, roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { listResourceRules } from '../analysis/resource-rules.ts'
import { isLiteralWildcard } from '../analysis/subjects/set-subject.ts'
import { isBindingModel, type PolicyRule, type Subject } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/literal-wildcard',
  severity: 'warning',
  docs: {
    finds: "A wildcard in a resource name or a subject's name, where wildcards are not supported.",
    why: [
      'RBAC compares the names of objects, users and groups literally, so "shop-*" does not match "shop-web". To cover every object name, leave out resourceNames. To bind all users, use the group system:authenticated. To bind all service accounts of a namespace, use the group system:serviceaccounts:NAMESPACE.',
      'For custom resources, the severity is information, because the program that checks the permission may give "*" a meaning.',
    ].join('\n\n'),
    exceptions: [
      'The resource is one whose names do support "*", such as signers.',
      'The wildcard is in the user name of a service account, as in system:serviceaccount:dev:*. The rule rbac/wrong-subject-kind reports that mistake.',
    ],
    fixes:
      'If the name is just "*", the quick fix removes resourceNames. The role then grants more, so the fix is not applied automatically.',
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

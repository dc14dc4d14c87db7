import { hasUnknownChanges } from '../../../objects/object.ts'
import { fieldOf } from '../../../yaml/fields.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { repeatedEntryCheck } from '../../access-lists/checks/repeated-entry.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { roleRuleCovers } from '../analysis/covers.ts'
import { findFaultyRoleRules } from '../analysis/faulty-rules.ts'
import { accessListsOfRole } from '../analysis/lists.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { isBindingModel, isRoleModel, type PolicyRule } from '../model/model.ts'

const redundantRule = defineCheck<RbacContext>()({
  tags: ['unnecessary'],
  messages: {
    found: 'This rule has no effect: rule {other} already grants all of this.',
    same: 'This rule has no effect: it repeats rule {other}.',
  },
  check({ model }, { report, memo }) {
    if (!isRoleModel(model) || model.incomplete) return
    const faulty = memo(accessListsOfRole).memo(findFaultyRoleRules)
    const gone = new Set<PolicyRule>()
    for (const rule of model.rules) {
      if (faulty.has(rule)) continue
      const coveringRule = model.rules.find(
        otherRule =>
          otherRule !== rule && !gone.has(otherRule) && roleRuleCovers(otherRule, rule) && isKept(otherRule, rule),
      )
      if (!coveringRule) continue
      gone.add(rule)
      const fixes = [
        {
          title: `Remove rule ${rule.index + 1}`,
          preferred: true,
          changes: [{ op: 'remove' as const, path: rule.path }],
        },
      ]
      const related = [{ at: atEntry(coveringRule.path), message: 'This rule already grants it.' }]
      const message = roleRuleCovers(rule, coveringRule) ? 'same' : 'found'
      report(message, atEntry(rule.path), { other: coveringRule.index + 1 }, { fixes, related })
    }
  },
})

/** If two rules grant the same, the first one is kept. */
const isKept = (coveringRule: PolicyRule, rule: PolicyRule): boolean =>
  coveringRule.index < rule.index || !roleRuleCovers(rule, coveringRule)

const noSubjects = defineCheck<RbacContext>()({
  messages: {
    found: 'This binding grants nothing because it has no subjects.',
  },
  check({ model, object }, { report }) {
    if (!isBindingModel(model) || model.incomplete || hasUnknownChanges(object) || model.subjects.length > 0) return
    if (model.metadata.name.startsWith('system:')) return
    if (model.metadata.annotations.get('rbac.authorization.kubernetes.io/autoupdate') === 'false') return
    if (fieldOf(object.root, 'subjects')?.value?.type === 'sequence') return
    const path = [...object.path, 'subjects']
    report('found', fieldOf(object.root, 'subjects') ? atEntry(path) : atKey([...object.path, 'roleRef']))
  },
})

export default defineRule<RbacContext>()({
  id: 'rbac/no-effect',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'Text that grants nothing new, such as a rule that another rule already covers.',
    why: 'Permissions are additive: order does not matter and there are no deny rules. Such text is often a copy that was never edited.',
    exceptions: [
      'Permissions that other roles grant; rules with another problem; objects partly written by a template or a patch. Bindings that are empty on purpose: those of Kubernetes (system:node), those with autoupdate: "false", and an empty list, [], which a program usually fills in.',
    ],
    fixes: 'Removes the rule or the entry. If "*" is the mistake, remove that instead.',
    bad: roleExample([
      roleRuleExample('[""]', '[pods, services, pods]', '[get, list]'),
      roleRuleExample('[""]', '[pods]', '[get]'),
    ]),
    good: roleExample([roleRuleExample('[""]', '[pods, services]', '[get, list]')]),
  },
  checks: [noSubjects, redundantRule, repeatedEntryCheck('rbac', accessListsOfRole)],
})

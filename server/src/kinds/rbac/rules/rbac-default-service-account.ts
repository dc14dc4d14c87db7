import { atValue } from '../../../yaml/path.ts'
import { bindingExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { escalatingThrough } from '../advice/escalating-grants.ts'
import { isDefaultAccount, isTrusted } from '../advice/trust.ts'
import { indexAround } from '../around-index.ts'
import { isBinding } from '../model.ts'
import type { RbacContext } from '../rbac-context.ts'
import { placedRbac } from '../rbac-index.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/default-service-account',
  severity: 'information',
  docs: {
    finds: 'A binding for the "default" service account.',
    why: 'Every pod that does not set a service account runs as "default" of its namespace, and so gets these permissions. A separate service account limits them to the pods that need them.',
    ignores:
      'For roles with a permission that rbac/escalating-grant lists, such as admin and edit, the severity is warning, unless the account is strong by design, as that rule describes.',
    bad: bindingExample('{kind: ServiceAccount, name: default, namespace: shop}'),
    good: bindingExample('{kind: ServiceAccount, name: shop-operator, namespace: shop}'),
  },
  messages: {
    found:
      'This grants {role} to every pod in the namespace that does not set a service account. Create a service account for the pod that needs it.',
  },
  check({ model, object, context }, { report }) {
    if (!isBinding(model)) return
    for (const subject of model.subjects.filter(isDefaultAccount)) {
      const index = indexAround(object, context)
      const binding = placedRbac(object, model)
      const isGrave = escalatingThrough(binding, index).some(
        one => !isTrusted({ subject, binding }, one.escalation, index),
      )
      const role = model.roleRef.name === '' ? 'this role' : `the role ${model.roleRef.name}`
      report('found', atValue([...subject.path, 'name']), { role }, isGrave ? { severity: 'warning' } : {})
    }
  },
})

import { atValue } from '../../../yaml/path.ts'
import { bindingExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { isDefaultAccount, listBindingEscalations } from '../analysis/escalation/escalating-grants.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { toLocatedObject } from '../evaluate/rbac-index.ts'
import { isBindingModel } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/default-service-account',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'A binding for the "default" service account.',
    why: [
      'Every pod that does not set a service account runs as its namespace\'s "default" service account, and so gets the permissions of this binding. Create a separate service account for the pods that need the permissions.',
      'The severity is warning if the bound role allows privilege escalation, as admin and edit do. The page of rbac/escalating-grant lists the permissions that count.',
    ].join('\n\n'),
    bad: bindingExample('{kind: ServiceAccount, name: default, namespace: shop}'),
    good: bindingExample('{kind: ServiceAccount, name: shop-operator, namespace: shop}'),
  },
  messages: {
    found:
      'This grants {role} to every pod in the namespace that does not set a service account. Create a service account for the pod that needs it.',
  },
  check({ model, object, context }, { report }) {
    if (!isBindingModel(model)) return
    for (const { path } of model.subjects.filter(isDefaultAccount)) {
      const isStrong =
        listBindingEscalations(toLocatedObject(object, model), getDeployedRbacIndex(object, context)).length > 0
      const role = model.roleRef.name === '' ? 'this role' : `the role ${model.roleRef.name}`
      report('found', atValue([...path, 'name']), { role }, { severity: isStrong ? 'warning' : 'information' })
    }
  },
})

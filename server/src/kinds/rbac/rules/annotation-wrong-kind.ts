import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { annotationsOf } from '../annotations/annotations-of.ts'
import { accountExample, clusterRoleExample } from '../annotations/examples.ts'
import { knownAnnotation } from '../annotations/table.ts'
import type { RbacContext } from '../rbac-context.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/annotation-wrong-kind',
  severity: 'warning',
  docs: {
    finds: 'A well-known annotation on a kind of object where it has no effect.',
    why: 'Each annotation is read on one kind of object. A ServiceAccount annotation has no effect on a role, nor a Pod annotation on its ServiceAccount.',
    ignores: 'For kubernetes.io/service-account.name on a ServiceAccount, the severity is hint.',
    bad: clusterRoleExample('annotations:', '  eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/uploads'),
    good: accountExample('eks.amazonaws.com/role-arn: arn:aws:iam::123456789012:role/uploads'),
  },
  messages: {
    found: '{key} has no effect on a {kind}. It belongs on {belongs}.',
    use: 'azure.workload.identity/use has no effect here: version 1.0 and later of the webhook reads it on pods. It belongs in the pod template.',
  },
  check({ model }, { report }) {
    for (const { key, path, holder } of annotationsOf(model)) {
      const known = knownAnnotation(key)
      if (!known || known.label || known.on.includes(holder)) continue
      // On the account itself, it only repeats the name.
      const isHarmless = key === 'kubernetes.io/service-account.name' && holder === 'ServiceAccount'
      report(
        'found',
        atKey(path),
        { key, belongs: known.belongs, kind: holder },
        { severity: isHarmless ? 'hint' : 'warning' },
      )
    }
    if (model.kind !== 'ServiceAccount' || !model.metadata.labels.has(USE)) return
    report('use', atKey([...model.metadata.path, 'labels', USE]), {}, { severity: 'hint' })
  },
})

const USE = 'azure.workload.identity/use'

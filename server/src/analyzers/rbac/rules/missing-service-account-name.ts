import { mayBeInGap } from '../../../cluster/gap.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { atValue } from '../../../yaml/path.ts'
import { bindingExample, joinDocuments } from '../../access-lists/examples.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import type { Finding } from '../../contract/finding.ts'
import { defineRule } from '../../contract/rule.ts'
import {
  findForgottenAccount,
  formatForgottenAccount,
  hasNoAccountName,
  setAccountNameFix,
} from '../analysis/forgotten-account.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { indexDeployedRbac } from '../evaluate/deployed-index.ts'

const EXAMPLE = joinDocuments(
  bindingExample('{kind: ServiceAccount, name: web, namespace: shop}'),
  `apiVersion: v1
kind: ServiceAccount
metadata: {name: web, namespace: shop}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: shop}
spec:
  containers: [{name: web, image: web}]
`,
)

/** `checks` is empty, because the findings are reported at workloads. */
const rule = defineRule<RbacContext>()({
  id: 'rbac/missing-service-account-name',
  severity: 'warning',
  docs: {
    finds: 'A workload without serviceAccountName, while an unused service account with its name has a binding.',
    why: 'Pods that name no service account run as "default". They do not get the roles of the account that was created for them, so their requests are denied.',
    exceptions: [
      'The ServiceAccount is in another folder.',
      'Another workload or a token Secret uses the account, or a source that Whichrule has not read may use it.',
      'The workload has serviceAccountName: default or automountServiceAccountToken: false.',
    ],
    fixes:
      "The quick fix sets serviceAccountName. This changes the pods' permissions, so it is not applied automatically.",
    bad: EXAMPLE,
    good: `${EXAMPLE}  serviceAccountName: web\n`,
  },
  checks: [],
})

export default rule

/** Other objects are only read if the workload names no account. */
export function checkAccountName(workload: Workload, deployed: () => DeployedObjects): Finding[] {
  if (!hasNoAccountName(workload)) return []
  const { cluster, memo } = deployed()
  const forgotten = findForgottenAccount(workload, memo(indexDeployedRbac), cluster)
  if (!forgotten || mayBeInGap(cluster, ['Deployment'], workload.namespace)) return []
  const { title, object, model } = forgotten.account
  return [
    {
      rule: rule.id,
      severity: rule.severity,
      message: `${formatForgottenAccount(forgotten)}. Did you mean to use ServiceAccount ${workload.name}, which has a binding but no pods?`,
      at: atValue([...workload.metadata.path, 'name']),
      related: [{ at: atValue([...model.metadata.path, 'name']), message: title, object }],
      fixes: [setAccountNameFix(forgotten)],
    },
  ]
}

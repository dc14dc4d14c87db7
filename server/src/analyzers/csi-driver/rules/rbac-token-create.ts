import { type AccessRule, findRolesOfAccount } from '../../../cluster/access.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { findDriverPlugins } from '../evaluate/cluster/driver-context.ts'
import { driverFieldPath } from '../model/model.ts'
import { exampleDriver, examplePlugin, TOKEN_SPEC } from './example.ts'

const role = (resource: string, verb: string): string => `---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: vault-csi-node
rules:
  - apiGroups: [""]
    resources: [${resource}]
    verbs: [${verb}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: vault-csi-node
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: vault-csi-node
subjects:
  - kind: ServiceAccount
    name: vault-csi-node
    namespace: kube-system
`

const SPEC = TOKEN_SPEC.replace('  serviceAccountTokenInSecrets: true\n', '')

const example = (resource: string, verb: string): string =>
  exampleDriver(SPEC) + examplePlugin('vault.csi.example.com') + role(resource, verb)

export default defineRule<DriverRuleContext>()({
  id: 'csi/rbac-token-create',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds:
      'A driver that gets tokens from the kubelet, but still has RBAC permission to create service account tokens itself.',
    why: 'A driver that can create serviceaccounts/token in every namespace can act as any service account in the cluster. The driver runs on each node, so anyone who compromises a node gains the same access. A driver with tokenRequests does not need this permission, because the kubelet passes it the tokens of the pods that mount its volumes.',
    exceptions: ["The driver's DaemonSet, its role or its role binding is not in the checked files."],
    bad: example('serviceaccounts/token', 'create'),
    good: example('nodes', 'get'),
  },
  messages: {
    allowed:
      'Anyone who compromises a node can take over the cluster: service account {account} can create tokens for any other ({role}). Use tokenRequests instead.',
  },
  check({ object, driver, areTogether, clusterContext }, { report }) {
    if (driver.tokenRequests.length === 0 || !clusterContext) return
    for (const { workload, texts } of findDriverPlugins(object, clusterContext, areTogether)) {
      if (workload.kind !== 'DaemonSet') continue
      const account = `${workload.namespace}/${texts.serviceAccountName}`
      for (const { rules, kind, name, object: roleObject } of findRolesOfAccount(
        account,
        clusterContext.cluster.access,
      )) {
        const rule = rules.find(makesTokens)
        if (!rule) continue
        const related = [{ at: atEntry(rule.path), object: roleObject, message: 'The rule that grants it.' }]
        report(
          'allowed',
          atKey(driverFieldPath(driver, 'tokenRequests')),
          { account: quoteIfNeeded(account), role: `${kind} ${quoteIfNeeded(name)}` },
          { related },
        )
      }
    }
  },
})

/**
 * Checks whether the rule explicitly allows creating service account tokens. The resource "*" is reported by another
 * lint rule.
 */
const makesTokens = ({ apiGroups, resources, verbs }: AccessRule): boolean =>
  resources.includes('serviceaccounts/token') &&
  (apiGroups.includes('') || apiGroups.includes('*')) &&
  (verbs.includes('create') || verbs.includes('*'))

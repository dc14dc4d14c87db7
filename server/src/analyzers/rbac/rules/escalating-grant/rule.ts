import { listOr } from '../../../../base/wording.ts'
import { bindingExample, joinDocuments, roleExample, roleRuleExample } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import { ESCALATIONS } from '../../analysis/escalation/escalations.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import getConnects from './get-connects.ts'
import strongPermission from './strong-permission.ts'

const example = (...resources: string[]): string =>
  joinDocuments(
    roleExample([roleRuleExample('[""]', `[${resources.join(', ')}]`, '[get, list]')], { name: 'support' }),
    bindingExample(
      '{kind: Group, name: support}',
      '{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: support}',
      { kind: 'ClusterRoleBinding' },
    ),
  )

const ROWS = ESCALATIONS.map(({ verbs, resources, needs, actionPrefix, needsImpersonation, what, source }) => {
  const also = [
    needs ? ` and on ${needs.join(' or ')}` : '',
    actionPrefix ? `, together with ${actionPrefix}VERB for another permission of this list,` : '',
    needsImpersonation ? ' under constrained impersonation' : '',
  ].join('')
  return `Anyone with ${listOr(verbs)} on ${listOr(resources)}${also} can ${what} (${source}).`
})

export default defineRule<RbacContext>()({
  id: 'rbac/escalating-grant',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds: 'A permission that allows privilege escalation, such as reading Secrets or creating pods.',
    why: [
      'Some permissions let a user gain further permissions. For example, anyone who can create pods can run a pod as any service account of that namespace. Limit such a permission with a RoleBinding or with resourceNames. If the permission is intended, add a whichrule-disable comment.',
      "Whichrule reports the most dangerous permission of each role. If a comment accepts it, the next one is reported. The severity is warning if a binding grants the permission in all namespaces, or if the permission gives access to a service account with dangerous cluster-wide permissions. It is also warning if the permission can remove a namespace's restrictions, such as its NetworkPolicies, or if an aggregation label makes view, edit or admin more powerful than intended. In other cases, the severity is information.",
      '"get" on pods/exec, pods/attach or pods/portforward is more than read access. Before Kubernetes 1.35, "get" is enough to exec, attach or forward ports over a WebSocket connection. Later versions also require "create".',
      'Whichrule reports the following permissions. The source of each statement is in parentheses, where "CIS" means a section of the CIS Kubernetes Benchmark.',
      ...ROWS,
    ].join('\n\n'),
    exceptions: [
      'The permission is limited by resourceNames. It is still reported if one of the names is a role or identity that itself allows privilege escalation, such as cluster-admin. Whichrule also ignores resourceNames for the verb escalate, for pods/exec and pods/attach, and for update and patch on workloads, namespaces and MutatingAdmissionPolicies.',
      'The role is only bound to a "default" service account, or to a subject that includes everyone, such as system:authenticated. The rules rbac/default-service-account and rbac/granted-to-everybody report these bindings instead.',
    ],
    bad: example('pods', 'pods/exec', 'secrets'),
    good: example('pods', 'pods/log'),
  },
  checks: [strongPermission, getConnects],
})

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
    actionPrefix ? `, together with ${actionPrefix}VERB for another permission of this list` : '',
    needsImpersonation ? ' under constrained impersonation' : '',
  ].join('')
  return `With ${verbs.join(', ')} on ${resources.join(', ')}${also}, one can ${what} (${source}).`
})

export default defineRule<RbacContext>()({
  id: 'rbac/escalating-grant',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds: 'A permission that allows privilege escalation, such as reading Secrets or creating pods.',
    why: [
      "Some permissions lead to others. Each role gets one problem, at its most dangerous permission. It is a warning if a binding grants the permission in all namespaces or in a namespace with a stronger service account, if it lifts a namespace's isolation, or if a label makes view, edit or admin stronger than they are meant to be. Otherwise it is information. Use a RoleBinding or resourceNames to limit the permission, or mark it with a comment if it is intended.",
      '"get" on pods/exec, pods/attach or pods/portforward is not read access: before Kubernetes 1.35, it is enough for a WebSocket connection. Later versions also require "create".',
      ...ROWS,
    ].join('\n\n'),
    exceptions: [
      'Rules limited by resourceNames, unless they name a role or an identity that has one of these permissions, in the files or in every cluster. Names do not limit escalate, pods/exec and pods/attach, or update and patch on a workload, a namespace or a MutatingAdmissionPolicy. Bindings for everyone and for the "default" service account are left to rbac/granted-to-everybody and rbac/default-service-account.',
    ],
    bad: example('pods', 'pods/exec', 'secrets'),
    good: example('pods', 'pods/log'),
  },
  checks: [strongPermission, getConnects],
})

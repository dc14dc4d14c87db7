import { malformedIdentityCheck } from '../../access-lists/checks/malformed-identity.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { accessListsOfAuditPolicy } from '../lists.ts'
import type { AuditPolicy } from '../model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/malformed-service-account',
  severity: 'warning',
  docs: {
    finds:
      'A misspelled service account, node, or system user or group, or one in the wrong list ("users" or userGroups).',
    why: 'Names are compared literally. A service account is the user system:serviceaccount:NAMESPACE:NAME. The group system:serviceaccounts:NAMESPACE contains all service accounts of a namespace, system:serviceaccounts those of the cluster. A group in "users", a user in userGroups, or an account without its name matches no request, and there is no warning.',
    ignores: "Names that do not start like a system name, because the cluster's authenticators may assign them.",
    fixes:
      'Corrects the name, or moves the entry to the right list. A request has to match both lists, so an entry that shares its list with others gets its own rule.',
    bad: auditPolicyExample(
      'level: None\nusers: ["system:serviceaccounts:kube-system:replicaset-controller"]',
      'level: None\nusers: ["system:nodes"]\nverbs: ["get"]',
      'level: Metadata',
    ),
    good: auditPolicyExample(
      'level: None\nusers: ["system:serviceaccount:kube-system:replicaset-controller"]',
      'level: None\nuserGroups: ["system:nodes"]\nverbs: ["get"]',
      'level: Metadata',
    ),
  },
  checks: [malformedIdentityCheck('audit', accessListsOfAuditPolicy)],
})

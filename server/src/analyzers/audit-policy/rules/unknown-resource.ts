import { deadResourcePatternCheck } from '../../access-lists/checks/dead-resource-pattern.ts'
import { unknownGroupCheck } from '../../access-lists/checks/unknown-group.ts'
import { unknownResourceCheck } from '../../access-lists/checks/unknown-resource.ts'
import { wrongGroupCheck } from '../../access-lists/checks/wrong-group.ts'
import { auditResourcesExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { accessListsOfAuditPolicy } from '../analysis/lists.ts'
import type { AuditPolicy } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/unknown-resource',
  severity: 'warning',
  docs: {
    finds: 'An API group or resource that matches no request, such as "Pod" instead of "pods".',
    why: 'Groups and resources are compared literally with the URL of the request. A group has no version, and the core group is "". A resource is a lowercase plural, as "kubectl api-resources" lists it, and matches only in its own group. The only patterns are "*", "*/status" and "pods/*". kube-apiserver loads anything else, but the intended requests fall through to later rules.',
    exceptions: [
      'Groups of custom resources, except for uppercase letters and typos in well-known ones; names that only roles use (nodes/metrics, "…/finalizers").',
    ],
    fixes: 'Changes it to the intended group, name or pattern, or moves the resource to an entry for its group.',
    bad: auditResourcesExample(['group: ""\nresources: ["Service", "deployments"]', 'group: rbac']),
    good: auditResourcesExample([
      'group: ""\nresources: ["services"]',
      'group: apps\nresources: ["deployments"]',
      'group: rbac.authorization.k8s.io',
    ]),
  },
  checks: [deadResourcePatternCheck, unknownGroupCheck, unknownResourceCheck, wrongGroupCheck].map(check =>
    check('audit', accessListsOfAuditPolicy),
  ),
})

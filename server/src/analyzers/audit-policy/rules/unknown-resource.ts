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
    why: 'kube-apiserver compares API groups and resources literally with the request\'s URL. It accepts a wrong name without a warning, and the requests that you meant to match fall through to later rules.\n\nWrite an API group without its version, and write the core group as "". Write a resource as the lowercase plural that "kubectl api-resources" shows, under the group that it belongs to. Wildcards in resources work only in the forms "*", "*/status" and "pods/*".',
    exceptions: [
      'The API group may belong to a custom resource, so Whichrule cannot tell which names exist. Uppercase letters, and typos in the names of well-known third-party APIs, are still reported.',
      'The resource is a name that Kubernetes uses only for permission checks, such as nodes/metrics or deployments/finalizers.',
    ],
    fixes:
      'The quick fix replaces the group, resource or pattern with the name that was probably meant. If a resource is listed under the wrong API group, the quick fix moves it to an entry for the right group.',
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

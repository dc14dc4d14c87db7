import { deadResourcePattern } from '../../access-lists/checks/dead-resource-pattern.ts'
import { unknownGroup } from '../../access-lists/checks/unknown-group.ts'
import { unknownResource } from '../../access-lists/checks/unknown-resource.ts'
import { wrongGroup } from '../../access-lists/checks/wrong-group.ts'
import { entryExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { listsOf } from '../lists.ts'
import type { AuditPolicy } from '../model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/unknown-resource',
  severity: 'warning',
  docs: {
    finds:
      'An API group, resource or pattern that no request has: group "core" or "apps.v1", "Pod", "pods/logs", "pods*", deployments in the core group.',
    why: 'Groups and resources are compared literally with the URL of the request. A group has no version, and the core group is "". A resource is a lowercase plural, as "kubectl api-resources" lists it, and matches only in its own group. The only patterns are "*", "*/status" and "pods/*". kube-apiserver loads anything else, but the intended requests fall through to later rules.',
    ignores:
      'Groups of custom resources, except for uppercase letters and typos in well-known ones; names that only roles use (nodes/metrics, "…/finalizers").',
    fixes: 'Changes it to the intended group, name or pattern, or moves the resource to an entry for its group.',
    bad: entryExample(['group: ""\nresources: ["Service", "deployments"]', 'group: rbac']),
    good: entryExample([
      'group: ""\nresources: ["services"]',
      'group: apps\nresources: ["deployments"]',
      'group: rbac.authorization.k8s.io',
    ]),
  },
  checks: [deadResourcePattern, unknownGroup, unknownResource, wrongGroup].map(check => check('audit', listsOf)),
})

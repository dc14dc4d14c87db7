import { auditPolicyExample } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import type { AuditPolicy } from '../../model/model.ts'
import { failedLoginsCheck } from './failed-logins.ts'
import { noCatchAllCheck } from './no-catch-all.ts'
import { operationsNotLoggedCheck } from './operations.ts'
import { strictModeCheck } from './strict-mode.ts'
import { unloggedSubresourcesCheck } from './subresources.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/blind-spot',
  severity: 'information',
  docs: {
    finds: 'Security-relevant requests that are not logged, such as reading Secrets or running commands in pods.',
    why: 'The first rule that matches a request decides, and a request that no rule matches is not logged. If a rule with level None matches too many requests, an attack leaves no trace in the log. In mode blocking-strict, a policy that omits RequestReceived lets requests succeed while no event can be written. The preset security (--preset security) adds blind spots that are more often intended: rules that only drop changes by nodes and service accounts in kube-system, or requests of single users, groups and namespaces; a missing last rule without conditions; failed logins, whose only stage is ResponseStarted; and pods/log, pods/eviction or deployments/scale, which "pods" and "deployments" do not include.',
    exceptions: [
      'Requests that many clusters do not log for good reasons, such as reading ConfigMaps. To see them, run whichrule coverage. Policies partly written by a template. A policy for another server, such as metrics-server, looks the same, so disable the rule there with a comment.',
    ],
    fixes:
      'Adds the missing verbs, subresources or stage to a rule that logs similar requests: kubectl exec sends get, not create, and deletecollection deletes all objects at once. Otherwise adds a rule that logs these requests at level Metadata.',
    bad: auditPolicyExample('level: None\nverbs: [get, list, watch]', 'level: Metadata'),
    good: auditPolicyExample(
      `level: Metadata
resources:
  - group: ""
    resources: [secrets, pods/exec, pods/attach, pods/portforward, "*/proxy"]`,
      'level: None\nverbs: [get, list, watch]',
      'level: Metadata',
    ),
  },
  checks: [operationsNotLoggedCheck, failedLoginsCheck, noCatchAllCheck, strictModeCheck, unloggedSubresourcesCheck],
})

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
    why: 'The first rule that matches a request sets its audit level, and a request that no rule matches is not logged. If a rule with level None matches too many requests, an attack leaves no trace in the log.\n\nOmitting the stage RequestReceived is also reported if kube-apiserver uses the audit mode blocking-strict. That mode rejects a request only if its RequestReceived event cannot be written. Without the stage, requests succeed even while the log is failing.\n\nWith --preset security, Whichrule also reports blind spots that are often intended. It then reports rules that exclude a particular user, group, service account or namespace from the log. It also reports rules that exclude changes made by nodes or by the service accounts in kube-system, and policies that do not end with a catch-all rule.\n\nThe security preset also reports unlogged failed logins and subresources. A failed login is not logged if the policy omits ResponseStarted, which is its only stage. Subresources such as pods/log, pods/eviction and deployments/scale are easy to miss, because "pods" and "deployments" do not match them.\n\nWhichrule assumes that every audit policy is for kube-apiserver. If your policy is for another server, such as metrics-server, disable audit/blind-spot in that file with a comment.',
    exceptions: [
      'The policy only excludes requests that many clusters exclude for good reasons, such as reading ConfigMaps. Run "whichrule coverage" to see whether your policy logs these requests.',
      'A rule only excludes reads by components of Kubernetes, such as nodes, kube-controller-manager or the service accounts in kube-system. "whichrule coverage" shows these rules.',
      'The policy is in a template that Whichrule has not rendered, and the template can add or change rules.',
    ],
    fixes:
      'If a rule already logs similar requests, a quick fix adds the missing verbs or subresources to that rule. For example, a rule that logs "delete" also needs "deletecollection", which deletes many objects at once. Other quick fixes remove a stage from omitStages, or add a rule that logs the missing requests at level Metadata.',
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

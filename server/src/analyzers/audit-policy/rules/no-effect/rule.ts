import { repeatedEntryCheck } from '../../../access-lists/checks/repeated-entry.ts'
import { auditPolicyExample } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import { accessListsOfAuditPolicy } from '../../analysis/lists.ts'
import type { AuditPolicy } from '../../model/model.ts'
import { levelWithoutBodyCheck } from './level.ts'
import { omissionWithoutEffectCheck } from './omission.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/no-effect',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'Text that does not change what is logged, such as a duplicate entry.',
    why: 'A rule at level None writes no events, so it has no stages to omit, and level Metadata has no managed fields. Only long-running requests and failed logins have the stage ResponseStarted. Non-resource requests are logged without a request body, and the data of watch, exec, attach, portforward, proxy and log is never logged, so a higher level logs no more than Metadata.',
    exceptions: [
      'A rule that repeats an earlier rule (see audit/unreachable-rule); level Request for read requests, which is a common way to skip their responses.',
    ],
    fixes:
      'Removes the text, or sets the level to Metadata. The level is not changed automatically, because the events name it.',
    bad: auditPolicyExample(
      'level: None\nusers: ["system:kube-proxy", "system:kube-proxy"]\nomitStages: [ResponseStarted]',
      'level: RequestResponse\nresources:\n  - group: ""\n    resources: ["pods/exec"]',
      'level: Metadata',
    ),
    good: auditPolicyExample('level: None\nusers: ["system:kube-proxy"]', 'level: Metadata'),
  },
  checks: [levelWithoutBodyCheck, omissionWithoutEffectCheck, repeatedEntryCheck('audit', accessListsOfAuditPolicy)],
})

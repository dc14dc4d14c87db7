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
    finds: 'A setting or list entry that does not change what is logged, such as a duplicate entry.',
    why: 'Some settings omit data that would not be logged anyway. omitStages has no effect at level None, which writes no events. omitManagedFields has no effect at level Metadata, which logs no bodies. Omitting ResponseStarted affects only long-running requests and failed logins, because other requests do not have that stage.\n\nFor some requests, a level above Metadata adds nothing to the log. kube-apiserver does not log the request body of a non-resource request. It also never logs the data that watch, exec, attach, portforward, proxy and log requests stream.',
    exceptions: [
      'A whole audit rule repeats an earlier rule. The rule audit/unreachable-rule reports that case.',
      'Read requests are logged at level Request, although they have no request body. This is a common way to keep their responses out of the log.',
    ],
    fixes:
      'The quick fix removes the redundant setting or entry, or lowers the level to Metadata. "whichrule check --fix" does not lower the level, because that would change the "level" field of the logged events.',
    bad: auditPolicyExample(
      'level: None\nusers: ["system:kube-proxy", "system:kube-proxy"]\nomitStages: [ResponseStarted]',
      'level: RequestResponse\nresources:\n  - group: ""\n    resources: ["pods/exec"]',
      'level: Metadata',
    ),
    good: auditPolicyExample('level: None\nusers: ["system:kube-proxy"]', 'level: Metadata'),
  },
  checks: [levelWithoutBodyCheck, omissionWithoutEffectCheck, repeatedEntryCheck('audit', accessListsOfAuditPolicy)],
})

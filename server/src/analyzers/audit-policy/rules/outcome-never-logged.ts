import { atValue } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { findLostOutcomes } from '../analysis/stages/lost-outcomes.ts'
import { removeOmittedStageFix } from '../analysis/stages/stages.ts'
import type { AuditPolicy } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/outcome-never-logged',
  severity: 'warning',
  docs: {
    finds: "A policy that omits the stage at which a request's outcome is logged.",
    why: 'The RequestReceived event is written before the request is processed, so it has no response code and no body. The log does not show whether a request was allowed, and levels Request and RequestResponse log no more than Metadata. If RequestReceived is also omitted, by the rule or by the policy, only panics, failed logins and long-running requests are still logged.',
    exceptions: [
      'Rules that only long-running requests reach and that keep ResponseStarted, whose event has the response code; rules at level None.',
    ],
    fixes: 'Removes ResponseComplete from omitStages.',
    bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [ResponseStarted, ResponseComplete]
rules:
  - level: Metadata
`,
    good: auditPolicyExample('level: Metadata'),
  },
  messages: {
    lost: 'Regular requests are logged only when they arrive: without ResponseComplete, events have no response code and no body.',
    rule: 'This rule logs no regular requests: RequestReceived and ResponseComplete are both omitted. Keep ResponseComplete, or set level: None.',
    policy:
      'No regular request is logged: RequestReceived and ResponseComplete are both omitted. Keep ResponseComplete.',
  },
  check(policy, { report, memo }) {
    for (const { owner, at, nothingLeft } of memo(findLostOutcomes)) {
      const ownerKind = owner === policy ? 'policy' : 'rule'
      const message = nothingLeft ? ownerKind : 'lost'
      report(message, atValue(at), {}, { fixes: [removeOmittedStageFix(owner, 'ResponseComplete', true)] })
    }
  },
})

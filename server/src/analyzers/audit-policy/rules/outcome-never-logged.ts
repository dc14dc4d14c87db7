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
    finds: "A policy that omits the stage ResponseComplete, at which a request's outcome is logged.",
    why: 'Without ResponseComplete, an ordinary request is logged only at the stage RequestReceived. kube-apiserver writes that event before it processes the request, so the event has no response code and no body. The log then does not show whether the request was allowed, and the levels Request and RequestResponse log no more than Metadata.\n\nIf RequestReceived is also omitted, ordinary requests are not logged at all. Only panics, failed logins and long-running requests such as watches still appear in the log.',
    exceptions: [
      'The audit rule applies only to long-running requests, such as watches, and does not omit ResponseStarted. For these requests, the ResponseStarted event has the response code.',
      'The audit rule has level None, so it logs nothing at any stage.',
    ],
    fixes: 'The quick fix removes ResponseComplete from omitStages.',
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

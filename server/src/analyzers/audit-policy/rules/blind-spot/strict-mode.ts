import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { findOmittedStagePath, isLoggingRule, removeOmittedStageFix } from '../../analysis/stages/stages.ts'
import type { AuditPolicy } from '../../model/model.ts'

const STAGE = 'RequestReceived'

/**
 * Reports that mode blocking-strict has no effect because every logging rule omits RequestReceived. If only some rules
 * omit the stage, that is probably deliberate.
 */
export const strictModeCheck = defineCheck<AuditPolicy>()({
  messages: {
    omitted:
      'Mode blocking-strict has no effect: it only rejects a request if its RequestReceived event cannot be written. Keep this stage.',
  },
  check(policy, { report }) {
    if (!policy.isStrict || policy.incomplete) return
    const logged = policy.rules.filter(isLoggingRule)
    if (logged.some(rule => rule.incomplete || !findOmittedStagePath(policy, rule, STAGE))) return
    const rule = policy.omitStages.includes(STAGE) ? undefined : logged[0]
    const at = findOmittedStagePath(policy, rule, STAGE)
    if (at) report('omitted', atValue(at), {}, { fixes: [removeOmittedStageFix(rule ?? policy, STAGE, false)] })
  },
})

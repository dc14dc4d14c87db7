import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { isLogged, omissionPath, writeStage } from '../../lint/stages/stages.ts'
import type { AuditPolicy } from '../../model.ts'

const STAGE = 'RequestReceived'

/** If only some rules omit the stage, their requests are probably exempt on purpose. */
export const strictMode = defineCheck<AuditPolicy>()({
  messages: {
    omitted:
      'Mode blocking-strict has no effect: it only rejects a request if its RequestReceived event cannot be written. Keep this stage.',
  },
  check(policy, { report }) {
    if (!policy.isStrict || policy.incomplete) return
    const logged = policy.rules.filter(isLogged)
    if (logged.some(rule => rule.incomplete || !omissionPath(policy, rule, STAGE))) return
    const rule = policy.omitStages.includes(STAGE) ? undefined : logged[0]
    const at = omissionPath(policy, rule, STAGE)
    if (at) report('omitted', atValue(at), {}, { fixes: [writeStage(rule ?? policy, STAGE, false)] })
  },
})

import type { ApiRequest } from '../../../../api/request.ts'
import { atValue, formatPath } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { findOmittedStagePath, removeOmittedStageFix } from '../../analysis/stages/stages.ts'
import { compileAuditPolicy } from '../../evaluate/evaluate.ts'
import type { AuditPolicy } from '../../model/model.ts'

/** Typical first requests of a client. */
const SAMPLES: readonly ApiRequest[] = [
  { user: null, verb: 'get', path: '/api' },
  { user: null, verb: 'list', resource: 'pods', namespace: 'shop' },
  { user: null, verb: 'get', resource: 'secrets', namespace: 'shop', name: 'db' },
  { user: null, verb: 'create', resource: 'pods', namespace: 'shop' },
]

export const failedLoginsCheck = defineCheck<AuditPolicy>()({
  messages: {
    policy: 'Failed logins are not logged: their only event is ResponseStarted, which omitStages leaves out.',
    rule: 'Failed logins are not logged: they reach this rule, and their only event is ResponseStarted, which omitStages leaves out.',
  },
  check(policy, { report, version }) {
    if (policy.incomplete) return
    const evaluate = compileAuditPolicy(policy, version)
    const seen = new Set<string>()
    for (const sample of SAMPLES) {
      const { level, ruleIndex, omitStages } = evaluate(sample)
      if (level === 'None' || !omitStages.includes('ResponseStarted')) continue
      const owner = policy.omitStages.includes('ResponseStarted') ? policy : policy.rules[ruleIndex]
      const at =
        owner && findOmittedStagePath(policy, owner === policy ? undefined : policy.rules[ruleIndex], 'ResponseStarted')
      if (!at || seen.has(formatPath(at))) continue
      seen.add(formatPath(at))
      report(
        owner === policy ? 'policy' : 'rule',
        atValue(at),
        {},
        { preset: 'security', fixes: [removeOmittedStageFix(owner, 'ResponseStarted', false)] },
      )
    }
  },
})

import { atKey, atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { computeLongRunningShare } from '../../analysis/stages/long-running-share.ts'
import { removeOmittedStageFix } from '../../analysis/stages/stages.ts'
import type { AuditPolicy } from '../../model/model.ts'

export const omissionWithoutEffectCheck = defineCheck<AuditPolicy>()({
  tags: ['unnecessary'],
  messages: {
    none: '{key} has no effect: a rule at level None writes no events.',
    metadata: 'omitManagedFields has no effect: events at level Metadata contain no objects.',
    started:
      'Omitting ResponseStarted has no effect: no long-running request (watch, exec, log, proxy …) reaches this rule.',
  },
  check(policy, { report }) {
    for (const rule of policy.rules) {
      const remove = (key: string) => ({
        fixes: [
          {
            title: `Remove ${key}`,
            preferred: true,
            changes: [{ op: 'remove' as const, path: [...rule.path, key] }],
          },
        ],
      })
      if (rule.level === 'None' && rule.omitStages.length > 0) {
        report('none', atKey([...rule.path, 'omitStages']), { key: 'omitStages' }, remove('omitStages'))
      }
      if (rule.level === 'None' && rule.omitManagedFields !== undefined) {
        report(
          'none',
          atKey([...rule.path, 'omitManagedFields']),
          { key: 'omitManagedFields' },
          remove('omitManagedFields'),
        )
      }
      if (rule.level === 'Metadata' && rule.omitManagedFields !== undefined) {
        report('metadata', atKey([...rule.path, 'omitManagedFields']), {}, remove('omitManagedFields'))
      }
      const named = rule.users.length > 0 || rule.userGroups.length > 0
      const started = rule.omitStages.indexOf('ResponseStarted')
      if (rule.level === 'None' || rule.incomplete || !named || started < 0 || computeLongRunningShare(rule) !== 'none')
        continue
      const at = atValue([...rule.path, 'omitStages', started])
      report(
        'started',
        at,
        {},
        { fixes: [{ ...removeOmittedStageFix(rule, 'ResponseStarted', true), title: 'Remove ResponseStarted' }] },
      )
    }
  },
})

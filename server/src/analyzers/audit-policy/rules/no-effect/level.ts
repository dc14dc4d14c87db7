import { listAnd } from '../../../../base/wording.ts'
import { LONG_RUNNING_SUBRESOURCES } from '../../../../kubernetes/long-running.ts'
import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { isUrlRule } from '../../evaluate/conditions.ts'
import type { AuditPolicy, AuditRule } from '../../model/model.ts'

export const levelWithoutBodyCheck = defineCheck<AuditPolicy>()({
  messages: {
    session:
      'Data that flows through {what} is never logged. Level Metadata logs the same: the request, its query (with the exec command) and the response code.',
    url: 'Non-resource requests are logged without a body, so level Request logs no more than Metadata.',
    watch: 'The changes that a watch streams are never logged, so level RequestResponse logs no more than Metadata.',
  },
  check(policy, { report }) {
    for (const rule of policy.rules) {
      if (rule.incomplete || (rule.level !== 'Request' && rule.level !== 'RequestResponse')) continue
      const problem = findBodilessReason(rule)
      if (!problem) continue
      const path = [...rule.path, 'level']
      const fixes = [
        {
          title: 'Set the level to Metadata',
          changes: [{ op: 'set' as const, path, value: 'Metadata' }],
        },
      ]
      report(problem.message, atValue(path), { what: problem.what }, { fixes })
    }
  },
})

/** Returns the message to report if none of the rule's requests has a body that its level could log. */
function findBodilessReason(rule: AuditRule) {
  const isRequestLevel = rule.level === 'Request'
  if (isUrlRule(rule)) return isRequestLevel ? ({ message: 'url', what: '' } as const) : undefined
  const subresources = rule.resources
    .flatMap(entry => (entry.resources.length === 0 ? ['*'] : entry.resources))
    .map(subresourceOf)
  if (subresources.length > 0 && subresources.every(name => LONG_RUNNING_SUBRESOURCES.has(name))) {
    return { message: 'session', what: listed(subresources) } as const
  }
  const isWatch = !isRequestLevel && rule.verbs.length > 0 && rule.verbs.every(verb => verb === 'watch')
  return isWatch ? ({ message: 'watch', what: '' } as const) : undefined
}

const subresourceOf = (pattern: string): string =>
  pattern.includes('/') ? pattern.slice(pattern.indexOf('/') + 1) : ''

const listed = (words: readonly string[]): string => listAnd([...new Set(words)])

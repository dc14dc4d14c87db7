import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { atValue } from '../../../../yaml/path.ts'
import type { RelatedPath } from '../../../contract/finding.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import { formatNeededPort } from '../../allow/needed.ts'
import { isOtherPolicy, type PolicyContext } from '../../analysis/policy-context.ts'
import { planAllowFixes } from './allow-fix.ts'
import { type CausedCall, listBlockedCallsByCause } from './blocked-calls.ts'
import { type BlockingSide, missingRulePlace } from './denials.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    single: 'The pods of {client} cannot reach Service "{service}", the address in {setting}. Allow {sides} on {port}.',
    several:
      'The pods of {client} cannot reach Service "{service}", the address in {setting}. Allow {sides} on {port} (1 of {count} blocked connections).',
  },
  check(context, { report }) {
    for (const calls of listBlockedCallsByCause(context)) {
      const [first] = calls
      if (!first || isOtherPolicy(context, first.denial.blamed) || isLeftToChartUser(first.denial, context)) continue
      const { from, service, setting, port, denials } = first.call
      const data = {
        client: quoteIfNeeded(from.name),
        service: service.name,
        setting: quoteIfNeeded(setting.name),
        sides: denials.map(({ side }) => side).join(' and '),
        port: formatNeededPort(port),
        count: calls.length,
      }
      const fixes = calls
        .filter(({ denial }) => !isOtherPolicy(context, denial.blamed))
        .slice(0, DISPLAY_LIMITS.names)
        .flatMap(({ call, denial }) => planAllowFixes(call, denial, context))
      const related = [...calls.map(linkToSetting), ...linkToOtherPolicies(calls, context)]
      report(calls.length > 1 ? 'several' : 'single', missingRulePlace(first.denial), data, { related, fixes })
    }
  },
})

/**
 * Checks whether the policy is disabled by default and has no rules, so that the chart expects the user who enables it
 * to add them.
 */
const isLeftToChartUser = ({ side }: BlockingSide, { isEnabledForCheck, policy }: PolicyContext): boolean =>
  isEnabledForCheck && policy[side].length === 0

const linkToSetting = ({ call: { from, service, setting } }: CausedCall): RelatedPath => ({
  object: setting.object,
  at: atValue(setting.path),
  message: `${quoteIfNeeded(setting.name)} of ${quoteIfNeeded(from.name)} names Service "${service.name}".`,
})

/** Links to the policies that also need a rule: those of the other end, and of further destinations. */
function linkToOtherPolicies(calls: readonly CausedCall[], context: PolicyContext): RelatedPath[] {
  const denials = calls.flatMap(({ call }) => call.denials).filter(({ blamed }) => isOtherPolicy(context, blamed))
  return Array.from(new Map(denials.map(denial => [denial.blamed, denial])).values(), denial => ({
    object: denial.blamed.object,
    at: missingRulePlace(denial),
    message: `This policy also lacks an ${denial.side} rule.`,
  }))
}

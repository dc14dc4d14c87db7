import { distinctBy } from '../../base/distinct-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { serializeRoleRule } from './aggregate.ts'
import type { PolicyRule } from './model.ts'

export const roleRuleKey = memoizeByObject(serializeRoleRule)

/** The key does not say whether a template fills in a part, so such a rule is only equal to itself. */
export const distinctRoleRules = (rules: readonly PolicyRule[]): PolicyRule[] =>
  distinctBy(rules, rule => (rule.incomplete ? rule : roleRuleKey(rule)))

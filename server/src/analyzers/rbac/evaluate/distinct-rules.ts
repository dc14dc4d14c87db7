import { distinctBy } from '../../../base/distinct-by.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import type { PolicyRule } from '../model/model.ts'
import { serializeRoleRule } from './aggregate.ts'

export const roleRuleKey = memoizeByObject(serializeRoleRule)

/** Removes duplicate rules. Incomplete rules are compared by identity, because the key omits their templated parts. */
export const distinctRoleRules = (rules: readonly PolicyRule[]): PolicyRule[] =>
  distinctBy(rules, rule => (rule.incomplete ? rule : roleRuleKey(rule)))

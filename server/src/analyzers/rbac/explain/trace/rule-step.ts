import { hasEncryptedValues, type KubernetesObject } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { atEntry, atValue } from '../../../../yaml/path.ts'
import { type StepDraft, truthToStepResult } from '../../../contract/explanation.ts'
import { hasConditions } from '../../../contract/truth.ts'
import type { EffectiveRule } from '../../evaluate/aggregate.ts'
import { evaluateRoleRule } from '../../evaluate/evaluate-rule.ts'
import type { ListResult, RuleResult } from '../../evaluate/results.ts'
import type { IndexedRole, PolicyRule } from '../../model/model.ts'
import { formatRoleRule } from '../../model/words.ts'
import { formatListMismatch, formatListResult } from './list-words.ts'

/**
 * Builds a trace step for each rule of a role, up to the first rule that allows the request. `closest`, the nearest
 * miss, is marked as decisive.
 */
export function buildRoleRuleSteps(
  { rules, role }: { rules: readonly EffectiveRule[]; role?: IndexedRole | undefined },
  request: RequestAttributes,
  closest?: EffectiveRule,
): StepDraft[] {
  const evaluated = rules.map(effective => evaluateRoleRule(effective, request))
  const allowing = evaluated.findIndex(({ answer }) => answer === true)
  const asked = allowing < 0 ? evaluated : evaluated.slice(0, allowing + 1)
  return asked.map(result => ({ ...ruleStep(result, role), ...(result.effective === closest && { decides: true }) }))
}

/**
 * Builds the trace step for one rule. If several of its lists do not match, the reason prefers the resources or URLs.
 */
function ruleStep(
  { effective: effectiveRule, answer, lists, near: isNearMiss }: RuleResult,
  role: IndexedRole | undefined,
): StepDraft {
  const { rule, index, from: sourceRole } = effectiveRule
  const mismatchedLists = lists.filter(listResult => listResult.answer === false)
  const blamedList =
    mismatchedLists.find(isResourceOrUrlList) ??
    mismatchedLists[0] ??
    lists.find(listResult => hasConditions(listResult.answer))
  const isUncertain = hasConditions(answer)
  const reason = blamedList && !isUncertain ? formatListResult(blamedList) : formatGrant(rule, lists)
  const nearMissSuffix = isNearMiss ? ' (near miss)' : ''
  const owner = sourceRole ?? role
  const unknownPart =
    owner && hasEncryptedValues(owner.object)
      ? 'an encrypted value'
      : 'a part that a template fills in or that could not be read'
  return {
    role: 'rule',
    label: `rule ${index + 1}${sourceRole ? ` (from ${sourceRole.title})` : ''}`,
    result: truthToStepResult(answer),
    reason: isUncertain ? `depends on ${unknownPart}` : reason + nearMissSuffix,
    ...(!isUncertain && { brief: blamedList ? formatListMismatch(blamedList) : 'allows it' }),
    at: blamedList ? atValue(blamedList.at) : atEntry(rule.path),
    ...(isNearMiss && { near: isNearMiss }),
    ...objectOf(effectiveRule),
    ...((isNearMiss || answer === true) && { steps: lists.map(listStep) }),
  }
}

/**
 * A mismatch in these lists is reported first, because the verbs of a rule for another resource or URL are irrelevant.
 */
const isResourceOrUrlList = ({ list }: ListResult): boolean => list === 'resources' || list === 'nonResourceURLs'

/** An aggregated rule is located in the role that it comes from. */
const objectOf = ({ from }: EffectiveRule): { object?: KubernetesObject } => (from ? { object: from.object } : {})

/** "allows get on pods (core)": the items of the rule that match. */
function formatGrant(rule: PolicyRule, lists: readonly ListResult[]): string {
  const matched = Object.fromEntries(lists.map(({ list, item }) => [list, item === undefined ? [] : [item]]))
  return `allows ${formatRoleRule({ ...rule, ...matched })}`
}

const listStep = (evaluation: ListResult): StepDraft => ({
  label: evaluation.list,
  result: truthToStepResult(evaluation.answer),
  reason: formatListResult(evaluation),
  at: atValue(evaluation.at),
  repeats: true,
})

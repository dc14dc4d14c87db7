import type { KubernetesObject } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/normalize.ts'
import { atEntry, atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import type { EffectiveRule } from '../../aggregate.ts'
import type { PolicyRule } from '../../model.ts'
import { ruleInWords } from '../../words.ts'
import { evaluateRule } from '../evaluate-rule.ts'
import type { ListResult, RuleResult } from '../evaluatement.ts'
import { listInWords } from './list-words.ts'

/** The number of a role's rules that are shown individually; of a longer role, the closest ones. */
const MAX = 12

/** The results of a role's rules, up to the one that allows the request. */
export function ruleSteps(rules: readonly EffectiveRule[], request: RequestAttributes): StepDraft[] {
  const evaluated = rules.map(effective => evaluateRule(effective, request))
  const allowing = evaluated.findIndex(({ answer }) => answer === 'yes')
  const asked = allowing < 0 ? evaluated : evaluated.slice(0, allowing + 1)
  const shown = asked.length <= MAX ? asked : nearest(asked)
  const rest = asked.length - shown.length
  const steps = shown.map(ruleStep)
  const [first] = asked
  if (rest === 0 || !first) return steps
  const others: StepDraft = {
    label: `${rest} other ${rest === 1 ? 'rule' : 'rules'}`,
    result: 'no-match',
    reason: `${rest === 1 ? 'does' : 'do'} not allow it either`,
    at: atEntry(first.effective.rule.path),
  }
  return [...steps, { ...others, ...objectOf(first.effective) }]
}

/** The rule that allows the request, near misses, and then the first rules. */
function nearest(evaluated: readonly RuleResult[]): readonly RuleResult[] {
  const kept = new Set([
    ...evaluated.filter(({ answer }) => answer !== 'no'),
    ...evaluated.filter(({ near }) => near).slice(0, MAX),
    ...evaluated.slice(0, MAX),
  ])
  return evaluated.filter(one => kept.has(one)).slice(-MAX)
}

const RESULTS = { yes: 'match', no: 'no-match', depends: 'depends' } as const

function ruleStep({ effective, answer, lists, near }: RuleResult): StepDraft {
  const { rule, index, from } = effective
  const failed = lists.find(one => one.answer === 'no') ?? lists.find(one => one.answer === 'depends')
  const isOpen = answer === 'depends'
  const reason = failed && !isOpen ? `${failed.list}: ${listInWords(failed)}` : grantInWords(rule, lists)
  const steps = near || answer === 'yes' ? { steps: lists.map(listStep) } : {}
  return {
    role: 'rule',
    label: `rule ${index + 1}${from ? ` (from ${from.title})` : ''}`,
    result: RESULTS[answer],
    reason: isOpen
      ? 'depends on a part that a template fills in or that could not be read'
      : near
        ? `${reason} (near miss)`
        : reason,
    at: failed ? atValue(failed.at) : atEntry(rule.path),
    ...(near && { near }),
    ...objectOf(effective),
    ...steps,
  }
}

/** An aggregated rule is located in the role that it comes from. */
const objectOf = ({ from }: EffectiveRule): { object?: KubernetesObject } => (from ? { object: from.object } : {})

/** "allows get on pods (core)": the items of the rule that match. */
function grantInWords(rule: PolicyRule, lists: readonly ListResult[]): string {
  const matched = Object.fromEntries(lists.map(({ list, item }) => [list, item === undefined ? [] : [item]]))
  return `allows ${ruleInWords({ ...rule, ...matched })}`
}

const listStep = (evaluation: ListResult): StepDraft => ({
  label: evaluation.list,
  result: RESULTS[evaluation.answer],
  reason: listInWords(evaluation),
  at: atValue(evaluation.at),
})

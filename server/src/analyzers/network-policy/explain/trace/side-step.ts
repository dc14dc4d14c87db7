import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry, atValue, type Place } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import { conditionsInWords, hasConditions } from '../../../truth.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { nearLabel } from '../../unmatched-selector.ts'
import { unmetBy } from '../peer-result.ts'
import type { PolicyResult, ShownSide, SideResult } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { unmetInWords } from './peer-words.ts'
import { closestRule, ruleStep, stepResult } from './rule-step.ts'
import { policyAllows, sideInWords } from './side-words.ts'

const RESULTS = { allowed: 'match', denied: 'no-match', depends: 'depends' } as const

/** One end of the connection: its policies and their rules. The policy that decides comes first. */
export function sideStep(evaluated: ShownSide, asking: ResolvedConnection, fallback: KubernetesObject): StepDraft {
  const { verdict, policies, others } = evaluated
  const first = policies.find(policyAllows) ?? closestRule(evaluated)?.policy
  const sorted = first ? [first, ...policies.filter(one => one !== first)] : policies
  const steps = [...sorted.map(policy => policyStep(policy, evaluated, asking)), ...otherSteps(others(), evaluated)]
  return {
    // Without a policy, the step is about the pod's labels.
    role: policies.length > 0 ? 'group' : 'rule',
    label: sideTitle(evaluated),
    result: RESULTS[verdict],
    reason: reasonOf(evaluated),
    ...sidePlace(evaluated, fallback),
    ...(steps.length > 0 && { steps }),
  }
}

function reasonOf(evaluated: SideResult): string {
  const words = sideInWords(evaluated) ?? 'policies apply only to pods, not to addresses'
  if (evaluated.why === 'other-engine') return `depends on ${words}`
  if (evaluated.verdict === 'depends' && evaluated.why !== 'policies') return `depends on the network plugin: ${words}`
  return evaluated.verdict === 'depends' ? `${evaluated.likely} if ${conditionsInWords(evaluated.conditions)}` : words
}

const sideTitle = ({ side, subject }: SideResult): string => `${side} of ${subject.title}`

/** The first policy that decides, or else the pod's labels. */
function sidePlace(
  { policies, subject }: SideResult,
  fallback: KubernetesObject,
): { object: KubernetesObject; at: Place } {
  const policy = policies.find(policyAllows) ?? policies[0]
  if (policy) return { object: policy.indexed.object, at: atEntry(policy.indexed.policy.podSelector.path) }
  const workload = subject.type === 'pod' ? subject.workload : undefined
  if (workload) return { object: workload.object, at: atEntry([...workload.podPath, 'labels']) }
  return { object: fallback, at: atValue(fallback.path) }
}

function policyStep(evaluation: PolicyResult, side: ShownSide, asking: ResolvedConnection): StepDraft {
  const { indexed, rules, selects } = evaluation
  const when = hasConditions(selects) ? `if ${conditionsInWords(selects)}, ` : ''
  return {
    role: 'policy',
    subject: sideTitle(side),
    label: indexed.title,
    result: hasConditions(selects) ? 'depends' : stepResult(evaluation.allows),
    reason: `${when}${reasonOfPolicy(evaluation)}`,
    ...(side.isDeciding && side.verdict === 'denied' && { brief: `isolates the pod for ${side.side}` }),
    at: atEntry(indexed.policy.podSelector.path),
    object: indexed.object,
    ...(rules.length > 0 && { steps: rules.map(rule => ruleStep(rule, side, asking)) }),
  }
}

function reasonOfPolicy({ rules, allows }: PolicyResult): string {
  if (allows === true) return 'allows it'
  if (allows !== false) return `allows it if ${conditionsInWords(allows)}`
  return rules.length === 0 ? 'no rules' : 'no rule allows it'
}

function otherSteps(others: readonly IndexedPolicy[], { subject, verdict, policies }: SideResult): StepDraft[] {
  const [first] = others
  if (!first || subject.type !== 'pod') return []
  const steps = others.slice(0, DISPLAY_LIMITS.items).map(({ policy, object, title }): StepDraft => {
    const unmet = unmetBy(subject.labels, policy.podSelector)
    // The policies of a chart all differ in one label, which only matters if the pod has no rules or if it is a typo.
    const mayBeMeant =
      policies.every(({ rules }) => rules.length === 0) || nearLabel(policy.podSelector, [subject.labels])
    const isNear = unmet?.only && verdict === 'denied' && mayBeMeant
    return {
      role: 'policy',
      label: title,
      result: policy.podSelector.incomplete ? 'depends' : 'no-match',
      reason: unmet
        ? `${subject.title} has ${unmetInWords(unmet)}${isNear ? ' (near miss)' : ''}`
        : 'does not select it',
      at: unmet ? atValue(unmet.at) : atEntry(policy.podSelector.path),
      ...(isNear && { near: true }),
      object,
    }
  })
  return [
    {
      role: 'group',
      label: others.length === 1 ? '1 other policy' : `${others.length} other policies`,
      result: 'not-reached',
      reason: others.length === 1 ? 'selects other pods' : 'select other pods',
      at: atEntry(first.policy.podSelector.path),
      object: first.object,
      steps,
    },
  ]
}

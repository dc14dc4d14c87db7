import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry, atValue, type Place } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import { conditionsInWords, hasConditions } from '../../../truth.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { assumptionsOfSide } from '../assumptions.ts'
import { nearestPolicyRule } from '../outcome.ts'
import { unmetBy } from '../peer-result.ts'
import type { PolicyResult, SideResult } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { unmetInWords } from './peer-words.ts'
import { ruleStep, stepResult } from './rule-step.ts'
import { assumptionInWords, denialInWords, policyAllows, sideInWords } from './side-words.ts'

const RESULTS = { allowed: 'match', denied: 'no-match', depends: 'depends' } as const

/** One end of the connection: its policies, their rules, and the assumptions. */
export function sideStep(
  evaluated: SideResult,
  asking: ResolvedConnection,
  cluster: ManifestCluster,
  fallback: KubernetesObject,
): StepDraft {
  const { verdict, policies, others } = evaluated
  const { object, at } = sidePlace(evaluated, fallback)
  const notes = assumptionsOfSide(evaluated, cluster).map(
    (assumption): StepDraft => ({
      label: 'note',
      result: 'depends',
      reason: assumptionInWords(assumption, evaluated),
      at,
      object,
    }),
  )
  const steps = [
    ...policies.map(policy => policyStep(policy, evaluated, asking)),
    ...otherSteps(others(), evaluated),
    ...notes,
  ]
  return {
    // Without a policy, the step is about the pod's labels.
    role: policies.length > 0 ? 'group' : 'rule',
    label: sideTitle(evaluated),
    result: RESULTS[verdict],
    reason: reasonOf(evaluated),
    at,
    object,
    ...(steps.length > 0 && { steps }),
  }
}

function reasonOf(evaluated: SideResult): string {
  const words = sideInWords(evaluated) ?? 'policies apply only to pods, not to addresses'
  if (evaluated.why === 'other-engine') return `depends on ${words}`
  if (evaluated.verdict === 'depends' && evaluated.why !== 'policies') return `depends on the network plugin: ${words}`
  if (evaluated.verdict === 'depends')
    return `${evaluated.likely} if ${conditionsInWords(evaluated.conditions)}: ${words}`
  if (evaluated.verdict === 'denied') return `denied ${denialInWords(evaluated)}`
  return `allowed: ${words}`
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

function policyStep(evaluation: PolicyResult, side: SideResult, asking: ResolvedConnection): StepDraft {
  const { indexed, rules, selects } = evaluation
  const when = hasConditions(selects) ? `if ${conditionsInWords(selects)}, ` : ''
  return {
    role: 'policy',
    subject: sideTitle(side),
    label: indexed.title,
    result: hasConditions(selects) ? 'depends' : stepResult(evaluation.allows),
    reason: `${when}${reasonOfPolicy(evaluation)}`,
    at: atEntry(indexed.policy.podSelector.path),
    object: indexed.object,
    ...(rules.length > 0 && { steps: rules.map(rule => ruleStep(rule, side, asking)) }),
  }
}

function reasonOfPolicy({ rules, allows }: PolicyResult): string {
  if (allows === true) return 'allows it'
  return allows === false
    ? `does not allow it: ${isolationInWords(rules)}`
    : `allows it if ${conditionsInWords(allows)}`
}

function isolationInWords(rules: PolicyResult['rules']): string {
  if (rules.length === 0) return 'no rules'
  const near = nearestPolicyRule(rules)
  if (near) return `rule ${near.rule.index + 1} matches the peer but not the port`
  return 'no rule matches the peer'
}

function otherSteps(others: readonly IndexedPolicy[], { subject }: SideResult): StepDraft[] {
  const [first] = others
  if (!first || subject.type !== 'pod') return []
  const steps = others.slice(0, DISPLAY_LIMITS.items).map(({ policy, object, title }): StepDraft => {
    const unmet = unmetBy(subject.labels, policy.podSelector)
    return {
      role: 'policy',
      label: title,
      result: policy.podSelector.incomplete ? 'depends' : 'no-match',
      reason: unmet
        ? `${subject.title} has ${unmetInWords(unmet)}${unmet.only ? ' (near miss)' : ''}`
        : 'does not select it',
      at: unmet ? atValue(unmet.at) : atEntry(policy.podSelector.path),
      ...(unmet?.only && { near: true }),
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

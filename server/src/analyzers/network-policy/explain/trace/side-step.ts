import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry, atValue, type Place } from '../../../../yaml/path.ts'
import type { PlacedStep } from '../../../explanation.ts'
import { conditionsInWords, hasConditions } from '../answer.ts'
import { assumptionsOfSide } from '../assumptions.ts'
import { unmetBy } from '../evaluate-peer.ts'
import type { ResolvedConnection } from '../evaluate-side.ts'
import type { PolicyJudgement, SideJudgement } from '../evaluatement.ts'
import { nearestPolicyRule } from '../outcome.ts'
import type { PlacedPolicy } from '../policies.ts'
import { unmetInWords } from './peer-words.ts'
import { ruleStep, stepResult } from './rule-step.ts'
import { assumptionInWords, denialInWords, policyAllows, sideInWords } from './side-words.ts'

const RESULTS = { allowed: 'match', denied: 'no-match', depends: 'depends' } as const

/** One end of the connection: its policies, their rules, and the assumptions. */
export function sideStep(
  judged: SideJudgement,
  asking: ResolvedConnection,
  cluster: ManifestCluster,
  fallback: KubernetesObject,
): PlacedStep {
  const { verdict, policies, others } = judged
  const { object, at } = sidePlace(judged, fallback)
  const notes = assumptionsOfSide(judged, cluster).map(
    (assumption): PlacedStep => ({
      label: 'note',
      result: 'depends',
      reason: assumptionInWords(assumption, judged),
      at,
      object,
    }),
  )
  const steps = [
    ...policies.map(policy => policyStep(policy, judged, asking)),
    ...otherSteps(others(), judged),
    ...notes,
  ]
  return {
    // Without a policy, the step is about the pod's labels.
    role: policies.length > 0 ? 'group' : 'rule',
    label: sideTitle(judged),
    result: RESULTS[verdict],
    reason: reasonOf(judged),
    at,
    object,
    ...(steps.length > 0 && { steps }),
  }
}

function reasonOf(judged: SideJudgement): string {
  const words = sideInWords(judged) ?? 'policies apply only to pods, not to addresses'
  if (judged.why === 'other-engine') return `depends on ${words}`
  if (judged.verdict === 'depends' && judged.why !== 'policies') return `depends on the network plugin: ${words}`
  if (judged.verdict === 'depends') return `${judged.likely} if ${conditionsInWords(judged.conditions)}: ${words}`
  if (judged.verdict === 'denied') return `denied ${denialInWords(judged)}`
  return `allowed: ${words}`
}

const sideTitle = ({ side, subject }: SideJudgement): string => `${side} of ${subject.title}`

/** The first policy that decides, or else the pod's labels. */
function sidePlace(
  { policies, subject }: SideJudgement,
  fallback: KubernetesObject,
): { object: KubernetesObject; at: Place } {
  const policy = policies.find(policyAllows) ?? policies[0]
  if (policy) return { object: policy.placed.object, at: atEntry(policy.placed.policy.podSelector.path) }
  const workload = subject.type === 'pod' ? subject.workload : undefined
  if (workload) return { object: workload.object, at: atEntry([...workload.podPath, 'labels']) }
  return { object: fallback, at: atValue(fallback.path) }
}

function policyStep(judgement: PolicyJudgement, side: SideJudgement, asking: ResolvedConnection): PlacedStep {
  const { placed, rules, selects } = judgement
  const when = hasConditions(selects) ? `if ${conditionsInWords(selects)}, ` : ''
  return {
    role: 'policy',
    subject: sideTitle(side),
    label: placed.title,
    result: hasConditions(selects) ? 'depends' : stepResult(judgement.allows),
    reason: `${when}${reasonOfPolicy(judgement)}`,
    at: atEntry(placed.policy.podSelector.path),
    object: placed.object,
    ...(rules.length > 0 && { steps: rules.map(rule => ruleStep(rule, side, asking)) }),
  }
}

function reasonOfPolicy({ rules, allows }: PolicyJudgement): string {
  if (allows === true) return 'allows it'
  return allows === false
    ? `does not allow it: ${isolationInWords(rules)}`
    : `allows it if ${conditionsInWords(allows)}`
}

function isolationInWords(rules: PolicyJudgement['rules']): string {
  if (rules.length === 0) return 'no rules'
  const near = nearestPolicyRule(rules)
  if (near) return `rule ${near.rule.index + 1} matches the peer but not the port`
  return 'no rule matches the peer'
}

/** At most this many policies that do not select the pod are shown. */
const MOST = 5

function otherSteps(others: readonly PlacedPolicy[], { subject }: SideJudgement): PlacedStep[] {
  const [first] = others
  if (!first || subject.type !== 'pod') return []
  const steps = others.slice(0, MOST).map(({ policy, object, title }): PlacedStep => {
    const unmet = unmetBy(subject.labels, policy.podSelector)
    return {
      role: 'policy',
      label: title,
      result: policy.podSelector.partial ? 'depends' : 'no-match',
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

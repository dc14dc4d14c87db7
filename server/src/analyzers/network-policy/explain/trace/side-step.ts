import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { formatQuantity } from '../../../../base/wording.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry, atValue, type Place } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import { truthToStepResult } from '../../../explanation.ts'
import { formatConditions, hasConditions } from '../../../truth.ts'
import { findLabelTypo } from '../../diagnosis/label-typo.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { TIERS } from '../../model.ts'
import { findClosestNetworkRule } from '../closest-rule.ts'
import { findRequirementUnmetByPod, findUnmetRequirement } from '../peer-result.ts'
import type { NetworkPolicyRuleResult, PolicyResult, ShownSide, SideResult } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { buildMisspelledPolicyStep, findMisspelledPolicies } from './misspelled-policies.ts'
import { formatUnmetByNamespace, formatUnmetRequirement } from './peer-words.ts'
import { buildNetworkRuleStep, EFFECTS } from './rule-step.ts'
import { formatPolicyRank, formatSide, policyAllows } from './side-words.ts'

const RESULTS = { allowed: 'match', denied: 'no-match', depends: 'depends' } as const

/**
 * Builds the trace step for one side, with its policies as children. In the unordered NetworkPolicy tier, the deciding
 * policy comes first.
 */
export function buildSideStep(
  evaluated: ShownSide,
  asking: ResolvedConnection,
  fallback: KubernetesObject,
  cluster: ManifestCluster,
): StepDraft {
  const { verdict, policies, others } = evaluated
  const closest = findClosestNetworkRule(evaluated)
  const first = evaluated.ruling?.policy ?? policies.find(policyAllows) ?? closest?.policy
  const rank = (policyResult: PolicyResult) =>
    2 * TIERS.indexOf(policyResult.indexed.tier) -
    Number(policyResult === first && policyResult.indexed.api !== 'admin')
  const sorted = policies.toSorted((a, b) => rank(a) - rank(b))
  const steps = [
    ...sorted.map(policy => policyStep(policy, evaluated, asking, closest?.evaluation)),
    ...evaluated.rejected.map(rejectedStep),
    ...otherSteps(others(), evaluated, cluster),
  ]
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
  const { ruling } = evaluated
  if (ruling && evaluated.verdict !== 'depends') return `${ruling.policy.indexed.title} decides`
  const words = formatSide(evaluated) ?? 'policies apply only to pods, not to addresses'
  if (evaluated.why === 'other-engine') return `depends on ${words}`
  if (evaluated.verdict === 'depends' && evaluated.why !== 'policies') return `depends on the network plugin: ${words}`
  return evaluated.verdict === 'depends' ? `may be ${evaluated.likely}` : words
}

const sideTitle = ({ side, selectedEnd }: SideResult): string => `${side} of ${selectedEnd.title}`

/** Returns the source location of a side's step: the deciding policy's selector, or else the pod's labels. */
function sidePlace(
  { policies, selectedEnd, ruling }: SideResult,
  fallback: KubernetesObject,
): { object: KubernetesObject; at: Place } {
  const policy = ruling?.policy ?? policies.find(policyAllows) ?? policies[0]
  if (policy) return { object: policy.indexed.object, at: atEntry(policy.indexed.policy.podSelector.path) }
  const workload = selectedEnd.type === 'pod' ? selectedEnd.workload : undefined
  if (workload) return { object: workload.object, at: atEntry([...workload.podPath, 'labels']) }
  return { object: fallback, at: atValue(fallback.path) }
}

function policyStep(
  evaluation: PolicyResult,
  side: ShownSide,
  asking: ResolvedConnection,
  closest: NetworkPolicyRuleResult | undefined,
): StepDraft {
  const { indexed, rules, selects, isReached, isolates } = evaluation
  const [rank, { result, reason }] = [formatPolicyRank(indexed), resultOfPolicy(evaluation)]
  const when = hasConditions(selects) && isReached ? `if ${formatConditions(selects)}, ` : ''
  const isCause = side.isDeciding && side.verdict === 'denied' && isolates && !side.ruling
  return {
    role: 'policy',
    subject: sideTitle(side),
    label: indexed.title,
    result: when === '' ? result : 'depends',
    reason: `${rank ? `${rank}: ` : ''}${when}${reason}`,
    ...(isCause && { brief: `isolates the pod for ${side.side}` }),
    at: atEntry(indexed.policy.podSelector.path),
    object: indexed.object,
    ...(rules.length > 0 &&
      isReached && { steps: rules.map(rule => buildNetworkRuleStep(rule, side, asking, rule === closest)) }),
  }
}

function resultOfPolicy({
  indexed,
  rules,
  allows,
  isReached,
  isolates,
}: PolicyResult): Pick<StepDraft, 'result' | 'reason'> {
  if (!isReached) return { result: 'not-reached', reason: 'an earlier policy decides' }
  const ruling = rules.filter(({ rule, matches, isReached }) => rule.action && isReached && matches !== false)
  const { rule, matches = allows } = ruling.find(ruleResult => ruleResult.matches === true) ?? ruling[0] ?? {}
  const effect = EFFECTS[rule?.action ?? 'Accept']
  const result = matches === true && rule?.action === 'Deny' ? 'no-match' : truthToStepResult(matches)
  // The rule's step states its conditions.
  if (matches !== false) return { result, reason: matches === true ? effect : 'a rule may match' }
  if (rules.some(ruleResult => ruleResult.matches === true)) return { result: 'not-reached', reason: 'would allow it' }
  const none = isolates || indexed.api === 'kubernetes' ? 'no rule allows it' : 'no rule matches'
  return { result, reason: rules.length === 0 ? 'no rules' : none }
}

const rejectedStep = ({ title, object, policy }: IndexedPolicy): StepDraft => ({
  role: 'policy',
  label: title,
  result: 'not-reached',
  reason: `Cilium rejects it, because ${policy.extension?.rejection}`,
  at: atEntry(policy.podSelector.path),
  object,
})

/**
 * Builds the group step for the policies that do not select the pod. Each child says why, and near misses are marked.
 */
function otherSteps(
  others: readonly IndexedPolicy[],
  { selectedEnd, verdict, policies }: SideResult,
  cluster: ManifestCluster,
): StepDraft[] {
  const [first] = others
  if (!first || selectedEnd.type !== 'pod') return []
  const misspelled = verdict === 'denied' ? findMisspelledPolicies(others, selectedEnd, cluster) : []
  const remaining = others.filter(indexed => !misspelled.some(candidate => candidate.indexed === indexed))
  const listed = remaining.slice(0, DISPLAY_LIMITS.items - misspelled.length)
  const steps = listed.map(({ policy, object, title, api }): StepDraft => {
    const unmet = findRequirementUnmetByPod(selectedEnd, policy.podSelector, api)
    const { namespaceSelector } = policy.extension ?? {}
    const elsewhere = namespaceSelector && findUnmetRequirement(selectedEnd.namespaceLabels, namespaceSelector)
    // A chart's policies often differ in a single label. So a policy that selects another workload is only a near miss
    // if it has a typo.
    const isUnused = () =>
      cluster.workloadsIn(selectedEnd.namespace).every(({ labels }) => findUnmetRequirement(labels, policy.podSelector))
    const mayBeMeant = () =>
      (policies.every(({ rules }) => rules.length === 0) && isUnused()) ||
      findLabelTypo(policy.podSelector, [selectedEnd.labels])
    const isNear = unmet?.only && !elsewhere && api !== 'admin' && verdict === 'denied' && mayBeMeant()
    const namespaceMismatch = elsewhere && `its namespace ${formatUnmetByNamespace(elsewhere, selectedEnd)}`
    const mismatch = unmet
      ? `${selectedEnd.title} has ${formatUnmetRequirement(unmet)}`
      : (namespaceMismatch ?? 'does not select it')
    return {
      role: 'policy',
      label: title,
      result: policy.podSelector.incomplete ? 'depends' : 'no-match',
      reason: isNear ? `${mismatch} (near miss)` : mismatch,
      at: unmet ? atValue(unmet.at) : atEntry(policy.podSelector.path),
      ...(isNear && { near: true, brief: mismatch }),
      object,
    }
  })
  return [
    {
      role: 'group',
      label: formatQuantity(others.length, 'other policy'),
      result: 'not-reached',
      reason: others.length === 1 ? 'selects other pods' : 'select other pods',
      at: atEntry(first.policy.podSelector.path),
      object: first.object,
      steps: [...misspelled.map(buildMisspelledPolicyStep), ...steps],
    },
  ]
}

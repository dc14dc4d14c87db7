import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import { formatQuantity } from '../../../../base/wording.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry, atValue, type Place } from '../../../../yaml/path.ts'
import { type StepDraft, truthToStepResult } from '../../../contract/explanation.ts'
import { formatConditions, hasConditions } from '../../../contract/truth.ts'
import { findLabelTypo } from '../../analysis/diagnosis/label-typo.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { TIERS } from '../../model/model.ts'
import { findRequirementUnmetByPod, findUnmetRequirement } from '../peer-result.ts'
import type { NetworkPolicyRuleResult, PolicyResult, ShownSide, SideResult } from '../results.ts'
import { VERDICT_RESULTS } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { findClosestNetworkRule } from './closest-rule.ts'
import { buildMisspelledPolicyStep, findMisspelledCause, findMisspelledPolicies } from './misspelled-policies.ts'
import { formatNamespaceMismatch, formatPodMismatch } from './peer-words.ts'
import { buildNetworkRuleStep, EFFECTS } from './rule-step.ts'
import { formatPolicyRank, formatSide, listDenyingPolicies, policyAllows } from './side-words.ts'

/**
 * Builds the trace step for one side, with its policies as children. In the unordered NetworkPolicy tier, the deciding
 * policy comes first.
 */
export function buildSideStep(
  sideResult: ShownSide,
  resolvedRequest: ResolvedConnection,
  fallbackObject: KubernetesObject,
  cluster: ManifestIndex,
): StepDraft {
  const { verdict, policies, others: listNonSelectingPolicies } = sideResult
  const misspelledCause = findMisspelledCause(sideResult)?.indexed
  const closestRule = misspelledCause ? undefined : findClosestNetworkRule(sideResult)
  const policyOfRule = sideResult.ruling?.policy ?? policies.find(policyAllows) ?? closestRule?.policy
  // A denial that names no rule names the isolating policies.
  const namedPolicies = policyOfRule || misspelledCause || verdict !== 'denied' ? [] : listDenyingPolicies(sideResult)
  const decidingPolicy = policyOfRule ?? namedPolicies[0]
  const rank = (policyResult: PolicyResult) =>
    2 * TIERS.indexOf(policyResult.indexed.tier) -
    Number(policyResult === decidingPolicy && policyResult.indexed.api !== 'admin')
  const sortedPolicies = policies.toSorted((a, b) => rank(a) - rank(b))
  // The reason links to the first policy, unless a later one is marked, as after the policies of the Admin tier.
  const markedPolicies = sortedPolicies[0] === decidingPolicy ? [] : namedPolicies
  const steps = [
    ...sortedPolicies.map(policy => ({
      ...policyStep(policy, sideResult, resolvedRequest, closestRule?.evaluation),
      ...(markedPolicies.includes(policy) && { decides: true as const }),
    })),
    ...sideResult.rejected.map(rejectedStep),
    ...buildNonSelectingSteps(listNonSelectingPolicies(), sideResult, cluster, misspelledCause),
  ]
  return {
    // Without a policy, the step is about the pod's labels.
    role: policies.length > 0 ? 'group' : 'rule',
    label: sideTitle(sideResult),
    result: VERDICT_RESULTS[verdict],
    reason: reasonOf(sideResult),
    ...sidePlace(decidingPolicy ?? policies[0], sideResult, fallbackObject),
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
  policy: PolicyResult | undefined,
  { selectedEnd }: SideResult,
  fallback: KubernetesObject,
): { object: KubernetesObject; at: Place } {
  if (policy) return { object: policy.indexed.object, at: atEntry(policy.indexed.policy.podSelector.path) }
  const workload = selectedEnd.type === 'pod' ? selectedEnd.workload : undefined
  if (workload) return { object: workload.object, at: atEntry([...workload.podPath, 'labels']) }
  return { object: fallback, at: atValue(fallback.path) }
}

/** Builds the trace step for a policy that selects the pod or may select it, with its rules as children. */
function policyStep(
  evaluation: PolicyResult,
  side: ShownSide,
  resolvedRequest: ResolvedConnection,
  closestRule: NetworkPolicyRuleResult | undefined,
): StepDraft {
  const { indexed, rules, selects, isReached, isolates } = evaluation
  const rank = formatPolicyRank(indexed)
  const { result, reason } = resultOfPolicy(evaluation)
  const conditionPrefix = hasConditions(selects) && isReached ? `if ${formatConditions(selects)}, ` : ''
  const deniesByIsolation = side.isDeciding && side.verdict === 'denied' && isolates && !side.ruling
  return {
    role: 'policy',
    subject: sideTitle(side),
    label: indexed.title,
    result: conditionPrefix === '' ? result : 'depends',
    reason: `${rank ? `${rank}: ` : ''}${conditionPrefix}${reason}`,
    ...(deniesByIsolation && { brief: `isolates the pod for ${side.side}` }),
    at: atEntry(indexed.policy.podSelector.path),
    object: indexed.object,
    ...(rules.length > 0 &&
      isReached && {
        steps: rules.map(rule => buildNetworkRuleStep(rule, side, resolvedRequest, rule === closestRule)),
      }),
  }
}

/**
 * Returns the result and reason of a policy's trace step. A matching rule with an explicit action, such as Deny or
 * Pass, takes precedence over plain allow rules. A certain Deny is shown as "no-match".
 */
function resultOfPolicy({
  indexed,
  rules,
  allows,
  isReached,
  isolates,
}: PolicyResult): Pick<StepDraft, 'result' | 'reason'> {
  if (!isReached) return { result: 'not-reached', reason: 'an earlier policy decides' }
  const explicitActionMatches = rules.filter(
    ({ rule, matches, isReached }) => rule.action && isReached && matches !== false,
  )
  const { rule, matches = allows } =
    explicitActionMatches.find(ruleResult => ruleResult.matches === true) ?? explicitActionMatches[0] ?? {}
  const effect = EFFECTS[rule?.action ?? 'Accept']
  const result = matches === true && rule?.action === 'Deny' ? 'no-match' : truthToStepResult(matches)
  // The rule's step states its conditions.
  if (matches !== false) return { result, reason: matches === true ? effect : 'a rule may match' }
  if (rules.some(ruleResult => ruleResult.matches === true)) return { result: 'not-reached', reason: 'would allow it' }
  const noMatchReason = isolates || indexed.api === 'kubernetes' ? 'no rule allows it' : 'no rule matches'
  return { result, reason: rules.length === 0 ? 'no rules' : noMatchReason }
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
function buildNonSelectingSteps(
  nonSelectingPolicies: readonly IndexedPolicy[],
  { selectedEnd, verdict, policies }: SideResult,
  cluster: ManifestIndex,
  cause: IndexedPolicy | undefined,
): StepDraft[] {
  const [firstPolicy] = nonSelectingPolicies
  if (!firstPolicy || selectedEnd.type !== 'pod') return []
  const misspelledPolicies =
    verdict === 'denied' ? findMisspelledPolicies(nonSelectingPolicies, selectedEnd, cluster) : []
  const remainingPolicies = nonSelectingPolicies.filter(
    indexed => !misspelledPolicies.some(candidate => candidate.indexed === indexed),
  )
  const listedPolicies = remainingPolicies.slice(0, DISPLAY_LIMITS.items - misspelledPolicies.length)
  const steps = listedPolicies.map(({ policy, object, title, api }): StepDraft => {
    const unmetPodLabel = findRequirementUnmetByPod(selectedEnd, policy.podSelector, api)
    const { namespaceSelector } = policy.extension ?? {}
    const unmetNamespaceLabel =
      namespaceSelector && findUnmetRequirement(selectedEnd.namespaceLabels, namespaceSelector)
    // A chart's policies often differ in a single label. So a policy that selects another workload is only a near miss
    // if it has a typo.
    const selectsNoWorkload = () =>
      cluster.workloadsIn(selectedEnd.namespace).every(({ labels }) => findUnmetRequirement(labels, policy.podSelector))
    const mayBeMeantForPod = () =>
      (policies.every(({ rules }) => rules.length === 0) && selectsNoWorkload()) ||
      findLabelTypo(policy.podSelector, [selectedEnd.labels])
    const isShownAsNearMiss =
      unmetPodLabel?.only && !unmetNamespaceLabel && api !== 'admin' && verdict === 'denied' && mayBeMeantForPod()
    const namespaceMismatch = unmetNamespaceLabel && formatNamespaceMismatch(unmetNamespaceLabel, selectedEnd)
    const mismatch = unmetPodLabel ? formatPodMismatch(unmetPodLabel) : (namespaceMismatch ?? 'does not select it')
    return {
      role: 'policy',
      label: title,
      result: policy.podSelector.incomplete ? 'depends' : 'no-match',
      reason: isShownAsNearMiss ? `${mismatch} (near miss)` : mismatch,
      at: unmetPodLabel ? atValue(unmetPodLabel.at) : atEntry(policy.podSelector.path),
      ...(isShownAsNearMiss && { near: true, brief: mismatch }),
      object,
    }
  })
  return [
    {
      role: 'group',
      label: formatQuantity(nonSelectingPolicies.length, 'other policy'),
      result: 'not-reached',
      reason: nonSelectingPolicies.length === 1 ? 'selects other pods' : 'select other pods',
      at: atEntry(firstPolicy.policy.podSelector.path),
      object: firstPolicy.object,
      steps: [
        ...misspelledPolicies.map(policy => buildMisspelledPolicyStep(policy, policy.indexed === cause)),
        ...steps,
      ],
    },
  ]
}

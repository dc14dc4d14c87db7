/** Policies that were probably written for a pod, but select no pods because of a typo or a missing label. */

import { DISPLAY_LIMITS } from '../../../../base/limits.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import { findLabelTypo, type Label, type LabelTypo } from '../../analysis/diagnosis/label-typo.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import { lookupInCluster } from '../../evaluate/lookup.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { findRequirementUnmetByPod } from '../peer-result.ts'
import type { SideResult } from '../results.ts'
import { formatPodMismatch } from './peer-words.ts'

interface MisspelledPolicy {
  indexed: IndexedPolicy
  typo: LabelTypo
}

/**
 * Finds the first few policies whose podSelector misspells a label of the pod and matches no workload. Expects
 * `policies` that do not select the pod.
 */
export function findMisspelledPolicies(
  policies: readonly IndexedPolicy[],
  pod: PodEndpoint,
  cluster: ManifestIndex,
): MisspelledPolicy[] {
  const misspelled: MisspelledPolicy[] = []
  for (const indexed of policies) {
    const { podSelector } = indexed.policy
    if (indexed.namespace !== pod.namespace || podSelector.incomplete) continue
    // A namespace can have thousands of policies, so workloads are only looked up for those with a similar label.
    const typo = findLabelTypo(podSelector, [pod.labels])
    if (!typo || cluster.memo(lookupInCluster).workloads(pod.namespace, podSelector).length > 0) continue
    misspelled.push({ indexed, typo })
    if (misspelled.length === DISPLAY_LIMITS.names) break
  }
  return misspelled
}

/** Finds a policy that would allow a denied connection, if its podSelector did not have a typo. */
export function findMisspelledCause(side: SideResult): MisspelledPolicy | undefined {
  const { verdict, ruling, selectedEnd, others, wouldAllow, context } = side
  if (verdict !== 'denied' || ruling || selectedEnd.type !== 'pod') return undefined
  return findMisspelledPolicies(others(), selectedEnd, context.cluster).find(({ indexed }) => wouldAllow(indexed))
}

/**
 * Names a policy that would allow a denied connection, but selects no workload, because of one label that the pod lacks.
 * Usually a kustomization has added that label to the selector, and the pod comes from outside of it.
 */
export function describeMissingLabel({ selectedEnd: pod, others, wouldAllow, context }: SideResult): string[] {
  if (pod.type !== 'pod') return []
  const { workloads } = context.cluster.memo(lookupInCluster)
  for (const indexed of others()) {
    const { podSelector } = indexed.policy
    if (indexed.namespace !== pod.namespace || podSelector.incomplete) continue
    const unmet = findRequirementUnmetByPod(pod, podSelector, indexed.api)
    const lacksOneLabel = unmet?.only && unmet.had === undefined
    if (lacksOneLabel && workloads(pod.namespace, podSelector).length === 0 && wouldAllow(indexed))
      return [`${indexed.title} would allow it. It ${formatPodMismatch(unmet)}`]
  }
  return []
}

export const describeMisspelledCause = ({ indexed, typo }: MisspelledPolicy): string =>
  `${indexed.title} would allow it, but selects pods with ${formatLabel(typo.written)}, not ${formatLabel(typo.meant)}`

export const buildMisspelledPolicyStep = ({ indexed, typo }: MisspelledPolicy, decides: boolean): StepDraft => ({
  role: 'policy',
  label: indexed.title,
  result: 'no-match',
  reason: `selects pods with ${formatLabel(typo.written)}, but the pod has ${formatLabel(typo.meant)} (near miss)`,
  at: atValue(typo.at),
  near: true,
  ...(decides && { decides }),
  object: indexed.object,
})

const formatLabel = ([key, value]: Label): string => `${quoteIfNeeded(key)}=${quoteIfNeeded(value)}`

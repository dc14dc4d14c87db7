import type { OtherPolicy } from '../../../cluster/other-policy.ts'
import { hasEncryptedValues } from '../../../objects/object.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import {
  allHold,
  blameEncryption,
  dependsOnTemplate,
  FILLED_IN,
  holdsOnlyIf,
  type Truth,
} from '../../contract/truth.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type Direction, rulesForDirection, TIERS } from '../model/model.ts'
import { mayOtherPolicySelect } from './calico.ts'
import type { Lookups } from './domains.ts'
import { matchNamespace, matchPodLabels } from './doubts.ts'
import type { Endpoint, PodEndpoint } from './endpoint.ts'
import { isNodeEndpoint } from './locations.ts'
import { isSelectablePod, type PeerContext, withLabelsForApi } from './peer.ts'
import { dnsLookupsOfPolicy, type IndexedPolicy, type PolicyIndex } from './policies.ts'

/** The policies of the source decide about egress, and those of the destination about ingress. */
export type TrafficSide = 'egress' | 'ingress'

export const SIDES: readonly TrafficSide[] = ['egress', 'ingress']

export const directionOfSide = (side: TrafficSide): Direction => (side === 'egress' ? 'Egress' : 'Ingress')

export const sideOfDirection = (direction: Direction): TrafficSide => (direction === 'Egress' ? 'egress' : 'ingress')

export interface SelectedPolicy {
  indexed: IndexedPolicy
  /** Never false. */
  selects: Truth
  /** If it selects the pod, traffic that no rule allows is denied. */
  isolates: boolean
  /** For a policy of Cilium that has DNS names as peers. */
  lookups?: Lookups
}

/**
 * The only function that decides which policies select a pod, or may select it. With a side, only those that isolate the
 * pod on that side or have rules for it. They are in the order in which they decide.
 */
export function selectPolicies(pod: PodEndpoint, index: PolicyIndex, side?: TrafficSide): SelectedPolicy[] {
  const selected: SelectedPolicy[] = []
  for (const indexed of index.candidates(pod)) {
    const { extension } = indexed.policy
    const directionMatch =
      extension?.rejection === undefined && (!side || appliesToDirection(indexed, directionOfSide(side)))
    const selectorMatch = directionMatch !== false && matchPolicySelector(indexed, pod)
    if (selectorMatch === false) continue
    const isIsolating =
      !extension || !side || isolatesDirection(indexed.policy, directionOfSide(side)) || mayIsolate(indexed)
    selected.push({
      indexed,
      selects: withCauseOf(indexed, allHold([selectorMatch, directionMatch])),
      isolates: isIsolating,
    })
  }
  if (index.adminAndCiliumPolicies.length === 0) return selected
  // Cilium learns the addresses for toFQDNs through dns rules, which can be in other policies.
  const lookups = { ofPod: selected.flatMap(({ indexed }) => dnsLookupsOfPolicy(indexed)), ofAllPods: index.lookups }
  return selected
    .map(selected => (side === 'egress' && hasLearnedNames(selected.indexed) ? { ...selected, lookups } : selected))
    .sort((a, b) => TIERS.indexOf(a.indexed.tier) - TIERS.indexOf(b.indexed.tier))
}

/** The evaluation treats all placeholders alike. This names the right cause for the unknown parts of a policy. */
export const withCauseOf = ({ isTemplate, object }: IndexedPolicy, answer: Truth): Truth =>
  isTemplate && hasEncryptedValues(object) ? blameEncryption(answer) : answer

const mayIsolate = ({ tier, hasOpenTypes }: IndexedPolicy): boolean => tier === 'NetworkPolicy' && hasOpenTypes

export const hasLearnedNames = ({ api, policy }: IndexedPolicy): boolean =>
  api === 'cilium' && policy.egress.some(({ peers }) => peers.some(({ target }) => target?.type === 'domain'))

const DESPITE_POLICY_TYPES = holdsOnlyIf(
  'the version of Cilium',
  'Cilium enforces the rules of a direction that policyTypes omits (cilium#48703)',
)

/** Checks whether a policy affects traffic in a direction. */
export function appliesToDirection({ policy, api, hasOpenTypes }: IndexedPolicy, direction: Direction): Truth {
  const hasRules = rulesForDirection(policy, direction).length > 0
  if (policy.extension ? hasRules : isolatesDirection(policy, direction)) return true
  return hasOpenTypes ? [FILLED_IN] : api === 'cilium' && hasRules && DESPITE_POLICY_TYPES
}

/**
 * Checks whether a policy selects a pod. The caller must ensure that the policy applies to the pod's namespace, as
 * `candidates` does.
 */
export function matchPolicySelector({ policy, api, namespace, isTemplate }: IndexedPolicy, pod: PodEndpoint): Truth {
  const hasLabels =
    isSelectablePod(pod, api) && matchPodLabels(policy.podSelector, withLabelsForApi(pod, api), isTemplate)
  if (hasLabels === false) return false
  const { namespaceSelector, when = true } = policy.extension ?? {}
  const isThere = !namespaceSelector || matchNamespace(namespaceSelector, pod, isTemplate)
  return allHold([hasLabels, isThere, when, !hasPlaceholder(namespace) || dependsOnTemplate(true)])
}

export const createPeerContext = (
  { indexed: { isTemplate, api, object }, lookups }: SelectedPolicy,
  namespace: string,
): PeerContext => ({
  namespace,
  isTemplate,
  isEncrypted: isTemplate && hasEncryptedValues(object),
  api,
  lookups,
})

/**
 * Finds the first policy that may apply to an end, but is not evaluated: another engine's policy, a Cilium node
 * policy, or an unknown field of a Cilium policy. It could override any verdict.
 */
export function findUnevaluatedPolicy(
  end: Endpoint,
  index: PolicyIndex,
  side: TrafficSide,
): { title: string } | undefined {
  const isForEnd = (policy: OtherPolicy) =>
    end.type === 'pod' &&
    !policy.filter &&
    isInScopeOfOtherPolicy(policy, end, side) &&
    mayOtherPolicySelect(policy, end)
  // Cilium only enforces node policies if an option enables them.
  const isForNode = (indexed: IndexedPolicy) =>
    indexed.policy.extension?.isForNodes &&
    !indexed.policy.extension.rejection &&
    (indexed.policy.extension.unevaluatedPart || appliesToDirection(indexed, directionOfSide(side)) !== false)
  const nodePolicy = isNodeEndpoint(end) ? index.adminAndCiliumPolicies.find(isForNode) : undefined
  return index.others.find(isForEnd) ?? nodePolicy ?? findUnevaluatedPart(end, index)
}

export const isInScopeOfOtherPolicy = (
  { sides, namespace, filter }: OtherPolicy,
  pod: PodEndpoint,
  side: TrafficSide,
): boolean =>
  sides.includes(side) &&
  (namespace === undefined || namespace === pod.namespace || hasPlaceholder(namespace)) &&
  (!filter?.selector || matchPodLabels(filter.selector, pod, true) !== false)

function findUnevaluatedPart(end: Endpoint, index: PolicyIndex): { title: string } | undefined {
  if (end.type !== 'pod' || !index.isCilium) return undefined
  for (const indexed of index.applicableIn(end.namespace)) {
    const { unevaluatedPart, rejection } = indexed.policy.extension ?? {}
    if (unevaluatedPart && !rejection && matchPolicySelector(indexed, end) !== false)
      return { title: `${unevaluatedPart.title} of ${indexed.title}` }
  }
  return undefined
}

/** Finds the toFQDNs that allow nothing, because Cilium only learns the addresses of names through a dns rule. */
import { memoizeByObject } from '../../../../base/memoize.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { CILIUM_KINDS } from '../../../../cluster/network-policy-kinds.ts'
import { isFinalObject } from '../../../../objects/object.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { isRuleForDns } from '../../analysis/dns.ts'
import { type EvaluationContext, runningPodOfWorkload } from '../../analysis/pod-policies.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { createOpenSamplePod } from '../../analysis/sample-ends.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import { CLUSTER_WIDE, dnsLookupsOfPolicy, type IndexedPolicy, type PolicyIndex } from '../../evaluate/policies.ts'
import { matchPolicySelector } from '../../evaluate/selection.ts'
import type { NetworkPolicyRule } from '../../model/model.ts'

export interface RuleOfPolicy {
  indexed: IndexedPolicy
  rule: NetworkPolicyRule
}

/** The first rule with toFQDNs of a policy whose pods have no dns rule. */
interface UnlearnedNames extends RuleOfPolicy {
  /** The rules that open the DNS port for these pods, the most widely shared one first. */
  portRules: RuleOfPolicy[]
}

/** The rule at which a missing dns rule is reported. */
interface MissingDnsRule extends RuleOfPolicy {
  names: UnlearnedNames
}

/** Lists where the dns rules are missing: at a rule for the DNS port in the same target, or else at toFQDNs. */
export function listMissingDnsRules(context: PolicyContext): MissingDnsRule[] {
  if (!context.hasDeployed) return []
  // An unread source for any namespace can contain a cluster-wide policy.
  const hasGap = mayBeInGap(context.cluster, CILIUM_KINDS.kinds)
  return getUnlearnedNames(context).flatMap(names => {
    const portRule = names.portRules.find(({ indexed }) => context.areTogether(indexed.object, names.indexed.object))
    if (portRule) return [{ ...portRule, names }]
    return hasGap ? [] : [{ indexed: names.indexed, rule: names.rule, names }]
  })
}

/** Keyed by the policy index, so all policies of a cluster share the result. */
const cacheOfIndex = memoizeByObject((_index: PolicyIndex): { unlearnedNames?: UnlearnedNames[] } => ({}))

function getUnlearnedNames(context: EvaluationContext): UnlearnedNames[] {
  const cache = cacheOfIndex(context.index)
  cache.unlearnedNames ??= listUnlearnedNames(context)
  return cache.unlearnedNames
}

/**
 * Lists the Cilium policies whose toFQDNs cannot match. Cilium only learns a name's addresses through a dns rule, and
 * no policy gives any of the selected pods such a rule.
 */
function listUnlearnedNames(context: EvaluationContext): UnlearnedNames[] {
  const policies = context.index.adminAndCiliumPolicies.filter(
    ({ api, policy }) => api === 'cilium' && !policy.extension?.rejection,
  )
  const dnsPolicies = policies.filter(mayHaveDnsRule)
  return policies.flatMap(indexed => {
    const rule = indexed.policy.egress.find(hasNamesAsPeers)
    if (!rule || dnsPolicies.includes(indexed)) return []
    const pods = listSelectedPods(indexed, context)
    const mayHaveDnsPolicy = (pod: PodEndpoint) => dnsPolicies.some(dnsPolicy => maySelect(dnsPolicy, pod, indexed))
    if (pods.length === 0 || pods.some(mayHaveDnsPolicy)) return []
    return [{ indexed, rule, portRules: listPortRules(pods, context) }]
  })
}

const mayHaveDnsRule = (indexed: IndexedPolicy): boolean =>
  dnsLookupsOfPolicy(indexed).length > 0 || indexed.policy.open || !isFinalObject(indexed.object)

export const hasNamesAsPeers = ({ action, peers }: NetworkPolicyRule): boolean =>
  !action && peers.some(({ target }) => target?.type === 'domain')

/**
 * Lists the known pods that a policy selects. The fallback is a sample pod that represents all pods it can select.
 * Empty for a node policy.
 */
function listSelectedPods(indexed: IndexedPolicy, context: EvaluationContext): PodEndpoint[] {
  const { cluster } = context
  const { podSelector, extension } = indexed.policy
  const isClusterWide = indexed.namespace === CLUSTER_WIDE
  const knownPods = (isClusterWide ? cluster.workloads : cluster.workloadsIn(indexed.namespace))
    .filter(({ hostNetwork, incomplete }) => !hostNetwork && !incomplete)
    .map(workload => runningPodOfWorkload(workload, context))
    .filter(pod => matchPolicySelector(indexed, pod) === true)
  if (knownPods.length > 0) return knownPods
  const samplePod = isClusterWide
    ? createOpenSamplePod({ podSelector, namespaceSelector: extension?.namespaceSelector }, cluster)
    : createOpenSamplePod({ podSelector }, cluster, indexed.namespace)
  return matchPolicySelector(indexed, samplePod) === false ? [] : [samplePod]
}

/** Whether a policy may select a pod of `policyOfPod`. A policy that names no namespace can be applied to any. */
function maySelect(indexed: IndexedPolicy, pod: PodEndpoint, policyOfPod: IndexedPolicy): boolean {
  const isPodAnywhere = isNamespaceOpen(policyOfPod) && (policyOfPod.namespace !== CLUSTER_WIDE || !pod.workload)
  const mayShareNamespace = indexed.namespace === pod.namespace || isNamespaceOpen(indexed) || isPodAnywhere
  return mayShareNamespace && matchPolicySelector(indexed, pod) !== false
}

const isNamespaceOpen = ({ namespace, policy }: IndexedPolicy): boolean =>
  namespace === CLUSTER_WIDE || policy.metadata.namespace === '' || hasPlaceholder(namespace)

/** Lists the rules for the DNS port in the policies that certainly select all of these pods. */
function listPortRules(pods: readonly PodEndpoint[], { evaluator }: EvaluationContext): RuleOfPolicy[] {
  const [policies = [], ...policiesOfOtherPods] = pods.map(pod =>
    evaluator.policies('egress', pod).flatMap(({ indexed, selects }) => (selects === true ? [indexed] : [])),
  )
  return policies
    .filter(indexed => indexed.api !== 'admin' && isFinalObject(indexed.object))
    .filter(indexed => policiesOfOtherPods.every(otherPolicies => otherPolicies.includes(indexed)))
    .sort(compareByReach)
    .flatMap(indexed => indexed.policy.egress.filter(opensDnsPort).map(rule => ({ indexed, rule })))
}

const opensDnsPort = (rule: NetworkPolicyRule): boolean =>
  !rule.action && !rule.noMatch && !hasNamesAsPeers(rule) && isRuleForDns(rule, 'UDP')

/** Puts Cilium's policies first, because only they can have a dns rule, and then those that select more pods. */
const compareByReach = (a: IndexedPolicy, b: IndexedPolicy): number =>
  Number(!a.policy.extension) - Number(!b.policy.extension) ||
  Number(a.namespace !== CLUSTER_WIDE) - Number(b.namespace !== CLUSTER_WIDE) ||
  a.policy.podSelector.matchLabels.size - b.policy.podSelector.matchLabels.size ||
  a.title.localeCompare(b.title, 'en')

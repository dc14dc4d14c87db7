/** Shared code for the checks of egress to kube-apiserver. */
import { listAnd } from '../../../../base/wording.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { NETWORK_POLICY_KINDS } from '../../../../cluster/network-policy-kinds.ts'
import { selectsAllNamespaces } from '../../../../cluster/read-namespace.ts'
import { type LabelSelector, selectsAll } from '../../../../objects/selectors.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { addCiliumRules, writeCiliumPort } from '../../allow/cilium-writer.ts'
import { findIsolatingPolicies } from '../../analysis/pod-policies.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { podsMatchingPeer } from '../../analysis/selected-pods.ts'
import {
  API_SERVER,
  API_SERVER_ANYWHERE,
  API_SERVER_ENTITY,
  apiServerPorts,
  isOnlyApiServiceIp,
  listsApiServerPort,
  possibleApiServerPorts,
} from '../../evaluate/api-server.ts'
import { verdictAtPort } from '../../evaluate/decision.ts'
import type { PodEndpoint } from '../../evaluate/endpoint.ts'
import { matchPeers } from '../../evaluate/peer.ts'
import type { IndexedPolicy } from '../../evaluate/policies.ts'
import { opensPort } from '../../evaluate/ports.ts'
import type { NetworkPolicy, NetworkPolicyRule, Peer } from '../../model/model.ts'
import { appendNetworkRules } from '../../model/parts.ts'

/** Whether the pod certainly cannot reach kube-apiserver, on whichever port that listens. */
export function isCutOffFromApiServer(pod: PodEndpoint, context: PolicyContext): boolean {
  const { cluster, evaluator } = context
  if (pod.hostNetwork || mayBeInGap(cluster, NETWORK_POLICY_KINDS, pod.namespace)) return false
  const decision = evaluator.side('egress', pod, API_SERVER_ANYWHERE)
  if (possibleApiServerPorts(cluster).some(port => verdictAtPort(decision, port) !== 'denied')) return false
  // Unlike the evaluator, this also finds the policies without a namespace, which may be applied to the pod's.
  const policies = findIsolatingPolicies(pod, 'Egress', context)
  const mayAllow = (rule: NetworkPolicyRule) => matchPeers(rule, API_SERVER_ANYWHERE, pod) !== false
  return policies?.every(({ policy }) => !rulesWithApiPort(policy, context).some(mayAllow)) ?? false
}

const rulesWithApiPort = ({ egress }: NetworkPolicy, { cluster }: PolicyContext): NetworkPolicyRule[] =>
  egress.filter(rule => possibleApiServerPorts(cluster).some(({ protocol, port }) => opensPort(rule, protocol, port)))

/** A peer that was written for kube-apiserver, but does not match it. */
interface Attempt {
  peer: Peer
  /** False if the peer could also be intended for pods. */
  isCertain: boolean
}

export const findApiServerAttempts = (policy: NetworkPolicy, context: PolicyContext): Attempt[] =>
  rulesWithApiPort(policy, context).flatMap(rule => rule.peers.flatMap(peer => asAttempt(peer, rule, context) ?? []))

/**
 * Guesses whether a peer is intended for kube-apiserver: an ipBlock with its cluster IP, or selectors for "default",
 * kube-system or all namespaces.
 */
function asAttempt(peer: Peer, rule: NetworkPolicyRule, context: PolicyContext): Attempt | undefined {
  const { ipBlock, namespaceSelector, podSelector } = peer
  if (ipBlock) return isOnlyApiServiceIp(ipBlock) ? { peer, isCertain: true } : undefined
  if (!namespaceSelector) return undefined
  if (!selectsAllNamespaces(namespaceSelector) && !hasValue(namespaceSelector, 'default', 'kube-system'))
    return undefined
  if (podSelector && !selectsAll(podSelector)) {
    // If the files have these pods, another rule reports that they use hostNetwork.
    const isMeantForApiServer =
      hasValue(podSelector, API_SERVER.title, 'apiserver') && podsMatchingPeer(peer, context).length === 0
    return isMeantForApiServer ? { peer, isCertain: true } : undefined
  }
  if (listsApiServerPort(rule)) return { peer, isCertain: true }
  const listedPorts = new Set(rule.ports.map(({ port }) => port))
  // With port 80, the rule is for web servers.
  return listedPorts.has(443) && !listedPorts.has(80) ? { peer, isCertain: false } : undefined
}

const hasValue = ({ matchLabels }: LabelSelector, ...values: string[]): boolean =>
  matchLabels.values().some(value => values.includes(value))

/**
 * Returns the fix that adds an egress rule for kube-apiserver. It is not preferred, because the author decides what a
 * policy allows.
 */
export function allowApiServerFix(
  indexed: Pick<IndexedPolicy, 'policy' | 'object'>,
  { cluster }: PolicyContext,
): FixPlan {
  const ports = apiServerPorts(cluster)
  const allowPorts = `Allow TCP ${listAnd(ports.map(({ port }) => `${port}`))}`
  // Unlike a Cilium policy, a plain NetworkPolicy cannot name kube-apiserver as a peer.
  if (!indexed.policy.extension)
    return {
      title: `${allowPorts} (to every destination)`,
      changes: appendNetworkRules(indexed, 'Egress', [{ ports }]),
    }
  const rule = { toEntities: [API_SERVER_ENTITY], toPorts: [{ ports: ports.map(writeCiliumPort) }] }
  return {
    title: `${allowPorts} to the entity ${API_SERVER_ENTITY}`,
    changes: addCiliumRules(indexed, 'egress', [rule]),
  }
}

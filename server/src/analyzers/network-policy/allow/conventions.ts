/** Detects how the existing rules write labels and ports, so that a new rule can follow the same style. */
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { LabelSelector, Labels } from '../../../objects/selectors.ts'
import type { Json } from '../../../yaml/change.ts'
import { isRuleForDns } from '../analysis/dns.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import type { NeededPort } from '../evaluate/port-set.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { PolicyPort } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import { choosePodLabels, hasAllLabels, hasVersionLabel, isWholeWorkload, type PodChoice } from './selectors.ts'
import type { DenyingSide } from './sides.ts'
import type { EditContext } from './writer.ts'

const isNetworkPolicy = ({ policy }: IndexedPolicy): boolean => !policy.extension

/**
 * Returns two lists in order of precedence: the NetworkPolicies that isolate the selected end, and all NetworkPolicies
 * in its namespace.
 */
function listNeighbors({ side, selectedEnd }: DenyingSide, { evaluator }: EditContext): IndexedPolicy[][] {
  const selecting = evaluator
    .policies(side, selectedEnd)
    .flatMap(({ indexed, selects }) => (selects === true ? indexed : []))
  return [selecting, evaluator.index.inNamespace(selectedEnd.namespace)].map(policies =>
    policies.filter(isNetworkPolicy),
  )
}

/**
 * Chooses the labels for a peer selector. Prefers the labels that an existing rule uses for the same pods, then the
 * podSelector of the peer's own policy.
 */
export function choosePeerLabels(pod: PodEndpoint, denying: DenyingSide, context: EditContext): PodChoice {
  const { namespace } = denying.selectedEnd
  const inRules = listNeighbors(denying, context)
    .flat()
    .flatMap(({ policy }) => allPolicyRules(policy).flatMap(({ peers }) => peers))
    .flatMap(peer => (peer.podSelector && matchPeer(peer, pod, { namespace }) === true ? peer.podSelector : []))
  return chooseLabelsLike([...inRules, ...listPolicySelectors(pod, context)], pod, context.cluster)
}

/** Chooses the labels for the selector of a new policy, which include `required`. */
export const chooseSelectedLabels = (pod: PodEndpoint, context: EditContext, required?: Labels): PodChoice =>
  chooseLabelsLike(listPolicySelectors(pod, context), pod, context.cluster, required)

const listPolicySelectors = ({ namespace }: PodEndpoint, { evaluator }: EditContext): LabelSelector[] =>
  evaluator.index
    .inNamespace(namespace)
    .filter(isNetworkPolicy)
    .map(({ policy }) => policy.podSelector)

/** Uses the first selector that selects the pod's workload and no other. The fallback is the workload's own selector. */
function chooseLabelsLike(
  selectors: readonly LabelSelector[],
  pod: PodEndpoint,
  cluster: ManifestIndex,
  requiredLabels: Labels = new Map(),
): PodChoice {
  const isSuitable = ({ matchLabels, matchExpressions, incomplete }: LabelSelector) =>
    !incomplete &&
    matchExpressions.length === 0 &&
    matchLabels.size > 0 &&
    !hasVersionLabel(matchLabels) &&
    hasAllLabels(pod.labels, matchLabels) &&
    hasAllLabels(matchLabels, requiredLabels) &&
    cluster
      .workloadsIn(pod.namespace)
      .every(workload => workload === pod.workload || !hasAllLabels(workload.labels, matchLabels))
  const selector = isWholeWorkload(pod) ? selectors.find(isSuitable) : undefined
  return selector ? { labels: selector.matchLabels, absentKeys: [] } : choosePodLabels(pod, cluster, requiredLabels)
}

/**
 * Writes the ports of a new rule in the style of nearby policies: by name if they use that name, and without "protocol:
 * TCP" if they all omit it.
 */
export function writePortsLikeNeighbors(denyingSide: DenyingSide, context: EditContext): Json[] {
  const existingPorts =
    listNeighbors(denyingSide, context)
      .map(listWrittenPorts)
      .find(({ length }) => length > 0) ?? []
  const tcpPorts = existingPorts.filter(port => protocolOfPort(port) === 'TCP')
  const omitsTcp =
    tcpPorts.length > 0 &&
    tcpPorts.every(({ protocol }) => protocol === undefined) &&
    denyingSide.ports.every(({ protocol }) => protocol === 'TCP')
  return denyingSide.ports.map(neededPort => {
    const name = findPortName(neededPort, denyingSide)
    const port = name && existingPorts.some(existingPort => existingPort.port === name) ? name : neededPort.port
    return { ...(!omitsTcp && { protocol: neededPort.protocol }), port: neededPort.name ?? port }
  })
}

/**
 * Lists the ports in the policies' rules. DNS rules are skipped: they need both protocols, so they do not show the
 * author's style.
 */
const listWrittenPorts = (policies: readonly IndexedPolicy[]): PolicyPort[] =>
  policies
    .flatMap(({ policy }) => allPolicyRules(policy))
    .flatMap(rule => (isRuleForDns(rule, 'UDP') ? [] : rule.ports))

/** The name of the port in the destination's containers. */
function findPortName({ protocol, port }: NeededPort, { side, selectedEnd, peer }: DenyingSide): string | undefined {
  const destination = side === 'egress' ? peer : selectedEnd
  if (destination.type === 'address' || !destination.workload || destination.hostNetwork) return undefined
  return destination.ports.find(declared => declared.protocol === protocol && declared.port === port)?.name
}

import { selectsAllNamespaces } from '../../../cluster/read-namespace.ts'
import { parseCidr } from '../../../kubernetes/cidr.ts'
import { isFinalObject } from '../../../objects/object.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { opensPort } from '../evaluate/ports.ts'
import { isolatesDirection, protocolOfPort } from '../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../model/model.ts'
import { hasExclusions } from './covers.ts'
import { findFirstOrPair, findOrPairEvidence } from './or-pair.ts'
import { isDecidedElsewhere, isWrittenForWorkload, mayDenyTcpPort } from './pod-policies.ts'
import type { PolicyContext } from './policy-context.ts'
import { UNMATCHED_PEERS } from './sample-ends.ts'
import { selectedPods } from './selected-pods.ts'
import { findSensitivePort, listSensitivePorts, type SensitivePort } from './sensitive-ports.ts'

export interface Exposure extends SensitivePort {
  audience: 'everyone' | 'internet' | 'cluster'
  /** The peer that is too wide; undefined if the rule has none. */
  peer: Peer | undefined
}

/**
 * Finds the ingress rules that open a sensitive port, such as a database's, to the internet or to every pod. Maps each
 * rule to the first such port that no deny rule may block.
 */
export function findExposedPorts(context: PolicyContext): ReadonlyMap<NetworkPolicyRule, Exposure> {
  const { policy, object } = context
  const exposuresByRule = new Map<NetworkPolicyRule, Exposure>()
  const wideOpenRules = policy.ingress.filter(rule => isWide(rule, context))
  if (
    wideOpenRules.length === 0 ||
    policy.incomplete ||
    !isFinalObject(object) ||
    !isolatesDirection(policy, 'Ingress')
  )
    return exposuresByRule
  const pods = selectedPods(context).filter(pod => !pod.hostNetwork && !isDecidedElsewhere(pod, 'Ingress', context))
  if (pods.length === 0) return exposuresByRule
  const workloads = pods.flatMap(({ workload }) =>
    workload && isWrittenForWorkload(context, workload, context.areTogether) ? [workload] : [],
  )
  const containerPorts = workloads.flatMap(({ ports }) => ports)
  const portNumbersByName = new Map(containerPorts.map(({ name, port }) => [name, port]))
  const sensitivePortsByNumber = new Map(workloads.flatMap(listSensitivePorts).map(server => [server.port, server]))
  for (const rule of wideOpenRules) {
    const rulePortNumbers = rule.ports
      .filter(port => protocolOfPort(port) === 'TCP')
      .flatMap(({ port }) => (typeof port === 'string' ? portNumbersByName.get(port) : port) ?? [])
    const [exposure] = [
      ...rulePortNumbers.flatMap(port => findSensitivePort(port) ?? []),
      ...[...sensitivePortsByNumber.values()].filter(({ port }) => opensPort(rule, 'TCP', port)),
    ].flatMap(sensitivePort => {
      const isOpenTo = (source: Endpoint) =>
        pods.some(pod => !mayDenyTcpPort(pod, 'Ingress', source, sensitivePort.port, context))
      const audience = audienceOf(rule, isOpenTo(UNMATCHED_PEERS.internet), isOpenTo(UNMATCHED_PEERS.cluster))
      return audience ? { ...sensitivePort, ...audience } : []
    })
    if (exposure) exposuresByRule.set(rule, exposure)
  }
  return exposuresByRule
}

/** The sources that the rule allows, and that no policy of another kind denies. */
function audienceOf({ peers }: NetworkPolicyRule, isOpenToInternet: boolean, isOpenToCluster: boolean) {
  const peer =
    peers.find(candidatePeer => isOpenToInternet && isInternet(candidatePeer)) ??
    peers.find(candidatePeer => isOpenToCluster && isEveryPod(candidatePeer))
  if (peer) return { peer, audience: peer.ipBlock ? 'internet' : 'cluster' } as const
  if (peers.length > 0 || !(isOpenToInternet || isOpenToCluster)) return undefined
  if (!isOpenToCluster) return { peer, audience: 'internet' } as const
  return { peer, audience: isOpenToInternet ? 'everyone' : 'cluster' } as const
}

/**
 * Checks whether a rule admits the internet or every pod. Ignores rules where the cause is an extra dash (OR instead of
 * AND) or an undone exclusion, which other lint rules report.
 */
function isWide(rule: NetworkPolicyRule, context: PolicyContext): boolean {
  const { peers } = rule
  if (peers.length === 0 || peers.some(isInternet)) return true
  if (!peers.some(isEveryPod) || peers.some(peer => !peer.ipBlock && hasExclusions(peer))) return false
  const pair = findFirstOrPair(rule)
  return !pair || !findOrPairEvidence(pair, context)
}

/** Two halves are a common way around checks for 0.0.0.0/0. */
const isInternet = ({ ipBlock }: Peer): boolean => ipBlock !== undefined && (parseCidr(ipBlock.cidr)?.prefix ?? 2) <= 1

const isEveryPod = ({ namespaceSelector, podSelector }: Peer): boolean =>
  namespaceSelector !== undefined &&
  selectsAllNamespaces(namespaceSelector) &&
  (!podSelector || selectsAll(podSelector))

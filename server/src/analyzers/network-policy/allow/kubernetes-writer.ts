/** Writes rules of NetworkPolicies. */
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import { labelsAddedToSelectors } from '../../../objects/object.ts'
import type { Labels } from '../../../objects/selectors.ts'
import type { Json } from '../../../yaml/change.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { directionOfSide } from '../evaluate/selection.ts'
import { rulesForDirection } from '../model.ts'
import { appendNetworkRule, peersPath } from '../parts.ts'
import { choosePodLabels, hasAllLabels, lacksLabels, writePodSelector, writeSingleAddressCidr } from './selectors.ts'
import { type DenyingSide, ENDS } from './sides.ts'
import { type EditContext, isOnlyForPeer, isOnlyForPorts, type PolicyWriter } from './writer.ts'

export function createKubernetesWriter(denying: DenyingSide, { evaluator, cluster }: EditContext): PolicyWriter {
  const { side, subject, ports } = denying
  const direction = directionOfSide(side)
  const addedLabels = evaluator
    .policies(side, subject)
    .flatMap(({ indexed, isolates }) => (isolates ? [...labelsAddedToSelectors(indexed.object)] : []))
  const peer = writePeer(denying, cluster, new Map(addedLabels))
  const newRule = { ...(peer && { [ENDS[side].peer]: [peer] }), ports }
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    peers: peer ? [peer] : [],
    addPorts: indexed =>
      rulesForDirection(indexed.policy, direction)
        .filter(rule => isOnlyForPeer(rule, indexed, denying))
        .map(rule => ports.map(value => ({ op: 'append', path: [...rule.path, 'ports'], value }))),
    addPeer: ({ policy }) =>
      rulesForDirection(policy, direction)
        .filter(rule => isOnlyForPorts(rule, ports))
        .flatMap(rule => (peer ? [[{ op: 'append', path: peersPath(rule), value: peer }]] : [])),
    addRule: indexed => [appendNetworkRule(indexed, direction, newRule)],
    writeSpec: pods => ({ podSelector: writePodSelector(pods), policyTypes: [direction], [side]: [newRule] }),
  }
}

/** undefined if only a rule for all peers can match, because no file shows the address. */
function writePeer(
  { subject, peer, mayBeApart }: DenyingSide,
  cluster: ManifestCluster,
  addedLabels: Labels,
): Json | undefined {
  if (peer.type === 'address') return peer.ip && { ipBlock: { cidr: writeSingleAddressCidr(peer.ip) } }
  if (peer.hostNetwork) return undefined
  const podSelector = writePeerSelector(peer, cluster, addedLabels)
  if (peer.namespace === subject.namespace && !mayBeApart) return { podSelector }
  const namespaceSelector = { matchLabels: { [NAMESPACE_NAME_LABEL]: peer.namespace } }
  return lacksLabels(peer) ? { namespaceSelector } : { namespaceSelector, podSelector }
}

/** kustomize adds `addedLabels` to each matchLabels, so pods without them can only be selected by expressions. */
function writePeerSelector(pod: PodEndpoint, cluster: ManifestCluster, addedLabels: Labels): Json {
  const pods = choosePodLabels(pod, cluster)
  const selector = writePodSelector(pods)
  if (pods.labels.size === 0 || hasAllLabels(pod.labels, addedLabels)) return selector
  const expressions = Array.from(pods.labels, ([key, value]) => ({ key, operator: 'In', values: [value] }))
  return { matchExpressions: [...expressions, ...(selector.matchExpressions ?? [])] }
}

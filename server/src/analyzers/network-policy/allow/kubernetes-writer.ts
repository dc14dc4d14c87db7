/** Writes rules of NetworkPolicies. */

import { labelsAddedToSelectors } from '../../../objects/object.ts'
import type { Labels } from '../../../objects/selectors.ts'
import type { Json } from '../../../yaml/change.ts'
import { buildDnsRule } from '../analysis/dns.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { isTheInternet, PRIVATE_NETWORKS } from '../evaluate/public-addresses.ts'
import { directionOfSide } from '../evaluate/selection.ts'
import { rulesForDirection } from '../model/model.ts'
import { appendNetworkRules, peersPath } from '../model/parts.ts'
import { choosePeerLabels, writePortsLikeNeighbors } from './conventions.ts'
import {
  chooseNamespaceLabels,
  hasAllLabels,
  lacksLabels,
  type PodChoice,
  writePodSelector,
  writeSingleAddressCidr,
} from './selectors.ts'
import { type DenyingSide, ENDS } from './sides.ts'
import { type EditContext, isOnlyForPeer, isOnlyForPorts, type PolicyWriter } from './writer.ts'

/**
 * Creates the functions that allow a denied ingress or egress in NetworkPolicy syntax: by adding ports or a peer to a
 * rule, by adding a rule, or with a new policy. `addPorts` and `addPeer` return one alternative per suitable rule.
 */
export function createKubernetesWriter(denyingSide: DenyingSide, context: EditContext): PolicyWriter {
  const { side, selectedEnd: selectedPod, ports, addsDns } = denyingSide
  const direction = directionOfSide(side)
  const isolatingObjects = context.evaluator
    .policies(side, selectedPod)
    .flatMap(({ indexed, isolates }) => (isolates ? indexed.object : []))
  const kustomizeLabels = new Map(isolatingObjects.flatMap(object => [...labelsAddedToSelectors(object)]))
  const peer = writePeer(denyingSide, context, kustomizeLabels)
  const writtenPorts = writePortsLikeNeighbors(denyingSide, context)
  const newRule = { ...(peer && { [ENDS[side].peer]: [peer] }), ports: writtenPorts }
  const newRules = addsDns ? [newRule, buildDnsRule(kustomizeLabels)] : [newRule]
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    peers: peer && !addsDns ? [peer] : [],
    addPorts: indexed =>
      rulesForDirection(indexed.policy, direction)
        .filter(rule => isOnlyForPeer(rule, indexed, denyingSide))
        .map(rule => writtenPorts.map(value => ({ op: 'append', path: [...rule.path, 'ports'], value }))),
    addPeer: ({ policy }) =>
      rulesForDirection(policy, direction)
        .filter(rule => isOnlyForPorts(rule, ports))
        .flatMap(rule => (peer ? [[{ op: 'append', path: peersPath(rule), value: peer }]] : [])),
    addRule: indexed => appendNetworkRules(indexed, direction, newRules),
    writeSpec: pods => ({ podSelector: writePodSelector(pods), policyTypes: [direction], [side]: newRules }),
  }
}

/**
 * Writes an item of `from` or `to`. Returns undefined if the address is unknown, so that only a rule for all peers can
 * match.
 */
function writePeer(denying: DenyingSide, context: EditContext, addedLabels: Labels): Json | undefined {
  const { selectedEnd, peer, mayDifferInNamespace } = denying
  if (isTheInternet(peer)) return { ipBlock: { cidr: '0.0.0.0/0', except: PRIVATE_NETWORKS } }
  if (peer.type === 'address') return peer.ip && { ipBlock: { cidr: writeSingleAddressCidr(peer.ip) } }
  if (peer.hostNetwork) return undefined
  const podSelector = writePeerSelector(peer, choosePeerLabels(peer, denying, context), addedLabels)
  if (peer.namespace === selectedEnd.namespace && !mayDifferInNamespace) return { podSelector }
  const namespaceSelector = { matchLabels: chooseNamespaceLabels(peer) }
  return lacksLabels(peer) ? { namespaceSelector } : { namespaceSelector, podSelector }
}

/**
 * Writes a peer's podSelector. kustomize adds `addedLabels` to each matchLabels, so pods without these labels are
 * selected by matchExpressions.
 */
function writePeerSelector(pod: PodEndpoint, pods: PodChoice, addedLabels: Labels): Json {
  const selector = writePodSelector(pods)
  if (pods.labels.size === 0 || hasAllLabels(pod.labels, addedLabels)) return selector
  const expressions = Array.from(pods.labels, ([key, value]) => ({ key, operator: 'In', values: [value] }))
  return { matchExpressions: [...expressions, ...(selector.matchExpressions ?? [])] }
}

/**
 * Plans an edit that adds a peer to a rule that already lists similar peers. The new peer gets all ports of the rule,
 * for all pods of the policy.
 */
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { type LabelSelector, selectsAll, selectsLabels } from '../../../objects/selectors.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { opensPort } from '../evaluate/ports.ts'
import { type NetworkPolicyRule, networkRuleLabel, type Peer } from '../model/model.ts'
import { peersPath } from '../model/parts.ts'
import { choosePeerLabels } from './conventions.ts'
import { hasNamedPort } from './needed.ts'
import { chooseNamespaceLabels, lacksLabels, type PodChoice, writePodSelector } from './selectors.ts'
import type { SideEdit } from './side-edits.ts'
import type { DenyingSide } from './sides.ts'
import type { EditContext } from './writer.ts'

/**
 * Finds a NetworkPolicy rule that already opens the needed ports to a list of pods or namespaces, and returns an edit
 * that adds the denied peer to that list. Cilium and admin policies (`extension`) are skipped.
 */
export function findListedPeerEdit(denyingSide: DenyingSide, context: EditContext): SideEdit | undefined {
  const { side, selectedEnd: selectedPod, peer, ports } = denyingSide
  if (hasNamedPort(ports)) return undefined
  if (peer.type === 'address' || peer.hostNetwork || peer.isNamespaceUnknown !== selectedPod.isNamespaceUnknown)
    return undefined
  const hasPorts = (rule: NetworkPolicyRule) =>
    ports.every(({ protocol, port }) => opensPort(rule, protocol, port, side === 'egress' ? peer : selectedPod))
  const peerLabels = choosePeerLabels(peer, denyingSide, context)
  for (const { indexed, selects } of context.evaluator.policies(side, selectedPod)) {
    if (selects !== true || indexed.policy.extension) continue
    for (const rule of indexed.policy[side].filter(hasPorts)) {
      const change =
        peer.namespace === selectedPod.namespace
          ? addPods(rule, peer, peerLabels)
          : addNamespace(rule, peer, peerLabels)
      const place = `the list of ${side} ${networkRuleLabel(rule)} of NetworkPolicy ${indexed.title}`
      if (change) return { place, edit: { object: indexed.object, changes: [change] } }
    }
  }
  return undefined
}

const isList = (peers: readonly Peer[]): boolean => peers.length > 1

const appendPeer = (rule: NetworkPolicyRule, after: readonly Peer[], value: Json): Change => ({
  op: 'append',
  path: peersPath(rule),
  index: (after.at(-1)?.index ?? 0) + 1,
  value,
})

function addPods(rule: NetworkPolicyRule, pod: PodEndpoint, pods: PodChoice): Change | undefined {
  const localPeers = rule.peers.filter(({ podSelector, namespaceSelector }) => podSelector && !namespaceSelector)
  if (lacksLabels(pod)) return undefined
  const inValues = localPeers.flatMap(({ podSelector }) => addToValues(podSelector, pod.labels) ?? [])
  if (inValues.length > 0 || !isList(localPeers)) return inValues[0]
  return appendPeer(rule, localPeers, { podSelector: writePodSelector(pods) })
}

/**
 * Adds the pod's namespace to a rule that lists namespaces, either in the values of an "In" expression or as separate
 * peers.
 */
function addNamespace(rule: NetworkPolicyRule, pod: PodEndpoint, podLabels: PodChoice): Change | undefined {
  const namespaceLabels = pod.hasUnnamedNamespace
    ? new Map(Object.entries(chooseNamespaceLabels(pod)))
    : pod.namespaceLabels
  const admitsPod = ({ podSelector }: Peer) => !podSelector || selectsLabels(podSelector, pod.labels)
  const [expressionChange] = rule.peers
    .filter(admitsPod)
    .flatMap(({ namespaceSelector }) => addToValues(namespaceSelector, namespaceLabels) ?? [])
  const namespacePeers = rule.peers.filter(({ namespaceSelector }) =>
    namespaceSelector?.matchLabels.has(NAMESPACE_NAME_LABEL),
  )
  if (expressionChange || !isList(namespacePeers)) return expressionChange
  const namespaceSelector = { matchLabels: chooseNamespaceLabels(pod) }
  const listsWholeNamespaces = namespacePeers.every(({ podSelector }) => !podSelector || selectsAll(podSelector))
  if (listsWholeNamespaces || lacksLabels(pod)) return appendPeer(rule, namespacePeers, { namespaceSelector })
  return appendPeer(rule, namespacePeers, {
    namespaceSelector,
    podSelector: writePodSelector(podLabels),
  })
}

/** Adds a value to a selector whose only condition is "In". */
function addToValues(selector: LabelSelector | undefined, labels: PodEndpoint['labels']): Change | undefined {
  const [requirement, ...others] = selector?.matchExpressions ?? []
  if (requirement?.operator !== 'In' || others.length > 0 || selector?.matchLabels.size) return undefined
  const value = labels.get(requirement.key)
  return value === undefined ? undefined : { op: 'append', path: [...requirement.path, 'values'], value }
}

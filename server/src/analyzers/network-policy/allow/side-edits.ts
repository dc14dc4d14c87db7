/** Decides which policy gets the rule for one side (egress or ingress) of a connection. */

import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { destinationOf } from '../../../cluster/gap.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type Labels, selectsAll, selectsLabels } from '../../../objects/selectors.ts'
import { type ObjectEdit, pickUnusedName } from '../../contract/candidate-edit.ts'
import { holdsAsWritten } from '../../contract/truth.ts'
import { isDnsPort, isRuleForDns } from '../analysis/dns.ts'
import { API_SERVER, isApiServer } from '../evaluate/api-server.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import { CLUSTER_WIDE, type IndexedPolicy } from '../evaluate/policies.ts'
import { matchPolicySelector, type SelectedPolicy, selectPolicies } from '../evaluate/selection.ts'
import { endpointOfWorkload } from '../explain/resolve-ends.ts'
import { ACCOUNT_KEY } from '../model/cilium/labels.ts'
import { policyApiOf } from '../model/kinds.ts'
import type { NetworkPolicyRule } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'
import { needsCiliumRule } from './cilium-peers.ts'
import { createCiliumWriter } from './cilium-writer.ts'
import { chooseSelectedLabels } from './conventions.ts'
import { createKubernetesWriter } from './kubernetes-writer.ts'
import { hasNamedPort } from './needed.ts'
import { lacksLabels } from './selectors.ts'
import { type DenyingSide, ENDS } from './sides.ts'
import type { EditContext, PolicyWriter } from './writer.ts'

export interface SideEdit {
  /** "NetworkPolicy shop/web", or "a new NetworkPolicy". */
  place: string
  edit: ObjectEdit
  /** The edit adds ports to an existing rule, whose peer can match more than the requested end. */
  reusesPeer?: boolean
}

/**
 * Lists alternative edits that allow a pod's denied ingress or egress, from the shortest change to a new policy. An
 * existing policy is only changed if it is dedicated to the pod, meaning that it selects no other workload.
 */
export function listSideEdits(denyingSide: DenyingSide, context: EditContext): SideEdit[] {
  const { side, selectedEnd: selectedPod } = denyingSide
  const { evaluator, cluster } = context
  const isolatingPolicies = filterSelectingAsWritten(
    evaluator.policies(side, selectedPod).filter(({ isolates }) => isolates),
  )
  const isCiliumRequired = evaluator.index.isCilium && needsCiliumRule(denyingSide)
  const prefersCilium = isCiliumRequired || isolatingPolicies.some(isCiliumPolicy)
  // The pod is already isolated, so a policy of Cilium for its other direction can also get the rule.
  const ciliumPolicies = prefersCilium
    ? filterSelectingAsWritten(selectPolicies(selectedPod, evaluator.index)).filter(isCiliumPolicy)
    : []
  const policies = [...new Set([...isolatingPolicies, ...ciliumPolicies])]
  const dedicatedPolicies = policies.filter(policy => isDedicated(policy, selectedPod, cluster))

  const ciliumWriter = createCiliumWriter(denyingSide, context)
  const kubernetesWriter = createKubernetesWriter(denyingSide, context)
  const policiesForNewPeers = listGeneralPolicies(dedicatedPolicies, isolatingPolicies, denyingSide)
  const existingPolicyEdits = dedicatedPolicies
    .filter(policy => isCiliumPolicy(policy) || !isCiliumRequired)
    .flatMap(policy => {
      const edits = changePolicy(policy, isCiliumPolicy(policy) ? ciliumWriter : kubernetesWriter, denyingSide)
      return policiesForNewPeers.includes(policy) ? edits : edits.filter(({ reusesPeer }) => reusesPeer)
    })

  const { apiVersion, kind, writeSpec } = prefersCilium ? ciliumWriter : kubernetesWriter
  const metadata = { name: nameNewPolicy(denyingSide, context), namespace: selectedPod.namespace }
  const spec = writeSpec(chooseSelectedLabels(selectedPod, context, labelsOfIsolatedPods(isolatingPolicies)))
  const neighborObjects = listPlacementAnchors(selectedPod, [...new Set([...dedicatedPolicies, ...policies])], cluster)
  return [
    ...existingPolicyEdits,
    { place: `a new ${kind}`, edit: { values: [{ apiVersion, kind, metadata, spec }], near: neighborObjects } },
  ]
}

const filterSelectingAsWritten = (policies: readonly SelectedPolicy[]): IndexedPolicy[] =>
  policies.filter(selected => holdsAsWritten(selected.selects)).map(({ indexed }) => indexed)

const isCiliumPolicy = ({ object }: IndexedPolicy): boolean => policyApiOf(object) === 'cilium'

/**
 * Whether a policy that selects the pod is for no other workload. A pod without known labels represents its whole
 * namespace, so any policy of that namespace counts, except a default deny.
 */
function isDedicated(indexed: IndexedPolicy, pod: PodEndpoint, cluster: ManifestIndex): boolean {
  const { podSelector, extension } = indexed.policy
  const isClusterWide = indexed.namespace === CLUSTER_WIDE
  if (lacksLabels(pod)) return !isClusterWide && allPolicyRules(indexed.policy).length > 0
  if (selectsAll(podSelector) || (isClusterWide && !extension?.namespaceSelector)) return false
  const workloads = isClusterWide ? cluster.workloads : cluster.workloadsIn(pod.namespace)
  const otherWorkloads = workloads.filter(workload => workload !== pod.workload)
  if (!extension) return !otherWorkloads.some(({ labels }) => selectsLabels(podSelector, labels))
  return !otherWorkloads.some(workload =>
    holdsAsWritten(matchPolicySelector(indexed, endpointOfWorkload(workload, cluster))),
  )
}

/**
 * Returns the `dedicatedPolicies` (those that select only this workload) that can take a rule for another peer. If the
 * author's convention is one policy per rule, there are none. A DNS-only policy is reserved for DNS, unless no other
 * policy isolates the pod. A policy without rules stays empty if a policy with rules isolates the pod.
 */
function listGeneralPolicies(
  dedicatedPolicies: readonly IndexedPolicy[],
  isolatingPolicies: readonly IndexedPolicy[],
  { side, ports }: DenyingSide,
): readonly IndexedPolicy[] {
  const policiesWithRules = dedicatedPolicies.filter(({ policy }) => policy[side].length > 0)
  const isForDns = ({ policy }: IndexedPolicy) => side === 'egress' && policy.egress.every(isOnlyForDns)
  if (ports.some(({ port }) => port === 53) && policiesWithRules.some(isForDns))
    return policiesWithRules.filter(isForDns)
  if (policiesWithRules.length > 1 && policiesWithRules.every(({ policy }) => policy[side].length === 1)) return []
  if (isolatingPolicies.length > 1 && policiesWithRules.some(isForDns))
    return policiesWithRules.filter(policy => !isForDns(policy))
  return isolatingPolicies.some(({ policy }) => policy[side].length > 0) ? policiesWithRules : dedicatedPolicies
}

const isOnlyForDns = (rule: NetworkPolicyRule): boolean =>
  rule.ports.length === 0
    ? isRuleForDns(rule, 'UDP')
    : rule.ports.every(port => isDnsPort(port, 'UDP') || isDnsPort(port, 'TCP'))

/**
 * Lists the ways to change one policy: add ports, add a peer, or add a rule. With `addsDns`, only a new rule is
 * offered, because the DNS rule is added with it.
 */
function changePolicy(policy: IndexedPolicy, writer: PolicyWriter, { addsDns, ports }: DenyingSide): SideEdit[] {
  const { object, title } = policy
  const place = isCiliumPolicy(policy) ? title : `NetworkPolicy ${title}`
  const mayWiden = !hasNamedPort(ports)
  const addedPeers = (mayWiden && writer.peers) || []
  const newRule = { place, edit: { object, changes: writer.addRule(policy), addedPeers } }
  if (addsDns) return [newRule]
  const portAdditions = mayWiden ? writer.addPorts(policy) : []
  return [
    ...portAdditions.map(changes => ({ place, edit: { object, changes }, reusesPeer: true })),
    ...writer.addPeer(policy).map(changes => ({ place, edit: { object, changes } })),
    newRule,
  ]
}

/** Returns the labels that a new policy's selector must include, so that it isolates no additional pods. */
const labelsOfIsolatedPods = (isolatingPolicies: readonly IndexedPolicy[]): Labels | undefined =>
  isolatingPolicies
    .map(({ policy }) => policy.podSelector.matchLabels)
    .filter(labels => !labels.has(ACCOUNT_KEY))
    .toSorted((a, b) => a.size - b.size)[0]

/**
 * Lists the objects next to which a new policy can be placed, best first. Cluster-wide policies come last, because
 * their folder usually belongs to the administrators.
 */
function listPlacementAnchors(
  pod: PodEndpoint,
  policies: readonly IndexedPolicy[],
  cluster: ManifestIndex,
): KubernetesObject[] {
  const namespaced = policies.filter(({ namespace }) => namespace !== CLUSTER_WIDE).map(({ object }) => object)
  const clusterWide = policies.filter(({ namespace }) => namespace === CLUSTER_WIDE).map(({ object }) => object)
  const origin = originOf(pod, cluster)
  return [...namespaced, ...(origin ? [origin] : []), ...clusterWide]
}

/** The workload of the pod, or else the only object that can install it, such as a HelmRelease. */
function originOf({ workload, namespace }: PodEndpoint, { gaps }: ManifestIndex): KubernetesObject | undefined {
  if (workload) return workload.object
  const installers = new Set(gaps.filter(gap => destinationOf(gap) === namespace).map(({ object }) => object))
  return installers.size === 1 ? [...installers][0] : undefined
}

function nameNewPolicy({ side, selectedEnd, peer }: DenyingSide, { evaluator }: EditContext): string {
  const takenNames = new Set(
    evaluator.index.applicableIn(selectedEnd.namespace).map(({ policy }) => policy.metadata.name),
  )
  return pickUnusedName([shortName(selectedEnd), ENDS[side].peer, shortName(peer)], name => takenNames.has(name))
}

function shortName(end: Endpoint): string {
  if (end.type === 'address') return isApiServer(end) ? API_SERVER.title : end.title
  if (lacksLabels(end)) return end.namespace === FILES_NAMESPACE ? 'all-pods' : end.namespace
  return end.workload?.name ?? [...end.labels.values()][0] ?? ''
}

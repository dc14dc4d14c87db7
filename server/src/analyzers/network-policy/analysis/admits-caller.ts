import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Caller, Route, Workload } from '../../../cluster/workload.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { type LabelSelector, selectsAll } from '../../../objects/selectors.ts'
import { createPodEndpoint } from '../evaluate/endpoint.ts'
import type { PodLookup } from '../evaluate/lookup.ts'
import { opensPort } from '../evaluate/ports.ts'
import type { NetworkPolicyRule, Peer, PolicyPort } from '../model/model.ts'

/** A port of a pod that requests are sent to. */
export interface CalledPort {
  protocol: string
  number: number
}

interface CallerContext {
  caller: Caller
  pod: Workload
  port: CalledPort
  /** The port of the Service. */
  servicePort?: number
  /** Whether to assume that the caller's pods are in the pod's namespace, or that kube-apiserver connects through a pod. */
  isInside: boolean
  lookup: PodLookup
}

/** Whether a rule may allow the caller: usually pods in another namespace, or nodes. */
export function admitsCaller(rule: NetworkPolicyRule, context: CallerContext): boolean {
  if (rule.incomplete) return true
  if (!opensTo(rule, context)) return false
  return rule.peers.length === 0 || rule.peers.some(peer => mayMatchCaller(peer, context))
}

/**
 * Checks whether a rule opens the called port. The Service's port and unknown port names also count, because other lint
 * rules report those mistakes.
 */
function opensTo(rule: NetworkPolicyRule, { pod, port: { protocol, number }, servicePort }: CallerContext): boolean {
  const isUnknownName = (port: PolicyPort['port']) =>
    typeof port === 'string' && !pod.ports.some(({ name }) => name === port)
  const { namespace, labels, ports } = pod
  return (
    opensPort(rule, protocol, number, createPodEndpoint({ namespace, namespaceLabels: new Map(), labels, ports })) ||
    rule.ports.some(({ port }) => port === servicePort || isUnknownName(port))
  )
}

/**
 * Checks whether a peer of an ingress rule could match a caller that is not in the files: an external client,
 * kube-apiserver, an ingress controller or Prometheus. When in doubt it returns true, which suppresses the warning.
 */
function mayMatchCaller(peer: Peer, context: CallerContext): boolean {
  if (peer.incomplete || mayMatchNonPods(peer)) return true
  if (context.caller === 'outside') return false
  if (context.caller === 'apiServer') return mayMatchApiServer(peer, context)
  return mayMatchControllerPod(peer, context)
}

/** Checks whether a peer matches addresses or nodes. The address of a caller is unknown, so any such peer may match it. */
function mayMatchNonPods(peer: Peer): boolean {
  if (peer.ipBlock || peer.target) return true
  return peer.namespaceSelector !== undefined && selectsOpenShiftNodes(peer.namespaceSelector)
}

/** An ingress controller or Prometheus usually runs in another namespace, but any pod with specific labels can be one. */
function mayMatchControllerPod({ namespaceSelector, podSelector }: Peer, { pod, isInside }: CallerContext): boolean {
  const selectsOtherNamespaces =
    namespaceSelector !== undefined && !selectsOnlyNamespace(namespaceSelector, pod.namespace)
  const selectsSpecificPods = podSelector !== undefined && !selectsAll(podSelector)
  return isInside || selectsOtherNamespaces || selectsSpecificPods
}

/**
 * Guesses whether a selector peer can match kube-apiserver. It connects from a node, unless Konnectivity agents,
 * usually in kube-system, relay its traffic.
 */
function mayMatchApiServer(
  { namespaceSelector, podSelector }: Peer,
  { pod, isInside: isRelayAssumed, lookup }: CallerContext,
): boolean {
  if ([...(podSelector?.matchLabels.values() ?? [])].includes('konnectivity-agent')) return true
  if (pod.namespace === 'kube-system' || (namespaceSelector && !selectsOnlyNamespace(namespaceSelector, pod.namespace)))
    return isRelayAssumed
  // Some control planes run in pods, which are then not among the workloads.
  return (
    podSelector !== undefined && !selectsAll(podSelector) && lookup.workloads(pod.namespace, podSelector).length === 0
  )
}

const selectsOnlyNamespace = ({ matchLabels }: LabelSelector, namespace: string): boolean =>
  matchLabels.get(NAMESPACE_NAME_LABEL) === namespace

/** OpenShift defines labels with which a namespaceSelector matches traffic that comes through the nodes. */
const selectsOpenShiftNodes = (selector: LabelSelector): boolean =>
  selectsOnlyNamespace(selector, 'openshift-host-network') ||
  OPENSHIFT_LABELS.some(key => selector.matchLabels.has(key))

const OPENSHIFT_LABELS = [
  'network.openshift.io/policy-group',
  'policy-group.network.openshift.io/ingress',
  'policy-group.network.openshift.io/host-network',
]

/** The namespaces of the Prometheus objects, where the operator starts their pods. */
export const prometheusNamespaces = ({ routes }: ManifestIndex): ReadonlySet<string> =>
  new Set(routes.filter(({ kind }) => kind.startsWith('Prometheus')).map(({ namespace }) => namespace))

/** Whether the files place the caller in this namespace. Files without a namespace may be applied to that of Prometheus. */
export function isCallerInNamespace({ caller, gateways }: Route, namespace: string, cluster: ManifestIndex): boolean {
  if (caller === 'apiServer') return false
  if (caller !== 'prometheus') return gateways?.includes(namespace) ?? false
  return namespace === 'default' || cluster.memo(prometheusNamespaces).has(namespace)
}

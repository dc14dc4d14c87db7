import { memoizeByObject } from '../../../base/memoize.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { parseIp } from '../../../kubernetes/ip.ts'
import { type KubernetesObject, labelsAddedToSelectors } from '../../../objects/object.ts'
import type { LabelSelector, Labels } from '../../../objects/selectors.ts'
import { selectsLabels } from '../../../objects/selectors.ts'
import type { FixPlan, Json } from '../../../yaml/change.ts'
import { listsApiServerPort } from '../evaluate/api-server.ts'
import { type Reason, truthOfReason, verdictAtPort } from '../evaluate/decision.ts'
import { DNS_LABELS, dnsContainerPorts, isDnsPortNumber } from '../evaluate/dns-pod.ts'
import { createPodEndpoint, type Endpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { matchPeer } from '../evaluate/peer.ts'
import { reasonsAtPort } from '../evaluate/port-set.ts'
import { opensPort } from '../evaluate/ports.ts'
import type { SelectedPolicy } from '../evaluate/selection.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { NetworkPolicy, NetworkPolicyRule, PolicyPort } from '../model/model.ts'
import { sectionPath } from '../model/parts.ts'
import { type EvaluationContext, listAcceptingRules, listRulesInTiers } from './pod-policies.ts'
import { sampleAddressEndpoint } from './sample-ends.ts'

/** Whether a selector matches the cluster DNS by labels that only its pods have. */
export const isDnsSelector = (selector: LabelSelector): boolean =>
  !selector.incomplete && selector.matchLabels.size > 0 && selectsLabels(selector, DNS_LABELS)

interface DnsEndpoint {
  end: Endpoint
  port: number
}

/** Lists the usual endpoints of the cluster DNS, starting with the pods in kube-system. */
function listDnsEndpoints(cluster: ManifestIndex): DnsEndpoint[] {
  const pods = (namespace: string, labels: Labels, number: number): DnsEndpoint => {
    // Many clusters also set "name". Another rule reports selectors for that label.
    const namespaceLabels = new Map([...cluster.namespaceLabels(namespace), ['name', namespace]] as const)
    const end = createPodEndpoint({ namespace, namespaceLabels, labels, ports: dnsContainerPorts(number) })
    return { end, port: number }
  }
  const address = (text: string): DnsEndpoint => ({ end: sampleAddressEndpoint(parseIp(text)), port: 53 })
  return [
    pods('kube-system', DNS_LABELS, 53),
    pods('openshift-dns', new Map([['dns.operator.openshift.io/daemonset-dns', 'default']]), 5353),
    // The usual addresses of the DNS Service and of the cache on each node.
    address('10.96.0.10'),
    address('169.254.20.10'),
  ]
}

/** Whether a workload in the files is the cluster DNS. */
export const isDnsWorkload = ({ namespace, labels }: Pick<PodEndpoint, 'namespace' | 'labels'>): boolean =>
  namespace === 'kube-system' && Array.from(DNS_LABELS).some(([key, value]) => labels.get(key) === value)

export type DnsProtocol = 'UDP' | 'TCP'

/**
 * Checks whether a pod may reach the cluster DNS. A cluster can have a resolver that no file shows, so an egress rule
 * that is meant for DNS is enough, even if it matches none of the usual resolvers.
 */
export const mayReachDns = (pod: PodEndpoint, protocol: DnsProtocol, context: DnsContext): boolean =>
  reachesUsualResolver(pod, protocol, context) ||
  protocolsWithDnsRule(context.evaluator.policies('egress', pod)).includes(protocol)

type DnsContext = Pick<EvaluationContext, 'cluster' | 'evaluator'>

export function reachesUsualResolver(
  pod: PodEndpoint,
  protocol: DnsProtocol,
  { cluster, evaluator }: DnsContext,
): boolean {
  // With Cilium, a CIDR only matches addresses outside the cluster.
  const resolvers = cluster.memo(listDnsEndpoints).filter(({ end }) => end.type === 'pod' || !evaluator.index.isCilium)
  return resolvers.some(
    ({ end, port }) => verdictAtPort(evaluator.side('egress', pod, end), { protocol, port }) !== 'denied',
  )
}

const protocolsWithDnsRule = memoizeByObject((policies: readonly SelectedPolicy[]) =>
  (['UDP', 'TCP'] as const).filter(protocol =>
    listAcceptingRules(policies, 'Egress').some(rule => isRuleForDns(rule, protocol)),
  ),
)

/**
 * Finds the deny rule that certainly blocks the pod from the cluster DNS. Returns undefined if an earlier rule may be
 * intended for another DNS server.
 */
export function findDnsDenial(pod: PodEndpoint, { cluster, evaluator }: EvaluationContext): Reason | undefined {
  const [kubeSystemDns, ...otherDnsEndpoints] = cluster.memo(listDnsEndpoints)
  const port = { protocol: 'UDP', port: 53 }
  const decision = kubeSystemDns && evaluator.side('egress', pod, kubeSystemDns.end)
  if (!decision || verdictAtPort(decision, port) !== 'denied') return undefined
  const denial = reasonsAtPort(decision.mayDeny, port).find(reason => truthOfReason(reason) === true)
  if (!denial?.rule) return undefined
  const rules = listRulesInTiers(decision.byPolicies.policies, 'Egress', ['Admin', denial.indexed.tier])
  // The addresses of the DNS pods are unknown, so each network can contain them.
  const mayBeForDns = (rule: NetworkPolicyRule) =>
    isRuleForDns(rule, 'UDP') ||
    (opensPort(rule, 'UDP', 53) &&
      rule.peers.some(
        peer => peer.ipBlock || otherDnsEndpoints.some(({ end }) => matchPeer(peer, end, { namespace: '' }) === true),
      ))
  const earlierRules = rules.slice(0, rules.indexOf(denial.rule))
  return earlierRules.some(rule => rule.action !== 'Deny' && mayBeForDns(rule)) ? undefined : denial
}

/**
 * Checks whether a rule is intended for DNS: it lists a DNS port, or allows all ports of the DNS pods. Lint rules check
 * separately whether its peers are right.
 */
export const isRuleForDns = (rule: NetworkPolicyRule, protocol: DnsProtocol): boolean =>
  rule.ports.some(port => isDnsPort(port, protocol)) || isForDnsPods(rule)

const isForDnsPods = ({ peers, ports }: NetworkPolicyRule): boolean =>
  ports.length === 0 && peers.some(({ podSelector }) => podSelector && isDnsSelector(podSelector))

/** Whether a port is for DNS, by its number or by its name in the pods of the cluster DNS. */
export const isDnsPort = (port: PolicyPort, protocol: DnsProtocol): boolean =>
  (port.isAnyProtocol || protocolOfPort(port) === protocol) &&
  (isDnsPortNumber(port.port) || port.port === 'dns' || port.port === 'dns-tcp')

/**
 * Guesses whether the destinations of an egress rule are reached by DNS name. ipBlocks need no DNS, and pods get
 * kube-apiserver's address from their environment.
 */
export function needsNames(rule: NetworkPolicyRule): boolean {
  const { peers, ports } = rule
  if (peers.length === 0) return !listsApiServerPort(rule)
  return peers.some(({ ipBlock }) => !ipBlock) && !(ports.length === 1 && listsApiServerPort(rule))
}

/** Allows the cluster DNS. */
const DNS_RULE = {
  to: [
    {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } },
      podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
    },
  ],
  ports: [
    { protocol: 'UDP', port: 53 },
    { protocol: 'TCP', port: 53 },
  ],
}

/**
 * Builds the egress rule for the cluster DNS. Uses matchExpressions if kustomize adds labels to each matchLabels, which
 * would then match no DNS pods.
 */
export function buildDnsRule(addedLabels: Labels): Json {
  if (addedLabels.size === 0) return DNS_RULE
  const podSelector = { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }] }
  return { ...DNS_RULE, to: DNS_RULE.to.map(peer => ({ ...peer, podSelector })) }
}

export const buildDnsRuleNextTo = (object: KubernetesObject): Json => buildDnsRule(labelsAddedToSelectors(object))

/** Returns the fix that appends an egress rule for the cluster DNS. */
export const allowDnsFix = (policy: NetworkPolicy, object: KubernetesObject): FixPlan => ({
  title: 'Allow DNS (kube-dns in kube-system, UDP and TCP 53)',
  changes: [{ op: 'append', path: sectionPath(policy, 'Egress'), value: buildDnsRuleNextTo(object) }],
})

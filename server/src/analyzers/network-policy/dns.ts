import { memoizeByObject } from '../../base/memoize.ts'
import type { ManifestCluster } from '../../cluster/cluster.ts'
import { parseIp } from '../../kubernetes/ip.ts'
import { type KubernetesObject, labelsAddedToSelectors } from '../../objects/object.ts'
import type { LabelSelector, Labels } from '../../objects/selectors.ts'
import { selects } from '../../objects/selectors.ts'
import type { FixPlan, Json } from '../../yaml/change.ts'
import { protocolOf } from './defaults.ts'
import { DNS_LABELS, dnsPorts } from './dns-pod.ts'
import { verdictAt } from './evaluate/decision.ts'
import { type Endpoint, type PodEndpoint, podOf } from './evaluate/endpoint.ts'
import type { Evaluator } from './evaluate/evaluator.ts'
import type { SelectedPolicy } from './evaluate/selection.ts'
import type { NetworkPolicy, NetworkPolicyRule, PolicyPort } from './model.ts'
import { sectionPath } from './parts.ts'

/** Whether a selector matches the cluster DNS by labels that only its pods have. */
export const isDnsSelector = (selector: LabelSelector): boolean =>
  !selector.incomplete && selector.matchLabels.size > 0 && selects(selector, DNS_LABELS)

interface DnsEndpoint {
  end: Endpoint
  port: number
}

function targetsIn(cluster: ManifestCluster): DnsEndpoint[] {
  const pods = (namespace: string, labels: Labels, number: number): DnsEndpoint => {
    // Many clusters also set "name". Another rule reports selectors for that label.
    const namespaceLabels = new Map([...cluster.namespaceLabels(namespace), ['name', namespace]] as const)
    const end = podOf({ namespace, namespaceLabels, labels, ports: dnsPorts(number) })
    return { end, port: number }
  }
  const address = (text: string): DnsEndpoint => ({
    end: { type: 'address', title: text, ip: parseIp(text) },
    port: 53,
  })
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

/** Whether all known policies together may allow a pod to reach the cluster DNS. */
export function mayReachDns(
  pod: PodEndpoint,
  protocol: DnsProtocol,
  { cluster, evaluator }: { cluster: ManifestCluster; evaluator: Evaluator },
): boolean {
  return (
    cluster
      .memo(targetsIn)
      .some(({ end, port }) => verdictAt(evaluator.side('egress', pod, end), { protocol, port }) !== 'denied') ||
    protocolsWithRule(evaluator.policies('egress', pod)).includes(protocol)
  )
}

const protocolsWithRule = memoizeByObject((policies: readonly SelectedPolicy[]) =>
  (['UDP', 'TCP'] as const).filter(protocol =>
    policies.some(({ indexed }) => indexed.policy.egress.some(rule => isForDns(rule, protocol))),
  ),
)

/** A rule for the DNS port was written for a DNS server. Whether its peers are right, other rules check. */
export const isForDns = (rule: NetworkPolicyRule, protocol: DnsProtocol): boolean =>
  rule.ports.some(one => isDnsPort(one, protocol)) || isForDnsPods(rule)

const isForDnsPods = ({ peers, ports }: NetworkPolicyRule): boolean =>
  ports.length === 0 && peers.some(({ podSelector }) => podSelector && isDnsSelector(podSelector))

/** Whether a port is for DNS, by its number or by its name in the pods of the cluster DNS. */
export const isDnsPort = (one: PolicyPort, protocol: DnsProtocol): boolean =>
  protocolOf(one) === protocol && (one.port === 53 || one.port === 5353 || one.port === 'dns' || one.port === 'dns-tcp')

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

/** With labels added to its matchLabels, the peer would match no DNS pods. */
export function dnsRuleNextTo(object: KubernetesObject): Json {
  if (labelsAddedToSelectors(object).size === 0) return DNS_RULE
  const podSelector = { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }] }
  return { ...DNS_RULE, to: DNS_RULE.to.map(peer => ({ ...peer, podSelector })) }
}

/** Adds a rule after the others. */
export const allowDns = (policy: NetworkPolicy, object: KubernetesObject): FixPlan => ({
  title: 'Allow DNS (kube-dns in kube-system, UDP and TCP 53)',
  changes: [{ op: 'append', path: sectionPath(policy, 'Egress'), value: dnsRuleNextTo(object) }],
})

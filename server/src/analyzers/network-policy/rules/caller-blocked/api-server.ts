import { memoizeByObject } from '../../../../base/memoize.ts'
import { isApiClient } from '../../../../cluster/api-client.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import { selectsAllNamespaces } from '../../../../cluster/read-namespace.ts'
import { type LabelSelector, selectsAll } from '../../../../objects/selectors.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atEntry } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { API_SERVER_PORTS } from '../../api-server-ports.ts'
import { CLUSTER_IPS, isolates } from '../../defaults.ts'
import { API_SERVER, type PodEndpoint } from '../../evaluate/endpoint.ts'
import { reasonsAt } from '../../evaluate/port-set.ts'
import { opensPort } from '../../evaluate/ports.ts'
import type { NetworkPolicy, NetworkPolicyRule, Peer } from '../../model.ts'
import { sectionPath } from '../../parts.ts'
import { hasOtherKind, isolatingPolicies } from '../../pod-policies.ts'
import type { PolicyContext } from '../../policy-context.ts'
import { podsMatchingPeer, selectedPods } from '../../selected-pods.ts'
import { allowEntity } from '../../words.ts'

const PORTS = [443, 6443, 8443]

export default defineCheck<PolicyContext>()({
  messages: {
    selector: 'This does not allow kube-apiserver: selectors only match the pod network. {advice}.',
    address: 'Most network plugins never match the cluster IP of kube-apiserver. {advice}.',
  },
  check(target, { report }) {
    const { policy, cluster } = target
    if (policy.incomplete || !isolates(policy, 'Egress')) return
    const attempts = policy.egress.filter(opensApiPort).flatMap(rule => attemptsIn(rule, target))
    const attempt = attempts.find(({ isCertain }) => isCertain) ?? attempts[0]
    if (!attempt) return
    const { peer, isCertain } = attempt
    const blocked = selectedPods(target).filter(
      pod =>
        !pod.hostNetwork &&
        isolatingPolicies(pod, 'Egress', target)?.every(one => !mayAllow(one.policy)) &&
        !isAcceptedByOtherKind(pod, target),
    )
    const isNeeded = blocked.some(({ workload }) => isCertain || (workload && isApiClient(workload, cluster)))
    if (!isNeeded) return
    const fix: FixPlan = {
      title: 'Allow TCP 443 and 6443 (to every destination)',
      changes: [{ op: 'append', path: sectionPath(policy, 'Egress'), value: { ports: API_SERVER_PORTS } }],
    }
    report(
      peer.ipBlock ? 'address' : 'selector',
      atEntry(peer.path),
      {
        advice: target.index.isCilium
          ? allowEntity('the entity kube-apiserver')
          : 'Allow the endpoint addresses of Service "kubernetes"',
      },
      { severity: isCertain ? 'warning' : 'information', fixes: [fix] },
    )
  },
})

const opensApiPort = (rule: NetworkPolicyRule): boolean => PORTS.some(port => opensPort(rule, 'TCP', port))

function isAcceptedByOtherKind(pod: PodEndpoint, { evaluator }: PolicyContext): boolean {
  const allowed = evaluator.side('egress', pod, API_SERVER).byPolicies.mayAllow
  return PORTS.some(port => hasOtherKind(reasonsAt(allowed, { protocol: 'TCP', port }), 'Accept'))
}

const mayAllow = memoizeByObject(({ egress }: NetworkPolicy): boolean =>
  egress
    .filter(opensApiPort)
    .some(
      ({ peers }) => peers.length === 0 || peers.some(({ ipBlock }) => ipBlock && !CLUSTER_IPS.includes(ipBlock.cidr)),
    ),
)

/** The peers that were written for kube-apiserver. If the files have its Service or its pods, other rules report them. */
function attemptsIn({ peers, ports }: NetworkPolicyRule, target: PolicyContext): { peer: Peer; isCertain: boolean }[] {
  const listed = new Set(ports.map(({ port }) => port))
  return peers.flatMap(peer => {
    const { ipBlock, namespaceSelector, podSelector } = peer
    const certain = [{ peer, isCertain: true }]
    if (ipBlock) return CLUSTER_IPS.includes(ipBlock.cidr) && !target.cluster.memo(hasApiService) ? certain : []
    if (
      !namespaceSelector ||
      !(selectsAllNamespaces(namespaceSelector) || hasValue(namespaceSelector, 'default', 'kube-system'))
    )
      return []
    if (podSelector && !selectsAll(podSelector)) {
      return hasValue(podSelector, 'kube-apiserver', 'apiserver') && podsMatchingPeer(peer, target).length === 0
        ? certain
        : []
    }
    // With port 80, the rule is for web servers.
    return (listed.has(443) && !listed.has(80)) || listed.has(6443) ? [{ peer, isCertain: listed.has(6443) }] : []
  })
}

const hasValue = ({ matchLabels }: LabelSelector, ...values: string[]): boolean =>
  [...matchLabels.values()].some(one => values.includes(one))

const hasApiService = ({ servicesIn }: ManifestCluster): boolean =>
  servicesIn('default').some(({ name }) => name === 'kubernetes')

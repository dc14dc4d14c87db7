import { selects } from '../../../objects/selectors.ts'
import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { namespaceOf } from '../defaults.ts'
import { isDnsSelector } from '../dns.ts'
import { networkPolicyExample } from '../example.ts'
import type { Peer } from '../model.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/dns-peer-in-wrong-namespace',
  severity: 'warning',
  docs: {
    finds: "An egress rule for the DNS pods that selects them in the policy's own namespace.",
    why: "A podSelector without a namespaceSelector selects pods in the policy's own namespace. The cluster DNS runs in kube-system, so the rule allows nothing and names do not resolve.",
    ignores:
      'Policies in kube-system, policies without a namespace, and namespaces that have such pods in the checked files.',
    fixes: 'Adds a namespaceSelector for kube-system.',
    bad: networkPolicyExample(
      `podSelector: {}
policyTypes: [Egress]
egress:
  - to:
      - podSelector:
          matchLabels:
            k8s-app: kube-dns`,
      'dns',
    ),
    good: networkPolicyExample(
      `podSelector: {}
policyTypes: [Egress]
egress:
  - to:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: kube-system
        podSelector:
          matchLabels:
            k8s-app: kube-dns`,
      'dns',
    ),
  },
  messages: {
    own: 'This peer matches no pod: the DNS pods run in kube-system, not in "{namespace}". Add a namespaceSelector to the same item.',
  },
  check({ policy, cluster }, { report }) {
    const namespace = namespaceOf(policy)
    if (policy.metadata.namespace === '' || policy.metadata.partial || namespace === 'kube-system') return
    // A policy for the DNS pods is in their namespace.
    if (isDnsSelector(policy.podSelector)) return
    for (const { peers, partial } of policy.egress) {
      // netpol/peers-or-not-and reports two items that were meant as one.
      if (partial || peers.some(({ namespaceSelector, podSelector }) => namespaceSelector && !podSelector)) continue
      for (const peer of peers.filter(isOwnDns)) {
        if (cluster.workloadsIn(namespace).some(({ labels }) => peer.podSelector && selects(peer.podSelector, labels)))
          continue
        const value = { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } }
        const fix = {
          title: 'Select the pods in kube-system',
          preferred: true,
          changes: [{ op: 'insert' as const, path: peer.path, key: 'namespaceSelector', value, before: 'podSelector' }],
        }
        report('own', atKey([...peer.path, 'podSelector']), { namespace }, { fixes: [fix] })
      }
    }
  },
})

const isOwnDns = ({ podSelector, namespaceSelector, partial }: Peer): boolean =>
  !partial && !namespaceSelector && podSelector !== undefined && isDnsSelector(podSelector)

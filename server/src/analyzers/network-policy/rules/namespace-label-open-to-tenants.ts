import { selectsAllNamespaces } from '../../../cluster/read-namespace.ts'
import { isDns1123Label, NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { podsMatchingPeer } from '../analysis/selected-pods.ts'
import { isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import type { Peer } from '../model/model.ts'
import { networkPolicyExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/namespace-label-open-to-tenants',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'An ingress peer that selects pods by label in every namespace.',
    why: 'Anyone who can create pods in any namespace can give those pods the selected labels and gain access. To prevent this, also select the namespace by its label kubernetes.io/metadata.name. kube-apiserver sets that label, so users cannot forge it.',
    exceptions: [
      'The peer is in an egress rule.',
      'The field policyTypes lists only Egress, so the ingress rules have no effect.',
      'Another ingress rule of the policy allows all traffic anyway.',
    ],
    fixes:
      'If all matching pods in the checked files are in one namespace, the quick fix limits the peer to that namespace. The fix is not applied automatically.',
    bad: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: db
policyTypes: [Ingress]
ingress:
  - from:
      - namespaceSelector: {}
        podSelector:
          matchLabels:
            app: backup`,
      'db',
    ),
    good: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: db
policyTypes: [Ingress]
ingress:
  - from:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: backup
        podSelector:
          matchLabels:
            app: backup`,
      'db',
    ),
  },
  messages: {
    open: 'This allows pods from every namespace: anyone who can create pods in the cluster can give them these labels.',
  },
  check(context, { report }) {
    const { policy } = context
    if (policy.incomplete || !isolatesDirection(policy, 'Ingress')) return
    // A rule that allows everything is the larger problem.
    if (policy.ingress.some(({ peers, ports }) => peers.length + ports.length === 0)) return
    for (const { peers } of policy.ingress) {
      for (const peer of peers) {
        const { path, namespaceSelector, podSelector } = peer
        if (!namespaceSelector || !podSelector || !selectsAllNamespaces(namespaceSelector) || selectsAll(podSelector))
          continue
        report('open', atValue([...path, 'namespaceSelector']), {}, { fixes: restrictNamespaceFixes(peer, context) })
      }
    }
  },
})

/** Returns a fix that restricts the peer to one namespace, if all matching pods in the files are in that namespace. */
function restrictNamespaceFixes(peer: Peer, context: PolicyContext): FixPlan[] {
  const namespaces = [...new Set(podsMatchingPeer(peer, context).map(({ namespace }) => namespace))]
  const [onlyNamespace] = namespaces
  if (onlyNamespace === undefined || namespaces.length > 1 || !isDns1123Label(onlyNamespace)) return []
  const path = [...peer.path, 'namespaceSelector']
  if (onlyNamespace === namespaceOfPolicy(context.policy)) {
    return [{ title: 'Allow only pods from this namespace', changes: [{ op: 'remove', path }] }]
  }
  const value = { matchLabels: { [NAMESPACE_NAME_LABEL]: onlyNamespace } }
  return [{ title: `Allow only pods from namespace ${onlyNamespace}`, changes: [{ op: 'set', path, value }] }]
}

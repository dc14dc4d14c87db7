import { labelsAddedToSelectors } from '../../../objects/object.ts'
import { selectsLabels } from '../../../objects/selectors.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { diagnosePolicySelector } from '../analysis/diagnosis/policy-selector.ts'
import { useExpressionsFix } from '../analysis/diagnosis/selector-fixes.ts'
import { isDnsSelector } from '../analysis/dns.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { DNS_LABELS } from '../evaluate/dns-pod.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import type { Peer } from '../model/model.ts'
import { networkPolicyExample } from './example.ts'

const inOwnNamespace = defineCheck<PolicyContext>()({
  messages: {
    own: 'This peer matches no pod: the DNS pods run in kube-system, not in "{namespace}". Add a namespaceSelector to the same item.',
  },
  check({ policy, cluster }, { report }) {
    const namespace = namespaceOfPolicy(policy)
    if (policy.metadata.namespace === '' || policy.metadata.incomplete || namespace === 'kube-system') return
    // A policy for the DNS pods is in their namespace.
    if (isDnsSelector(policy.podSelector)) return
    for (const { peers, incomplete } of policy.egress) {
      // netpol/peers-or-not-and reports two items that were meant as one.
      if (incomplete || peers.some(({ namespaceSelector, podSelector }) => namespaceSelector && !podSelector)) continue
      for (const peer of peers.filter(isOwnDns)) {
        if (
          cluster
            .workloadsIn(namespace)
            .some(({ labels }) => peer.podSelector && selectsLabels(peer.podSelector, labels))
        )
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

const isOwnDns = ({ podSelector, namespaceSelector, incomplete }: Peer): boolean =>
  !incomplete && !namespaceSelector && podSelector !== undefined && isDnsSelector(podSelector)

const withOwnLabels = defineCheck<PolicyContext>()({
  messages: {
    written:
      'This peer matches no DNS pods: they do not have the label "{key}: {value}" of this policy. Remove it here.',
    added: 'kustomize adds "{key}: {value}" to this peer, which then matches no DNS pods. Use matchExpressions.',
  },
  check(context, { report }) {
    const { policy, object } = context
    // If the added labels leave the policy without pods, netpol/selects-no-pods reports them once.
    const isReported = () => diagnosePolicySelector(context)?.type === 'added-label'
    for (const peer of policy.egress.flatMap(({ peers }) => peers).filter(isForDns)) {
      // The other check reports a peer that selects no DNS pods anyway.
      if (!peer.namespaceSelector && policy.metadata.namespace !== 'kube-system') continue
      const labels = peer.podSelector?.matchLabels ?? new Map()
      const path = [...peer.path, 'podSelector', 'matchLabels']
      const added = labelsAddedToSelectors(object)
      for (const [key, value] of labels) {
        if (added.has(key) || DNS_LABELS.has(key) || policy.metadata.labels.get(key) !== value) continue
        const title = `Remove "${key}"`
        const fixes: FixPlan[] = [{ title, preferred: true, changes: [{ op: 'remove', path: [...path, key] }] }]
        report('written', atEntry([...path, key]), { key, value }, { fixes })
      }
      const [first] = added
      if (first && !isReported())
        report('added', atKey(path), { key: first[0], value: first[1] }, { fixes: [useExpressionsFix(peer, added)] })
    }
  },
})

/** Whether the peer selects pods by a label that only the DNS pods have. */
export const isForDns = ({ podSelector }: Peer): boolean =>
  podSelector !== undefined &&
  !podSelector.incomplete &&
  Array.from(DNS_LABELS).some(([key, value]) => podSelector.matchLabels.get(key) === value)

const example = (peer: string): string =>
  networkPolicyExample(
    `podSelector: {}
policyTypes: [Egress]
egress:
  - to:
      - ${peer}
          matchLabels:
            k8s-app: kube-dns`,
    'dns',
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/wrong-dns-peer',
  severity: 'warning',
  docs: {
    finds: "A peer that is meant for the cluster's DNS pods but does not match them.",
    why:
      "If the peer matches no DNS pods, the policy's pods cannot resolve names. One cause is a podSelector without a namespaceSelector. Such a peer selects pods in the policy's namespace, but the cluster DNS runs in kube-system.\n\n" +
      'The other cause is an extra label in the podSelector that the DNS pods do not have. The label often comes from kustomize, which adds commonLabels, and labels with includeSelectors, to selectors.',
    exceptions: [
      'The peer has no namespaceSelector, but the policy is in kube-system, or has no namespace and may be applied there.',
      "The peer has no namespaceSelector, but the checked files contain matching DNS pods in the policy's namespace.",
      "The extra label neither comes from kustomize nor appears in the policy's own metadata.labels. The DNS pods of your cluster may really have that label.",
    ],
    fixes:
      'The quick fix adds a namespaceSelector for kube-system, or removes the extra label. If kustomize adds the label, the fix rewrites the selector with matchExpressions, which kustomize never changes.',
    bad: example('podSelector:'),
    good: example(`namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: kube-system
        podSelector:`),
  },
  checks: [inOwnNamespace, withOwnLabels],
})

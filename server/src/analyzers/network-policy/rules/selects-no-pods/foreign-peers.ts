import { mayBeInGap } from '../../../../cluster/gap.ts'
import { WORKLOAD_KINDS } from '../../../../cluster/pod-places.ts'
import { NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { formatLabelEntry, type Label } from '../../analysis/diagnosis/label-typo.ts'
import { matchesNoWorkload } from '../../analysis/diagnosis/pod-selector.ts'
import { diagnosePolicySelector, listAddedLabels } from '../../analysis/diagnosis/policy-selector.ts'
import { useExpressionsFix } from '../../analysis/diagnosis/selector-fixes.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import type { Peer } from '../../model/model.ts'
import { allPolicyRules } from '../../model/parts.ts'
import { isForDns } from '../wrong-dns-peer.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    added:
      'kustomize adds "{label}" to this peer, but not to the pods that it is for, so it matches none of them. Use matchExpressions.',
  },
  check(context, { report }) {
    for (const peer of allPolicyRules(context.policy).flatMap(({ peers }) => peers)) {
      const labels = listLabelsForForeignPods(peer, context)
      const [label] = labels
      // If the added labels leave the policy without pods, that is reported once, in the kustomization.
      if (!label || diagnosePolicySelector(context)?.type === 'added-label') continue
      const at = atKey([...peer.path, 'podSelector', 'matchLabels'])
      report('added', at, { label: formatLabelEntry(label) }, { fixes: [useExpressionsFix(peer, new Map(labels))] })
    }
  },
})

/** Lists the labels that kustomize adds to a peer with a namespaceSelector, although it builds no pod that matches. */
function listLabelsForForeignPods(peer: Peer, context: PolicyContext): Label[] {
  const { podSelector, namespaceSelector } = peer
  // netpol/wrong-dns-peer reports the peers for DNS.
  if (!podSelector || !namespaceSelector || isForDns(peer)) return []
  const labels = listAddedLabels(podSelector, context.object).map(({ label }) => label)
  if (labels.length === 0 || !matchesNoWorkload(podSelector, context.lookup.namespaces, context)) return []
  const namespace = namespaceSelector.matchLabels.get(NAMESPACE_NAME_LABEL)
  return mayBeInGap(context.cluster, WORKLOAD_KINDS, namespace) ? [] : labels
}

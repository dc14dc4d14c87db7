import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { diagnosePeer } from '../analysis/diagnosis/peer.ts'
import { diagnosePolicySelector } from '../analysis/diagnosis/policy-selector.ts'
import { formatLabelsPhrase, selectWorkloadFixes } from '../analysis/diagnosis/selector-fixes.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { allPolicyRules } from '../model/parts.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/labels-of-workload-not-pod',
  severity: 'warning',
  docs: {
    finds: "A podSelector that uses a workload's own labels instead of its pods' labels.",
    why: "Policies select pods. The labels in a Deployment's own metadata are not copied to its pods, whose labels come from spec.template.metadata.",
    exceptions: [
      'The selector matches at least one pod in the checked files.',
      'A template that Whichrule cannot render writes the pod labels of a workload in the namespace.',
    ],
    fixes: "The quick fix replaces the labels in the podSelector with the labels in the workload's spec.selector.",
    bad: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    component: storefront
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}`),
      WEB_DEPLOYMENT,
    ),
    good: joinDocuments(
      networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}`),
      WEB_DEPLOYMENT,
    ),
  },
  messages: {
    owner: 'This selects no pods: these labels belong to {kind} "{name}" itself. Its pods have {labels}.',
  },
  check(context, { report }) {
    const { policy } = context
    const ofPeers = allPolicyRules(policy).flatMap(rule =>
      rule.peers.map(peer => ({ selector: peer.podSelector, mistake: diagnosePeer(peer, rule, context) })),
    )
    for (const { selector, mistake } of [
      { selector: policy.podSelector, mistake: diagnosePolicySelector(context) },
      ...ofPeers,
    ]) {
      if (!selector || mistake?.type !== 'owner') continue
      const { workload } = mistake
      const data = { kind: workload.kind, name: workload.name, labels: formatLabelsPhrase([...workload.labels]) }
      report('owner', atKey(selector.path), data, { fixes: selectWorkloadFixes(selector, workload) })
    }
  },
})

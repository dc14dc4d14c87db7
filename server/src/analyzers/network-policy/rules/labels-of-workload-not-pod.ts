import type { Workload } from '../../../cluster/workload.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { formatShortList, unquoted } from '../../quoting.ts'
import { defineRule } from '../../rule.ts'
import { namespaceOfPolicy } from '../defaults.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../lint/example.ts'
import { findUnmatchedSelector } from '../lint/unmatched-selector.ts'
import { allPolicyRules } from '../parts.ts'
import type { PolicyContext } from '../policy-context.ts'
import { namespacesOfPeer } from '../selected-pods.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/labels-of-workload-not-pod',
  severity: 'warning',
  docs: {
    finds: 'A podSelector with the labels of a Deployment or another workload, which its pods do not have.',
    why: "Policies select pods. The labels in a Deployment's own metadata are not copied to its pods, whose labels come from spec.template.metadata.",
    ignores: 'Selectors that select a pod, and workloads partly written by a template.',
    fixes: "Selects the pods by the labels in the workload's own selector.",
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
  check(target, { report }) {
    const { policy } = target
    const peers = allPolicyRules(policy).flatMap(rule => rule.peers)
    const asked = [
      { selector: policy.podSelector, namespaces: [namespaceOfPolicy(policy)] },
      ...peers.map(peer => ({ selector: peer.podSelector, namespaces: namespacesOfPeer(peer, target) })),
    ]
    for (const { selector, namespaces } of asked) {
      const owner = selector && findUnmatchedSelector(selector, namespaces, target)?.owner
      if (!owner) continue
      const { kind, name } = owner
      report('owner', atKey(selector.path), { kind, name, labels: shown(owner) }, { fixes: fixes(selector, owner) })
    }
  },
})

const shown = ({ labels }: Workload): string =>
  labels.size === 0
    ? 'no labels'
    : formatShortList(
        Array.from(labels, ([key, value]) => `"${key}: ${value}"`),
        unquoted,
      )

function fixes({ path, matchExpressions }: LabelSelector, { object, labels }: Workload): FixPlan[] {
  const selectorLabels = createReader(object.root, object.path)
    .struct('spec')
    ?.struct('selector')
    ?.textMap('matchLabels')
  // Jobs have no selector.
  const chosen = [...labels].filter(([key]) => !selectorLabels?.size || selectorLabels.has(key))
  if (chosen.length === 0 || matchExpressions.length > 0) return []
  const changes = [{ op: 'set' as const, path: [...path, 'matchLabels'], value: Object.fromEntries(chosen) }]
  return [{ title: `Select ${chosen.map(label => label.join(': ')).join(', ')}`, changes }]
}

import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../rule.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../../lint/example.ts'
import type { PolicyContext } from '../../policy-context.ts'
import ownPods from './own-pods.ts'
import peerNamespaces from './peer-namespaces.ts'
import peerPods from './peer-pods.ts'

const example = (subjectLabel: string, peer: string): string =>
  joinDocuments(
    networkPolicyExample(`podSelector:
  matchLabels:
    ${subjectLabel}
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector:
          matchLabels:
            ${peer}`),
    WEB_DEPLOYMENT,
  )

export default defineRule<PolicyContext>()({
  id: 'netpol/selects-no-pods',
  severity: 'information',
  docs: {
    finds:
      'A selector that matches nothing because of a typo in a label, or because the pods are in another namespace.',
    why: "Kubernetes accepts such a selector. If it is the policy's podSelector, the pods it was written for stay open. If it is in a peer, the intended traffic is blocked. Without a namespaceSelector, a peer selects only pods in the policy's namespace. A typo in a namespaceSelector is a warning.",
    ignores:
      'Labels that resemble none in the checked files, because operators and other files may create the pods or the namespace; namespaces with workloads partly written by a template. For the namespace label "name", see netpol/namespace-label-unknown.',
    fixes: 'Changes the label to the similar one in the checked files, or adds a namespaceSelector.',
    bad: example('app: wbe', 'ap: web'),
    good: example('app: web', 'app: web'),
  },
  checks: [ownPods, peerPods, peerNamespaces],
})

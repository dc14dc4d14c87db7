import { joinDocuments } from '../../../access-lists/examples.ts'
import { defineRule } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../example.ts'
import foreignPeers from './foreign-peers.ts'
import { ownPods } from './own-pods.ts'
import peers from './peers.ts'

const example = (selectorLabel: string, peer: string): string =>
  joinDocuments(
    networkPolicyExample(`podSelector:
  matchLabels:
    ${selectorLabel}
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
  severity: 'warning',
  docs: {
    finds: 'A selector that matches nothing, although the files show what it was probably meant to select.',
    why:
      "Kubernetes accepts a selector that matches nothing, without a warning. If the policy's own podSelector matches nothing, the policy does not protect the pods that it was written for. If the selector of a peer matches nothing, the intended traffic is blocked.\n\n" +
      "The cause is often a typo. Another cause is a missing namespaceSelector, without which a peer selects only pods in the policy's namespace. The label job-name never equals the name of a CronJob, because a CronJob adds a number to the names of its Jobs.\n\n" +
      'kustomize can also break a selector. It adds commonLabels, and labels with includeSelectors, to the podSelectors of NetworkPolicies. This includes peers for pods outside the kustomization, although those pods do not get the labels.\n\n' +
      'The severity is information if a suspected typo in a pod label is uncertain: the label differs in more than one letter, it contains a digit, or the rule already allows the pods with the similar label. The severity is also information if the matching pods are in another namespace.',
    exceptions: [
      'The checked files contain no similar label, and no other sign of which pods were meant. An operator or another repository may create the pods or the namespace.',
      'A template that Whichrule cannot render writes the pod labels of a workload in the namespace.',
      'The only sign of a mistake is that the policy is named after a workload, and another policy already selects that workload by its labels.',
      'A namespaceSelector uses the label "name". netpol/namespace-label-unknown checks such selectors.',
    ],
    fixes:
      "The quick fix corrects the misspelled label, or copies the labels from the workload's own selector. If kustomize adds the label, the fix changes the kustomization so that it leaves selectors alone, or rewrites the peer with matchExpressions. If the pods are in another namespace, the fix adds a namespaceSelector. That fix is not applied automatically, because it allows traffic between namespaces.",
    bad: example('app: wbe', 'ap: web'),
    good: example('app: web', 'app: web'),
  },
  checks: [ownPods, peers, foreignPeers],
})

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
    why: "Kubernetes accepts such a selector. If it is the policy's podSelector, the pods it was written for stay open, and no error ever shows it. If it is in a peer, the intended traffic is blocked. commonLabels, and labels with includeSelectors, also change the selectors of policies, even in peers for other namespaces, whose pods do not get the label. A CronJob adds a number to the names of its Jobs, so job-name is never its own name. Without a namespaceSelector, a peer selects only pods in the policy's namespace.",
    exceptions: [
      'Labels that resemble none in the checked files, because operators and other files may create the pods or the namespace; namespaces with workloads partly written by a template; a workload that another policy selects by its labels. The severity is information if a label differs in more than one letter or has a digit, if the rule already allows the similar pods, or if the pods are in another namespace. For the namespace label "name", see netpol/namespace-label-unknown.',
    ],
    fixes:
      "Changes the label to the similar one, takes the labels of the workload's own selector, keeps the labels of a kustomization out of selectors, or changes a peer to matchExpressions. Adding a namespaceSelector is not a preferred fix, because it opens the pods to another namespace.",
    bad: example('app: wbe', 'ap: web'),
    good: example('app: web', 'app: web'),
  },
  checks: [ownPods, peers, foreignPeers],
})

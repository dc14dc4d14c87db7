import { defineRule } from '../../../contract/rule.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { listAgentRejections } from '../../validate/cilium/rejections.ts'

const example = (rules: string): string => `apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata:
  name: default-deny
  namespace: shop
spec:
  endpointSelector: {}
  ingress: ${rules}
`

export default defineRule<PolicyContext>()({
  id: 'netpol/rejected-by-cilium',
  severity: 'error',
  docs: {
    finds: 'A Cilium policy that kube-apiserver stores, but the Cilium agent rejects.',
    why: 'kubectl apply succeeds, but Cilium ignores the whole policy, so the policy neither allows nor denies anything. The usual causes are a default deny that is written with empty lists, two kinds of peers in one rule, http rules for a port that is not TCP, and a port range in the field "port".',
    exceptions: [
      'The policy is valid if an option of the Cilium agent is enabled. For example, fromNodes needs such an option.',
    ],
    fixes:
      'The quick fixes correct the common causes. "whichrule check --fix" only applies them with --unsafe, because the corrected policy starts to block connections.',
    bad: example('[]'),
    good: example('[{}]'),
  },
  messages: {
    rejected: 'kubectl apply succeeds, but the policy does nothing: Cilium rejects it, because {reason}.{advice}',
  },
  check({ object }, { report }) {
    for (const { at, reason, advice, fixes = [] } of object.memo(listAgentRejections))
      report('rejected', at, { reason, advice: advice ? ` ${advice}` : '' }, { fixes })
  },
})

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
    why: 'kubectl apply succeeds, but the whole policy neither allows nor denies anything. The usual causes are a default deny with empty lists, two kinds of peers in one rule, http rules without TCP, and a range in "port".',
    exceptions: ['What an option of the agent can make valid, such as fromNodes.'],
    fixes: 'Repairs the common causes. Not applied automatically, because the policy then starts to block connections.',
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

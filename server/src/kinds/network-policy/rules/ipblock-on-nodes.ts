import { parseCidr } from '../../../kubernetes/cidr.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { CLUSTER_IPS, isolates } from '../defaults.ts'
import { networkPolicyExample } from '../example.ts'
import type { PolicyContext } from '../policy-context.ts'

/** The port of kube-apiserver on its node. The port of its Service is 443. */
const API_SERVER_PORT = 6443
/** A range with this prefix length or a longer one was written for a few machines. */
const NARROW = 24

export default defineRule<PolicyContext>()({
  id: 'netpol/ipblock-on-nodes',
  severity: 'hint',
  docs: {
    finds: 'An egress ipBlock with the node address of kube-apiserver.',
    why: 'Some network plugins do not match nodes by address, so an ipBlock has no effect on them; Cilium does so only with policyCIDRMatchMode set to nodes. The addresses are those of the endpoints of Service "kubernetes", and they change with the control plane.',
    ignores:
      'Ranges wider than /24, the usual addresses of the Service, further addresses in the same rule, and rules without TCP port 6443.',
    bad: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: operator
policyTypes: [Egress]
egress:
  - to:
      - ipBlock:
          cidr: 192.0.2.10/32
    ports:
      - port: 6443`,
      'operator',
    ),
    good: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: operator
policyTypes: [Egress]
egress:
  - to:
      - ipBlock:
          cidr: 192.0.2.10/32
    ports:
      - port: 443`,
      'operator',
    ),
  },
  messages: {
    node: 'This looks like the node address of kube-apiserver. Some network plugins do not match nodes by ipBlock (Cilium: policyCIDRMatchMode), and the address can change.',
  },
  check({ policy }, { report }) {
    if (policy.partial || !isolates(policy, 'Egress')) return
    for (const { peers, ports } of policy.egress) {
      if (!ports.some(({ port, protocol = 'TCP' }) => port === API_SERVER_PORT && protocol === 'TCP')) continue
      for (const { ipBlock } of peers) {
        const cidr = ipBlock && parseCidr(ipBlock.cidr)
        if (!ipBlock || !cidr || cidr.prefix < (cidr.family === 4 ? NARROW : 120)) continue
        if (CLUSTER_IPS.includes(ipBlock.cidr)) continue
        report('node', atValue([...ipBlock.path, 'cidr']))
        break
      }
    }
  },
})

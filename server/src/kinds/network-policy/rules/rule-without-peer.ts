import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { isolates } from '../defaults.ts'
import { isDnsPort } from '../dns.ts'
import { networkPolicyExample } from '../example.ts'
import { isNamedAllowAll } from '../parts.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/rule-without-peer',
  severity: 'information',
  docs: {
    finds: 'An egress rule with ports but no destination.',
    why: 'Without "to", the rule allows these ports to every pod and every address on the internet. Rules for the API server or a database are often written like this, and let data out to any host that listens on the port.',
    ignores:
      'Rules that repeat the ports of an earlier rule, policies that allow all egress or are named so, rules for DNS, and ingress rules, where a port that is open to everyone is normal (see netpol/sensitive-port-open).',
    bad: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: operator
policyTypes: [Egress]
egress:
  - ports:
      - port: 6443
  - ports:
      - port: 53
        protocol: UDP
      - port: 53
        protocol: TCP`,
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
      - port: 6443
  - ports:
      - port: 53
        protocol: UDP
      - port: 53
        protocol: TCP`,
      'operator',
    ),
  },
  messages: {
    anywhere: 'Without "to", this rule allows these ports to every destination, inside and outside the cluster.',
  },
  check({ policy }, { report }) {
    if (policy.partial || isNamedAllowAll(policy) || !isolates(policy, 'Egress')) return
    if (policy.egress.some(({ peers, ports }) => peers.length + ports.length === 0)) return
    const reported = new Set<string>()
    for (const { path, peers, ports, partial } of policy.egress) {
      if (partial || peers.length > 0 || ports.length === 0) continue
      if (ports.some(port => isDnsPort(port, 'UDP') || isDnsPort(port, 'TCP'))) continue
      const numbers = ports.map(({ port, endPort }) => `${port}-${endPort}`).join()
      if (!reported.has(numbers)) report('anywhere', atKey([...path, 'ports']))
      reported.add(numbers)
    }
  },
})

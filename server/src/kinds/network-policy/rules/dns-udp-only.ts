import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { isolates } from '../defaults.ts'
import { isDnsPort } from '../dns.ts'
import { canReachDns } from '../dns-reach.ts'
import { networkPolicyExample } from '../example.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/dns-udp-only',
  severity: 'information',
  docs: {
    finds: 'An egress rule that allows DNS only over UDP.',
    why: 'If a DNS response does not fit into a UDP packet, the client retries over TCP. Without TCP, names with many addresses fail to resolve now and then, and the policy is rarely suspected.',
    ignores: 'Pods for which another rule allows DNS over TCP.',
    fixes: 'Adds the TCP port.',
    bad: networkPolicyExample(
      `podSelector: {}
policyTypes: [Egress]
egress:
  - ports:
      - port: 53
        protocol: UDP`,
      'dns',
    ),
    good: networkPolicyExample(
      `podSelector: {}
policyTypes: [Egress]
egress:
  - ports:
      - port: 53
        protocol: UDP
      - port: 53
        protocol: TCP`,
      'dns',
    ),
  },
  messages: {
    udp: 'DNS is allowed only over UDP, so lookups with large responses fail. Also allow TCP.',
  },
  check(review, { report }) {
    const { policy } = review
    if (policy.partial || !isolates(policy, 'Egress')) return
    const asked = policy.egress.flatMap(rule =>
      rule.ports.filter(port => typeof port.port === 'number' && isDnsPort(port, 'UDP')).map(port => ({ rule, port })),
    )
    if (asked.length === 0 || canReachDns(review, 'TCP')) return
    for (const { rule, port } of asked) {
      const value = { protocol: 'TCP', port: port.port ?? 53 }
      const fix = {
        title: `Also allow TCP ${value.port}`,
        preferred: true,
        changes: [{ op: 'append' as const, path: [...rule.path, 'ports'], value }],
      }
      report('udp', atEntry(port.path), {}, { fixes: [fix] })
    }
  },
})

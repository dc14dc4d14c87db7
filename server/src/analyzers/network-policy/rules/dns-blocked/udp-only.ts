import { atEntry } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { isDnsPort } from '../../analysis/dns.ts'
import { canReachDns } from '../../analysis/dns-reach.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { isolatesDirection } from '../../model/defaults.ts'

export default defineCheck<PolicyContext>()({
  severity: 'information',
  messages: {
    udp: 'DNS is allowed only over UDP, so lookups with large responses fail. Also allow TCP.',
  },
  check(context, { report }) {
    const { policy } = context
    if (policy.incomplete || !isolatesDirection(policy, 'Egress')) return
    const asked = policy.egress.flatMap(rule =>
      rule.ports.filter(port => typeof port.port === 'number' && isDnsPort(port, 'UDP')).map(port => ({ rule, port })),
    )
    if (asked.length === 0 || canReachDns(context, 'TCP')) return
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

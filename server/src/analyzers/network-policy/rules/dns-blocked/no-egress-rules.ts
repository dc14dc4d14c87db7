import { selectsAll } from '../../../../objects/selectors.ts'
import { atKey, atValue } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { buildDnsRuleNextTo } from '../../analysis/dns.ts'
import { canReachDns } from '../../analysis/dns-reach.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { isolatesDirection } from '../../model/defaults.ts'
import { hasDirectionSection, policySpecPath, sectionPath } from '../../model/parts.ts'

export default defineCheck<PolicyContext>()({
  severity: 'information',
  messages: {
    all: 'This blocks all egress from the selected pods, including DNS, unless another policy allows it.',
  },
  check(context, { report }) {
    const { policy } = context
    const at = policy.policyTypes.indexOf('Egress')
    if (policy.incomplete || at < 0 || policy.policyTypes.some(hasPlaceholder)) return
    if ((selectsAll(policy.podSelector) || isolatesDirection(policy, 'Ingress')) && policy.ingress.length === 0) return
    if (policy.egress.length > 0 || !isolatesDirection(policy, 'Egress') || canReachDns(context, 'UDP')) return
    const path = sectionPath(policy, 'Egress')
    const isGiven = hasDirectionSection(context, 'Egress')
    const change = isGiven
      ? { op: 'set' as const, path, value: [buildDnsRuleNextTo(context.object)] }
      : {
          op: 'insert' as const,
          path: policySpecPath(policy),
          key: 'egress',
          value: [buildDnsRuleNextTo(context.object)],
        }
    const fixes = [{ title: 'Allow DNS (kube-dns in kube-system, UDP and TCP 53)', changes: [change] }]
    report('all', isGiven ? atKey(path) : atValue([...policySpecPath(policy), 'policyTypes', at]), {}, { fixes })
  },
})

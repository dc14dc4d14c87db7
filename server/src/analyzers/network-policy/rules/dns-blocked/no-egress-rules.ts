import { selectsAll } from '../../../../objects/selectors.ts'
import { atKey, atValue } from '../../../../yaml/path.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { defineCheck } from '../../../rule.ts'
import { isolates } from '../../defaults.ts'
import { dnsRuleNextTo } from '../../dns.ts'
import { canReachDns } from '../../dns-reach.ts'
import { isSectionGiven, sectionPath, specPath } from '../../parts.ts'
import type { PolicyContext } from '../../policy-context.ts'

export default defineCheck<PolicyContext>()({
  severity: 'information',
  messages: {
    all: 'This blocks all egress from the selected pods, including DNS, unless another policy allows it.',
  },
  check(target, { report }) {
    const { policy } = target
    const at = policy.policyTypes.indexOf('Egress')
    if (policy.incomplete || at < 0 || policy.policyTypes.some(hasPlaceholder)) return
    if ((selectsAll(policy.podSelector) || isolates(policy, 'Ingress')) && policy.ingress.length === 0) return
    if (policy.egress.length > 0 || !isolates(policy, 'Egress') || canReachDns(target, 'UDP')) return
    const path = sectionPath(policy, 'Egress')
    const isGiven = isSectionGiven(target, 'Egress')
    const change = isGiven
      ? { op: 'set' as const, path, value: [dnsRuleNextTo(target.object)] }
      : { op: 'insert' as const, path: specPath(policy), key: 'egress', value: [dnsRuleNextTo(target.object)] }
    const fixes = [{ title: 'Allow DNS (kube-dns in kube-system, UDP and TCP 53)', changes: [change] }]
    report('all', isGiven ? atKey(path) : atValue([...specPath(policy), 'policyTypes', at]), {}, { fixes })
  },
})

import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { isolates } from '../defaults.ts'
import { networkPolicyExample } from '../example.ts'
import { exposuresOf } from '../exposure.ts'
import { type Direction, rulesForDirection } from '../model.ts'
import { allRules, isNamedAllowAll, SECTIONS } from '../parts.ts'
import type { PolicyContext } from '../policy-context.ts'

const MEANING: Readonly<Record<Direction, string>> = {
  Ingress: 'all traffic to the selected pods, from anywhere',
  Egress: 'all traffic from the selected pods, to anywhere',
}

export default defineRule<PolicyContext>()({
  id: 'netpol/allows-everything',
  severity: 'hint',
  docs: {
    finds: 'A rule without peers and ports, which allows all traffic in its direction.',
    why: 'A rule without "from" or "to" applies to every peer, and one without "ports" to every port. Policies are additive, so no other policy can block what this rule allows.',
    ignores:
      'Policies with names such as allow-all-egress, rules for a direction that the policy does not isolate, rules that netpol/sensitive-port-open reports, and rules partly written by a template.',
    fixes: 'Removes the rule if the direction has others. Not applied automatically.',
    bad: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - {}`),
    good: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - ports:
      - port: 8080`),
  },
  messages: {
    all: 'A rule without peers and ports allows {what}. No other policy can block it.',
  },
  check({ policy }, { report, shared }) {
    if (policy.partial || isNamedAllowAll(policy)) return
    for (const rule of allRules(policy)) {
      const { direction, index, path, peers, ports, partial } = rule
      if (partial || peers.length > 0 || ports.length > 0 || !isolates(policy, direction)) continue
      if (shared(exposuresOf).has(rule)) continue
      const title = `Remove ${SECTIONS[direction]} rule ${index + 1} (the other rules still apply)`
      // A single rule may be intended.
      const fixes =
        rulesForDirection(policy, direction).length > 1 ? [{ title, changes: [{ op: 'remove' as const, path }] }] : []
      report('all', atEntry(path), { what: MEANING[direction] }, { fixes })
    }
  },
})

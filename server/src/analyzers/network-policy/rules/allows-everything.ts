import { atEntry, atKey } from '../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { isDnsPort } from '../analysis/dns.ts'
import { findEmptyRuleLists } from '../analysis/empty-lists.ts'
import { findExposedPorts } from '../analysis/exposure.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type Direction, rulesForDirection } from '../model/model.ts'
import { allPolicyRules, SECTIONS } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

const MEANING: Readonly<Record<Direction, string>> = {
  Ingress: 'all traffic to the selected pods, from anywhere',
  Egress: 'all traffic from the selected pods, to anywhere',
}

const withoutConditions = defineCheck<PolicyContext>()({
  messages: {
    all: 'A rule without peers and ports allows {what}. No other NetworkPolicy can block it.',
  },
  check({ policy }, { report, memo }) {
    if (policy.incomplete) return
    for (const rule of allPolicyRules(policy)) {
      const { direction, index, path, peers, ports, incomplete } = rule
      if (incomplete || peers.length > 0 || ports.length > 0 || !isolatesDirection(policy, direction)) continue
      if (memo(findExposedPorts).has(rule) || memo(findEmptyRuleLists).has(rule)) continue
      const title = `Remove ${SECTIONS[direction]} rule ${index + 1} (the other rules still apply)`
      // A single rule may be intended.
      const fixes =
        rulesForDirection(policy, direction).length > 1 ? [{ title, changes: [{ op: 'remove' as const, path }] }] : []
      report('all', atEntry(path), { what: MEANING[direction] }, { fixes })
    }
  },
})

const withoutDestination = defineCheck<PolicyContext>()({
  messages: {
    anywhere: 'Without "to", this rule allows these ports to every destination, inside and outside the cluster.',
  },
  check({ policy }, { report, memo }) {
    if (policy.incomplete || !isolatesDirection(policy, 'Egress')) return
    if (policy.egress.some(({ peers, ports }) => peers.length + ports.length === 0)) return
    const reported = new Set<string>()
    for (const rule of policy.egress) {
      const { path, peers, ports, incomplete } = rule
      if (incomplete || peers.length > 0 || ports.length === 0 || memo(findEmptyRuleLists).has(rule)) continue
      if (ports.some(port => isDnsPort(port, 'UDP') || isDnsPort(port, 'TCP'))) continue
      const numbers = ports.map(({ port, endPort }) => `${port}-${endPort}`).join()
      if (!reported.has(numbers)) report('anywhere', atKey([...path, 'ports']))
      reported.add(numbers)
    }
  },
})

export default defineRule<PolicyContext>()({
  id: 'netpol/allows-everything',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'A rule that allows every source or destination, because it lists no peers.',
    why:
      'A rule without "from" or "to" applies to every pod and every address on the internet. A rule without "ports" applies to every port. NetworkPolicies are additive, so no other NetworkPolicy can block the traffic that such a rule allows.\n\n' +
      'An egress rule that lists only a port lets the pods send data to any host that listens on that port.',
    exceptions: [
      'The rule is an egress rule that lists a DNS port.',
      'The rule is an ingress rule that lists ports.',
      "The field policyTypes does not list the rule's direction, so the rule has no effect.",
      'A template that Whichrule cannot render writes part of the policy.',
      'The lint rule netpol/sensitive-port-open or netpol/empty-list covers the same rule.',
    ],
    fixes:
      'The quick fix removes a rule that has neither peers nor ports, if the policy has other rules for the same direction. The fix is not applied automatically.',
    bad: networkPolicyExample(`podSelector: {}
policyTypes: [Ingress, Egress]
ingress:
  - {}
egress:
  - ports:
      - port: 6443`),
    good: networkPolicyExample(`podSelector: {}
policyTypes: [Ingress, Egress]
ingress:
  - ports:
      - port: 8080
egress:
  - to:
      - ipBlock:
          cidr: 192.0.2.10/32
    ports:
      - port: 6443`),
  },
  checks: [withoutConditions, withoutDestination],
})

import { hasUnknownChanges } from '../../../objects/object.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import {
  allowsAnyPeerOnPurpose,
  findEmptyPorts,
  findEmptyRuleLists,
  isDnsEgressRule,
  peersKeyOf,
} from '../analysis/empty-lists.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { isolatesDirection, protocolOfPort } from '../model/defaults.ts'
import type { NetworkPolicy, NetworkPolicyRule } from '../model/model.ts'
import { allPolicyRules, SECTIONS } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

const example = (from: string): string =>
  networkPolicyExample(`podSelector: {}
policyTypes: [Ingress]
ingress:
  - from:${from}`)

export default defineRule<PolicyContext>()({
  id: 'netpol/empty-list',
  severity: 'warning',
  docs: {
    finds: 'An empty list of peers or ports, which allows everything instead of nothing.',
    why:
      'An empty list looks as if it allowed nothing. But Kubernetes treats it like a missing list, which allows every peer or every port. A list often ends up empty when a template loops over an empty value, or when someone removes the last item.\n\n' +
      'In a rule that lists ports, a hand-written "from: []" or "to: []" is a common way to allow everyone on these ports. The severity is then information, also if the key has no value at all. If a template left the list empty, the severity stays warning.',
    exceptions: [
      'An egress rule has a hand-written "to: []" and lists only DNS ports. This is a common way to allow any DNS server.',
      'A template or a patch that Whichrule cannot evaluate may add items to the list. Check the rendered output to find such empty lists.',
      "The field policyTypes does not list the rule's direction, so the rule has no effect.",
    ],
    fixes:
      'One quick fix removes the whole rule, so that it no longer allows any traffic. The other quick fix removes only the empty key, in case you intend to allow everything. Neither fix is applied automatically.',
    bad: example(''),
    good: example('\n      - podSelector: {}'),
  },
  messages: {
    from: 'An empty "from" allows every source, inside and outside the cluster. List the sources, or remove the key if that is intended.',
    to: 'An empty "to" allows every destination, inside and outside the cluster. List the destinations, or remove the key if that is intended.',
    ports: 'An empty "ports" allows every port. List the ports, or remove the key if that is intended.',
    port: 'An empty port allows every {protocol} port. Enter the port, or write only "protocol: {protocol}" if that is intended.',
  },
  check({ policy, object }, { report, memo }) {
    for (const port of memo(findEmptyPorts)) report('port', atEntry(port.path), { protocol: protocolOfPort(port) })
    for (const [rule, keys] of memo(findEmptyRuleLists)) {
      for (const key of keys) report(key, atKey([...rule.path, key]), {}, { fixes: listFixes(rule, key, policy) })
    }
    if (hasUnknownChanges(object)) return
    for (const rule of allPolicyRules(policy).filter(({ direction }) => isolatesDirection(policy, direction))) {
      if (!allowsAnyPeerOnPurpose(rule, object) || isDnsEgressRule(rule)) continue
      const key = peersKeyOf(rule)
      report(key, atKey([...rule.path, key]), {}, { severity: 'information', fixes: listFixes(rule, key, policy) })
    }
  },
})

const listFixes = (rule: NetworkPolicyRule, key: string, policy: NetworkPolicy): FixPlan[] => [
  ...removeRule(rule, policy),
  { title: `Remove "${key}" (allows the same)`, changes: [{ op: 'remove', path: [...rule.path, key] }] },
]

function removeRule({ direction, index, path }: NetworkPolicyRule, { policyTypes, egress }: NetworkPolicy): FixPlan[] {
  // Without policyTypes, removing the last egress rule would end the isolation.
  if (direction === 'Egress' && policyTypes.length === 0 && egress.length === 1) return []
  const title = `Remove ${SECTIONS[direction]} rule ${index + 1} (blocks what only it allows)`
  return [{ title, changes: [{ op: 'remove', path }] }]
}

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
    why: 'An empty list looks as if it allowed nothing, but Kubernetes treats it like a missing one: every peer, or every port. This often happens when a template loops over an empty value, or when the last item is removed.',
    exceptions: [
      'A literal "to: []" with only DNS ports, which means any resolver. Next to other ports, a literal "to: []" or "from: []", or the bare key, is usually intended, so the severity is information, unless a template left the list empty. Also ignored are lists that a template or a patch may fill in, and directions that the policy does not isolate. Check the rendered output of a template to find its empty lists.',
    ],
    fixes:
      'Removes the rule, so that it allows nothing, or removes the key if allowing everything is intended. Not applied automatically.',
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

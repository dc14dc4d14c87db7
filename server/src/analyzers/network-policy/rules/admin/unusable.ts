import { formatNetwork, hasHostBits, parseCidr } from '../../../../kubernetes/cidr.ts'
import { isFinalObject } from '../../../../objects/object.ts'
import { validateSelector } from '../../../../objects/validate-selector.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atKey, atValue } from '../../../../yaml/path.ts'
import { defineRule } from '../../../contract/rule.ts'
import { quoteValue } from '../../../shared/quoting.ts'
import { formatSelectorError, selectorFixes } from '../../../validation/selector-rejections.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { allPolicyRules, policySpecPath } from '../../model/parts.ts'
import { PROTOCOLS } from '../../model/words.ts'
import { isBetaAdminPolicy } from '../../validate/admin/analyze.ts'
import { canonicalCidrFixes, formatSingleAddressCidr } from '../../validate/cidr-words.ts'
import { adminPolicyExample } from '../example.ts'

/** Marks the fixes as not preferred, because each fix can change what the policy allows. */
const forReview = (fixes: FixPlan[]) => ({ fixes: fixes.map(fix => ({ ...fix, preferred: false })) })

export default defineRule<PolicyContext>()({
  id: 'netpol/admin-unusable',
  severity: 'warning',
  docs: {
    finds: 'An admin policy that kube-apiserver accepts, but that cannot work as written.',
    why:
      'The CRDs of admin policies, such as ClusterNetworkPolicy, do not validate everything. kube-apiserver stores a policy with one of the following mistakes, and the network plugin may then skip the rule or the whole policy.\n\n' +
      'The CRDs accept invalid selectors, and domainNames in a rule that does not accept traffic. Before v1beta1, they accept a network with host bits, such as 192.0.2.1/24. In v1alpha1, they also accept an unknown protocol, and a portRange that starts above its end.\n\n' +
      'An admin policy without rules is also reported. It has no effect, because an admin policy does not isolate the selected pods as a NetworkPolicy does.',
    fixes:
      'The quick fix corrects the selector, the network, the protocol or the port range. The fix is not applied automatically.',
    bad: adminPolicyExample('Egress', [['Deny', 'networks: [192.0.2.1/24]']]),
    good: adminPolicyExample('Egress', [['Deny', 'networks: [192.0.2.0/24]']]),
  },
  messages: {
    empty:
      'This policy has no effect: without rules, it does not isolate pods as a NetworkPolicy does. Add a Deny rule.',
    selector: 'The network plugin cannot use this selector: {reason}',
    hostBits: '"{cidr}" is ambiguous. For the range, use {network}; for one address, {single}.',
    domain:
      'Network plugins only support domainNames in rules that accept traffic. Accept the needed names, and deny the rest by networks.',
    protocol: 'The network plugin may ignore this port: {protocol} is not a protocol. Use TCP, UDP or SCTP.',
    range: 'This range contains no port, because it starts above its end.',
  },
  check({ policy, object }, { report }) {
    const rules = allPolicyRules(policy)
    if (rules.length === 0 && !policy.incomplete && isFinalObject(object))
      report('empty', atKey(policySpecPath(policy)))
    const peers = rules.flatMap(rule => rule.peers)
    const selectors = [policy.podSelector, policy.extension?.namespaceSelector].concat(
      peers.flatMap(({ target, ...peer }) =>
        target?.type === 'nodes' ? target.selector : [peer.podSelector, peer.namespaceSelector],
      ),
    )
    for (const error of selectors.flatMap(selector =>
      selector ? validateSelector(selector, '', { values: true }) : [],
    ))
      report('selector', error.at, { reason: formatSelectorError(error) }, forReview(selectorFixes(error)))
    for (const { ipBlock, path } of peers) {
      const cidr = ipBlock && parseCidr(ipBlock.cidr)
      if (!cidr?.strict || cidr.mapped || !hasHostBits(cidr) || isBetaAdminPolicy(object)) continue
      const data = { cidr: cidr.text, network: formatNetwork(cidr), single: formatSingleAddressCidr(cidr) }
      report('hostBits', atValue(path), data, forReview(canonicalCidrFixes(cidr, path)))
    }
    for (const { peers, action, when } of rules) {
      const domain = peers.find(({ target }) => target?.type === 'domain')
      if (domain && action !== 'Accept' && when === undefined) report('domain', atKey(domain.path.slice(0, -1)))
    }
    for (const { path, protocol, port, endPort, incomplete } of rules.flatMap(rule => rule.ports)) {
      // kube-apiserver checks the "protocols" of a ClusterNetworkPolicy.
      if (incomplete || path.at(-3) !== 'ports') continue
      const set = (key: string, value: string | number) => ({ op: 'set' as const, path: [...path, key], value })
      if (protocol !== undefined && !PROTOCOLS.includes(protocol)) {
        const meant = PROTOCOLS.filter(knownProtocol => knownProtocol === protocol.toUpperCase())
        const fixes = meant.map(knownProtocol => ({
          title: `Change to ${knownProtocol}`,
          changes: [set('protocol', knownProtocol)],
        }))
        report('protocol', atValue([...path, 'protocol']), { protocol: quoteValue(protocol) }, { fixes })
      }
      if (typeof port !== 'number' || endPort === undefined || port <= endPort) continue
      const fixes = [{ title: 'Swap start and end', changes: [set('start', endPort), set('end', port)] }]
      report('range', atKey(path), {}, { fixes })
    }
  },
})

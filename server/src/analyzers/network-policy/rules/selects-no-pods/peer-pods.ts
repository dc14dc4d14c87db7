import { NAMESPACE_NAME_LABEL } from '../../../../cluster/read-namespace.ts'
import { isDns1123Label } from '../../../../kubernetes/names.ts'
import { selectsAll, selectsLabels } from '../../../../objects/selectors.ts'
import { atKey } from '../../../../yaml/path.ts'
import { quoteIfNeeded } from '../../../quoting.ts'
import { defineCheck } from '../../../rule.ts'
import { namespaceOfPolicy } from '../../defaults.ts'
import { isDnsSelector } from '../../dns.ts'
import { findFirstOrPair, findOrPairEvidence } from '../../lint/or-pair.ts'
import { findUnmatchedSelector } from '../../lint/unmatched-selector.ts'
import type { NetworkPolicyRule, Peer } from '../../model.ts'
import { allPolicyRules } from '../../parts.ts'
import type { PolicyContext } from '../../policy-context.ts'
import { namespacesOfPeer } from '../../selected-pods.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    near: 'This peer matches no pod in {source}. Did you mean "{suggestion}"?',
    elsewhere:
      "The labels match pods in {there}, but this peer selects only pods in {own}, the policy's namespace. Add a namespaceSelector.",
  },
  check(target, { report }) {
    for (const peer of allPolicyRules(target.policy).flatMap(rule => unexplained(rule, target))) {
      const { podSelector } = peer
      const miss = podSelector && findUnmatchedSelector(podSelector, placesOf(peer, target), target)
      if (miss?.near) {
        const { at, suggestion, change } = miss.near
        const fix = { title: `Select ${suggestion}`, preferred: true, changes: [change] }
        report('near', atKey(at), { suggestion }, { fixes: [fix] })
      }
      const there = miss ? undefined : onlyElsewhere(peer, target)
      if (there === undefined || !isDns1123Label(there)) continue
      const value = { matchLabels: { [NAMESPACE_NAME_LABEL]: there } }
      const add = { op: 'insert', path: peer.path, key: 'namespaceSelector', value, before: '' } as const
      const fix = { title: `Select these pods in ${quoteIfNeeded(there)}`, preferred: true, changes: [add] }
      const data = { there: quoteIfNeeded(there), own: quoteIfNeeded(namespaceOfPolicy(target.policy)) }
      report('elsewhere', atKey([...peer.path, 'podSelector']), data, { fixes: [fix] })
    }
  },
})

/** The only namespace with pods that the peer would select, if its own namespace has others. */
function onlyElsewhere({ podSelector, namespaceSelector }: Peer, target: PolicyContext): string | undefined {
  const { cluster, lookup, policy } = target
  const policyNamespace = namespaceOfPolicy(policy)
  if (!podSelector || podSelector.incomplete || namespaceSelector || selectsAll(podSelector)) return undefined
  if (cluster.workloadsIn(policyNamespace).length === 0 || lookup.hasIncomplete(policyNamespace)) return undefined
  const matchingNamespaces = lookup.namespaces.filter(name => lookup.workloads(name, podSelector).length > 0)
  return matchingNamespaces.length === 1 && matchingNamespaces[0] !== policyNamespace
    ? matchingNamespaces[0]
    : undefined
}

/** Without the peers that netpol/peers-or-not-and and netpol/wrong-dns-peer report. */
function unexplained(rule: NetworkPolicyRule, target: PolicyContext): Peer[] {
  const pair = findFirstOrPair(rule)
  // Every cluster has a DNS, even if the files show only other workloads of its namespace.
  const dnsNamespace = target.cluster.namespaceLabels('kube-system')
  const isOr = pair && findOrPairEvidence(pair, target) !== undefined
  return rule.peers.filter(
    ({ podSelector, namespaceSelector }, i) =>
      !(isOr && rule.peers[i] === pair.pods) &&
      !(
        podSelector &&
        isDnsSelector(podSelector) &&
        (!namespaceSelector || selectsLabels(namespaceSelector, dnsNamespace))
      ),
  )
}

const placesOf = (peer: Peer, target: PolicyContext) =>
  peer.namespaceSelector?.incomplete ? [] : namespacesOfPeer(peer, target)

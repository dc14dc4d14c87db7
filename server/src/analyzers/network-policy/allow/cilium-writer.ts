/** Writes rules for Cilium policies. */
import { createReader } from '../../../objects/struct-reader.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import { listAcceptingRules } from '../analysis/pod-policies.ts'
import { DNS_POD } from '../evaluate/dns-pod.ts'
import { matchDomainPattern } from '../evaluate/domains.ts'
import { matchPeers } from '../evaluate/peer.ts'
import { CLUSTER_WIDE, dnsLookupsOfPolicy, type IndexedPolicy } from '../evaluate/policies.ts'
import type { NeededPort } from '../evaluate/port-set.ts'
import { opensPort } from '../evaluate/ports.ts'
import { directionOfSide, type TrafficSide } from '../evaluate/selection.ts'
import { actionOfRule, type NetworkPolicyRule, rulesForDirection } from '../model/model.ts'
import {
  dialedDnsName,
  type PeerList,
  withoutDroppedLabels,
  writeCiliumPeers,
  writeEndpointSelector,
} from './cilium-peers.ts'
import { DNS_PORTS } from './needed.ts'
import { writePodSelector } from './selectors.ts'
import type { DenyingSide } from './sides.ts'
import { type EditContext, isOnlyForPeer, isOnlyForPorts, type PolicyWriter } from './writer.ts'

/**
 * Creates the functions that allow a denied ingress or egress in Cilium's syntax: by adding ports or a peer to a rule,
 * by adding a rule, or with a new policy. `lookupRules` are the dns rules that a toFQDNs peer still needs.
 */
export function createCiliumWriter(denyingSide: DenyingSide, context: EditContext): PolicyWriter {
  const { side, selectedEnd: selectedPod, ports, mayDifferInNamespace, addsDns } = denyingSide
  const lookupRules = writeDnsLookupRules(denyingSide, context)
  const lacksOnlyLookup = lookupRules.length > 0 && hasRuleForName(denyingSide, context)

  function peersIn(namespace: string): PeerList | undefined {
    const homeNamespace = namespace === CLUSTER_WIDE || mayDifferInNamespace ? undefined : selectedPod.namespace
    return writeCiliumPeers(denyingSide, homeNamespace, context.cluster)
  }

  function newRulesIn(namespace: string): Json[] {
    if (lacksOnlyLookup) return lookupRules
    const peers = peersIn(namespace)
    return [
      ...lookupRules,
      { ...(peers && { [peers.key]: peers.items }), toPorts: [{ ports: ports.map(writeCiliumPort) }] },
      ...(addsDns ? [writeDnsRule(context)] : []),
    ]
  }

  const extendableRules = (indexed: IndexedPolicy) =>
    lookupRules.length > 0 ? [] : rulesForDirection(indexed.policy, directionOfSide(side)).filter(isPlainRule)

  return {
    apiVersion: 'cilium.io/v2',
    kind: 'CiliumNetworkPolicy',
    addPorts: indexed =>
      extendableRules(indexed)
        .filter(rule => isOnlyForPeer(rule, indexed, denyingSide) && !hasNamePattern(rule))
        .map(rule => appendAll([...rule.path, 'toPorts', 0, 'ports'], ports.map(writeCiliumPort))),
    addPeer: indexed =>
      extendableRules(indexed)
        .filter(rule => isOnlyForPorts(rule, ports))
        .flatMap(rule => extendPeerList(rule, peersIn(indexed.namespace))),
    addRule: indexed => addCiliumRules(indexed, side, newRulesIn(indexed.namespace)),
    writeSpec: pods => ({
      endpointSelector: writePodSelector(withoutDroppedLabels(pods)),
      [side]: newRulesIn(selectedPod.namespace),
    }),
  }
}

export const writeCiliumPort = ({ protocol, port, name }: NeededPort): Json => ({
  port: name ?? String(port),
  protocol,
})

const appendAll = (path: Path, values: readonly Json[]): Change[] =>
  values.map(value => ({ op: 'append', path, value }))

/**
 * Checks whether a rule is an unconditional allow rule, and so safe to extend. A rule's L7 proxy or authentication
 * would also apply to the added peer or port.
 */
const isPlainRule = (rule: NetworkPolicyRule): boolean =>
  actionOfRule(rule) === 'Accept' && rule.noMatch === undefined && rule.when === true && !rule.filters?.length

const hasNamePattern = ({ peers }: NetworkPolicyRule): boolean =>
  peers.some(({ target }) => target?.type === 'domain' && target.pattern.includes('*'))

/** Cilium rejects a rule with two kinds of peers, so only a list of the same kind is extended. */
function extendPeerList(rule: NetworkPolicyRule, peers: PeerList | undefined): Change[][] {
  if (!peers || rule.peers.some(({ path }) => path.at(-2) !== peers.key)) return []
  return [appendAll([...rule.path, peers.key], peers.items)]
}

/**
 * Returns the changes that add rules to a Cilium policy. The selector's path tells whether the policy is `spec` or an
 * item of `specs`.
 */
export function addCiliumRules(
  { object, policy }: Pick<IndexedPolicy, 'object' | 'policy'>,
  section: TrafficSide,
  rules: Json[],
): Change[] {
  const specPath = policy.podSelector.path.slice(0, -1)
  const spec = createReader(nodeAt(object.document.root, specPath), specPath)
  if (spec.items(section).length > 0) return appendAll([...specPath, section], rules)
  if (spec.keys().includes(section)) return [{ op: 'set', path: [...specPath, section], value: rules }]
  return [{ op: 'insert', path: specPath, key: section, value: rules }]
}

/**
 * Writes the dns rule that a toFQDNs peer needs, unless an existing dns rule covers the name. toFQDNs only matches
 * addresses that Cilium has learned through a dns rule.
 */
export function writeDnsLookupRules(denyingSide: DenyingSide, context: EditContext): Json[] {
  const name = dialedDnsName(denyingSide)
  if (name === undefined) return []
  const patterns = context.evaluator
    .policies('egress', denyingSide.selectedEnd)
    .flatMap(({ indexed, selects }) => (selects === true ? dnsLookupsOfPolicy(indexed) : []))
  if (patterns.some(pattern => matchDomainPattern(pattern, name) === true)) return []
  // The first dns rule of a pod blocks every lookup that it does not match.
  const lookup: Json = patterns.length === 0 ? { matchPattern: '*' } : { matchName: name }
  return [writeDnsRule(context, lookup)]
}

/** Allows the cluster DNS. With `lookup`, the queries go through Cilium's proxy. */
function writeDnsRule({ cluster }: EditContext, lookup?: Json): Json {
  const toPorts = [{ ports: DNS_PORTS.map(writeCiliumPort), ...(lookup ? { rules: { dns: [lookup] } } : {}) }]
  return { toEndpoints: [writeEndpointSelector(DNS_POD, undefined, cluster)], toPorts }
}

/** Whether a rule would allow the connection if Cilium knew the addresses of all names. */
function hasRuleForName({ selectedEnd, peer, ports }: DenyingSide, { evaluator }: EditContext): boolean {
  const certainPolicies = evaluator.policies('egress', selectedEnd).filter(({ selects }) => selects === true)
  const rules = listAcceptingRules(certainPolicies, 'Egress').filter(
    rule => matchPeers(rule, peer, { namespace: selectedEnd.namespace, api: 'cilium' }) === true,
  )
  return ports.every(({ protocol, port }) => rules.some(rule => opensPort(rule, protocol, port)))
}

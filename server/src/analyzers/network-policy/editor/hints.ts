import type { KubernetesObject } from '../../../objects/object.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Hint } from '../../contract/editing.ts'
import { readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { isolatesDirection, protocolOfPort } from '../model/defaults.ts'
import {
  type Direction,
  type NetworkPolicy,
  type NetworkPolicyRule,
  type Peer,
  type PolicyPort,
  rulesForDirection,
} from '../model/model.ts'
import { DIRECTIONS, peersPath, policySpecPath } from '../model/parts.ts'

/** Lists the inlay hints that spell out what empty and missing fields mean, such as "all namespaces". */
export function listNetworkPolicyHints(object: KubernetesObject, context: CheckContext): Hint[] {
  if (!createReader(object.root, object.path).struct('spec')) return []
  const policy = readNetworkPolicyObject(object, context)
  const rules = DIRECTIONS.filter(direction => isolatesDirection(policy, direction)).flatMap(direction =>
    rulesForDirection(policy, direction).flatMap(ruleHints),
  )
  return [...selectorHints(policy), ...missingSelectorHints(policy), ...rules]
}

function selectorHints({ podSelector, podSelectorGiven }: NetworkPolicy): Hint[] {
  if (!podSelectorGiven || !selectsAll(podSelector)) return []
  const tooltip = 'An empty podSelector selects all pods in the namespace.'
  return [{ at: atValue(podSelector.path), label: 'all pods in the namespace', tooltip }]
}

/** Shown after `spec:`, unless a template may add the podSelector. */
function missingSelectorHints(policy: NetworkPolicy): Hint[] {
  if (policy.podSelectorGiven || policy.incomplete) return []
  const tooltip = 'Without a podSelector, the policy selects all pods in the namespace.'
  return [{ at: atKey(policySpecPath(policy)), label: 'podSelector: all pods', tooltip }]
}

const ANY_PEER: Readonly<Record<Direction, { label: string; tooltip: string }>> = {
  Ingress: { label: 'any source', tooltip: 'No peers: from everywhere, inside and outside the cluster.' },
  Egress: { label: 'any destination', tooltip: 'No peers: to everywhere, inside and outside the cluster.' },
}

const ANY_PORT = { label: 'every port', tooltip: 'No ports: all ports and protocols.' }

/** The effect of empty and missing parts of a rule; none if a template may fill them in. */
const ruleHints = (rule: NetworkPolicyRule): Hint[] =>
  rule.incomplete ? [] : [...listHints(rule), ...rule.peers.flatMap(peerHints), ...rule.ports.flatMap(portHints)]

/** Returns the hints for a rule whose peer list or port list is empty or missing, and so matches everything. */
function listHints(rule: NetworkPolicyRule): Hint[] {
  const { direction, peers, peersGiven, ports, portsGiven } = rule
  const anyPeer = ANY_PEER[direction]
  if (peers.length > 0 && ports.length > 0) return []
  if (peers.length > 0) return [{ at: atList(portsPath(rule), portsGiven, peersPath(rule)), ...ANY_PORT }]
  if (ports.length > 0) return [{ at: atList(peersPath(rule), peersGiven, portsPath(rule)), ...anyPeer }]
  if (peersGiven && portsGiven) {
    return [
      { at: atValue(peersPath(rule)), ...anyPeer },
      { at: atValue(portsPath(rule)), ...ANY_PORT },
    ]
  }
  const at = atValue(pathOfGivenListOrRule(rule))
  return [{ at, label: `${anyPeer.label}, ${ANY_PORT.label}`, tooltip: `${anyPeer.tooltip} ${ANY_PORT.tooltip}` }]
}

function pathOfGivenListOrRule(rule: NetworkPolicyRule) {
  if (rule.peersGiven) return peersPath(rule)
  return rule.portsGiven ? portsPath(rule) : rule.path
}

const portsPath = ({ path }: NetworkPolicyRule) => [...path, 'ports']

/** Shown after the list if it is there but empty, or else after the key of the other list. */
const atList = (path: Place['path'], given: boolean, otherListPath: Place['path']): Place =>
  given ? atValue(path) : atKey(otherListPath)

function peerHints({ podSelector, namespaceSelector }: Peer): Hint[] {
  const hints: Hint[] = []
  if (namespaceSelector && selectsAll(namespaceSelector)) {
    const tooltip = 'An empty namespaceSelector selects all namespaces.'
    hints.push({ at: atValue(namespaceSelector.path), label: 'all namespaces', tooltip })
  }
  if (podSelector && selectsAll(podSelector)) {
    const label = namespaceSelector ? 'all pods' : 'all pods in the namespace'
    const tooltip = `An empty podSelector selects all pods in ${namespaceSelector ? 'the selected namespaces' : "the policy's namespace"}.`
    hints.push({ at: atValue(podSelector.path), label, tooltip })
  }
  return hints
}

function portHints(port: PolicyPort): Hint[] {
  if (port.port !== undefined || port.endPort !== undefined) return []
  const label = port.protocol === undefined ? 'every TCP port' : 'every port'
  return [{ at: atValue(port.path), label, tooltip: `No port: every ${protocolOfPort(port)} port.` }]
}

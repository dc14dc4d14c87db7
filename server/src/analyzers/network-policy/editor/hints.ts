import type { KubernetesObject } from '../../../objects/object.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import { createReader, type StructReader } from '../../../objects/struct-reader.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import type { CheckContext } from '../../context.ts'
import type { Hint } from '../../editing.ts'
import { effectivePolicyTypes, isolatesDirection, protocolOfPort } from '../defaults.ts'
import {
  type Direction,
  type NetworkPolicy,
  type NetworkPolicyRule,
  type Peer,
  type PolicyPort,
  rulesForDirection,
} from '../model.ts'
import { DIRECTIONS, peersPath, policySpecPath, SECTIONS, sectionPath } from '../parts.ts'
import { readNetworkPolicyObject } from '../policy-of.ts'

/** The effect of empty and missing parts of a policy. */
export function listNetworkPolicyHints(object: KubernetesObject, context: CheckContext): Hint[] {
  const spec = createReader(object.root, object.path).struct('spec')
  if (!spec) return []
  const policy = readNetworkPolicyObject(object, context)
  const rules = DIRECTIONS.filter(direction => isolatesDirection(policy, direction)).flatMap(direction =>
    rulesForDirection(policy, direction).flatMap(ruleHints),
  )
  // A template may add what is missing.
  const whole = policy.incomplete ? [] : [...impliedHints(policy, spec), ...deniedHints(policy, spec)]
  return [...subjectHints(policy), ...whole, ...rules]
}

function subjectHints({ podSelector, podSelectorGiven }: NetworkPolicy): Hint[] {
  if (!podSelectorGiven || !selectsAll(podSelector)) return []
  const tooltip = 'An empty podSelector selects all pods in the namespace.'
  return [{ at: atValue(podSelector.path), label: 'all pods in the namespace', tooltip }]
}

const TYPES = 'Default: Ingress, plus Egress if there are egress rules.'

/** Fields of spec that are missing or empty. */
function impliedHints(policy: NetworkPolicy, spec: StructReader): Hint[] {
  const types = effectivePolicyTypes(policy).join(', ')
  if (spec.given('policyTypes') && policy.policyTypes.length === 0) {
    const at = atValue([...policySpecPath(policy), 'policyTypes'])
    return [...missingHint(policy, []), { at, label: `defaults to ${types}`, tooltip: TYPES }]
  }
  const denied = deniedIn(policy, spec).map(direction => DENIES[direction])
  return missingHint(policy, policy.policyTypes.length > 0 ? [] : [`policyTypes: ${types}`, ...denied])
}

/** Shown after `spec:`. */
function missingHint(policy: NetworkPolicy, others: readonly string[]): Hint[] {
  const parts = [...(policy.podSelectorGiven ? [] : ['podSelector: all pods']), ...others]
  if (parts.length === 0) return []
  const tooltip = others.length > 0 ? TYPES : 'Without a podSelector, the policy selects all pods in the namespace.'
  return [{ at: atKey(policySpecPath(policy)), label: parts.join(' · '), tooltip }]
}

const DENIES: Readonly<Record<Direction, string>> = { Ingress: 'blocks all ingress', Egress: 'blocks all egress' }

const DENIED: Readonly<Record<Direction, string>> = {
  Ingress: 'Blocks all traffic to the selected pods, unless another policy allows it.',
  Egress: 'Blocks all traffic from the selected pods, unless another policy allows it.',
}

/** Shown after an empty list of rules, or after a policy type that has no rules. */
function deniedHints(policy: NetworkPolicy, spec: StructReader): Hint[] {
  return DIRECTIONS.flatMap(direction => {
    if (!isolatesDirection(policy, direction) || rulesForDirection(policy, direction).length > 0) return []
    const named = policy.policyTypes.indexOf(direction)
    const isEmpty = spec.given(SECTIONS[direction])
    if (!isEmpty && named < 0) return []
    const at = isEmpty ? sectionPath(policy, direction) : [...policySpecPath(policy), 'policyTypes', named]
    return [{ at: atValue(at), label: DENIES[direction], tooltip: DENIED[direction] }]
  })
}

/** Directions without a section that the policy blocks. */
const deniedIn = (policy: NetworkPolicy, spec: StructReader): Direction[] =>
  DIRECTIONS.filter(direction => isolatesDirection(policy, direction) && !spec.given(SECTIONS[direction]))

const ANY_PEER: Readonly<Record<Direction, { label: string; tooltip: string }>> = {
  Ingress: { label: 'any source', tooltip: 'No peers: from everywhere, inside and outside the cluster.' },
  Egress: { label: 'any destination', tooltip: 'No peers: to everywhere, inside and outside the cluster.' },
}

const ANY_PORT = { label: 'every port', tooltip: 'No ports: all ports and protocols.' }

/** The effect of empty and missing parts of a rule; none if a template may fill them in. */
const ruleHints = (rule: NetworkPolicyRule): Hint[] =>
  rule.incomplete ? [] : [...listHints(rule), ...rule.peers.flatMap(peerHints), ...rule.ports.flatMap(portHints)]

function listHints(rule: NetworkPolicyRule): Hint[] {
  const { direction, path, peers, peersGiven, ports, portsGiven } = rule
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
  const at = atValue(peersGiven ? peersPath(rule) : portsGiven ? portsPath(rule) : path)
  return [{ at, label: `${anyPeer.label}, ${ANY_PORT.label}`, tooltip: `${anyPeer.tooltip} ${ANY_PORT.tooltip}` }]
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

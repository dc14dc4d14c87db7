import { memoize } from '../../../base/memoize.ts'
import { protocolOf } from '../defaults.ts'
import type { Endpoint } from '../explain/endpoint.ts'
import { evaluatePort, isMatch } from '../explain/evaluate-port.ts'
import { meansEnd, rulesFor } from '../explain/evaluate-side.ts'
import type { TrafficSide } from '../explain/evaluatement.ts'
import type { IndexedPolicy, PolicyIndex } from '../explain/policies.ts'
import type { NetworkPolicyRule, PolicyPort } from '../model.ts'
import type { PodClass } from './pod-classes.ts'
import { EVERY_PORT, HIGHEST, LOWEST, PORT_PROTOCOLS, type PortRange } from './port-set.ts'
import { ANY_POD, neededTrait } from './traits.ts'

/** A rule that applies to some pod. */
export interface NumberedRule {
  number: number
  policy: number
  side: TrafficSide
  rule: NetworkPolicyRule
  hasNames: boolean
  /** The pods that it matches have one of these. */
  traits: string[]
  /** Whether its peers match these pods. */
  means(other: PodClass): boolean
  /** The ports that it allows. Names are resolved at the destination. */
  portsAt(destination: Destination): readonly PortRange[]
}

/** A destination, and a number that is equal for ends where every name refers to the same ports. */
export interface Destination {
  end: Endpoint
  names: number
}

/** Numbers policies and rules on first use. */
export interface RuleNumbering {
  policies: IndexedPolicy[]
  rules: NumberedRule[]
  policyNumber(indexed: IndexedPolicy): number
  rulesOf(indexed: IndexedPolicy, side: TrafficSide): NumberedRule[]
}

export function createRegister({ blockOf }: PolicyIndex): RuleNumbering {
  const policies: IndexedPolicy[] = []
  const rules: NumberedRule[] = []
  const policyNumber = memoize((indexed: IndexedPolicy) => policies.push(indexed) - 1)
  const known = { egress: memoize(numbered('egress')), ingress: memoize(numbered('ingress')) }

  function numbered(side: TrafficSide): (indexed: IndexedPolicy) => NumberedRule[] {
    return indexed => rulesFor(side, indexed).map(rule => numberedRule(rule, indexed, side))
  }
  function numberedRule(rule: NetworkPolicyRule, indexed: IndexedPolicy, side: TrafficSide): NumberedRule {
    const context = { namespace: indexed.namespace, blockOf }
    const one: NumberedRule = {
      number: rules.length,
      policy: policyNumber(indexed),
      side,
      rule,
      hasNames: hasNamedPorts(rule),
      traits: rule.peers.length === 0 ? [ANY_POD] : rule.peers.map(peer => neededTrait(peer, indexed.namespace)),
      means: byNumber(({ pod }) => meansEnd(rule, pod, context)),
      portsAt: portsFinder(rule),
    }
    rules.push(one)
    return one
  }
  return { policies, rules, policyNumber, rulesOf: (indexed, side) => known[side](indexed) }
}

/** Like `memoize`, but fast enough for hundreds of thousands of pairs. */
function byNumber(ask: (pods: PodClass) => boolean): (pods: PodClass) => boolean {
  const known: boolean[] = []
  return pods => {
    known[pods.number] ??= ask(pods)
    return known[pods.number] === true
  }
}

function portsFinder(rule: NetworkPolicyRule): NumberedRule['portsAt'] {
  const known = new Map<number, readonly PortRange[]>()
  return ({ end, names }) => {
    const found = known.get(names) ?? portsOf(rule, end)
    known.set(names, found)
    return found
  }
}

/** The ports of a destination that a rule allows. */
const portsOf = (rule: NetworkPolicyRule, destination: Endpoint): readonly PortRange[] =>
  rule.ports.length === 0 ? EVERY_PORT : rule.ports.flatMap(port => rangesOf(port, destination))

/** Whether the ports include names, which can refer to other numbers on each destination. */
const hasNamedPorts = ({ ports }: NetworkPolicyRule): boolean => ports.some(({ port }) => typeof port === 'string')

/** All ports between two cuts have the same result, so only one of them is evaluated. */
function rangesOf(port: PolicyPort, destination: Endpoint): PortRange[] {
  const protocol = PORT_PROTOCOLS.find(known => known === protocolOf(port))
  if (!protocol) return []
  const cuts = [...new Set([LOWEST, ...cutsOf(port, destination)])].filter(isPort).sort((a, b) => a - b)
  return cuts.flatMap((first, i) => {
    const { cause } = evaluatePort(port, { protocol, port: first }, destination)
    return isMatch(cause) ? [{ protocol, first, last: (cuts[i + 1] ?? HIGHEST + 1) - 1 }] : []
  })
}

const isPort = (number: number): boolean => LOWEST <= number && number <= HIGHEST

/** Port numbers at which the result may change. */
function cutsOf({ port, endPort }: PolicyPort, destination: Endpoint): number[] {
  if (port === undefined) return []
  if (typeof port === 'number') return [port, port + 1, (endPort ?? port) + 1]
  return destination.type === 'pod' ? destination.ports.flatMap(one => [one.port, one.port + 1]) : []
}

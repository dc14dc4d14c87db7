import { groupBy } from '../../../base/group-by.ts'
import { all, type Truth } from '../../truth.ts'
import type { NetworkPolicyRule } from '../model.ts'
import type { PodEndpoint } from './endpoint.ts'
import type { PolicyIndex } from './policies.ts'
import {
  differenceOf,
  EVERY_PORT,
  everyPort,
  includesPort,
  intersectionOf,
  type Port,
  type PortRange,
  type PortSet,
  unionOf,
} from './port-set.ts'
import { type SelectedPolicy, selectPolicies, type TrafficSide } from './selection.ts'

/** Why a port is allowed or denied. */
export interface Reason extends SelectedPolicy {
  /** undefined: the policy isolates the pod, or a template may add a rule to it. */
  rule: NetworkPolicyRule | undefined
  /** Whether the rule matches the other endpoint and the port. Never false. */
  matches: Truth
}

export const truthOf = ({ selects, matches }: Reason): Truth => all([selects, matches])

/** Each port is in at least one set. If it is in both, the answer depends on the conditions of its reasons. */
export interface PortDecision {
  mayAllow: PortSet<Reason>
  mayDeny: PortSet<Reason>
}

export type Verdict = 'allowed' | 'denied' | 'depends'

export function verdictAt({ mayAllow, mayDeny }: PortDecision, port: Port): Verdict {
  if (!mayDeny.some(range => includesPort(range, port))) return 'allowed'
  return mayAllow.some(range => includesPort(range, port)) ? 'depends' : 'denied'
}

export const uncertainPorts = ({ mayAllow, mayDeny }: PortDecision): PortSet<Reason> =>
  intersectionOf(mayAllow, mayDeny)

/** Both sides have to allow a connection. */
export const combineSides = (egress: PortDecision, ingress: PortDecision): PortDecision => ({
  mayAllow: intersectionOf(egress.mayAllow, ingress.mayAllow),
  mayDeny: unionOf([...egress.mayDeny, ...ingress.mayDeny]),
})

/** What a tier knows about one side of a connection. */
export interface TierInput {
  tier: Tier
  policies: readonly SelectedPolicy[]
  /** The ports of each rule that matches the other endpoint, in the order of the rules. Each range has one reason. */
  matched: readonly PortRange<Reason>[]
}

/** A kind of policies. It allows some ports, denies some, and passes the others on to the next tier. */
export interface Tier {
  select(pod: PodEndpoint, index: PolicyIndex, side: TrafficSide): SelectedPolicy[]
  decide(input: TierInput): PortDecision & { mayPass: PortSet<never> }
}

const deniedBy = (policy: SelectedPolicy, allowed: readonly PortRange<Reason>[]): PortSet<Reason> =>
  differenceOf(everyPort<Reason>({ ...policy, rule: undefined, matches: true }), unionOf(allowed))

/** A pod is isolated by each policy that selects it, and one rule that allows a port is enough. */
const NETWORK_POLICIES: Tier = {
  select: selectPolicies,
  decide({ policies, matched }) {
    const certain = matched.filter(({ reasons }) => reasons.every(({ matches }) => matches === true))
    const mayAllow = unionOf(matched)
    const isolating = policies.find(({ selects }) => selects === true)
    if (isolating) {
      const allowed = certain.filter(({ reasons }) => reasons.every(({ selects }) => selects === true))
      return { mayAllow, mayDeny: deniedBy(isolating, allowed), mayPass: [] }
    }
    // Each policy may be the only one that selects the pod.
    const ofPolicy = groupBy(certain, ({ reasons }) => reasons[0]?.indexed)
    const denied = policies.flatMap(policy => deniedBy(policy, ofPolicy.get(policy.indexed) ?? []))
    return { mayAllow, mayDeny: unionOf(denied), mayPass: EVERY_PORT }
  },
}

/** In the order in which they decide. */
export const TIERS: readonly Tier[] = [NETWORK_POLICIES]

/** Each tier decides about the ports that those before it pass on. What the last one passes on is allowed. */
export function decideByTiers(inputs: readonly TierInput[]): PortDecision {
  let [allowed, denied]: [PortSet<Reason>, PortSet<Reason>] = [[], []]
  let passed = EVERY_PORT
  for (const input of inputs) {
    const { mayAllow, mayDeny, mayPass } = input.tier.decide(input)
    allowed = [...allowed, ...intersectionOf(passed, mayAllow)]
    denied = [...denied, ...intersectionOf(passed, mayDeny)]
    passed = intersectionOf(passed, mayPass)
  }
  return { mayAllow: unionOf([...allowed, ...passed]), mayDeny: unionOf(denied) }
}

import { allHold, type Truth } from '../../contract/truth.ts'
import type { Action, NetworkPolicyRule } from '../model/model.ts'
import { includesPort, intersectPorts, type Port, type PortSet, unionOfPorts } from './port-set.ts'
import type { SelectedPolicy } from './selection.ts'

/** Why a port is allowed or denied. */
export interface Reason extends SelectedPolicy {
  /** undefined: the policy isolates the pod, or a template may add a rule to it. */
  rule: NetworkPolicyRule | undefined
  /** Isolate: the policy denies the port, because no rule allows it. */
  action: Action | 'Isolate'
  /** Whether the rule matches the other endpoint and the port. Never false. */
  matches: Truth
}

export const truthOfReason = ({ selects, matches }: Reason): Truth => allHold([selects, matches])

/** Each port is in at least one set. If it is in both, the answer depends on the conditions of its reasons. */
export interface PortDecision {
  mayAllow: PortSet<Reason>
  mayDeny: PortSet<Reason>
}

export type Verdict = 'allowed' | 'denied' | 'depends'

export function verdictAtPort({ mayAllow, mayDeny }: PortDecision, port: Port): Verdict {
  if (!mayDeny.some(range => includesPort(range, port))) return 'allowed'
  return mayAllow.some(range => includesPort(range, port)) ? 'depends' : 'denied'
}

export const uncertainPorts = ({ mayAllow, mayDeny }: PortDecision): PortSet<Reason> =>
  intersectPorts(mayAllow, mayDeny)

/** Both sides have to allow a connection. */
export const combineSides = (egress: PortDecision, ingress: PortDecision): PortDecision => ({
  mayAllow: intersectPorts(egress.mayAllow, ingress.mayAllow),
  mayDeny: unionOfPorts([...egress.mayDeny, ...ingress.mayDeny]),
})

/** The decision if it is unknown which of several cases is the real one. */
export const combineCases = (cases: readonly PortDecision[]): PortDecision => ({
  mayAllow: unionOfPorts(cases.flatMap(({ mayAllow }) => mayAllow)),
  mayDeny: unionOfPorts(cases.flatMap(({ mayDeny }) => mayDeny)),
})

import type { SelectorRequirement } from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'
import type { Condition, Truth } from '../../contract/truth.ts'
import type { EvaluationContext } from '../analysis/pod-policies.ts'
import type { Verdict } from '../evaluate/decision.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import type { Port } from '../evaluate/port-set.ts'
import type { SelectedPolicy, TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import type { NetworkPolicyRule, Peer, PeerTarget, PolicyPort } from '../model/model.ts'

/** The result for each part of the policies, as data. */
export interface PeerResult {
  peer: Peer
  matches: Truth
  /** The peer's ipBlock was compared with a pod. */
  onPodIp: boolean
  /** The part that decides. */
  at: Path
  /** For the files as written. */
  cause: PeerCause
}

type PeerCause =
  /** The reasons for a match. `namespace` is that of the policy. */
  | { type: 'selected'; namespace: string }
  | { type: 'in-block'; cidr: string; address: string }
  /** Selectors match pods, and this is an address. */
  | { type: 'not-a-pod' }
  /** A podSelector alone selects pods in the policy's own namespace. */
  | { type: 'other-namespace'; wanted: string; had: string }
  | { type: 'namespace-labels'; unmet: FailedRequirement }
  | { type: 'pod-labels'; unmet: FailedRequirement }
  | { type: 'outside'; cidr: string; address: string }
  | { type: 'excepted'; except: string; address: string }
  /** The address of a pod is unknown until it runs. */
  | { type: 'no-pod-ip'; cidr: string }
  /** No file shows the address of kube-apiserver. */
  | { type: 'unknown-address'; cidr: string }
  /** Policies see the address of kube-apiserver, not that of its Service. */
  | { type: 'cluster-ip'; cidr: string }
  /** Cilium compares a range only with addresses outside the cluster. */
  | { type: 'inside-cluster'; cidr: string }
  /** Only a NetworkPolicy may select a pod with hostNetwork. */
  | { type: 'host-network' }
  /** Cilium does not match the Service "kubernetes" with a kube-apiserver on a node. */
  | { type: 'api-service' }
  | { type: 'target'; target: PeerTarget; isLookupMissing: boolean }
  /** A template or a variable sets the CIDR, or it is encrypted. */
  | { type: 'unknown-cidr'; isEncrypted: boolean }
  | { type: 'not-a-cidr'; cidr: string }
  | { type: 'not-an-address'; address: string }
  | { type: 'empty' }

/** The first condition of a selector that the labels do not meet. */
export interface FailedRequirement {
  at: Path
  wanted: { key: string; value: string } | SelectorRequirement
  /** undefined: no such label. */
  had: string | undefined
  /** Cilium ignores this label of a pod. */
  isDropped?: boolean
  /** The labels meet all other conditions. */
  single: boolean
  /** Like `single`, and the selector has more than one condition. */
  only: boolean
}

export interface PortResult {
  port: PolicyPort
  matches: Truth
  at: Path
  cause: PortCause
}

export type PortCause =
  | { type: 'same' }
  | { type: 'every' }
  | { type: 'within' }
  | { type: 'named'; numbers: number[] }
  | { type: 'protocol'; numberFits: boolean }
  /** `missedBy`: how far the port is above the range, or below it if negative. */
  | { type: 'number'; missedBy?: number }
  /** The destination has a port with that name, but another number. */
  | { type: 'other-number'; numbers: number[] }
  /** The destination has a port with that name, but another protocol. */
  | { type: 'other-protocol'; protocols: string[] }
  | { type: 'no-such-name'; known: string[] }
  | { type: 'names-unknown' }
  /** The port matches, but none of its HTTP rules does. */
  | { type: 'http'; request: string }
  /** Addresses have no named ports. */
  | { type: 'name-of-address' }

export interface NetworkPolicyRuleResult {
  rule: NetworkPolicyRule
  /** Empty: every peer, every port. */
  peers: PeerResult[]
  ports: PortResult[]
  peerMatches: Truth
  portMatches: Truth
  matches: Truth
  /** False if an earlier rule decides. */
  isReached: boolean
}

export interface PolicyResult extends SelectedPolicy {
  rules: NetworkPolicyRuleResult[]
  /** Whether one of the rules allows the connection. */
  allows: Truth
  /** False if an earlier policy decides. */
  isReached: boolean
}

export interface PlacedRule {
  policy: PolicyResult
  evaluation: NetworkPolicyRuleResult
}

/** Only a side that decides has near misses and notes in the text. */
export type ShownSide = SideResult & { isDeciding: boolean }

/** The verdict of one end's policies on the connection, with the details that explain it. */
export interface SideResult {
  side: TrafficSide
  selectedEnd: Endpoint
  otherEnd: Endpoint
  port: Port
  /** The cluster in which the query is evaluated. */
  context: EvaluationContext
  verdict: Verdict
  /** 'unmatched': policies select the pod, but none isolates it, and no rule decides. */
  why: SideDecision['why'] | 'other-engine' | 'unmatched'
  /** For the verdict "depends": the conditions under which `likely` holds. */
  conditions: readonly Condition[]
  likely: 'allowed' | 'denied'
  /** The policy that `conditions` come from. */
  by?: PolicyResult
  /** The rule that decides or may decide, if it is a deny rule or belongs to an admin policy. */
  ruling?: PlacedRule | undefined
  /** The rules that skip the rest of their tier. */
  passes: PlacedRule[]
  /** Policies that select the pod for this direction, or may select it, in the order in which they decide. */
  policies: PolicyResult[]
  /** The policies for this direction that apply to the pod's namespace, but do not select the pod. */
  others(): IndexedPolicy[]
  /** Checks whether one of `others` would allow the connection if it selected the pod. */
  wouldAllow(policy: IndexedPolicy): boolean
  /** The policies that would select the pod if Cilium did not reject them. */
  rejected: IndexedPolicy[]
  /** Set for egress if the connection's verdict relies on the assumed port of the DNS pods. */
  restsOnDnsPort?: boolean
}

export const VERDICT_RESULTS = { allowed: 'match', denied: 'no-match', depends: 'depends' } as const

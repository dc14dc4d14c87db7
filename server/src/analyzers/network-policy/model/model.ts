import type { IpAddress } from '../../../kubernetes/ip.ts'
import type { ObjectMeta } from '../../../objects/object-meta.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'
import type { Truth } from '../../contract/truth.ts'

/**
 * A NetworkPolicy as kube-apiserver has it after decoding, before defaults: absent, null and empty lists are the same; item
 * numbers are those in the file. Paths start at the root of the document. A string that a template fills in contains the
 * placeholder mark (yaml/placeholder.ts). For the defaults, see `defaults.ts`.
 */
export interface NetworkPolicy {
  /** The path of the object in its document; [] if it is the whole document. */
  path: Path
  metadata: ObjectMeta
  /** Missing and null select all pods, like {}. */
  podSelector: LabelSelector
  podSelectorGiven: boolean
  /** As written. If empty, see `effectivePolicyTypes`. */
  policyTypes: string[]
  ingress: NetworkPolicyRule[]
  egress: NetworkPolicyRule[]
  /** A template may add rules or omit the policy, or some text is unreadable. */
  open: boolean
  /** `open`, or one of its parts is partial, so nothing can be reported about the whole policy. */
  incomplete: boolean
  /** Set only for admin and Cilium policies. */
  extension?: PolicyExtension
}

/** The tiers in order of precedence. Cilium policies are in the NetworkPolicy tier. */
export const TIERS = ['Admin', 'NetworkPolicy', 'Baseline'] as const

export type Tier = (typeof TIERS)[number]

/** What administrator policies and Cilium's policies have in addition to a NetworkPolicy. */
interface PolicyExtension {
  tier: Tier
  /** The lowest decides first. Only in the tiers Admin and Baseline, and not in a BaselineAdminNetworkPolicy. */
  priority?: number | undefined
  /** The namespaces of the pods that it selects, in addition to `podSelector`. */
  namespaceSelector?: LabelSelector | undefined
  /** An additional condition for selecting a pod. */
  when?: Truth
  /** Its selector has a condition on Cilium's name for the cluster. */
  assumesClusterName?: boolean
  /** The directions in which the policy isolates its pods. Replaces `policyTypes`. */
  isolates: readonly Direction[]
  /** It selects nodes instead of pods. */
  isForNodes?: boolean
  /** Why it has no effect although kube-apiserver stores it: "a rule has two kinds of peers". */
  rejection?: string | undefined
  /** The object's unknown fields and values. Only Cilium policies set this and `unevaluatedPart`. */
  unknownParts?: readonly UnknownPart[]
  /** An unknown part whose effect is not limited to one rule, so it can change any verdict for the selected pods. */
  unevaluatedPart?: UnknownPart | undefined
}

/** A field, or a value of an enumeration, that Whichrule does not know. */
export interface UnknownPart {
  path: Path
  /** 'the unknown field "tier"' */
  title: string
}

/** Pass skips the rest of the tier. */
export type Action = 'Accept' | 'Deny' | 'Pass'

export type Direction = 'Ingress' | 'Egress'

export interface NetworkPolicyRule {
  direction: Direction
  /** Counted from 0 in its direction. */
  index: number
  path: Path
  /** `from` or `to`; empty: every peer. */
  peers: Peer[]
  /** The key of the list exists, whatever its value is. */
  peersGiven: boolean
  /** Empty: every port of every protocol. */
  ports: PolicyPort[]
  portsGiven: boolean
  /** A template may add peers or ports, or some text is unreadable. */
  open: boolean
  /** `open`, or one of its peers or ports is partial, so it is unknown what the rule allows. */
  incomplete: boolean
  /** Default: Accept. Only admin and Cilium policies set this and the following members. */
  action?: Action
  /** Default: "rule 2". */
  label?: string
  /** Why it matches no connection, whatever `peers` and `ports` are: "has an empty list of peers". */
  noMatch?: string | undefined
  /** An additional condition for the rule to match. */
  when?: Truth
  /** The paths of the rule's layer 7 proxy settings, which filter requests on the allowed connections. */
  filters?: readonly Path[]
  /** The patterns in the rule's `rules.dns`. Cilium learns the addresses of matching names. */
  lookups?: readonly string[]
}

/** Pods by their labels and those of their namespace, or a range of addresses. undefined: missing or null. */
export interface Peer {
  index: number
  path: Path
  podSelector: LabelSelector | undefined
  namespaceSelector: LabelSelector | undefined
  ipBlock: IPBlock | undefined
  incomplete: boolean
  /** Replaces the selectors and the ipBlock. Only admin and Cilium policies set this and `when`. */
  target?: PeerTarget
  /** An additional condition for the peer to match. */
  when?: Truth
  /** Its selector has a condition on Cilium's name for the cluster. */
  assumesClusterName?: boolean
}

export type PeerTarget =
  /**
   * A Cilium entity: "world", "kube-apiserver". If it only stands for the possible addresses of an unresolved Service,
   * `serviceTitle` is printed in its place.
   */
  | { type: 'entity'; name: string; serviceTitle?: string }
  /** `pattern` is in Cilium's syntax. */
  | { type: 'domain'; written: string; pattern: string }
  /** The addresses of the selected Nodes; undefined if the files have no Node. */
  | { type: 'nodes'; selector: LabelSelector; addresses: readonly IpAddress[] | undefined }

export interface IPBlock {
  path: Path
  /** "" if missing. */
  cidr: string
  except: string[]
  incomplete: boolean
}

export interface PolicyPort {
  index: number
  path: Path
  /** undefined: missing or null, see `protocolOfPort`. kube-apiserver rejects "". */
  protocol: string | undefined
  /** A number, or the name of a container port. undefined: every port. */
  port: number | string | undefined
  endPort: number | undefined
  incomplete: boolean
  /** Matches all protocols. Only admin and Cilium policies can express this. */
  isAnyProtocol?: boolean
  /** Cilium's HTTP rules for this port. A request must match one, unless the list is empty. */
  http?: readonly HttpRule[]
}

/** `method` and `path` are regular expressions, and "" matches everything. */
export interface HttpRule {
  method: string
  path: string
  /** It also tests the host or headers, which a request cannot give. */
  hasHeaders: boolean
}

export const rulesForDirection = (policy: NetworkPolicy, direction: Direction): NetworkPolicyRule[] =>
  direction === 'Ingress' ? policy.ingress : policy.egress

export const actionOfRule = ({ action }: NetworkPolicyRule): Action => action ?? 'Accept'

export const networkRuleLabel = ({ label, index }: NetworkPolicyRule): string => label ?? `rule ${index + 1}`

/**
 * Creates the default for a missing selector, which matches everything. `incomplete` means that a template or another
 * file can add a selector.
 */
export const createEmptySelector = (path: Path, incomplete = false): LabelSelector => ({
  path,
  matchLabels: new Map(),
  matchExpressions: [],
  incomplete,
})

/** A peer with only some of its members. */
export const createPeer = (given: Pick<Peer, 'index' | 'path'> & Partial<Peer>): Peer => ({
  podSelector: undefined,
  namespaceSelector: undefined,
  ipBlock: undefined,
  incomplete: false,
  ...given,
})

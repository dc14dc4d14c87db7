import type { ObjectMeta } from '../../objects/object-meta.ts'
import type { LabelSelector } from '../../objects/selectors.ts'
import type { Path } from '../../yaml/path.ts'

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
  /** As written. If empty, see `policyTypesOf`. */
  policyTypes: string[]
  ingress: NetworkPolicyRule[]
  egress: NetworkPolicyRule[]
  /** A template may add rules or omit the policy, or some text is unreadable. */
  open: boolean
  /** `open`, or one of its parts is partial, so nothing can be reported about the whole policy. */
  incomplete: boolean
}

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
}

/** Pods by their labels and those of their namespace, or a range of addresses. undefined: missing or null. */
export interface Peer {
  index: number
  path: Path
  podSelector: LabelSelector | undefined
  namespaceSelector: LabelSelector | undefined
  ipBlock: IPBlock | undefined
  incomplete: boolean
}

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
  /** undefined: missing or null, see `protocolOf`. kube-apiserver rejects "". */
  protocol: string | undefined
  /** A number, or the name of a container port. undefined: every port. */
  port: number | string | undefined
  endPort: number | undefined
  incomplete: boolean
}

export const rulesForDirection = (policy: NetworkPolicy, direction: Direction): NetworkPolicyRule[] =>
  direction === 'Ingress' ? policy.ingress : policy.egress

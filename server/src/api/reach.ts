import type { ExplainOptions, PortRange } from './explanation.ts'
import type { AnswerProvenance } from './target.ts'
import type { Range } from './text.ts'

export interface ReachOptions extends ExplainOptions {
  /**
   * Limits the result to the connections of one workload ("shop/web", "shop/Deployment/web") or one namespace
   * ("shop/*"). "web" and "Deployment/web" are first looked up in the namespace that the files are applied to, and
   * otherwise match in all namespaces.
   */
  workload?: string
}

/**
 * The connections that the policies allow between the workloads in the files. The lists are deduplicated, and refer to
 * each other by 0-based index.
 */
export interface Reach extends AnswerProvenance {
  /** The queried namespace or workload, such as "shop" or "shop/web", or "" for everything. */
  scope: string
  /** The connection endpoints. The ends in the scope come first, sorted by name, and `OtherPods` come last. */
  ends: ReachEnd[]
  /** The number of ends in the scope. */
  inScope: number
  /**
   * `matrix[from][to]` is an index into `verdicts`, where `from` and `to` are indexes into `ends`. Rows outside the
   * scope only have the first `inScope` columns.
   */
  matrix: number[][]
  verdicts: ReachVerdict[]
  policies: ReachPolicy[]
  rules: ReachRule[]
  /** Assumptions on which an answer depends, because network plugins differ. 'ambient-mesh': TCP in Istio's ambient mode uses port 15008. */
  assumes: ('ipBlock-pod-ip' | 'ambient-mesh')[]
  /**
   * The unknowns that can change the whole answer, such as "whether overlays/prod is applied". Unknowns that only
   * affect some connections are in their verdicts.
   */
  dependsOn: string[]
  /** The number of workloads that are omitted, because there are too many. */
  leftOut: number
  /**
   * The installation that the fields above describe: "overlays/dev". Only set if another installation has other
   * connections in the scope, or has too many to compare.
   */
  installation?: string
  /** The connections in the scope that only other installations allow. The certain ones come first. */
  allowedElsewhere?: ConnectionElsewhere[]
  /** The workloads in the scope that only other installations have. */
  workloadsElsewhere?: WorkloadElsewhere[]
}

/** Ports that other installations allow from each end in `from` to each end in `to`, and that the shown one does not. */
export interface ConnectionElsewhere {
  /** The names of these installations: "overlays/prod". The ends have the titles that they have in the first one. */
  installations: string[]
  from: EndElsewhere[]
  to: EndElsewhere[]
  ports: PortRange[]
  /** Set if the connection is uncertain there, with the unknowns of `ReachSide.dependsOn`. Empty for hostNetwork. */
  dependsOn?: string[]
  /** The rules that allow the ports there. Empty if no rule is needed. */
  rules: RuleElsewhere[]
}

export interface EndElsewhere {
  type: ReachEnd['type'] | 'addresses'
  title: string
  /** An index into `Reach.ends`, if the shown installation lists the same end, even under another name. */
  end?: number
  /** For addresses, as in `ReachAddresses`. */
  ranges?: string[]
}

export interface RuleElsewhere extends Omit<ReachRule, 'policy'> {
  /** The policy's display name: "shop/open". */
  policyTitle: string
}

/** A workload that the shown installation lacks. `Reach.allowedElsewhere` has the connections that rules allow for it. */
export interface WorkloadElsewhere extends Pick<ReachWorkload, 'title' | 'hostNetwork' | 'uri' | 'document' | 'range'> {
  installations: string[]
  /** The directions in which no policy restricts it. It then has every connection that the other end allows any pod. */
  unrestricted: ('egress' | 'ingress')[]
}

/** Other installations have both ends of a connection, but deny it. */
export interface DenialElsewhere {
  installations: string[]
  /** The denied ports. Absent if the connection is denied on all of its ports. */
  ports?: PortRange[]
  /** Set if it is only denied for some of the addresses: "10.0.0.0/8". */
  addresses?: string
  /** Set if the verdict in these installations is 'depends'. */
  isUncertain?: true
}

export type ReachEnd = ReachWorkload | OtherPods

/**
 * A Pod, or the pods of a workload such as a Deployment. It can also represent pods that are only known from a policy's
 * podSelector, such as operator-created pods, or from a peer in the namespace that is the scope. Such an entry has
 * `podLabels`, an empty kind and name, and the selector's location.
 */
export interface ReachWorkload {
  type: 'workload'
  /** "shop/web", or "shop/Deployment/web" if several kinds have the same name; "pods with app=db in shop". */
  title: string
  kind: string
  /** The namespace, or "" if the files do not specify it. */
  namespace: string
  name: string
  /** The labels that the selector requires. The pods are assumed to have no other labels. */
  podLabels?: Record<string, string>
  /** Ends with the same number are in one namespace, and all policies treat them the same. */
  group: number
  /** Whether the pod uses hostNetwork, for which NetworkPolicy behavior is undefined. */
  hostNetwork: boolean
  /** The directions in which at least one policy isolates the pods. Admin policies never isolate. */
  isolated: ('egress' | 'ingress')[]
  /** The verdicts for non-pod addresses. Each list covers all addresses, split wherever rules distinguish them. */
  outside: { from: ReachAddresses[]; to: ReachAddresses[] }
  uri: string
  document: number
  range: Range
}

/**
 * Pods that are not in the files. Pods in other namespaces are always listed, represented by a pod without labels. The
 * cluster's DNS and pods that a rule selects, such as "pods with app=web in namespace shop", are only listed if
 * policies treat them differently. Further pods that a selector matches, such as "other pods in shop", are only listed
 * if they have a connection that no listed end covers.
 */
export interface OtherPods {
  type: 'others'
  title: string
  /** The name for these pods in a request, if they have one: "kube-system/kube-dns". */
  requestName?: string
  group: number
}

export interface ReachAddresses {
  /**
   * "any address", "10.0.0.0/8", "any IPv4 address but 10.0.0.0/8"; if there are several, the last is "any other
   * address".
   */
  title: string
  /**
   * Sorted IP ranges such as "10.0.0.0-10.255.255.255". Empty for peers that a rule specifies by name, such as
   * "*.example.com" or "kube-apiserver".
   */
  ranges: string[]
  /** For a host or kube-apiserver, the name to use in a request. Requests do not accept wildcard names. */
  requestName?: string
  verdict: number
}

export interface ReachVerdict {
  /**
   * 'some' means the ports in `ports`. 'depends' means that a side has `dependsOn`, or that a pod uses hostNetwork,
   * where network plugins differ.
   */
  allowed: 'all' | 'some' | 'none' | 'depends'
  /**
   * The allowed ports. For 'all', this is every port of each protocol. For 'depends', it is the ports that the policies
   * allow as written, provided that all policies could be evaluated.
   */
  ports: ReachPorts[]
  /** For 'depends': the ports that are allowed in any case, if there are any. */
  certain?: PortRange[]
  /** For 'depends': the ports that may be allowed. Can be absent if a policy is invalid YAML. */
  possible?: PortRange[]
  egress: ReachSide
  ingress: ReachSide
  /** Set if other installations deny the connection, or some of its ports. */
  deniedElsewhere?: DenialElsewhere[]
}

export interface ReachPorts extends PortRange {
  /** Indexes into `Reach.rules` for the egress and ingress rules that allow these ports. Empty if no rule is needed. */
  rules: number[]
}

/** The result of the policies on one side. */
export interface ReachSide {
  allowed: 'all' | 'some' | 'none' | 'depends'
  /**
   * The reason for the result:
   * - 'address': this end is not a pod.
   * - 'unselected': no policy selects the pod.
   * - 'policies': the policies decide.
   * - 'loopback': a pod always reaches itself.
   * - 'host-network': either end uses hostNetwork.
   * - 'node-local': the peer is the pod's node, from which no policy isolates the pod.
   */
  why: 'address' | 'unselected' | 'policies' | 'loopback' | 'host-network' | 'node-local'
  /**
   * Indexes into `Reach.policies` for the policies that deny the other ports, with a rule or by isolating the pod. If
   * an answer has more than 100,000 distinct pairs, this is empty for denied pairs.
   */
  policies: number[]
  /**
   * An unknown that can change the result for the policies as written: "template values, patches or unreadable text",
   * "the labels of shop/db". If `allowed` is 'depends', it names a policy that is not evaluated: "GlobalNetworkPolicy
   * default-deny".
   */
  dependsOn?: string
  /** Set for ingress if Istio denies TCP ports, or may deny them. It does not filter UDP or SCTP. */
  isRestrictedByMesh?: true
}

export interface ReachPolicy {
  /** The policy's display name: "shop/default-deny". */
  title: string
  /** The policy's kind. Absent for a NetworkPolicy. */
  kind?: string
  uri: string
  document: number
  range: Range
}

/** A rule that allows connections. `policy` is an index into `Reach.policies`. */
export interface ReachRule {
  policy: number
  direction: 'egress' | 'ingress'
  /** The rule's 0-based index in the policy's ingress or egress list. */
  index: number
  uri: string
  range: Range
  /** The field path in the document: "spec.ingress[0]". */
  path: string
}

import type { ExplainOptions, PortRange } from './explanation.ts'
import type { AnswerProvenance } from './target.ts'
import type { Range } from './text.ts'

export interface ReachOptions extends ExplainOptions {
  /**
   * Only connections of one workload: "shop/web", "shop/Deployment/web"; or of a namespace: "shop/*". "web" and
   * "Deployment/web" are the workload with this name in the namespace of the files, or else those in all namespaces.
   */
  workload?: string
}

/**
 * Which connections the policies in the files allow between the workloads in the files. Lists refer to each other by 0-based
 * index, and contain equal values only once.
 */
export interface Reach extends AnswerProvenance {
  /** "shop", "shop/web"; "" for everything. */
  scope: string
  /** First those in the scope, sorted by name, then the others. OtherPods comes last. */
  ends: ReachEnd[]
  /** The number of ends in the scope. */
  inScope: number
  /** [from][to]: the index of a verdict. Rows outside of the scope contain only the columns in the scope. */
  matrix: number[][]
  verdicts: ReachVerdict[]
  policies: ReachPolicy[]
  rules: ReachRule[]
  /** Assumptions on which an answer depends, because network plugins differ. 'no-mesh': Istio's ambient mode is ignored. */
  assumes: ('ipBlock-pod-ip' | 'no-mesh')[]
  /**
   * What can change the answer as a whole, such as "whether overlays/prod is applied"; empty if nothing can. What only concerns
   * some connections is in their verdicts.
   */
  dependsOn: string[]
  /** The number of workloads that are omitted, because there are too many. */
  leftOut: number
}

export type ReachEnd = ReachWorkload | OtherPods

/**
 * A Pod, the pods of a Deployment or another workload, or pods that only the podSelector of a policy describes, such as those
 * that an operator creates. These have `podLabels`, an empty kind and name, and the selector as their place.
 */
export interface ReachWorkload {
  type: 'workload'
  /** "shop/web", or "shop/Deployment/web" if several kinds have the same name; "pods with app=db in shop". */
  title: string
  kind: string
  /** "" if the files do not name it. */
  namespace: string
  name: string
  /** The labels that the selector requires. The pods are evaluated with no others. */
  podLabels?: Record<string, string>
  /** Ends with the same number are in one namespace, and all policies treat them the same. */
  group: number
  /** The pod uses hostNetwork, for which policies are not defined. */
  hostNetwork: boolean
  /** The directions for which at least one policy isolates it. Those of administrators never do. */
  isolated: ('egress' | 'ingress')[]
  /** Addresses outside of pods: all of them, split where rules distinguish them. */
  outside: { from: ReachAddresses[]; to: ReachAddresses[] }
  uri: string
  document: number
  range: Range
}

/**
 * Pods that are not in the files: those that a rule names, such as "pods with app=web in namespace shop", the cluster's DNS,
 * and those of other namespaces, represented by a pod without labels. All but the last only if policies treat them differently.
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
  /** "10.0.0.0-10.255.255.255", in order. Empty for what a rule names without addresses: "*.example.com", "kube-apiserver". */
  ranges: string[]
  /** For a host or kube-apiserver, the name to use in a request. A name with a wildcard is not valid there. */
  requestName?: string
  verdict: number
}

export interface ReachVerdict {
  /** 'some': the listed ports. 'depends': `dependsOn` of a side, or a pod uses hostNetwork, where plugins differ. */
  allowed: 'all' | 'some' | 'none' | 'depends'
  /** For 'all', every port of each protocol; for 'depends', those that the policies allow as written, if all are evaluated. */
  ports: ReachPorts[]
  /** For 'depends': the ports that are allowed in any case, if there are any. */
  certain?: PortRange[]
  egress: ReachSide
  ingress: ReachSide
}

export interface ReachPorts extends PortRange {
  /** The rules that allow these ports, on both sides; empty if no rule is needed. */
  rules: number[]
}

/** The result of the policies on one side. */
export interface ReachSide {
  allowed: 'all' | 'some' | 'none' | 'depends'
  /**
   * 'address': not a pod. 'unselected': no policy. 'loopback': a pod always reaches itself. 'host-network': on either
   * side. 'node-local': the pod's node, from which no policy isolates it.
   */
  why: 'address' | 'unselected' | 'policies' | 'loopback' | 'host-network' | 'node-local'
  /**
   * The policies that deny the other ports, with a rule or by isolating the pod. In an answer with more than 100,000 different
   * pairs, denied ones have none.
   */
  policies: number[]
  /**
   * What can change the result, which is for the policies as written: "template values, patches or unreadable text", "the
   * labels of shop/db". If `allowed` is 'depends', a policy that is not evaluated: "GlobalNetworkPolicy default-deny".
   */
  dependsOn?: string
}

export interface ReachPolicy {
  /** "shop/default-deny" */
  title: string
  /** Only if it is not a NetworkPolicy. */
  kind?: string
  uri: string
  document: number
  range: Range
}

/** A rule that allows. */
export interface ReachRule {
  policy: number
  direction: 'egress' | 'ingress'
  /** The 0-based index in its direction. */
  index: number
  uri: string
  range: Range
  /** "spec.ingress[0]" */
  path: string
}

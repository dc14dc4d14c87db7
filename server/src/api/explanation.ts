import type { BucketPermission } from './bucket-permission.ts'
import type { Request, RequestProblem } from './request.ts'
import type { AnswerProvenance, TargetDefinition } from './target.ts'
import type { Range } from './text.ts'

export interface ExplainOptions {
  kubernetesVersion?: string
  featureGates?: Record<string, boolean>
  /** The names that the label-permission webhook uses. Default: those of SD-EWAN. */
  bucketPermission?: Partial<BucketPermission>
  /** The namespace that the files are applied to: that of objects and requests without one. Default: unknown. */
  namespace?: string
  /** The target to ask: its name, or a definition that replaces the search. Default: those that contain what is asked about. */
  target?: string | TargetDefinition | undefined
  /** Without `target`, the ones that contain this file are asked. If it is disabled, it is enabled. */
  openFile?: string | undefined
}

export type VerdictWord = 'Allowed' | 'Denied' | 'Depends' | 'Logged' | 'Not logged' | 'Mounted' | 'Not mounted'

export interface Suggestion {
  /** "shop/web and shop/db" */
  names: string
  request: Request
}

interface ExplanationOf<K extends string, O> extends AnswerProvenance {
  kind: K
  /** The object that gives the answer, or the first one if there are several. */
  uri: string
  document: number
  word: VerdictWord
  /** What belongs after the word: "at level Metadata", "on TCP 80". */
  extent?: string
  /** What decides: one sentence of about 100 characters at most, without its period and without places in files. */
  reason: string
  /** Further sentences, such as what is assumed about a network plugin. */
  reasonNotes: string[]
  /** For a pasted denial that the files allow: the entries of `reasonNotes` that say how the cluster can differ. */
  clusterDifference?: string[]
  /** All of these in one line. */
  verdict: string
  /** If the request has a name that the files do not have: the similar names, and the request with them. */
  suggestion?: Suggestion
  outcome: O
  trace: TraceStep[]
}

export type Explanation =
  | ExplanationOf<'audit-policy', AuditOutcome>
  | ExplanationOf<'network-policy', ConnectionOutcome>
  | ExplanationOf<'rbac', RbacOutcome>
  | ExplanationOf<'csi-driver', MountOutcome>

/**
 * The answers to a request. The list is empty if no policy applies. If the request is invalid, it is empty and has `problem`.
 */
export type Explanations = Explanation[] & { problem?: RequestProblem }

/**
 * What a step is about: an object with rules, a rule or a similar part that matches or does not, or one of its
 * conditions. A group only has a label for its steps. A note has no line of its own, because it is about a whole object
 * or about something that no file contains.
 */
export type StepRole = 'group' | 'policy' | 'rule' | 'condition' | 'note'

export interface TraceStep {
  role: StepRole
  label: string
  result: 'match' | 'no-match' | 'not-reached' | 'depends'
  reason: string
  /** What the reason is about, if the line does not show it: 'egress of shop/web'. */
  subject?: string
  /** A few words to show at the end of the step's line, if the reason is too long for that. */
  brief?: string
  /** For an end that denies a connection: the sentence of the reason or the notes that says why. */
  cause?: string
  uri: string
  range: Range
  path: string
  /** Only one condition is not met. */
  near?: true
  /** It matches, and its action is to deny. */
  denies?: true
  /** The reason of the verdict is about this step, although it does not match. */
  decides?: true
  /** It only repeats the step above it. An editor marks its line, but lists leave it out. */
  repeats?: true
  steps?: TraceStep[]
}

/** From the least to the most detailed. */
export const AUDIT_LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse'] as const

export type AuditLevel = (typeof AUDIT_LEVELS)[number]

export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic'

/** What an audit outcome can depend on although the level of the rules, as they are written, is known. */
export type AuditCaveat = 'rejected' | 'added' | 'unreadable'

export interface AuditOutcome {
  level: AuditLevel
  /** -1 if no rule matches. */
  ruleIndex: number
  /** In stage order, without duplicates. */
  omitStages: string[]
  omitManagedFields: boolean
  /** The audit events for this request, in order. */
  events?: AuditEvent[]
  /**
   * What the answer depends on, such as "template values in rule 2". The other fields are then those of the first rule that
   * certainly matches. Empty if the answer is definite.
   */
  dependsOn: string[]
  /** The ids of the entries of `dependsOn` that are caveats. Missing if there are none. */
  caveats?: AuditCaveat[]
}

export interface AuditEvent {
  stage: string
  requestObject: boolean
  responseObject: boolean
}

/** Ports of one protocol, both ends included. */
export interface PortRange {
  protocol: 'TCP' | 'UDP' | 'SCTP'
  first: number
  last: number
}

export interface ConnectionOutcome {
  /** 'depends' if the files do not show enough to tell. */
  allowed: boolean | 'depends'
  /** If it depends: on what, such as "the labels of shop/web-0". Otherwise empty. */
  dependsOn: string[]
  /**
   * Only for a request without a port: the ports that are certainly allowed. `allowed` is true if there are any. The other
   * members and the trace are about one port, which the verdict names if it matters.
   */
  ports?: PortRange[]
  egress: 'allowed' | 'denied' | 'depends'
  ingress: 'allowed' | 'denied' | 'depends'
  byPolicies: {
    direction: 'egress' | 'ingress'
    policy: string
    /** 'isolate': it denies what no rule allows. 'deny' and 'pass' are those of a rule. */
    effect: 'allow' | 'isolate' | 'deny' | 'pass'
    /** Counted from 0 in its list; Cilium's rules that deny have a list of their own. */
    rule?: number
    /** Only for the policies of administrators. */
    tier?: 'Admin' | 'Baseline'
    priority?: number
    reason?: 'no-rules' | 'no-peer-match' | 'ports-mismatch' | 'named-port-unmatched'
  }[]
  /** The ends that have a name but are not pods: a DNS name, or "kube-apiserver". */
  hosts?: string[]
  /** The directions for which no policy isolates the pod, and no rule decides. */
  defaultAllow: ('egress' | 'ingress')[]
  /**
   * Assumptions where network plugins differ. A pod with a known status.podIP matches an ipBlock by that address,
   * others match none ('ipBlock-pod-ip'). Traffic from the destination's node ('node-local') and from a pod to itself
   * ('loopback') is allowed by definition. An ipBlock on a Service address is answered literally ('service-ip').
   * kube-apiserver connects from another node ('apiserver-node'). TCP between pods with the label of Istio's ambient mode
   * uses port 15008, and other TCP does not ('ambient-mesh'). A cluster with a policy of Cilium runs Cilium 1.17 or
   * later with its default options ('cilium-defaults').
   */
  assumes: (
    | 'ipBlock-pod-ip'
    | 'node-local'
    | 'loopback'
    | 'service-ip'
    | 'apiserver-node'
    | 'ambient-mesh'
    | 'cilium-defaults'
  )[]
}

export interface RbacOutcome {
  /** The answer of RBAC, and of the label-permission webhook if it is called. */
  allowed: boolean | 'depends'
  /** If it depends: on what, such as "the rules of ClusterRole ops, which are not in these files". Otherwise empty. */
  dependsOn: string[]
  /** "Role shop/pod-reader rules[0]", "ClusterRole reader rules[2]", "system:masters". */
  by?: string
  /** "RoleBinding shop/ada-reads". */
  via?: string
  alsoBy?: { by: string; via: string }[]
  /** The check after authorization that denies the request, or on which it depends. */
  check?: 'escalation prevention' | 'the signer check'
  bucketPermission?: {
    allowed: boolean
    by: string
    rbac: boolean
    webhook: 'allow' | 'deny' | 'error' | 'not-called' | 'not-reached'
    reason: string
    message?: string
  }
}

/** The members of `PublishedVolume` are present if the kubelet calls NodePublishVolume. */
export interface MountOutcome extends Partial<PublishedVolume> {
  /** Whether the kubelet calls NodePublishVolume. 'depends' if the files do not show enough to tell. */
  published: boolean | 'depends'
  /** What any part of the outcome depends on, such as "whether the node has SELinux". Empty if all of it is definite. */
  dependsOn: string[]
  /** What kube-apiserver does with the CSIDriver. Absent if the files do not lead to a CSI volume. */
  apiServer?: {
    accepted: boolean
    errors: string[]
    /** The fields that it does not store, such as "spec.seLinuxMount". */
    dropped: string[]
    warnings: string[]
  }
  /** Absent if kube-apiserver rejects the CSIDriver. */
  lifecycleMode?: 'Ephemeral' | 'Persistent'
  /** The kubelet's error, if the driver does not support the mode. */
  error?: string
  /** What differs between versions, with ranges such as "1.35-1.37". Empty if all have the same outcome. */
  versions?: { apiserver: string; kubelet: string; says: string }[]
}

/** What the driver gets for a volume, and what else Kubernetes does for it. */
export interface PublishedVolume {
  /** Whether Kubernetes creates a VolumeAttachment, and whether ControllerPublishVolume is called. */
  attach: { volumeAttachment: boolean; controllerPublish: boolean | 'depends' }
  /** Whether NodeStageVolume is called. */
  nodeStage: boolean | 'depends'
  /** Parts that are only known when the pod runs are in angle brackets: "<pod UID>". */
  volumeId: string
  targetPath: string
  volumeContext: Record<string, PublishValue>
  secrets: Record<string, PublishValue>
  /** Who applies the pod's fsGroup. */
  fsGroup: { by: 'kubelet' | 'driver' | 'none' | 'depends'; reason: string }
  /** `mountOption` is 'context="…"', null if there is none, or 'depends'. */
  selinux: { mountOption: string | null; reason: string }
  mountFlags: string[]
  readOnly: boolean
  /** Whether NodePublishVolume is repeated while the pod runs; null for raw block volumes. */
  republish: boolean | null
}

/** A text, or service account tokens: for each audience, the seconds that its token is valid. */
export type PublishValue = string | { $tokens: Record<string, number> }

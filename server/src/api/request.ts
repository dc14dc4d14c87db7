import type { Range } from './text.ts'

export type Request = ApiRequest | ConnectionRequest | Mount

export interface ApiRequest {
  /** null: authentication failed, so there is no user. */
  user: string | { name: string; groups?: string[] } | null
  /** Used if user is a string. */
  groups?: string[]
  /** The user can have further groups, as in the text of an error, which lists none. */
  hasUnknownGroups?: boolean
  /** It is from an error, an audit event or a review. Anyone can forge such a text, so edits for it are limited. */
  isPasted?: boolean
  /** The authorizer of a cluster has denied it, according to its 403 or an audit event. Admission errors do not count. */
  wasDenied?: boolean
  /** An audit event shows that it has passed authorization and admission, so no permission is missing. */
  wasAllowed?: boolean
  /** An audit event has status 403 for another reason than a denied request, such as a quota. These sentences explain it. */
  rejection?: string
  /** The impersonated user: authorization evaluates this one, the audit policy sees `user`. */
  actingAs?: { name: string; groups?: string[] }
  verb: string
  /** What the client tries if this verb is denied: kubectl exec, attach, cp and port-forward send get, then create. */
  fallbackVerb?: string
  /** The kubectl command also works if this request is denied. */
  isOptional?: boolean
  /** The state of the cluster in which the kubectl command needs this request, such as "the object exists". */
  onlyIf?: string
  /** What is sent if this request is only authorized, such as the review of kubectl auth can-i. The audit policy sees that one. */
  sentAs?: ApiRequest
  /** Default: true if `resource` is set. false: resource fields are ignored. */
  isResourceRequest?: boolean
  apiGroup?: string
  apiVersion?: string
  resource?: string
  subresource?: string
  namespace?: string
  /** The request is sent in namespaces that only the cluster knows, such as those of the pods on a node. */
  hasUnknownNamespace?: boolean
  name?: string
  /** The authorizer gets the name even for create and deletecollection, as in an access review or a server-side apply. */
  isNameAuthorized?: boolean
  path?: string
  kind?: string
  /** The labels of the object that is sent (create, update, patch) or stored (delete). */
  labels?: Record<string, string>
  oldLabels?: Record<string, string>
  /** With it, the answer includes the checks after authorization: escalation prevention, signers and owner references. */
  body?: RequestBody
}

/** What is known about the object that a request writes. */
export interface RequestBody {
  name?: string
  /** The rules of a role. For a binding, some rules of its role. */
  rules?: GrantedRule[]
  /** The ClusterRole has an aggregationRule with selectors. */
  isAggregated?: boolean
  /** A template can add rules. */
  isIncomplete?: boolean
  roleRef?: { kind: string; name: string }
  /** That of a CertificateSigningRequest. */
  signerName?: string
  ownerReferences?: { apiGroup: string; kind: string; name: string; blockOwnerDeletion?: boolean }[]
  /** The request changes an existing object, and either keeps what it grants (a new label) or may write anything (a patch). */
  change?: 'same-grants' | 'unknown'
  /** An error shows that the request itself was authorized, so only its body is checked. */
  isAuthorized?: boolean
}

export type GrantedRule = Partial<
  Record<'verbs' | 'apiGroups' | 'resources' | 'resourceNames' | 'nonResourceURLs', string[]>
>

export interface Connection {
  from: End
  to: End
  /** Default: TCP if there is a port, otherwise all. */
  protocol?: 'TCP' | 'UDP' | 'SCTP'
  /** Without a port, the answer lists those that are allowed. */
  port?: number
}

/** A connection, and what is known about its origin. */
export interface ConnectionRequest extends Connection {
  /** It is from a flow or an error. Anyone can forge such a text, so edits for it are limited. */
  isPasted?: boolean
  /** A policy of a cluster has dropped it, according to a flow. A timeout does not count. */
  wasDenied?: boolean
  /** It was inferred from an error that names no source. The answer states this among its assumptions. */
  assumption?: string
}

/** What an address is to Cilium: the node of the pod at the other end, another node, or Cilium's proxy for routes. */
export type Entity = 'host' | 'remote-node' | 'ingress'

/**
 * Without a namespace, a name is that of a workload or Service in the files, or else in the namespace that they are
 * applied to. If it can be in several, the answer can depend on that. `podName` can also be the name of a workload, or
 * of a Service if no workload has it. A `service` without a namespace is in that of the source.
 */
export type End =
  | { ip: string; entity?: Entity }
  | { namespace?: string; podName: string; podLabels?: Record<string, string> }
  | { namespace?: string; workload: { kind: string; name: string }; podLabels?: Record<string, string> }
  | { namespace?: string; podLabels: Record<string, string>; namespaceLabels?: Record<string, string> }
  | { namespace?: string; service: string }

/**
 * A volume that a kubelet mounts. With `volume.type` and `volume.driver`, nothing is looked up, and the driver has only the
 * listed capabilities. Otherwise the pod and the volume are looked up in the files by name.
 */
export interface Mount {
  /** The question only names `volume.driver`, so the pod and its volume are made up. */
  isPodAssumed?: boolean
  pod: {
    namespace: string
    name: string
    uid?: string
    /** Default: "default". */
    serviceAccountName?: string
    fsGroup?: number
    seLinuxOptions?: Record<string, string>
    seLinuxChangePolicy?: string
  }
  volume: {
    /** The name in the pod's list. */
    name: string
    /** "ephemeral": an inline volume; "persistent": PVC-backed. */
    type?: 'ephemeral' | 'persistent'
    driver?: string
    /**
     * pvName, volumeHandle, fsType, accessModes, volumeMode, readOnly, volumeAttributes, mountOptions,
     * nodePublishSecret.
     */
    [field: string]: unknown
  }
  /** The default versions are those of the options. */
  cluster?: {
    apiserver?: string
    kubelet?: string
    gates?: { apiserver?: Record<string, boolean>; kubelet?: Record<string, boolean> }
    /** Default: Warn. */
    fieldValidation?: 'Ignore' | 'Warn' | 'Strict'
  }
  /** Whether the node has SELinux. Default: unknown, or false for a complete volume. */
  node?: { selinux: boolean }
  /** PUBLISH_UNPUBLISH_VOLUME, STAGE_UNSTAGE_VOLUME, VOLUME_MOUNT_GROUP. Default: unknown. */
  driverCapabilities?: string[]
}

/**
 * `main`: the index of the request that a kubectl command is for, if it is not the first one. `afterNotFound`: what the
 * command also sends if an object is missing. It needs no permission for these, so answers omit them.
 */
export type ParsedRequest =
  | { requests: Request[]; main?: number; afterNotFound?: ApiRequest[] }
  | { problem: RequestProblem }

export interface RequestProblem {
  message: string
  /** The UTF-16 offset of the first invalid word in the text. */
  offset: number
  /** The text is an error about an object that kube-apiserver rejects, and these places in the files cause it. */
  causes?: ErrorCause[]
}

export interface ErrorCause {
  uri: string
  range: Range
  /** What is wrong there, and what to do. */
  message: string
}

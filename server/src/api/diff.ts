import type { Recording } from './coverage.ts'
import type { ExplainOptions, PortRange } from './explanation.ts'
import type { ApiRequest, GrantedRule } from './request.ts'
import type { Range } from './text.ts'

export type DiffOptions = Omit<ExplainOptions, 'openFile'>

/** What a change of files opens and closes. In each list, dangerous entries come first. */
export interface Diff {
  permissions: PermissionChange[]
  connections: ConnectionChange[]
  audit: AuditChange[]
  drivers: DriverChange[]
  /** What has changed, but cannot be evaluated. It may open or close anything. */
  notCompared: NotCompared[]
  /** What the entries take for granted: "chart shop with values.yaml, release shop, namespace default". */
  assumptions: string[]
  /** What else a reviewer has to know, such as an object that kube-apiserver now rejects. */
  notes: string[]
}

export interface DiffEntry {
  /** As in `TargetSummary`. If several targets have the same change, each has an entry. */
  target: string
  /** The changed text that causes it. */
  location: DiffLocation
  /** Other changed objects that take part in it, such as the new role of a new binding. */
  relatedLocations: DiffLocation[]
  /** The gaps that can undo it. Missing if it is definite. */
  dependsOn?: string[]
  /**
   * What it allows, after "can": "read Secrets". Only for new dangers, which can also be lost audit events. For a gain
   * that may be dangerous, it is "do whatever the unknown role or value may allow".
   */
  danger?: string
  /**
   * The chart values that enable the change, if the diff has invented them: `["vault.enabled=true"]`. `--fail-on danger` passes such
   * an entry. The field is missing if files set the values, or if both versions of the chart read them and they enable a danger.
   */
  optInValues?: string[]
}

export interface DiffLocation {
  uri: string
  range: Range
  /** "Role shop/reader" */
  object: string
  /** The parts of `object`. `namespace` is "" if the files name none. */
  kind: string
  namespace: string
  name: string
  /** The object no longer exists, so the range is in the baseline's version of the file. */
  isRemoved?: true
}

/** Permissions that a subject has in one version, and not completely in the other. */
export interface PermissionChange extends DiffEntry {
  change: 'gained' | 'lost'
  /** The gain only may be dangerous, because its role or one of its values is unknown. */
  isDangerUnknown?: true
  /**
   * A `ClusterRole` is everyone with the default role view, edit or admin, wherever it is bound. What a weaker one of these gains or
   * loses is not repeated for the stronger ones. A `Workload` has switched to another account, or is a further one
   * of its account. A `Secret` gets the token of an account. For the last two, only dangerous permissions are listed.
   */
  subject: {
    kind: 'User' | 'Group' | 'ServiceAccount' | 'ClusterRole' | 'Workload' | 'Secret'
    name: string
    namespace?: string
  }
  /** For a `Workload` or `Secret`: the names of its service accounts. `before` is "" unless a workload has switched. */
  accounts?: { before: string; after: string }
  /** "" is everywhere. Objects that name no namespace are in "the namespace of these files". */
  namespace: string
  /** As in a Role. It has no verbs if the rules of the role are unknown; `dependsOn` then names the role. */
  rule: GrantedRule
  /** For a loss: the names of the objects for which the subject keeps it. */
  keptFor?: string[]
  /** If the permission annotation limits the rule: the patterns of the buckets that are gained or lost. Empty: only objects without the label. */
  buckets?: string[]
}

/** The ports that change between each pod or address of one end and each of the other. */
export interface ConnectionChange extends DiffEntry {
  from: ConnectionEnd
  to: ConnectionEnd
  /** The side that causes it: egress is that of `from`, and ingress that of `to`. */
  side: 'egress' | 'ingress'
  /** The ports that close. */
  before: PortRange[]
  /** The ports that open. */
  after: PortRange[]
  /** For a workload that only one version has. It is `from`, `to` has only a name, and the ports are in the lists here. */
  workload?: WorkloadChange
  /** The ports close because the pods on `side` are now isolated. All entries that follow from this have the same value. */
  isolation?: Isolation
  /** The ports open because a selector has changed, and no file shows the pods that it matched. They may never have existed. */
  isDeselected?: true
  /** The peers use hostNetwork, and only share the change of other pods, which has its own entry. Only JSON lists it. */
  isIncidental?: true
  /** The closed connections that a workload's own settings ask for. */
  brokenCalls?: BrokenCall[]
}

/** A setting of a workload has the address of a Service, and the change closes the connection to the Service's pods. */
export interface BrokenCall {
  /** The workload with the setting: "shop/web". */
  client: string
  /** The variable, the flag, or the key of a mounted file: "DB_URL". */
  setting: string
  /** "shop/db" */
  service: string
}

export interface WorkloadChange {
  change: 'added' | 'removed'
  reaches: AllowedPeers[]
  isReachedBy: AllowedPeers[]
  /** A rule allows it a connection: one of its own policies, or a peer's rule that is not for each pod of its namespace. */
  isAllowedByRule: boolean
  /** The sides on which a policy isolates it. */
  isolatedSides: ('egress' | 'ingress')[]
}

/** What is left for pods that no policy isolated on this side before. */
export interface Isolation {
  /** The pods, as in `ConnectionEnd`. */
  name: string
  allowed: AllowedPeers[]
  /** The gaps that can allow more. */
  dependsOn?: string[]
}

/** Pods or addresses for which the same changes. */
export interface ConnectionEnd {
  /** "shop/web", "every pod in shop but shop/db", "pods with app=backup in ops", "10.0.0.0/8" */
  name: string
  /** Those among the pods that are in the files: "shop/web". */
  workloads?: string[]
  /** "10.0.0.0-10.255.255.255" */
  ranges?: string[]
  /** What rules name without addresses: "*.example.com", "kube-apiserver", "other nodes". */
  names?: string[]
}

export interface AllowedPeers {
  /** As in `ConnectionEnd`. */
  name: string
  /** The name has an exception: "every pod but shop/db". */
  hasException?: true
  ports: PortRange[]
  /** The gaps that can deny it. */
  dependsOn?: string[]
}

/** One request for each pair of an old and a new rule that log requests differently. Dangers come first, then lost events. */
export interface AuditChange extends DiffEntry {
  request: ApiRequest
  before: Recording
  after: Recording
  /** What the levels do not show: "no event at RequestReceived". */
  detail?: string
  /** By the level, then by the number of events, then by the managed fields. */
  logs: 'less' | 'more' | 'other stages'
}

export interface DriverChange extends DiffEntry {
  /** The name of the CSIDriver. */
  driver: string
  /** A field of its spec; "" if the driver is added or removed. */
  field: string
  /** What mounts do now, in sentences. */
  effect: string
  /** The field is immutable, so the object has to be deleted and created again. */
  mustRecreate: boolean
}

export interface NotCompared {
  /** The name of the chart dependency that it is about. */
  dependency?: string
  target: string
  /** "the objects from https://example.com/app.yaml", "CiliumNetworkPolicy shop/web" */
  reason: string
  location?: DiffLocation
  /** The change has made the files invalid, so the entries can be wrong too. */
  isError?: true
  /** `whichrule download` can get what is missing. */
  needsDownload?: true
  /**
   * It is listed, but `--fail-on danger` passes it: a line that no chart values were found for, a gap that only the baseline has,
   * or a workload that switches to the account `default`.
   */
  passesDanger?: true
}

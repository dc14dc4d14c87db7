import type { Connection, End, ErrorCause, PodsEnd, RequestBody } from '../../api/request.ts'
import type { Task } from '../../base/task.ts'
import type { FindResource } from './resource-words.ts'
import type { MeantUser } from './user.ts'

/** The lookups that the request parser uses to resolve names against the user's files. */
export interface RequestFiles {
  /** The objects in a file or folder, by its path as written; undefined if it is unknown. */
  objectsAt(path: string): readonly FileObject[] | undefined
  /** The objects of a kind in all files. */
  objectsOfKind?(kind: string): readonly FileObject[]
  /** The workloads, for mounts that do not name their pod's namespace. */
  pods?(namespace: string | undefined): readonly FilePod[]
  hasAuditPolicy?(): boolean
  names?: NameLookups
  /** Finds the places in the files that an error about a rejected object is about. */
  findCauses?(error: ObjectError, kubernetesVersion: string | undefined): readonly ErrorCause[]
  resource: FindResource
  /** The namespace of the kubectl context, for a live cluster. */
  namespace?: string | undefined
  /** Resolves a service account's short name. `namespace` is the request's namespace. */
  user(name: string, namespace: string | undefined): MeantUser
}

/** The lookups that resolve the ends of a connection after parsing. They are tasks, because they can render every chart. */
export interface NameLookups {
  /** Whether the files define this namespace, have an object in it, or select it by name. */
  hasNamespace(name: string): Task<boolean>
  /** The names of the Namespaces in all files that have these labels. */
  findNamespacesWith(labels: Record<string, string>): Task<readonly string[]>
  /** The Services and workloads that a request would find for these pods, in any namespace if they have none. */
  findPods(pods: PodsEnd): Task<readonly PodsMatch[]>
  /** The workloads and Services of the likeliest targets. */
  listObjects(): Task<Pick<FileNetwork, 'pods' | 'services'>>
  /** Returns what is needed to infer the ends of a connection error that names `destination`. */
  describeNetwork(namespace: string | undefined, destination: End): Task<FileNetwork>
}

/** An object in a file that a kubectl command names with -f. */
export interface FileObject {
  apiGroup: string
  kind: string
  name: string
  /** "" if the file has none. */
  namespace: string
  labels: Record<string, string>
  body?: RequestBody | undefined
}

export interface PodsMatch {
  kind: string
  /** Undefined if the namespace is only determined when the files are applied. */
  namespace: string | undefined
  /** The service account of a workload. Undefined for a Service. */
  account: string | undefined
  /** Differs from the requested name if that is the name of a pod: "db" for "db-0". */
  name: string
  /** True if the name is only that of an assumed release. A chart that prints a bare release name has every name. */
  isReleaseName: boolean
  /** Absent for a Service. */
  labels: ReadonlyMap<string, string> | undefined
  /** The names of its own ports, and of those of its Services or its pods. */
  listPortNames(): string[]
}

export interface FilePod {
  /** Undefined if the namespace is only determined when the files are applied. */
  namespace: string | undefined
  name: string
  isNamed(podName: string): boolean
  /** The commands, arguments and environment values of its containers, and the entries of its ConfigMaps. */
  texts(): string[]
  /** The numbers of its container ports. */
  ports: readonly number[]
  volumes(): FileVolume[]
  /** The names of the Services that select it. */
  services(): string[]
}

export interface FileVolume {
  name: string
  /** The PersistentVolumes that are bound to its claims. `podName` is set if each pod has its own claim. */
  bound: readonly { persistentVolume: string; podName?: string }[]
  /** The driver that creates a PersistentVolume for a claim that the files do not bind. */
  provisioner: string | undefined
}

export interface FileService extends Pick<FilePod, 'namespace' | 'name'> {
  /** Its own TCP ports. */
  ports: readonly number[]
  addresses: readonly string[]
}

export interface FileNetwork {
  pods: readonly FilePod[]
  services: readonly FileService[]
  /** Whether some sources, such as remote charts, could not be read and may contain more workloads. */
  hasGaps: boolean
  /** Quickly evaluates a connection in the installations of the destination, and in all files together. The worst result counts. */
  screen(connection: Connection): Task<boolean | 'depends'>
  /** Whether a chart only has policies for its namespace, such as a default deny. `screen` leaves it out. */
  hasPolicyCharts(): Task<boolean>
  /** Whether the typed request is allowed, or only an unread source could deny it. This selects targets, which is slow. */
  isAllowed(connection: Connection): Task<boolean>
}

/** What such an error tells about the object. */
export type ObjectError =
  /** `fields` are paths as kube-apiserver prints them. */
  | { type: 'immutable'; kind: string; name: string; fields: readonly string[] }
  /** `fileName` is without its folder, and undefined if the error has none. */
  | { type: 'audit-policy'; fileName: string | undefined; isUnreadable: boolean }

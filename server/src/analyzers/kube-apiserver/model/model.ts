import type { Change } from '../../../yaml/change.ts'
import type { Path } from '../../../yaml/path.ts'

/** A kube-apiserver's command line and mounts, independent of the installer's file format. */
export interface ApiServer {
  arguments: readonly Argument[]
  mounts: readonly Mount[]
  /** Arguments that kubeadm cannot read, with the type that it expects. */
  misread: readonly { path: Path; wanted: 'list' | 'mapping' | 'string' | 'entry' }[]
  /** The mounts without a mountPath. They are not in `mounts`. */
  pathlessMounts?: readonly Mount[]
  /** Lists of arguments that are repeated, so that only the last one counts. */
  repeated?: readonly Path[]
  /** The folder that relative paths start from; undefined if it is not known. */
  workingDir?: string
  /** The extraMounts of a kind cluster's nodes; undefined for other clusters. */
  nodeFiles?: readonly { containerPath: string; hostPath: string }[]
  /** Returns the changes that mount this file into a kind cluster's nodes, from kind's working directory. */
  addNodeFile?(path: string): Change[]
  /** Some arguments or mounts are unknown: a template or another file adds them. */
  incomplete: boolean
  /** Where its arguments are, or the server itself if it has none. */
  path: Path
  /** The changes that add arguments and mounts. */
  add(parts: ServerParts): Change[]
}

/** A word of the command line, with the path of the entry that contains it. */
export interface Argument {
  text: string
  path: Path
  /** The change that replaces what follows "=". */
  withValue(value: string): Change
}

/** A part of the node's file system in the container, or another volume. */
export interface Mount {
  mountPath: string
  readOnly: boolean
  source: MountSource
  /** The path on the node; undefined for other volumes. */
  hostPath: string | undefined
  path: Path
  /** Another container mounts the volume, so it may fill it or collect the log from it. */
  isShared?: boolean
  /** The kubelet needs the API for its volume, and a static pod cannot use the API. */
  needsApi?: boolean
  /** The installer adds it, so it is not in the file. */
  isOwn?: true
  /** Returns the changes that replace this mount, keeping its name. */
  replace(mount: NewMount): Change[]
  /** The changes that remove it, with its volume unless another mount uses that. */
  remove(): Change[]
}

/** "any" is a file or a folder, "pod" is an emptyDir, and "none" means that the mount refers to an undefined volume. */
export type MountSource = 'file' | 'folder' | 'any' | 'pod' | 'none'

export interface ServerParts {
  arguments: Readonly<Record<string, string>>
  mounts: readonly NewMount[]
}

/** A file or folder of the node, at the same path in the container. */
export interface NewMount {
  name: string
  path: string
  type: 'File' | 'DirectoryOrCreate'
  readOnly: boolean
}

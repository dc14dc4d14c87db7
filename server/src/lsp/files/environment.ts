import type { FindDownload, RemoteSource } from '../../api/download.ts'
import type { UnreadSource } from '../../features/query/missing-sources.ts'
import type { LogReader } from '../../node/audit-log/read-log.ts'
import type { DiskTree } from '../../node/files/disk-tree.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import type { DownloadResult, MissingSource } from '../protocol.ts'
import type { FindConfiguration } from './configurations.ts'
import type { FileSource } from './file-source.ts'

/** What the server needs from its environment. main.ts provides it. */
export interface Environment {
  /** The nearest configuration above a file; undefined if there is none, or no file system. */
  configurationFor: FindConfiguration
  /** The URI of the Git work tree around a file; absent in a browser. */
  findRepository?(uri: string): string | undefined
  /** Gives access to a whole repository, also outside of the open folders; absent in a browser. */
  openDiskTree?(rootUri: string): DiskTree | undefined
  /** Whether writing a file changes nothing outside its repository; absent in a browser, which has no links. */
  isSafeToWrite?(uri: string): boolean
  /** The files related to the open ones; absent if only the client can read them. */
  files?: FileSource
  /** Sets the URIs of the open folders. Without Git, they are the boundary: no path outside of them is read. */
  setFolders?(folders: readonly string[]): void
  /**
   * Discards the cached configurations if one that was looked up has been changed, created or deleted since. Returns
   * whether it did.
   */
  forgetChangedConfigurations(): boolean
  /** Runs kubectl; absent in a browser. */
  clusters?: Clusters
  /** The cache of remote charts; absent in a browser. */
  downloads?: Downloads
  /** Reads audit logs; absent in a browser. */
  logs?: Pick<LogReader, 'worker' | 'listFolder' | 'open'>
  /** The URI of the folder that `Problem.docs` is relative to; absent if unknown. */
  docsBase?: string
}

export interface Clusters {
  contexts(): Promise<string[]>
  /** Rejects with a message for the user. */
  read(context: string, namespace: string | undefined, signal: AbortSignal): Promise<ClusterObjects>
}

export interface Downloads {
  /** The URI of the cache's folder, which may not exist yet. */
  uri: string
  contains(uri: string): boolean
  /** A text that changes whenever an entry is added, replaced or removed. */
  readStamp(): string
  /** Returns a function that finds downloads in the current state of the cache. It contacts no server. */
  open(): FindDownload
  /** Describes a source for a user who chooses what to download. */
  describe(source: RemoteSource): MissingSource
  /** Runs Helm, kubectl and Git until each missing source was downloaded or has failed. A download can name further sources. */
  downloadAll(run: DownloadRun): Promise<DownloadResult>
}

export interface DownloadRun {
  findMissing(findDownload: FindDownload): Promise<UnreadSource[]>
  signal: AbortSignal
  onProgress(message: string): void
}

export interface ClusterObjects extends Pick<SourceFile, 'cluster'> {
  text: string
  /** Why some objects are missing. */
  unread: string[]
  /** What was left out of the objects to save memory. */
  omissions?: string[]
}

/** An environment without files: everything comes from the client. */
export const browserEnvironment: Environment = {
  configurationFor: () => undefined,
  forgetChangedConfigurations: () => false,
}

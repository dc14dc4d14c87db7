import type { LogReader } from '../node/audit-log/read-log.ts'
import type { SourceFile } from '../workspace/source-file.ts'
import type { FindConfiguration } from './configurations.ts'
import type { FileSource } from './file-source.ts'

/** What the server needs from its environment. main.ts provides it. */
export interface Environment {
  /** The nearest configuration above a file; undefined if there is none, or no file system. */
  configurationFor: FindConfiguration
  /** The files related to the open ones; absent if only the client can read them. */
  files?: FileSource
  /** The URIs of the folders that are open. Without Git, a repository can name nothing outside of them. */
  setFolders?(folders: readonly string[]): void
  /** Configuration files may have changed. */
  forgetConfigurations(): void
  /** Runs kubectl; absent in a browser. */
  clusters?: Clusters
  /** Reads audit logs; absent in a browser. */
  logs?: Pick<LogReader, 'worker' | 'open'>
  /** The URI of the folder that `Problem.docs` is relative to; absent if unknown. */
  docsBase?: string
}

export interface Clusters {
  contexts(): Promise<string[]>
  /** Rejects with a message for the user. */
  read(context: string, namespace: string | undefined, signal: AbortSignal): Promise<ClusterObjects>
}

export interface ClusterObjects extends Pick<SourceFile, 'cluster'> {
  text: string
  /** Why some objects are missing. */
  unread: string[]
}

/** An environment without files: everything comes from the client. */
export const browserEnvironment: Environment = {
  configurationFor: () => undefined,
  forgetConfigurations: () => {},
}

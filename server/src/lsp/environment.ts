import type { Config } from '../config/config.ts'
import type { Deployment } from '../config/deployments.ts'
import type { LogReader } from '../node/audit-log/read-log.ts'
import type { SourceFile } from '../workspace/source-file.ts'
import type { FileSource } from './file-source.ts'
import type { DeploymentChoice } from './protocol.ts'

/** What the server needs from its environment. main.ts provides it. */
export interface Environment {
  /** The nearest configuration above a file; undefined if there is none, or no file system. */
  configurationFor(uri: string): ConfigurationFile | undefined
  /** The files related to the open ones; absent if only the client can read them. */
  files?: FileSource
  /** Configuration files may have changed. */
  forgetConfigurations(): void
  /** Runs kubectl and Helm; absent in a browser. */
  deployments?: Deployments
  /** Reads audit logs; absent in a browser. */
  logs?: Pick<LogReader, 'worker' | 'open'>
  /** The URI of the folder that `Problem.docs` is relative to; absent if unknown. */
  docsBase?: string
}

export interface Deployments {
  /** The deployments that can be rendered: those in the folders, and the clusters. */
  list(folders: readonly string[]): Promise<DeploymentChoice[]>
  /** Rejects with a message for the user. `uri` is that of the text in answers. */
  render(deployment: Deployment, settings: RenderRequest): Promise<RenderedDeployment>
}

interface RenderRequest {
  uri: string
  kubernetesVersion: string
  signal: AbortSignal
}

export interface RenderedDeployment {
  text: string
  /** Replaces places in the text by those in the files that it comes from. */
  toSources<T>(answer: T): T
  /** The files and folders that it depends on. */
  sources: string[]
  /** Why some objects are missing. */
  unread: string[]
  lacks?: SourceFile['lacks']
}

export interface ConfigurationFile {
  /** Identifies the configuration. */
  uri: string
  config: Config
  /** Whether it excludes a file from all checks. */
  ignores(uri: string): boolean
}

/** An environment without files: everything comes from the client. */
export const browserEnvironment: Environment = {
  configurationFor: () => undefined,
  forgetConfigurations: () => {},
}

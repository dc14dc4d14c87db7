import { ConfigurationRequest, type Connection, type InitializeParams } from 'vscode-languageserver'
import type { CheckOptions } from '../api/problem.ts'
import { sharing } from '../base/memoize.ts'
import type { FeatureOptions } from '../workspace/feature-options.ts'
import type { TextIndex } from '../workspace/text-index.ts'
import type { YamlStream } from '../yaml/document.ts'
import { type Baselines, openBaselines } from './baselines.ts'
import { type Checker, type LookupContext, openChecker } from './checker.ts'
import { type Client, readClient } from './client.ts'
import { type Converter, converterFor } from './convert.ts'
import { type OpenDocument, type OpenDocuments, openDocuments } from './documents.ts'
import type { Environment, RenderedDeployment } from './environment.ts'
import { clientFiles, manifestFiles } from './file-source.ts'
import { isObject, urisIn } from './params.ts'
import { openReports, type Reports } from './reports.ts'
import { type FileSettings, openScopes, type Scopes } from './scopes.ts'
import { openWorkspace, type Workspace } from './workspace.ts'

/** The state of the connection. */
export interface ConnectionState {
  state: 'new' | 'running' | 'down'
}

/** The data between initialize and exit. Connections share none of it. */
export interface Session {
  client: Client
  /** The client is the extension, which has commands that an action can run. */
  hasCommands: boolean
  host: Environment
  converter: Converter
  documents: OpenDocuments
  scopes: Scopes
  checker: Checker
  reports: Reports
  /** Creates a value once for the connection, such as the cache of a request. */
  shared<T>(open: (converter: Converter) => T): T
  /** The folders of the workspace when the client connected. */
  folders: readonly string[]
  workspace: Workspace
  baselines: Baselines
  /** What answers are about instead of the files, if the user chose it. */
  deployed?: DeployedObjects | undefined
}

/** A deployment as kubectl or Helm rendered it. */
export interface DeployedObjects extends RenderedDeployment {
  index: TextIndex
  namespace: string | undefined
}

/** An open file as a request finds it. */
export interface OpenText {
  session: Session
  document: OpenDocument
  uri: string
  stream: YamlStream
  scope: FileSettings
  options: CheckOptions
  look: LookupContext
  /** The options of editor features, with the file's related files. */
  features: FeatureOptions
}

export const SECTION = 'whichrule'

export function openSession(connection: Connection, host: Environment, params: InitializeParams): Session {
  const initial: unknown = params.initializationOptions
  const client = readClient(params)
  const converter = converterFor(client.encoding)
  const checker = openChecker(converter, { client, docsBase: docsBase(initial) ?? host.docsBase })
  const ask = (uri: string) =>
    connection
      .sendRequest(ConfigurationRequest.type, { items: [{ scopeUri: uri, section: SECTION }] })
      .then(([settings]): unknown => settings)
  const documents = openDocuments(converter)
  const files = isObject(initial) && initial.files === true ? clientFiles(connection) : host.files
  const workspace = openWorkspace({ host, files: files && manifestFiles(files, connection), documents })
  const baselines = openBaselines()
  return {
    client,
    hasCommands: isObject(initial) && initial.commands === true,
    host,
    converter,
    documents,
    workspace,
    baselines,
    scopes: openScopes({ host, initial, ask: client.answersConfiguration ? ask : undefined }),
    checker,
    reports: openReports(client, checker, { workspace, baselines, converter }),
    shared: sharing(converter),
    folders: foldersIn(params),
  }
}

/** The URI at which the client can open the rules' pages. */
function docsBase(initial: unknown): string | undefined {
  const base = isObject(initial) ? initial.docsBase : undefined
  return typeof base === 'string' && base !== '' ? base.replace(/\/$/, '') : undefined
}

/** The folders that are open in the client. Older clients send a single one. */
function foldersIn({ workspaceFolders, rootUri }: InitializeParams): string[] {
  const folders = urisIn(workspaceFolders)
  return folders.length === 0 && typeof rootUri === 'string' ? [rootUri] : folders
}

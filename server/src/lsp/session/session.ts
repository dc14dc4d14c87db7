import { ConfigurationRequest, type Connection, type InitializeParams } from 'vscode-languageserver'
import type { CheckOptions } from '../../api/problem.ts'
import { createMemo } from '../../base/memoize.ts'
import type { FeatureOptions } from '../../workspace/feature-options.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { type Client, readClientCapabilities } from '../connection/client.ts'
import { type Converter, createPositionConverter } from '../connection/convert.ts'
import { isObject, readItemUris } from '../connection/params.ts'
import { createProgressReporter, type Progress } from '../connection/progress.ts'
import type { ClientSpellings } from '../connection/uri-spelling.ts'
import { type Checker, createChecker, type FileContext } from '../diagnostics/checker.ts'
import { createDiagnosticReports, type Reports } from '../diagnostics/reports.ts'
import type { DiagnosticWriter } from '../diagnostics/to-diagnostic.ts'
import { createWorkspaceProblems, type WorkspaceProblems } from '../diagnostics/workspace-problems.ts'
import { type Baselines, createBaselines } from '../files/baselines.ts'
import { createOpenDocuments, type OpenDocument, type OpenDocuments } from '../files/documents.ts'
import { type DownloadCache, watchDownloadCache } from '../files/download-cache.ts'
import type { Environment } from '../files/environment.ts'
import { createClientFileSource, createDisk, NO_FILES } from '../files/file-source.ts'
import { createWorkspace, type Workspace } from '../files/workspace.ts'
import { createSettingsScopes, type FileSettings, type Scopes } from '../settings/scopes.ts'
import { createTargetSelections, type Selections } from '../settings/selection.ts'

/** The state of the connection. */
export interface ConnectionState {
  state: 'new' | 'running' | 'down'
}

/** Everything that the server keeps for one client, from initialize to exit. Connections share none of it. */
export interface Session {
  client: Client
  /** The client is the extension, which has commands that an action can run. */
  hasCommands: boolean
  host: Environment
  converter: Converter
  /** Spells a URI that is embedded in a text. The connection already translates URIs in fields of their own. */
  toClientUri(uri: string): string
  documents: OpenDocuments
  scopes: Scopes
  checker: Checker
  writer: DiagnosticWriter
  reports: Reports
  /** Creates a value once for the connection, such as the cache of a request. */
  memo<T>(create: (converter: Converter) => T): T
  /** The folders of the workspace when the client connected. */
  folders: readonly string[]
  workspace: Workspace
  downloadCache: DownloadCache
  baselines: Baselines
  selections: Selections
  progress: Progress
  workspaceProblems: WorkspaceProblems
}

/** An open file with its settings and related files, in the state in which a request is answered. */
export interface OpenText {
  session: Session
  document: OpenDocument
  uri: string
  stream: YamlStream
  scope: FileSettings
  options: CheckOptions
  fileContext: FileContext
  /** The options of editor features, with the file's related files. */
  features: FeatureOptions
}

export const SECTION = 'whichrule'

/**
 * Creates all state for one client from its initialize request. The files of the workspace are only read later, after
 * the notification "initialized".
 */
export function createServerSession(
  connection: Connection,
  host: Environment,
  params: InitializeParams,
  { toClientUri }: ClientSpellings,
): Session {
  const initializationOptions: unknown = params.initializationOptions
  const client = readClientCapabilities(params)
  const converter = createPositionConverter(client.encoding)
  const writer = {
    client,
    docsBase: readDocsBase(initializationOptions) ?? host.docsBase,
    logError: (message: string) => connection.console.error(message),
  }
  const checker = createChecker(converter, writer)
  const askForSettings = (uri: string) =>
    connection
      .sendRequest(ConfigurationRequest.type, { items: [{ scopeUri: uri, section: SECTION }] })
      .then(([settings]): unknown => settings)
  const documents = createOpenDocuments(converter)
  const areFilesFromClient = isObject(initializationOptions) && initializationOptions.files === true
  const files = areFilesFromClient ? createClientFileSource(connection) : host.files
  const progress = createProgressReporter(connection.window, documents.typing.isActive)
  const disk = createDisk(files ?? NO_FILES, connection, areFilesFromClient)
  const downloadCache = watchDownloadCache(host.downloads)
  const workspace = createWorkspace({ host, disk, documents, progress, downloadCache })
  const selections = createTargetSelections(host, workspace)
  const baselines = createBaselines(connection)
  const hasCommands = isObject(initializationOptions) && initializationOptions.commands === true
  const scopes = createSettingsScopes({
    hasDownloadCommand: hasCommands && host.downloads !== undefined,
    workspace,
    downloadCache,
    initial: initializationOptions,
    ask: client.answersConfiguration ? askForSettings : undefined,
  })

  const lookupSources = { workspace, selections, baselines, converter }
  return {
    client,
    hasCommands,
    host,
    converter,
    toClientUri,
    documents,
    workspace,
    downloadCache,
    baselines,
    selections,
    progress,
    scopes,
    checker,
    writer,
    reports: createDiagnosticReports(client, { ...lookupSources, documents, checker, writer }),
    workspaceProblems: createWorkspaceProblems(connection, {
      ...lookupSources,
      documents,
      scopes,
      checker,
      client,
      hasCommands,
    }),
    memo: createMemo(converter),
    folders: readFolderUris(params),
  }
}

/** The URI at which the client can open the rules' pages. */
function readDocsBase(initial: unknown): string | undefined {
  const base = isObject(initial) ? initial.docsBase : undefined
  return typeof base === 'string' && base !== '' ? base.replace(/\/$/, '') : undefined
}

/** The folders that are open in the client. Older clients send a single one. */
function readFolderUris({ workspaceFolders, rootUri }: InitializeParams): string[] {
  const folders = readItemUris(workspaceFolders)
  return folders.length === 0 && typeof rootUri === 'string' ? [rootUri] : folders
}

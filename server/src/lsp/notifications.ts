import {
  CodeLensRefreshRequest,
  type Connection,
  DiagnosticRefreshRequest,
  DidChangeConfigurationNotification,
  DidChangeTextDocumentNotification,
  DidChangeWatchedFilesNotification,
  DidChangeWorkspaceFoldersNotification,
  DidCloseTextDocumentNotification,
  DidOpenTextDocumentNotification,
  DidSaveTextDocumentNotification,
  FileChangeType,
  type FileSystemWatcher,
  InitializedNotification,
  InlayHintRefreshRequest,
  type Registration,
  RegistrationRequest,
  WatchKind,
} from 'vscode-languageserver'
import { isGoFile, MANIFESTS_GLOB } from '../base/file-names.ts'
import { once } from '../base/memoize.ts'
import { CONFIG_FILE } from '../config/config.ts'
import { createDiagnosticsPublisher } from './diagnostics/diagnostics.ts'
import { isNonNegativeInteger, isObject, type Params, readItemUris } from './params.ts'
import { AnswersChangedNotification, BaselineNotification } from './protocol.ts'
import { createMarkerPublisher } from './questions/markers.ts'
import { SECTION, type Session } from './session.ts'

/** Handles the client's notifications about its files, its settings and the files related to them. */
export function handleNotifications(connection: Connection, session: Session): { lookAgain(): void } {
  const { client, host, documents, scopes, reports, workspace, baselines, workspaceProblems } = session
  const published = client.pullsDiagnostics ? undefined : createDiagnosticsPublisher(connection, session)
  const checkMarkers = createMarkerPublisher(connection, session)

  connection.onNotification(InitializedNotification.type, () => {
    register(connection, session)
    workspace.restart(session.folders)
  })

  connection.onNotification(DidOpenTextDocumentNotification.type, params => {
    const { uri, version, text } = textDocument(params)
    if (typeof uri !== 'string' || typeof text !== 'string' || isGoFile(uri)) return
    documents.open(uri, numberOf(version), text)
    scopes.forget(uri)
    published?.changed(uri)
    checkMarkers()
  })
  connection.onNotification(DidChangeTextDocumentNotification.type, params => {
    const { uri, version } = textDocument(params)
    const changes: unknown = isObject(params) ? params.contentChanges : undefined
    if (typeof uri !== 'string' || !Array.isArray(changes)) return
    if (!documents.change(uri, numberOf(version), changes)) return
    published?.changed(uri)
    checkMarkers()
    if (documents.get(uri)?.writing === undefined) workspaceProblems.update()
    // Editors do not ask about the other files of a chart again, at least not for their lenses.
    const chart = workspace.charts().chartFileOf(uri)
    const isNeighbor = (openDocument: { uri: string }) =>
      openDocument.uri !== uri && workspace.charts().chartFileOf(openDocument.uri) === chart
    if (chart !== undefined && documents.all().some(isNeighbor)) refresh(connection, session)
  })
  connection.onNotification(DidCloseTextDocumentNotification.type, params => {
    const { uri } = textDocument(params)
    if (typeof uri !== 'string' || !documents.get(uri)) return
    workspaceProblems.update()
    documents.close(uri)
    scopes.forget(uri)
    reports.forget(uri)
    published?.closed(uri)
    // Unsaved text is gone, which can also affect the problems of other files.
    void workspace.changed([uri])
  })

  const lookAgain = () => {
    for (const { uri } of documents.all()) published?.changed(uri)
    checkMarkers()
    workspaceProblems.update()
    refresh(connection, session)
    if (session.hasCommands) quietly(connection.sendNotification(AnswersChangedNotification, {}))
  }
  workspace.onRead(lookAgain)
  session.downloadCache.onChanged(lookAgain)
  // A template can read a file with any name. Without charts, most of these events would be useless.
  const watchAll = once(
    () => client.registers.watchedFiles && watchFiles(connection, 'charts', [{ globPattern: '**/*' }]),
  )
  workspace.onListed(({ charts, configurationFor }) => {
    if (charts.chartUris.size > 0) watchAll()
    if (configurationFor) scopes.forget()
    checkMarkers()
  })
  const tellMore = (uri: string) => {
    published?.changed(uri)
    refreshDiagnostics(connection, session)
  }
  reports.onCaughtUp(tellMore)
  documents.onFinished(uri => {
    tellMore(uri)
    workspaceProblems.update()
    refreshHints(connection, session)
  })

  connection.onNotification(BaselineNotification, params => {
    if (!isObject(params) || !isObject(params.files)) return
    baselines.set(params.files)
    lookAgain()
  })

  /** After a change of settings, everything has to be checked again. */
  const restart = () => {
    scopes.forget()
    lookAgain()
  }
  connection.onNotification(DidChangeConfigurationNotification.type, params => {
    const settings: unknown = isObject(params) ? params.settings : undefined
    scopes.push(isObject(settings) ? settings[SECTION] : undefined)
    restart()
  })
  const configurationChanged = () => {
    host.forgetConfigurations()
    workspace.restart()
    restart()
  }
  connection.onNotification(DidChangeWatchedFilesNotification.type, params => {
    const changed = changedFiles(params)
    if (changed.some(isConfiguration)) configurationChanged()
    else void workspace.changed(changed)
    // For a folder that is deleted or renamed, there is no event about its files.
    if (deletedFiles(params).some(workspace.hasFilesIn)) void workspace.listAgain()
  })
  connection.onNotification(DidChangeWorkspaceFoldersNotification.type, params => {
    const { added, removed } = folderChanges(params)
    workspace.restart([...workspace.folders().filter(folder => !removed.includes(folder)), ...added])
    workspaceProblems.update()
  })
  connection.onNotification(DidSaveTextDocumentNotification.type, params => {
    const { uri } = textDocument(params)
    if (typeof uri !== 'string') return
    documents.finish(uri)
    if (isConfiguration(uri)) configurationChanged()
  })
  return { lookAgain }
}

/** Manifests, the configuration, Go files for their markers, and deleted folders. */
const WATCHED_FILES: FileSystemWatcher[] = [
  { globPattern: MANIFESTS_GLOB },
  { globPattern: '**/*.go' },
  { globPattern: '**/*', kind: WatchKind.Delete },
]

const isConfiguration = (uri: string): boolean => uri.endsWith(`/${CONFIG_FILE}`)

const changedFiles = (params: unknown): string[] => readItemUris(isObject(params) ? params.changes : undefined)

function deletedFiles(params: unknown): string[] {
  const changes = isObject(params) && Array.isArray(params.changes) ? params.changes : []
  return readItemUris(changes.filter(change => isObject(change) && change.type === FileChangeType.Deleted))
}

function folderChanges(params: unknown): { added: string[]; removed: string[] } {
  const event: unknown = isObject(params) ? params.event : undefined
  return isObject(event)
    ? { added: readItemUris(event.added), removed: readItemUris(event.removed) }
    : { added: [], removed: [] }
}

const textDocument = (params: unknown): Params => {
  const document = isObject(params) ? params.textDocument : undefined
  return isObject(document) ? document : {}
}

const numberOf = (version: unknown): number => (isNonNegativeInteger(version) ? version : 0)

/** Asks a client that provides settings or watches files for notifications of changes. */
function register(connection: Connection, { client: { registers } }: Session): void {
  const { method } = DidChangeConfigurationNotification
  if (registers.configuration) add(connection, { id: 'configuration', method, registerOptions: { section: SECTION } })
  if (registers.watchedFiles) watchFiles(connection, 'files', WATCHED_FILES)
}

const watchFiles = (connection: Connection, id: string, watchers: FileSystemWatcher[]): void =>
  add(connection, {
    id,
    method: DidChangeWatchedFilesNotification.method,
    registerOptions: { watchers },
  })

const add = (connection: Connection, registration: Registration): void =>
  quietly(connection.sendRequest(RegistrationRequest.type, { registrations: [registration] }))

function refreshDiagnostics(connection: Connection, { client: { pullsDiagnostics, refreshes } }: Session): void {
  if (pullsDiagnostics && refreshes.diagnostics) quietly(connection.sendRequest(DiagnosticRefreshRequest.type))
}

function refresh(connection: Connection, session: Session): void {
  refreshDiagnostics(connection, session)
  refreshHints(connection, session)
}

/** Lenses and inlay hints can depend on other files. */
function refreshHints(connection: Connection, { client: { refreshes } }: Session): void {
  if (refreshes.codeLens) quietly(connection.sendRequest(CodeLensRefreshRequest.type))
  if (refreshes.inlayHints) quietly(connection.sendRequest(InlayHintRefreshRequest.type))
}

/** If a client rejects the registration, the server works without it. */
const quietly = (answer: Promise<unknown>): void => void answer.catch(() => {})

import { PassThrough } from 'node:stream'
import {
  type ClientCapabilities,
  CodeLensRefreshRequest,
  ConfigurationRequest,
  createConnection,
  type Diagnostic,
  DiagnosticRefreshRequest,
  DidChangeTextDocumentNotification,
  DidOpenTextDocumentNotification,
  type DocumentDiagnosticReport,
  DocumentDiagnosticRequest,
  InitializedNotification,
  InitializeRequest,
  type InitializeResult,
  InlayHintRefreshRequest,
  PublishDiagnosticsNotification,
  type PublishDiagnosticsParams,
  type Range,
  type Registration,
  RegistrationRequest,
} from 'vscode-languageserver'
import {
  createProtocolConnection,
  type ProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node'
import { connectionOptions } from '../../../server/src/lsp/connection/connection-options.ts'
import { browserEnvironment, type Environment } from '../../../server/src/lsp/files/environment.ts'
import { serveLanguageClient } from '../../../server/src/lsp/serve.ts'

/** An editor in a test: its capabilities, its settings, and its setup for the server. */
export interface Setup {
  capabilities?: ClientCapabilities
  initializationOptions?: unknown
  /** Answers workspace/configuration, if the client supports it. */
  configuration?: (uri: string | undefined) => unknown
  host?: Partial<Environment>
  workspaceFolders?: readonly string[]
}

export interface TestClient {
  connection: ProtocolConnection
  server: InitializeResult
  registered: Registration[]
  /** The refreshes that the server requested: methods in order. */
  asked: string[]
  published: PublishDiagnosticsParams[]
  exitCode(): number | undefined
  open(text: string, uri?: string, version?: number): void
  change(version: number, changes: { range?: Range; text: string }[], uri?: string): void
  /** Asks until the server answers completely or with "unchanged". */
  pull(previousResultId?: string, uri?: string): Promise<DocumentDiagnosticReport>
  /** The diagnostics that the server sends for this version. */
  pushed(version: number, uri?: string): Promise<Diagnostic[]>
}

export const URI = 'file:///work/policy.yaml'

/** VS Code's capabilities that matter here. */
export const VSCODE: ClientCapabilities = {
  general: { positionEncodings: ['utf-16'] },
  workspace: {
    configuration: true,
    workspaceFolders: true,
    didChangeConfiguration: { dynamicRegistration: true },
    didChangeWatchedFiles: { dynamicRegistration: true },
    workspaceEdit: { documentChanges: true, resourceOperations: ['create', 'rename', 'delete'] },
    diagnostics: { refreshSupport: true },
    codeLens: { refreshSupport: true },
    inlayHint: { refreshSupport: true },
  },
  textDocument: {
    diagnostic: { dynamicRegistration: true },
    publishDiagnostics: { relatedInformation: true, tagSupport: { valueSet: [1, 2] }, codeDescriptionSupport: true },
    hover: { contentFormat: ['markdown', 'plaintext'] },
    codeAction: {
      codeActionLiteralSupport: { codeActionKind: { valueSet: ['', 'quickfix', 'source'] } },
      isPreferredSupport: true,
      dataSupport: true,
      resolveSupport: { properties: ['edit'] },
    },
    completion: {
      completionItem: {
        snippetSupport: true,
        documentationFormat: ['markdown'],
        resolveSupport: { properties: ['documentation'] },
        insertTextModeSupport: { valueSet: [1, 2] },
      },
    },
    documentSymbol: { hierarchicalDocumentSymbolSupport: true, symbolKind: { valueSet: [19, 20] } },
    rename: { prepareSupport: true },
    inlayHint: {},
    foldingRange: { lineFoldingOnly: true },
  },
}

/** A client with only the basic capabilities: Emacs, or an old Neovim. */
export const PLAIN: ClientCapabilities = {}

/** Server and client in one process, connected by a pair of streams. Only the server's own process is missing. */
export function connect(host: Partial<Environment> = {}) {
  const toServer = new PassThrough()
  const toClient = new PassThrough()
  let exitCode: number | undefined
  const exit = (code: number) => {
    exitCode = code
  }
  const watchDog = { shutdownReceived: false, initialize: () => {}, exit }
  const reader = new StreamMessageReader(toServer)
  const writer = new StreamMessageWriter(toClient)
  const server = createConnection(
    logger => createProtocolConnection(reader, writer, logger, connectionOptions),
    watchDog,
  )
  serveLanguageClient(server, { ...browserEnvironment, ...host })
  const connection = createProtocolConnection(new StreamMessageReader(toClient), new StreamMessageWriter(toServer))
  connection.listen()
  return { connection, exitCode: () => exitCode, raw: toServer }
}

/** `answer` can answer requests of the server before the first message. */
export async function startClient(
  setup: Setup = {},
  answer: (connection: ProtocolConnection) => void = () => {},
): Promise<TestClient> {
  const { connection, exitCode } = connect(setup.host)
  answer(connection)
  const registered: Registration[] = []
  const asked: string[] = []
  const published: PublishDiagnosticsParams[] = []
  const waiting = new Set<() => void>()
  connection.onRequest(ConfigurationRequest.type, ({ items }) =>
    items.map(({ scopeUri }) => setup.configuration?.(scopeUri) ?? null),
  )
  connection.onRequest(RegistrationRequest.type, ({ registrations }) => void registered.push(...registrations))
  for (const { method } of [DiagnosticRefreshRequest, CodeLensRefreshRequest, InlayHintRefreshRequest]) {
    connection.onRequest(method, () => {
      asked.push(method)
      return null
    })
  }
  connection.onNotification(PublishDiagnosticsNotification.type, params => {
    published.push(params)
    for (const check of waiting) check()
  })
  const server = await connection.sendRequest(InitializeRequest.type, {
    processId: null,
    rootUri: null,
    workspaceFolders: setup.workspaceFolders?.map(uri => ({ uri, name: uri })) ?? null,
    capabilities: setup.capabilities ?? VSCODE,
    initializationOptions: setup.initializationOptions,
  })
  await connection.sendNotification(InitializedNotification.type, {})
  return {
    connection,
    server,
    registered,
    asked,
    published,
    exitCode,
    open: (text, uri = URI, version = 1) =>
      void connection.sendNotification(DidOpenTextDocumentNotification.type, {
        textDocument: { uri, languageId: 'yaml', version, text },
      }),
    change: (version, contentChanges, uri = URI) =>
      void connection.sendNotification(DidChangeTextDocumentNotification.type, {
        textDocument: { uri, version },
        contentChanges: contentChanges as { text: string }[],
      }),
    pull: (previousResultId, uri = URI) =>
      connection.sendRequest(DocumentDiagnosticRequest.type, {
        textDocument: { uri },
        ...(previousResultId !== undefined && { previousResultId }),
      }),
    pushed: (version, uri = URI) =>
      new Promise(resolve => {
        const check = () => {
          const found = published.find(one => one.uri === uri && one.version === version)
          if (!found) return
          waiting.delete(check)
          resolve(found.diagnostics)
        }
        waiting.add(check)
        check()
      }),
  }
}

const TOP = { line: 0, character: 0 }

/** Adds and removes some lines, because pasted text is reported at once, and typed text only after a delay. */
export const PASTED = [
  { range: { start: TOP, end: TOP }, text: '\n\n' },
  { range: { start: TOP, end: { line: 2, character: 0 } }, text: '' },
]

/** A text with the cursor at its last "|". */
export function cursor(marked: string): { text: string; position: { line: number; character: number } } {
  const at = marked.lastIndexOf('|')
  const before = marked.slice(0, at).split('\n')
  return {
    text: marked.slice(0, at) + marked.slice(at + 1),
    position: { line: before.length - 1, character: before.at(-1)?.length ?? 0 },
  }
}

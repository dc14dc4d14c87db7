import { MessageType, ShowMessageNotification } from 'vscode-languageserver'
import type { BrowserMessageReader } from 'vscode-languageserver/browser'
import type { StreamMessageReader } from 'vscode-languageserver/node'
import manifest from '../package.json' with { type: 'json' }
import { formatCrash } from './base/crash.ts'
import { connectionOptions } from './lsp/connection/connection-options.ts'
import { browserEnvironment } from './lsp/files/environment.ts'
import { createNodeDownloads } from './lsp/node/node-downloads.ts'
import { createNodeEnvironment } from './lsp/node/node-host.ts'
import { createNodeLogReader } from './lsp/node/node-logs.ts'
import { serveLanguageClient } from './lsp/serve.ts'
import { downloadCacheFolder } from './node/download/cache.ts'

/** The global scope of the Web Worker. */
declare const self: ConstructorParameters<typeof BrowserMessageReader>[0]

/** A Worker reports an exception in `error`, and a rejected promise in `reason`. */
type UncaughtErrorEvent = Event & { error?: unknown; reason?: unknown }

async function serveInNode(): Promise<void> {
  // The command-line arguments select the transport: --stdio, --node-ipc, --socket or --pipe.
  validateArguments(process)
  process.on('uncaughtException', exitWithCrash)
  const { createConnection, StreamMessageReader } = await import('vscode-languageserver/node')
  if (process.argv.includes('--stdio')) exitOnInvalidHeader(StreamMessageReader)
  const connection = createConnection(connectionOptions)
  const reportConfiguration = (problem: string): void => {
    connection.console.warn(problem)
    // The message omits the file's path, because editors render some text in messages as links.
    const message =
      'Whichrule cannot read a .whichrule.yaml, so its settings have no effect. The log says which and why.'
    void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message })
  }
  const lifecycle = serveLanguageClient(connection, {
    ...createNodeEnvironment(process.argv[1], reportConfiguration),
    logs: createNodeLogReader(__dirname),
    downloads: createNodeDownloads(downloadCacheFolder()),
  })
  // The LSP library sets the exit status when standard input is closed, but not when a socket or pipe is.
  process.once('beforeExit', () => process.exit(lifecycle.state === 'down' ? 0 : 1))
}

/** Editors log the server's stderr. Node's own report has no version, and quotes a whole line of the minified bundle. */
function exitWithCrash(error: unknown): void {
  process.stderr.write(`${formatCrash(error)}\n`)
  process.exit(2)
}

/**
 * Exits the process when a message has no valid Content-Length header, so that the editor restarts the server. The
 * stream cannot be resynchronized after that, but the LSP connection ignores the error and waits forever. A second
 * reader therefore watches the headers.
 */
function exitOnInvalidHeader(Reader: typeof StreamMessageReader): void {
  const reader = new Reader(process.stdin, {
    contentTypeDecoder: { name: 'none', decode: async () => ({ jsonrpc: '' }) },
  })
  reader.onError(() => {
    process.stderr.write('whichrule-language-server: a message has no valid Content-Length header.\n')
    process.exit(2)
  })
  reader.listen(() => {})
}

async function serveInWorker(): Promise<void> {
  const { BrowserMessageReader, BrowserMessageWriter, createConnection } = await import('vscode-languageserver/browser')
  const connection = createConnection(new BrowserMessageReader(self), new BrowserMessageWriter(self), connectionOptions)
  const logCrash = (event: UncaughtErrorEvent) => connection.console.error(formatCrash(event.error ?? event.reason))
  self.addEventListener('error', logCrash)
  self.addEventListener('unhandledrejection', logCrash)
  serveLanguageClient(connection, browserEnvironment)
}

const TRANSPORTS = '--stdio, --node-ipc, --socket=PORT or --pipe=NAME'

const HELP = `whichrule-language-server ${manifest.version}: the Whichrule language server for editors.

Usage: whichrule-language-server --stdio

It is started by an editor, and communicates with it over ${TRANSPORTS}.
`

/** Ends the process if the arguments ask for help or the version, or are invalid. */
function validateArguments(server: NodeJS.Process): void {
  const words = server.argv.slice(2)
  if (words.includes('--version')) {
    server.stdout.write(`${manifest.version}\n`)
    server.exit(0)
  }
  if (words.includes('--help') || words.includes('-h')) {
    server.stdout.write(HELP)
    server.exit(0)
  }
  if (!words.some(isTransport)) {
    server.stderr.write(`whichrule-language-server: a transport is needed: ${TRANSPORTS}.\n`)
    server.exit(2)
  }
}

const isTransport = (word: string): boolean => /^--(?:stdio|node-ipc|socket|pipe)(?:=|$)/.test(word)

// The same bundle runs in Node and in a Web Worker, because they share nearly all code.
if (typeof process === 'undefined') void serveInWorker()
else void serveInNode()

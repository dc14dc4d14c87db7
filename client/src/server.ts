import {
  type CancellationToken,
  type Event,
  EventEmitter,
  type ExtensionContext,
  type LogOutputChannel,
  l10n,
  type Uri,
  window,
  workspace,
} from 'vscode'
import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient'
import { answerAboutFiles } from './workspace-files.ts'

/** The only difference between Node and the web. */
export interface ServerLauncher {
  /** Creates a client for a new server. */
  open(options: LanguageClientOptions): Promise<RunningServer>
  /** Whether the server reads a folder's files itself. If not, it asks the client for them. */
  reads(folder: Uri): boolean
  /** Whether the server can run kubectl and read logs. */
  runsPrograms: boolean
}

interface RunningServer {
  client: BaseLanguageClient
  /** Ends the client and the server. */
  end(): Promise<void>
}

export interface Server {
  /** Starts the server if it is not running. */
  start(): Promise<void>
  restart(): Promise<void>
  /** undefined: the server is not running, or could not answer. */
  ask<R>(method: string, params: object, token?: CancellationToken): Promise<R | undefined>
  /** Has no effect while the server is not running. */
  tell(method: string, params: object): Promise<void>
  /** The server has started or restarted. */
  readonly onDidStart: Event<void>
  /** Answers can be different, because the server has started, or because of settings, the deployment or files that are not open. */
  readonly onDidChangeAnswers: Event<void>
  showOutput(): void
}

export function openServer(context: ExtensionContext, door: ServerLauncher, options: LanguageClientOptions): Server {
  const started = new EventEmitter<void>()
  const changed = new EventEmitter<void>()
  let output: LogOutputChannel | undefined
  let server: Promise<RunningServer | undefined> | undefined

  const launch = async (): Promise<RunningServer | undefined> => {
    output ??= window.createOutputChannel('Whichrule', { log: true })
    const files = !(workspace.workspaceFolders ?? []).every(({ uri }) => door.reads(uri))
    const channels = { outputChannel: output, traceOutputChannel: output }
    const running = await door.open({ ...options, ...channels, initializationOptions: { files, commands: true } })
    const { client } = running
    answerAboutFiles(client)
    client.onNotification('whichrule/answersChanged', () => changed.fire())
    client.onDidChangeState(() => {
      if (!client.isRunning()) return
      started.fire()
      changed.fire()
    })
    await client.start()
    return running
  }
  const end = async () => (await server)?.end()
  const start = async () => {
    server ??= launch().catch(error => {
      output?.error(error)
      window.showErrorMessage(l10n.t('The Whichrule language server could not be started. See the output for details.'))
      return undefined
    })
    await server
  }

  context.subscriptions.push(started, changed, { dispose: end }, { dispose: () => output?.dispose() })
  return {
    start,
    restart: async () => {
      await end()
      server = undefined
      await start()
    },
    ask: async <R>(method: string, params: object, token?: CancellationToken): Promise<R | undefined> => {
      const client = (await server)?.client
      if (!client?.isRunning()) return undefined
      // The client would send an undefined token as one more parameter.
      const answer = token ? client.sendRequest<R>(method, params, token) : client.sendRequest<R>(method, params)
      return await answer.catch(() => undefined)
    },
    tell: async (method, params) => {
      const client = (await server)?.client
      if (client?.isRunning()) await client.sendNotification(method, params).catch(() => undefined)
    },
    onDidStart: started.event,
    onDidChangeAnswers: changed.event,
    showOutput: () => output?.show(),
  }
}

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import {
  createProtocolConnection,
  type DocumentDiagnosticReport,
  type InitializeResult,
  StreamMessageReader,
  StreamMessageWriter,
  TextDocumentSyncKind,
} from 'vscode-languageserver/node'
import { VSCODE } from '../support/lsp/client.ts'

/** A language server in its own process. Times are milliseconds of CPU in all its threads, until it is idle again. */
interface MeasuredServer {
  /** From the start of the process to the answer of `initialize`. */
  start: number
  open(uri: string, text: string): Promise<number>
  /** `text`: the whole text after the edit. */
  edit(uri: string, edit: Edit, text: string): Promise<number>
  /** An edit and a request right after it, without the problems. */
  answer(uri: string, edit: Edit, method: string, params: object): Promise<{ cpu: number; result: unknown }>
  /** The elapsed milliseconds until the answer to a request. */
  waitFor(method: string, params: object): Promise<number>
  /** The most memory that it has used, in MiB. */
  peak(): number
  stop(): Promise<void>
}

/** Replaces characters of one line. */
export interface Edit {
  line: number
  character: number
  length: number
  newText: string
}

export async function startServer(
  args: readonly string[],
  folder: string,
  /** The answers to workspace/configuration, by section. */
  settings: Readonly<Record<string, unknown>> = {},
): Promise<MeasuredServer> {
  const server = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'ignore'] })
  const { pid = 0 } = server
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  )
  const published: (() => void)[] = []
  connection.onNotification('textDocument/publishDiagnostics', () => void published.splice(0).map(done => done()))
  connection.onRequest('workspace/configuration', ({ items }) =>
    items.map(({ section }: { section: string }) => settings[section] ?? null),
  )
  connection.onRequest('client/registerCapability', () => null)
  let isOutdated = false
  connection.onRequest('workspace/diagnostic/refresh', () => {
    isOutdated = true
    return null
  })
  connection.listen()
  const uri = pathToFileURL(folder).href
  const { capabilities } = await connection.sendRequest<InitializeResult>('initialize', {
    processId: process.pid,
    rootUri: uri,
    workspaceFolders: [{ uri, name: 'workspace' }],
    capabilities: VSCODE,
  })
  const start = cpuTimeOf(pid)
  await connection.sendNotification('initialized', {})
  await idle(pid)

  /** The open files, with the id of the last diagnostics. */
  const results = new Map<string, string | undefined>()
  async function pull(): Promise<void> {
    do {
      isOutdated = false
      for (const [uri, previousResultId] of results) {
        const params = { textDocument: { uri }, previousResultId }
        const { resultId } = await connection.sendRequest<DocumentDiagnosticReport>('textDocument/diagnostic', params)
        results.set(uri, resultId)
      }
      await idle(pid)
    } while (isOutdated)
  }

  async function measure(method: string, params: object): Promise<number> {
    const before = cpuTimeOf(pid)
    const isPublished = new Promise<void>(resolve => published.push(resolve))
    await connection.sendNotification(method, params)
    if (capabilities.diagnosticProvider) await pull()
    else await isPublished.then(() => idle(pid))
    return cpuTimeOf(pid) - before
  }

  let version = 1
  return {
    start,
    open(uri, text) {
      results.set(uri, undefined)
      return measure('textDocument/didOpen', { textDocument: { uri, languageId: 'yaml', version, text } })
    },
    edit(uri, { line, character, length, newText }, text) {
      const range = { start: { line, character }, end: { line, character: character + length } }
      const isWhole = capabilities.textDocumentSync === TextDocumentSyncKind.Full
      const contentChanges = [isWhole ? { text } : { range, text: newText }]
      return measure('textDocument/didChange', { textDocument: { uri, version: ++version }, contentChanges })
    },
    async answer(uri, { line, character, length, newText }, method, params) {
      const range = { start: { line, character }, end: { line, character: character + length } }
      const before = cpuTimeOf(pid)
      const contentChanges = [{ range, text: newText }]
      await connection.sendNotification('textDocument/didChange', {
        textDocument: { uri, version: ++version },
        contentChanges,
      })
      const result = await connection.sendRequest(method, params)
      const cpu = cpuTimeOf(pid) - before
      await idle(pid)
      return { cpu, result }
    },
    async waitFor(method, params) {
      const sentAt = performance.now()
      await connection.sendRequest(method, params)
      return performance.now() - sentAt
    },
    peak: () => Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024,
    async stop() {
      const isOver = once(server, 'exit')
      await connection.sendRequest('shutdown')
      await connection.sendNotification('exit')
      await isOver
    },
  }
}

/** Waits until the process has done nothing for a moment, as some work follows its answers. */
async function idle(pid: number): Promise<void> {
  for (let before = -1, now = cpuTimeOf(pid); now - before > 0.05; now = cpuTimeOf(pid)) {
    before = now
    await sleep(15)
  }
}

const cpuTimeOf = (pid: number): number =>
  readdirSync(`/proc/${pid}/task`)
    .map(thread => Number(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0]))
    .reduce((sum, time) => sum + time, 0) / 1e6

import type { ProtocolConnection } from 'vscode-languageserver/node'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { startClient, type TestClient, VSCODE } from '../support/lsp/client.ts'
import { URI } from './input.ts'

/** Without snippets, so that what completion inserts is plain text with its indentation. */
const PLAIN_COMPLETION = { ...VSCODE, textDocument: { ...VSCODE.textDocument, completion: {} } }

/** One server for all inputs, as in an editor. */
let started: Promise<TestClient> | undefined

export interface Editor {
  client: TestClient
  /** Sends a request about the open text. */
  ask<T>(method: string, params?: object): Promise<T>
  /** Fills in what the server works out only for the chosen item. */
  resolve<T>(method: string, item: T): Promise<T>
}

/** Opens a text, and closes it again after `use`. */
export async function withOpenText(text: string, use: (editor: Editor) => Promise<void>): Promise<void> {
  started ??= startClient({
    initializationOptions: { presets: PRESETS },
    capabilities: PLAIN_COMPLETION,
    configuration: () => ({ codeLens: true }),
  })
  const client = await started
  const connection: ProtocolConnection = client.connection
  client.open(text)
  try {
    await use({
      client,
      ask: (method, params) => connection.sendRequest(method, { textDocument: { uri: URI }, ...params }),
      resolve: (method, item) => connection.sendRequest(method, item as object),
    })
  } finally {
    await connection.sendNotification('textDocument/didClose', { textDocument: { uri: URI } })
  }
}

/** Ends the server's connection, so that the process can end. */
export async function closeEditor(): Promise<void> {
  const client = await started
  client?.connection.dispose()
  started = undefined
}

import { afterEach, beforeEach, vi } from 'vitest'
import type { ClientCapabilities, Diagnostic, Position } from 'vscode-languageserver'
import { ExplainRequest } from '../../server/src/lsp/protocol.ts'
import { startClient, type TestClient, URI, VSCODE } from '../support/lsp/client.ts'

/** Installs fake timers for each test of a file. Time then only advances in `wait`. */
export function useStoppedClock(): void {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
  afterEach(() => void vi.useRealTimers())
}

export type Texts = Record<string, string>

/** Opens files in a client that can type and wait. It needs `useStoppedClock`. */
export async function openEditor(texts: Texts, capabilities: ClientCapabilities = VSCODE) {
  const configuration = () => ({ codeLens: true })
  const client = await startClient({ capabilities, workspaceFolders: ['file:///work'], configuration })
  for (const [uri, text] of Object.entries(texts)) client.open(text, uri)
  await explain(client)
  let version = 1
  const problemsOf = async (uri: string): Promise<Diagnostic[]> => {
    const report = await client.pull(undefined, uri)
    return report.kind === 'full' ? report.items : []
  }
  const allProblems = () => Promise.all(Object.keys(texts).map(problemsOf))
  await allProblems()
  return {
    client,
    allProblems,
    problems: async () => summarize(await problemsOf(URI)),
    /** Sends one change. The server decides from its shape whether it is a keystroke. */
    type: (text: string, start: Position, uri = URI, end = start) =>
      client.change(++version, [{ range: { start, end }, text }], uri),
    async wait(milliseconds: number) {
      await waitForMessages(client)
      vi.advanceTimersByTime(milliseconds)
      await waitForMessages(client)
    },
  }
}

export type Editor = Awaited<ReturnType<typeof openEditor>>

/** The line and the rule of each diagnostic. */
export const summarize = (diagnostics: readonly Diagnostic[]): string[] =>
  diagnostics.map(({ code, range }) => `${range.start.line} ${code}`)

export const explain = (client: TestClient) =>
  client.connection.sendRequest(ExplainRequest, { textDocument: { uri: URI }, request: 'shop/web -> shop/web 80' })

const waitForMessages = (client: TestClient) =>
  client.connection.sendRequest('textDocument/foldingRange', { textDocument: { uri: URI } })

/** A client that behaves like VS Code with an open answer: it asks again after its edits, and when the server says so. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { DiagnosticRefreshRequest } from 'vscode-languageserver'
import {
  AnswersChangedNotification,
  ExpectationsNotification,
  SubjectsRequest,
} from '../../../server/src/lsp/protocol.ts'
import { startClient } from '../../support/lsp/client.ts'
import { provideFiles } from '../provide-files.ts'
import { createRecordingHost } from '../recording-host.ts'
import { role } from './manifests.ts'

/** In a browser, the server gets all files from the client. */
export type Platform = 'node' | 'browser'

/** The file that questions are asked in. It is always open. */
export const ROLE_FILE = 'repo/role.yaml'

/** After this time, the server no longer rests from its last comparison with the disk, however slow that was. */
export const LONGEST_REST_MS = 60_000

export type Editor = Awaited<ReturnType<typeof startEditor>>

/** Starts an editor for these workspace folders. All paths are relative to `top`. */
export async function startEditor(top: string, folders: readonly string[], platform: Platform = 'node') {
  const uriOf = (path: string) => `${pathToFileURL(top).href}/${path}`
  const about = (path: string) => ({ textDocument: { uri: uriOf(path) } })
  const openFolders = new Set(folders)
  const { host, readUris, listings, lockedUris } = createRecordingHost()
  const client = await startClient(
    {
      host: platform === 'node' ? host : {},
      workspaceFolders: folders.map(uriOf),
      initializationOptions: { commands: true, files: platform === 'browser' },
    },
    connection => provideFiles(connection, () => [...openFolders].map(uriOf)),
  )
  const { connection } = client
  const tell = (method: string, params: object) => void connection.sendNotification(method, params)
  const ask = <R>(method: string, params: object = {}) =>
    connection.sendRequest<R>(method, { ...about(ROLE_FILE), ...params })
  const listUsers = () => connection.sendRequest(SubjectsRequest, about(ROLE_FILE))
  const pullProblems = async (path: string) => {
    const report = await client.pull(undefined, uriOf(path))
    return report.kind === 'full' ? report.items : []
  }

  const shown = {
    answer: showLatest(listUsers),
    problems: showLatest(() => pullProblems(ROLE_FILE)),
    tests: [] as unknown[],
  }
  connection.onNotification(AnswersChangedNotification, shown.answer.renew)
  connection.onNotification(ExpectationsNotification, ({ expectations }) => {
    shown.tests = expectations
  })
  connection.onRequest(DiagnosticRefreshRequest.type, shown.problems.renew)

  let version = 0
  const open = (path: string, text = readFileSync(join(top, path), 'utf8')) => client.open(text, uriOf(path), ++version)
  open(ROLE_FILE)
  tell('whichrule/baseline', { files: { [uriOf(ROLE_FILE)]: { text: role('reader', 'pods') } } })
  shown.answer.renew()
  shown.problems.renew()
  return {
    client,
    readUris,
    listings,
    lockedUris,
    folders: openFolders,
    uriOf,
    ask,
    listUsers,
    pullProblems,
    open,
    replaceText(path: string, text: string): void {
      client.change(++version, [{ text }], uriOf(path))
      shown.answer.renew()
      shown.problems.renew()
    },
    reportSave: (path: string) => tell('textDocument/didSave', about(path)),
    close: (path: string) => tell('textDocument/didClose', about(path)),
    /** Without paths, it is the event for the return of the focus. */
    reportChanges: (...paths: string[]) =>
      tell('workspace/didChangeWatchedFiles', { changes: paths.map(path => ({ uri: uriOf(path), type: 2 })) }),
    toggleFolder(folder: string): void {
      const changed = [{ uri: uriOf(folder), name: folder }]
      const isRemoved = openFolders.delete(folder)
      if (!isRemoved) openFolders.add(folder)
      const event = isRemoved ? { added: [], removed: changed } : { added: changed, removed: [] }
      tell('workspace/didChangeWorkspaceFolders', { event })
    },
    /** What the user sees without doing anything. */
    readScreen: () => ({
      answer: shown.answer.read(),
      problems: shown.problems.read(),
      tests: shown.tests,
      problemsOfOtherFiles: listLatestProblems(client.published),
    }),
  }
}

/** Keeps the result of the request that was sent last. */
function showLatest<R>(request: () => Promise<R>) {
  let latest: Promise<R> | undefined
  let result: R | undefined
  async function renew(): Promise<void> {
    const sent = request()
    latest = sent
    const received = await sent
    if (latest === sent) result = received
  }
  return { renew: () => void renew(), read: () => result }
}

function listLatestProblems<P extends { uri: string; diagnostics: unknown[] }>(published: readonly P[]) {
  const latestByUri = new Map(published.map(({ uri, diagnostics }) => [uri, diagnostics]))
  return Object.fromEntries([...latestByUri].filter(([, diagnostics]) => diagnostics.length > 0))
}

/**
 * Publishes and updates diagnostics for the workspace's files, including closed files. Failed expectations (policy
 * tests) are always published. Other problems are published after the user has run a workspace check. The extension
 * also gets the result of each expectation.
 */

import { type Connection, type Diagnostic, PublishDiagnosticsNotification } from 'vscode-languageserver'
import { formatCrash } from '../../base/crash.ts'
import type { Client } from '../connection/client.ts'
import { createPause, runCancellable } from '../connection/turn.ts'
import { isConfigurationUri } from '../files/shared-uris.ts'
import { type ExpectationResult, ExpectationsNotification } from '../protocol.ts'
import { type CheckedFile, canCheckFile, checkWorkspaceFile, type FileCheckSources } from './check-file.ts'
import { listFilesWithExpectations } from './expectations.ts'
import { limitDiagnostics } from './limit-diagnostics.ts'

export interface WorkspaceProblems {
  /**
   * Checks a file for a workspace check, after the checks that are already waiting. Returns undefined if `isStale`
   * stopped it.
   */
  check(uri: string, isStale: () => boolean): Promise<Diagnostic[] | undefined>
  /**
   * Checks the files with expectations again when typing is finished. After a workspace check, it also checks those that
   * had problems or were open. Checking all files after each change would take too long.
   */
  update(): void
  /** Updates, and returns the results for the latest state of the files. */
  checkExpectations(): Promise<ExpectationResult[]>
  opened(uri: string): void
}

interface Sources extends FileCheckSources {
  client: Pick<Client, 'pullsDiagnostics'>
  hasCommands: boolean
}

/** Creates the updates. They run one at a time, and a keystroke or a further update cancels the running one. */
export function createWorkspaceProblems(connection: Connection, sources: Sources): WorkspaceProblems {
  const { typing } = sources.documents
  const queue = createFileQueue(connection, sources)
  let results: ExpectationResult[] = []
  let isUpdateWaiting = false
  let lastUpdate = Promise.resolve()
  const isStale = () => isUpdateWaiting || !typing.isFinished()

  async function sendResults(expectations: ExpectationResult[]): Promise<void> {
    if (isStale() || JSON.stringify(expectations) === JSON.stringify(results)) return
    results = expectations
    if (sources.hasCommands) await connection.sendNotification(ExpectationsNotification, { expectations })
  }

  async function checkAgain(): Promise<void> {
    await typing.whenFinished()
    isUpdateWaiting = false
    const uris = await findFilesWithExpectations(sources, isStale)
    const checkedFiles: (CheckedFile | undefined)[] = []
    for (const uri of uris) checkedFiles.push(await queue.check(uri, isStale))
    await sendResults(checkedFiles.flatMap(checked => checked?.expectations ?? []))
    for (const uri of queue.listTracked()) if (!uris.has(uri)) await queue.check(uri, isStale)
  }

  function update(): void {
    queue.trackOpenFiles()
    if (isUpdateWaiting) return
    isUpdateWaiting = true
    lastUpdate = lastUpdate.then(checkAgain).catch(error => connection.console.error(formatCrash(error)))
  }

  return {
    update,
    async check(uri, isCanceled) {
      queue.includeAllProblems()
      return (await queue.check(uri, isCanceled))?.diagnostics
    },
    async checkExpectations() {
      update()
      for (let awaited: Promise<void> | undefined; awaited !== lastUpdate; await typing.whenFinished()) {
        awaited = lastUpdate
        await awaited
      }
      return results
    },
    opened(uri) {
      queue.withdraw(uri)
      // The editor can restore unsaved text.
      update()
    },
  }
}

async function findFilesWithExpectations(sources: Sources, isStale: () => boolean): Promise<Set<string>> {
  const { workspace } = sources
  const uris: string[] = []
  for (const group of await workspace.groupsWhenRead()) {
    if (isStale()) break
    const listing = listFilesWithExpectations(workspace.current(group).snapshot, file => canCheckFile(sources, file))
    uris.push(...((await runCancellable(listing, isStale)) ?? []))
  }
  return new Set(uris.sort())
}

const NO_DIAGNOSTICS = JSON.stringify([])

/**
 * Creates the queue that checks files, and sends their diagnostics if they differ from the last ones. Files are checked
 * one at a time, so that a slow check cannot replace the result of a later one.
 */
function createFileQueue(connection: Connection, sources: Sources) {
  const { documents, workspace, client, hasCommands } = sources
  /**
   * The last diagnostics of each file. After a workspace check, a file stays here when its problems are fixed, because
   * the edit can be discarded.
   */
  const sentJsonByUri = new Map<string, string>()
  const pause = createPause()
  let lastCheck: Promise<unknown> = Promise.resolve()
  let includesAllProblems = false

  /** An open file has its own report. Only the extension, and a client that asks for a workspace check, hide duplicates. */
  const wouldDuplicate = (uri: string) => documents.get(uri) !== undefined && !hasCommands && !includesAllProblems

  const send = (uri: string, diagnostics: Diagnostic[]) =>
    connection.sendNotification(PublishDiagnosticsNotification.type, {
      uri,
      diagnostics: limitDiagnostics(diagnostics),
    })

  async function publish(uri: string, isStale: () => boolean): Promise<CheckedFile | undefined> {
    await pause()
    const checked = isStale() ? undefined : await checkWorkspaceFile(sources, uri, isStale)
    if (!checked || wouldDuplicate(uri)) return checked
    const diagnostics = includesAllProblems ? checked.diagnostics : keepExpectationProblems(uri, checked)
    const json = JSON.stringify(diagnostics)
    if (json === (sentJsonByUri.get(uri) ?? NO_DIAGNOSTICS)) return checked
    if (diagnostics.length > 0 || includesAllProblems) sentJsonByUri.set(uri, json)
    else sentJsonByUri.delete(uri)
    await send(uri, diagnostics)
    return checked
  }

  return {
    check(uri: string, isStale: () => boolean): Promise<CheckedFile | undefined> {
      const checking = lastCheck.then(() => publish(uri, isStale))
      lastCheck = checking.catch(() => undefined)
      return checking
    },
    includeAllProblems(): void {
      includesAllProblems = true
    },
    listTracked: (): string[] => [...sentJsonByUri.keys()],
    trackOpenFiles(): void {
      for (const { uri } of includesAllProblems ? documents.all() : [])
        if (!sentJsonByUri.has(uri) && workspace.isChecked(uri)) sentJsonByUri.set(uri, NO_DIAGNOSTICS)
    },
    /** Clears the diagnostics of a file that was opened. A pushed report replaces them anyway. */
    withdraw(uri: string): void {
      if (wouldDuplicate(uri) && sentJsonByUri.delete(uri) && client.pullsDiagnostics) send(uri, []).catch(() => {})
    },
  }
}

/** Keeps the diagnostics of broken expectations. In a configuration, any mistake can disable them or change their answers. */
function keepExpectationProblems(uri: string, { diagnostics, expectations }: CheckedFile): Diagnostic[] {
  const failures = new Set(expectations.map(({ failure }) => failure))
  return isConfigurationUri(uri) ? diagnostics : diagnostics.filter(diagnostic => failures.has(diagnostic))
}

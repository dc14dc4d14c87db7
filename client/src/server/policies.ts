import { commands, type Event, EventEmitter, type ExtensionContext, type TextDocument, window, workspace } from 'vscode'
import type { DocumentInfo } from '../../../server/src/lsp/protocol.ts'
import { isRelevantGoDocument, isSentToServer } from '../base/languages.ts'
import { serializeRuns } from '../base/serially.ts'
import { DOWNLOAD_SCHEME } from './downloaded-files.ts'
import type { Server } from './server.ts'

/** A file with supported objects, as the server describes it. */
export interface Policy {
  document: TextDocument
  info: DocumentInfo
}

export interface Policies {
  /** The file in the active editor, if it has supported objects. */
  readonly active: Policy | undefined
  readonly onDidChange: Event<void>
}

/**
 * The delay in milliseconds before refreshing after a settings or configuration change, so that the server sees the
 * change first.
 */
const SETTINGS_DELAY_MS = 300

/** Keeps track of the active file's contents, and sets the context keys for menus and views. */
export function watchPolicies(context: ExtensionContext, server: Server): Policies {
  const changeEmitter = new EventEmitter<void>()
  let activePolicy: Policy | undefined

  const refresh = serializeRuns(async () => {
    const document = window.activeTextEditor?.document
    const isSupportedFile =
      document !== undefined && isSentToServer(document) && document.uri.scheme !== DOWNLOAD_SCHEME
    const info = isSupportedFile
      ? await server.ask<DocumentInfo>('whichrule/document', { textDocument: { uri: String(document.uri) } })
      : undefined
    activePolicy = document && info && info.objects.length > 0 ? { document, info } : undefined
    const hasQuestions = isSupportedFile
      ? canExplain(document, info)
      : document !== undefined && isRelevantGoDocument(document)
    commands.executeCommand('setContext', 'whichrule.canExplain', hasQuestions)
    setKinds(new Set(activePolicy?.info.objects.map(({ kind }) => kind)))
    changeEmitter.fire()
  })

  let kinds: ReadonlySet<string> = new Set()
  const setKinds = (newKinds: ReadonlySet<string>) => {
    for (const kind of new Set([...kinds, ...newKinds]))
      commands.executeCommand('setContext', `whichrule.holds.${kind}`, newKinds.has(kind))
    kinds = newKinds
  }

  const refreshAfterDelay = () => setTimeout(refresh, SETTINGS_DELAY_MS)
  const configWatcher = workspace.createFileSystemWatcher('**/.whichrule.yaml')

  context.subscriptions.push(
    changeEmitter,
    configWatcher,
    configWatcher.onDidChange(refreshAfterDelay),
    configWatcher.onDidCreate(refreshAfterDelay),
    configWatcher.onDidDelete(refreshAfterDelay),
    server.onDidStart(refresh),
    window.onDidChangeActiveTextEditor(refresh),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (document === window.activeTextEditor?.document) refresh()
    }),
    workspace.onDidChangeConfiguration(event => {
      if (event.affectsConfiguration('whichrule')) refreshAfterDelay()
    }),
  )
  refresh()
  return {
    get active() {
      return activePolicy
    },
    onDidChange: changeEmitter.event,
  }
}

/** Workloads are found by their text, because the server does not run for them until the user asks. */
const canExplain = (document: TextDocument, info: DocumentInfo | undefined): boolean =>
  info?.objects.some(({ kind }) => kind !== 'kube-apiserver') || /\bcontainers"?:/.test(document.getText())

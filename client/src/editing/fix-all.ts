/**
 * Applies all safe fixes, as a command and on save. There is no provider for source.fixAll: VS Code asks each such provider
 * before a save, and silently cancels the save if a key arrives before the answer (getCodeActions in codeAction.ts).
 */

import {
  CodeActionKind,
  commands,
  type ExtensionContext,
  l10n,
  type TextDocument,
  TextDocumentSaveReason,
  window,
  workspace,
} from 'vscode'
import { applyUnlessChanged, describeChangedFile } from '../base/apply-files.ts'
import { isSentToServer } from '../base/languages.ts'
import { notify } from '../base/notifications.ts'
import type { LastReports } from '../server/diagnostics.ts'
import type { Server } from '../server/server.ts'
import { describeEditFailure, isOutdatedRequest, type OfferedAction, requestActionEdits } from './request-edits.ts'

type EditServer = Pick<Server, 'askOrFail' | 'isRunning'>

/** The server can hold a new problem back for one second after a keystroke. The rest is for sending it. */
const PROBLEM_DELAY_MS = 1_500

/** VS Code stops calling a listener that has let several saves wait for 1.5 seconds. */
const SAVE_TIMEOUT_MS = 1_000

export function registerFixAll(
  { subscriptions }: ExtensionContext,
  server: EditServer,
  lastReports: LastReports,
): void {
  const changeTimes = new WeakMap<TextDocument, number>()

  function hasNothingToFix(document: TextDocument): boolean {
    const report = lastReports.get(document)
    const isSettled = Date.now() - (changeTimes.get(document) ?? 0) > PROBLEM_DELAY_MS
    return report?.version === document.version && !report.hasProblems && isSettled
  }

  subscriptions.push(
    commands.registerCommand('whichrule.fixAll', () => fixActiveFile(server)),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0) changeTimes.set(document, Date.now())
    }),
    workspace.onWillSaveTextDocument(event => {
      const { document, reason } = event
      if (!isSentToServer(document) || !server.isRunning() || hasNothingToFix(document)) return
      const setting = workspace.getConfiguration('editor', document).get('codeActionsOnSave')
      if (isFixedOnSave(setting, reason)) event.waitUntil(fixBeforeSave(server, document))
    }),
  )
}

/** The narrowest kind decides. */
const KINDS = ['source.fixAll.whichrule', 'source.fixAll', 'source']

/** Reads editor.codeActionsOnSave as VS Code does (saveParticipants.ts). */
export function isFixedOnSave(setting: unknown, reason: TextDocumentSaveReason): boolean {
  if (reason === TextDocumentSaveReason.AfterDelay) return false
  const entries = Array.isArray(setting) ? setting.map(kind => [kind, true] as const) : Object.entries(setting ?? {})
  const values = new Map<unknown, unknown>(entries)
  const value = values.get(KINDS.find(kind => values.has(kind)))
  return value === 'always' || ((value === 'explicit' || value === true) && reason === TextDocumentSaveReason.Manual)
}

/**
 * The save does not wait for a slow server. Fixes that come later are applied and saved if the text is still the same. A
 * changed text is skipped silently, because it is normal to go on typing.
 */
async function fixBeforeSave(server: EditServer, document: TextDocument): Promise<void> {
  const { version } = document
  let isLate = false
  const fix = async () => {
    const files = await requestSafeFixes(server, String(document.uri))
    if (files instanceof Error) return void (isOutdatedRequest(files) || notify('warning', files.message))
    if (!files?.length || document.version !== version || document.isClosed) return
    // The save is over if the extension host was too slow to start in time.
    const wasSaved = !document.isDirty
    if ((await applyUnlessChanged(files)) === undefined && (isLate || wasSaved)) void document.save()
  }
  await Promise.race([fix(), new Promise(resolve => setTimeout(resolve, SAVE_TIMEOUT_MS))])
  isLate = true
}

async function fixActiveFile(server: EditServer): Promise<void> {
  const document = window.activeTextEditor?.document
  if (!document) return
  const files = await requestSafeFixes(server, String(document.uri))
  if (files instanceof Error) return void notify('warning', describeEditFailure(files))
  if (files?.length === 0) return void notify('information', l10n.t('This file has no safe fixes.'))
  const refusal = files ? await applyUnlessChanged(files) : describeChangedFile()
  if (refusal) void notify('warning', refusal)
}

/** Returns undefined if the file has changed meanwhile. */
async function requestSafeFixes(server: EditServer, uri: string) {
  const start = { line: 0, character: 0 }
  const context = { diagnostics: [], only: [CodeActionKind.SourceFixAll.value] }
  const params = { textDocument: { uri }, range: { start, end: start }, context }
  const actions = await server.askOrFail<OfferedAction[]>('textDocument/codeAction', params)
  if (actions instanceof Error) return actions
  return actions[0] ? await requestActionEdits(server, actions[0]) : []
}

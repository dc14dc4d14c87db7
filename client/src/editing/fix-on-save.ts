import {
  CodeAction,
  type CodeActionContext,
  CodeActionKind,
  CodeActionTriggerKind,
  commands,
  type ExtensionContext,
  l10n,
  type TextDocument,
  workspace,
} from 'vscode'
import { applyUnlessChanged } from '../base/apply-files.ts'
import type { BindCommand } from '../base/bound-commands.ts'
import { notify } from '../base/notifications.ts'
import type { LastReports } from '../server/diagnostics.ts'
import type { Server } from '../server/server.ts'
import { isOutdatedRequest, type OfferedAction, requestActionEdits } from './request-edits.ts'

/** The server can hold a new problem back for one second after a keystroke. The rest is for sending it. */
const PROBLEM_DELAY_MS = 1_500

/** How long a save waits for the server if the file has no known problem. */
const SAVE_TIMEOUT_MS = 3_000

export type OfferFixOnSave = (document: TextDocument, context: CodeActionContext) => CodeAction[] | undefined

const isSaveRequest = ({ only, triggerKind }: CodeActionContext): boolean =>
  triggerKind === CodeActionTriggerKind.Automatic && only !== undefined && CodeActionKind.Source.contains(only)

/**
 * Creates the function that offers Fix All for a save, and returns undefined for other requests. It must not wait for
 * anything, because VS Code silently cancels the save if the text changes while a provider lists its actions
 * (codeAction.ts). Typing does not cancel the action's command, so the command asks the server.
 */
export function createFixOnSave(
  { subscriptions }: ExtensionContext,
  bindCommand: BindCommand,
  server: Pick<Server, 'askOrFail'>,
  lastReports: LastReports,
): OfferFixOnSave {
  const changeTimes = new WeakMap<TextDocument, number>()

  function hasNothingToFix(document: TextDocument): boolean {
    const report = lastReports.get(document)
    const isSettled = Date.now() - (changeTimes.get(document) ?? 0) > PROBLEM_DELAY_MS
    return report?.version === document.version && !report.hasProblems && isSettled
  }

  /** A changed text is skipped silently, because it is normal to go on typing. */
  async function fixAll(uri: string, hasProblems: boolean): Promise<void> {
    const request = requestSafeFixes(server, uri)
    const files = await (hasProblems ? request : Promise.race([request, wait(SAVE_TIMEOUT_MS)]))
    if (!(files instanceof Error)) await applyUnlessChanged(files ?? [])
    else if (!isOutdatedRequest(files)) void notify('warning', files.message)
  }

  subscriptions.push(
    commands.registerCommand('whichrule.fixOnSave', fixAll),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0) changeTimes.set(document, Date.now())
    }),
  )

  return (document, context) => {
    if (!isSaveRequest(context)) return undefined
    if (hasNothingToFix(document)) return []
    const values = [String(document.uri), lastReports.get(document)?.hasProblems === true]
    const action = new CodeAction(l10n.t('Apply all safe fixes'), CodeActionKind.SourceFixAll.append('whichrule'))
    action.command = bindCommand({ title: action.title, command: 'whichrule.fixOnSave', arguments: values })
    return [action]
  }
}

async function requestSafeFixes(server: Pick<Server, 'askOrFail'>, uri: string) {
  const start = { line: 0, character: 0 }
  const context = { diagnostics: [], only: [CodeActionKind.SourceFixAll.value] }
  const params = { textDocument: { uri }, range: { start, end: start }, context }
  const actions = await server.askOrFail<OfferedAction[]>('textDocument/codeAction', params)
  return actions instanceof Error ? actions : actions[0] && (await requestActionEdits(server, actions[0]))
}

const wait = (milliseconds: number): Promise<undefined> =>
  new Promise(resolve => setTimeout(() => resolve(undefined), milliseconds))

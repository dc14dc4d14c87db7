import { CodeAction, CodeActionKind, l10n } from 'vscode'
import type { Middleware } from 'vscode-languageclient'
import type { BindCommand } from '../base/bound-commands.ts'
import { notify } from '../base/notifications.ts'

/**
 * Ensures that a selected code action either runs or says why it did not, even if the server is busy. VS Code 1.139 can
 * release an action's arguments while it waits for the action to be resolved (codeActionController.ts).
 */
export const createCodeActionMiddleware = (bindCommand: BindCommand): Middleware => ({
  async provideCodeActions(document, range, context, token, next) {
    const actions = await next(document, range, context, token)
    for (const action of actions ?? [])
      if (action instanceof CodeAction && action.command) action.command = bindCommand(action.command)
    return actions
  },

  async resolveCodeAction(action, token, next) {
    if (action.command) return action
    const resolvedAction = await next(action, token)
    // The server returns no edit for an action that it offered for an older version of the file.
    const isOutdated = !resolvedAction?.edit && !token.isCancellationRequested
    const runsOnSave = action.kind && CodeActionKind.Source.contains(action.kind)
    if (isOutdated && !runsOnSave)
      void notify('warning', l10n.t('The edit is not applied, because a file has changed. Try again.'))
    return resolvedAction
  },
})

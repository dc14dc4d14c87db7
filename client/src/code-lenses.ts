import { commands, type ExtensionContext } from 'vscode'
import type { Middleware } from 'vscode-languageclient'
import { decorateLensTitle } from './lens-title.ts'

/**
 * Gives each lens a command without arguments. VS Code 1.139 releases the arguments of a lens that is out of view during
 * an edit, and shows it again before it has new ones (codelensController.ts). A click then fails.
 */
export function createCodeLensMiddleware({ subscriptions }: ExtensionContext): Middleware {
  const registeredIds = new Set<string>()
  return {
    async resolveCodeLens(unresolvedLens, token, next) {
      const lens = await next(unresolvedLens, token)
      if (!lens?.command) return lens
      const { command, arguments: values = [], ...displayFields } = lens.command
      // The underscore hides it from the list of keyboard shortcuts.
      const id = `_${command} ${JSON.stringify(values)}`
      if (!registeredIds.has(id))
        subscriptions.push(commands.registerCommand(id, () => commands.executeCommand(command, ...values)))
      registeredIds.add(id)
      lens.command = { ...displayFields, title: decorateLensTitle(lens.command), command: id }
      return lens
    },
  }
}

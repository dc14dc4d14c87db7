import { commands, type ExtensionContext } from 'vscode'
import type { Middleware } from 'vscode-languageclient'
import { decorateLensTitle } from './lens-title.ts'

/**
 * Gives each lens a command without arguments. VS Code 1.139 releases the arguments of a lens that is out of view during
 * an edit, and shows it again before it has new ones (codelensController.ts). A click then fails.
 */
export function createCodeLensMiddleware({ subscriptions }: ExtensionContext): Middleware {
  const registered = new Set<string>()
  return {
    async resolveCodeLens(unresolved, token, next) {
      const lens = await next(unresolved, token)
      if (!lens?.command) return lens
      const { command, arguments: values = [], ...shown } = lens.command
      // The underscore hides it from the list of keyboard shortcuts.
      const id = `_${command} ${JSON.stringify(values)}`
      if (!registered.has(id))
        subscriptions.push(commands.registerCommand(id, () => commands.executeCommand(command, ...values)))
      registered.add(id)
      lens.command = { ...shown, title: decorateLensTitle(lens.command), command: id }
      return lens
    },
  }
}

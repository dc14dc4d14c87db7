import { type Command, commands, type ExtensionContext } from 'vscode'
import type { Middleware } from 'vscode-languageclient'

const ICONS: Readonly<Record<string, string>> = {
  'whichrule.explain': '$(play)',
  'whichrule.showCoverage': '$(table)',
  'whichrule.showBindings': '$(references)',
  'whichrule.showDiff': '$(diff)',
}

/** A summary alone does not look like something to click, so the action, which is the tooltip, comes first. */
const titleOf = ({ command, title, tooltip = title }: Command): string =>
  `${ICONS[command] ?? ''}\u00a0${tooltip === title ? title : `${tooltip} · ${title}`}`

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
      lens.command = { ...shown, title: titleOf(lens.command), command: id }
      return lens
    },
  }
}

import type { Command } from 'vscode'
import type { Middleware } from 'vscode-languageclient'
import type { BindCommand } from '../base/bound-commands.ts'

const ICONS: Readonly<Record<string, string>> = { 'whichrule.explain': '$(play)', 'whichrule.showDiff': '$(diff)' }

const titleWithIcon = ({ command, title }: Command): string => `${ICONS[command] ?? ''}\u00a0${title}`

/**
 * Adds an icon to each lens and binds its command. VS Code 1.139 releases the arguments of a lens that is out of view
 * during an edit, and shows the lens again before it has new arguments (codelensController.ts).
 */
export const createCodeLensMiddleware = (bindCommand: BindCommand): Middleware => ({
  async resolveCodeLens(unresolvedLens, token, next) {
    const lens = await next(unresolvedLens, token)
    if (lens?.command) lens.command = { ...bindCommand(lens.command), title: titleWithIcon(lens.command) }
    return lens
  },
})

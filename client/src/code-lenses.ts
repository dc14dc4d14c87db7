import type { Middleware } from 'vscode-languageclient'
import type { BindCommand } from './bound-commands.ts'
import { decorateLensTitle } from './lens-title.ts'

/**
 * Decorates each lens's title and binds its command. VS Code 1.139 releases the arguments of a lens that is out of view
 * during an edit, and shows the lens again before it has new arguments (codelensController.ts).
 */
export const createCodeLensMiddleware = (bindCommand: BindCommand): Middleware => ({
  async resolveCodeLens(unresolvedLens, token, next) {
    const lens = await next(unresolvedLens, token)
    if (lens?.command) lens.command = { ...bindCommand(lens.command), title: decorateLensTitle(lens.command) }
    return lens
  },
})

/**
 * VS Code runs commands from links in a webview, but not from buttons. So a button sends its command to the extension
 * as a message.
 */

export interface PageCommand {
  command: string
  parameters?: unknown[]
}

/** Runs in every page. A page can acquire VS Code's API only once, so its own script uses `editor` too. */
export const BUTTON_SCRIPT = `
const editor = globalThis.acquireVsCodeApi?.()
document.addEventListener('click', ({ target }) => {
  const action = target.closest('button')?.dataset.action
  if (action) editor.postMessage(JSON.parse(action))
})
`

/** Runs the command in a page's message if it is listed. Pages show text from files, so their messages are not trusted. */
export function runListedCommand(
  message: unknown,
  listed: readonly string[],
  execute: (command: string, ...parameters: unknown[]) => unknown,
): void {
  const { command, parameters = [] }: Partial<Record<keyof PageCommand, unknown>> = Object(message)
  if (typeof command === 'string' && listed.includes(command) && Array.isArray(parameters))
    execute(command, ...parameters)
}

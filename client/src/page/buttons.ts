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

/** The messages that hide a panel's content while it is computed again, and that show it. */
export const OUTDATED = 'outdated'
export const CURRENT = 'current'

/** Runs in each panel. VS Code reloads a page that has changed, so the script restores the folds and the keyboard's focus. */
export const PANEL_SCRIPT = `
addEventListener('message', ({ data }) => {
  document.body.ariaBusy = data === '${OUTDATED}'
})
const state = { isOpenById: {}, ...editor?.getState?.() }
const nameControl = control => control.dataset.action ?? control.getAttribute('href') ?? (control.id || control.textContent)
const folds = [...document.querySelectorAll('details')]
const counts = {}
const foldNames = folds.map(fold => fold.dataset.id ?? fold.firstElementChild.textContent).map(name => name + ' ' + (counts[name] = (counts[name] ?? 0) + 1))
const nameFold = fold => foldNames[folds.indexOf(fold)]
for (const fold of folds) fold.open = state.isOpenById[nameFold(fold)] ?? fold.open
document.addEventListener('click', ({ target }) => {
  const fold = target.closest('a, summary')?.matches('summary') && target.closest('details')
  if (fold) state.isOpenById[nameFold(fold)] = !fold.open
  editor?.setState?.(state)
})
document.addEventListener('focusin', ({ target }) => {
  if (target !== document.body) editor?.setState?.(Object.assign(state, { focused: nameControl(target) }))
})
function restoreFocus() {
  if (!state.focused || !document.hasFocus() || document.activeElement !== document.body) return
  const controls = [...document.querySelectorAll('a, button, summary, input')]
  const control = controls.find(control => nameControl(control) === state.focused) ?? document.querySelector('.edit button')
  control?.focus({ preventScroll: control.matches('a, summary') })
}
addEventListener('focus', restoreFocus)
restoreFocus()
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

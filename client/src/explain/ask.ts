/**
 * The input box in which the user enters a request to explain: an error message, a kubectl command or a one-line
 * request.
 */

import { env, l10n, type QuickPick, type QuickPickItem, ThemeIcon, UIKind, window } from 'vscode'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import type { ExplainResult } from '../../../server/src/lsp/protocol.ts'
import { serializeRuns } from '../base/serially.ts'
import { STALE_ROWS_MS } from './change-field.ts'
import { hasAnswer, listRequestChoices, type RequestChoice, type TextBoxState } from './choices.ts'

export interface RequestInput {
  /** The initial text. */
  start: string
  recent: readonly string[]
  examples: Promise<readonly string[] | undefined>
  /** The server's answer to a request. */
  explain(request: string): Promise<ExplainResult | undefined>
}

interface RequestItem extends QuickPickItem {
  choice: RequestChoice
}

/** Lets the user paste or type a request, and shows its answer, or what is wrong with it, while typing. */
export function askForRequest(input: RequestInput): Promise<string | undefined> {
  const picker = window.createQuickPick<RequestItem>()
  const state: TextBoxState = { typed: input.start, recent: input.recent, examples: [] }
  const update = (change: Partial<TextBoxState>) =>
    showChoices(picker, listRequestChoices(Object.assign(state, change)))
  const evaluate = serializeRuns(async () => {
    const typed = picker.value
    const response = typed.trim() === '' ? undefined : await input.explain(typed)
    if (typed === picker.value) update({ typed, response })
  })
  let lastKeystrokeTime = 0
  async function findAcceptedRequest(): Promise<string | undefined> {
    const choice = Date.now() - lastKeystrokeTime < STALE_ROWS_MS ? undefined : picker.selectedItems[0]?.choice
    if (choice && choice.kind !== 'typed' && choice.kind !== 'problem') return choice.request
    const typed = picker.value.trim()
    const response = typed === '' ? undefined : await input.explain(typed)
    return typed === '' || (response && 'problem' in response) ? undefined : typed
  }
  picker.title = l10n.t('Explain an error or command')
  picker.placeholder = l10n.t('Paste an error, an audit event, a dropped flow or a kubectl command')
  picker.value = input.start
  picker.onDidChangeValue(typed => {
    lastKeystrokeTime = Date.now()
    update({ typed, response: undefined })
    evaluate()
  })
  update({})
  evaluate()
  input.examples.then(examples => examples && update({ examples }))
  // A browser would ask for permission to read the clipboard.
  if (env.uiKind === UIKind.Desktop)
    clipboardRequest(input).then(clipboard => clipboard !== undefined && update({ clipboard }))
  // An invalid request keeps the box open, and its first row says what is wrong.
  return new Promise<string | undefined>(resolve => {
    picker.onDidAccept(() => findAcceptedRequest().then(request => request !== undefined && resolve(request)))
    picker.onDidHide(() => resolve(undefined))
    picker.show()
  }).finally(() => picker.dispose())
}

/** The clipboard's text, if it is a request. */
async function clipboardRequest({ recent, explain }: RequestInput): Promise<string | undefined> {
  const text = (await env.clipboard.readText()).trim()
  if (text === '' || text.length > INPUT_LIMITS.smallFileBytes || recent.includes(text)) return undefined
  return hasAnswer(await explain(text)) ? text : undefined
}

/**
 * Replaces the rows. If the box has text, the first row becomes active, so that Enter never takes a suggestion that the
 * user did not pick. In an empty box, a row that the user has moved to stays active.
 */
function showChoices(picker: QuickPick<RequestItem>, choices: readonly RequestChoice[]): void {
  const items = choices.map(itemOf)
  const [activeItem] = picker.activeItems
  const hasMoved = picker.value.trim() === '' && activeItem?.label !== picker.items[0]?.label
  const keptItem = hasMoved ? items.find(({ label }) => label === activeItem?.label) : undefined
  picker.items = items
  picker.activeItems = keptItem ? [keptItem] : items.slice(0, 1)
}

function itemOf(choice: RequestChoice): RequestItem {
  const { kind, label, description, detail } = choice
  return { choice, label, description, detail, alwaysShow: true, iconPath: new ThemeIcon(ICONS[kind]) }
}

const ICONS: Readonly<Record<RequestChoice['kind'], string>> = {
  typed: 'arrow-right',
  problem: 'warning',
  recent: 'history',
  example: 'lightbulb',
  clipboard: 'clippy',
}

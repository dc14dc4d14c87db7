import { l10n, type QuickPickItem, ThemeIcon, window } from 'vscode'
import type { FieldChoice, FormField } from '../../../server/src/lsp/protocol.ts'
import type { Server } from '../server/server.ts'
import type { ExplainedRequest } from './explained.ts'
import { filterChoices } from './filter-choices.ts'
import { requestExplanation } from './session.ts'

/** Without a choice, the row stands for the typed text. */
interface FieldItem extends QuickPickItem {
  choice?: FieldChoice
}

/**
 * For this many milliseconds after a keystroke, VS Code may still show the rows of a shorter text. Enter then ignores
 * the selected row.
 */
export const STALE_ROWS_MS = 250

/** Lets the user choose or type a value for a field. Resolves with the choice, or undefined on Escape. */
export function askForFieldValue(
  server: Server,
  question: ExplainedRequest,
  field: FormField,
): Promise<FieldChoice | undefined> {
  const picker = window.createQuickPick<FieldItem>()
  let choices: readonly FieldChoice[] = []
  let lastKeystrokeTime = 0
  const showItems = (problem?: string) => {
    const items = listItems(choices, picker.value.trim(), problem)
    picker.items = items
    const defaultItem = findDefaultItem(items, picker.value.trim())
    picker.activeItems = defaultItem ? [defaultItem] : []
  }
  const loaded = requestChoices(server, question, field).then(serverChoices => {
    choices = serverChoices
    picker.busy = false
    showItems()
  })
  async function findAcceptedChoice(): Promise<FieldChoice | undefined> {
    const isStale = picker.busy || Date.now() - lastKeystrokeTime < STALE_ROWS_MS
    await loaded
    const typed = picker.value.trim()
    const item = (isStale ? undefined : picker.selectedItems[0]) ?? findDefaultItem(listItems(choices, typed), typed)
    if (!item || item.choice) return item?.choice
    const result = await applyTypedValue(server, question, field, typed)
    if ('request' in result) return result
    return void showItems(result.problem)
  }
  // VS Code would sort the rows again. Its typings lack this property (microsoft/vscode#73904).
  Object.assign(picker, { sortByLabel: false })
  picker.title = field.label
  picker.placeholder = l10n.t('Select or enter {0}', field.prompt)
  picker.busy = true
  picker.onDidChangeValue(() => {
    lastKeystrokeTime = Date.now()
    showItems()
  })
  return new Promise<FieldChoice | undefined>(resolve => {
    picker.onDidAccept(() => findAcceptedChoice().then(choice => choice && resolve(choice)))
    picker.onDidHide(() => resolve(undefined))
    picker.show()
  }).finally(() => picker.dispose())
}

/** Returns the row that Enter accepts: the field's current value if nothing is typed, or else the first row. */
function findDefaultItem(items: readonly FieldItem[], typed: string): FieldItem | undefined {
  const current = typed === '' ? items.find(({ choice }) => choice?.isCurrent) : undefined
  return current ?? items[0]
}

/** Lists the choices that match the typed text, and then the text itself. A problem with that text comes first. */
function listItems(choices: readonly FieldChoice[], typed: string, problem?: string): FieldItem[] {
  const items = filterChoices(choices, typed).map(choice => ({
    label: choice.label,
    description: choice.detail,
    alwaysShow: true,
    choice,
  }))
  if (typed === '' || items[0]?.label === typed) return items
  const typedItem = { label: l10n.t('As typed'), description: typed, alwaysShow: true }
  if (problem === undefined) return [...items, typedItem]
  return [{ ...typedItem, detail: problem, iconPath: new ThemeIcon('warning') }, ...items]
}

async function requestChoices(
  server: Server,
  { uri, request, document, untouched, formerRequest }: ExplainedRequest,
  { id: field }: FormField,
  value?: string,
): Promise<FieldChoice[]> {
  const params = { textDocument: { uri }, request, document, field, value, untouched, formerRequest }
  return (await server.ask<FieldChoice[]>('whichrule/fieldChoices', params)) ?? []
}

/** Returns the choice for the typed value, or why that is not a valid request. */
async function applyTypedValue(
  server: Server,
  question: ExplainedRequest,
  field: FormField,
  typed: string,
): Promise<FieldChoice | { problem: string }> {
  const [choice] = await requestChoices(server, question, field, typed)
  if (!choice) return { problem: l10n.t('The language server has not read this file yet.') }
  const result = await requestExplanation(server, { ...question, request: choice.request })
  return result && 'problem' in result ? { problem: result.problem.message } : choice
}

import { env, l10n, type QuickPick, type QuickPickItem, QuickPickItemKind, ThemeIcon, UIKind, window } from 'vscode'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import type { Page, Question } from '../../../server/src/lsp/protocol.ts'
import { serializeRuns } from '../serially.ts'
import {
  type ChoiceGroup,
  hasAnswer,
  listRequestChoices,
  type ParsedInput,
  type RequestChoice,
  type RequestSuggestion,
} from './choices.ts'
import type { KindTexts } from './kind-texts.ts'

export interface RequestInput {
  texts: KindTexts
  /** The initial text of the input box. */
  start: string
  recent: readonly string[]
  examples: Promise<readonly string[]>
  questions?: readonly Question[]
  /** Shows the page that answers one of the questions. No request is chosen then. */
  openPage?(page: Page, about: string | undefined): void
  /** Returns the completions for a partly typed request. */
  complete?(text: string): Promise<readonly string[] | undefined>
  /** The server's answer to a request. */
  explain(request: string): Promise<ParsedInput | undefined>
}

interface RequestItem extends QuickPickItem {
  choice?: RequestChoice
}

const EDIT = { iconPath: new ThemeIcon('edit'), tooltip: l10n.t('Edit Request') }

/**
 * For this many milliseconds after a keystroke, Enter accepts the typed text. VS Code may still show the rows of a
 * shorter text, with the best match first. If they are replaced at that moment, no row is selected.
 */
const ACCEPT_TYPED_MS = 250

const TYPED: RequestChoice = { kind: 'typed', label: '' }

/** Lets the user choose or type a request, and shows its answer, or what is wrong with it, while typing. */
export function askForRequest(asking: RequestInput): Promise<string | undefined> {
  const picker = window.createQuickPick<RequestItem>()
  const { title, placeholder, forms } = asking.texts
  const { recent, questions, start: typed } = asking
  const offer: RequestSuggestion = { typed, recent, questions, examples: undefined, forms }
  const show = (change: Partial<RequestSuggestion>) => {
    Object.assign(offer, change)
    picker.busy = offer.examples === undefined
    showChoices(picker, listRequestChoices(offer))
  }
  const evaluate = serializeRuns(async () => {
    const typed = picker.value
    const [said, completions] =
      typed.trim() === '' ? [] : await Promise.all([asking.explain(typed), asking.complete?.(typed)])
    if (typed === picker.value) show({ typed, said, completions })
  })
  picker.title = title
  picker.placeholder = placeholder
  picker.value = asking.start
  show({})
  evaluate()
  const examplesShown = asking.examples.then(examples => show({ examples }))
  // A browser would ask for permission to read the clipboard.
  if (env.uiKind === UIKind.Desktop)
    clipboardRequest(asking).then(clipboard => clipboard !== undefined && show({ clipboard }))
  return runPicker(picker, asking, examplesShown, () => {
    show({ typed: picker.value, said: undefined, completions: [] })
    evaluate()
  })
}

/**
 * Shows the picker and resolves with the accepted request, or undefined if it closes without one. An incomplete or
 * invalid request keeps it open.
 */
function runPicker(
  picker: QuickPick<RequestItem>,
  asking: RequestInput,
  examplesShown: Promise<void>,
  typed: () => void,
): Promise<string | undefined> {
  return new Promise(resolve => {
    // VS Code also reports an inserted text as a change, but it is not a keystroke.
    let inserted: string | undefined
    const put = (text: string) => {
      inserted = text
      picker.value = text
      typed()
    }
    let typedAt = 0
    picker.onDidChangeValue(value => {
      if (value === inserted) return
      inserted = undefined
      typedAt = Date.now()
      typed()
    })
    picker.onDidTriggerItemButton(({ item }) => put(item.choice?.request ?? ''))
    picker.onDidAccept(async () => {
      const choice = Date.now() - typedAt < ACCEPT_TYPED_MS ? TYPED : await findAcceptedChoice(picker, examplesShown)
      if (choice.kind === 'typed' && picker.value.trim() === '') return
      const start = startOf(choice)
      if (start !== undefined) return put(start)
      if (choice.question && 'page' in choice.question) {
        picker.hide()
        return asking.openPage?.(choice.question.page, choice.question.about)
      }
      const text = chosenRequest(choice, picker.value)
      if (needsValidation(choice) && isInvalidRequest(await asking.explain(text))) return put(text)
      resolve(text)
      picker.hide()
    })
    picker.onDidHide(() => {
      resolve(undefined)
      picker.dispose()
    })
    picker.show()
  })
}

/** Returns the row that Enter accepts. In an empty box, it waits for the sample request, unless the user picked another row. */
async function findAcceptedChoice(
  picker: QuickPick<RequestItem>,
  examplesShown: Promise<void>,
): Promise<RequestChoice> {
  const selected = picker.selectedItems[0]?.choice
  const isDefault = !selected || isSameSelection(selected, picker.items[0]?.choice)
  if (picker.value.trim() !== '' || !isDefault) return selected ?? TYPED
  await examplesShown
  return picker.items[0]?.choice ?? TYPED
}

const isSameSelection = (a: RequestChoice | undefined, b: RequestChoice | undefined): boolean =>
  a?.kind === b?.kind && a?.label === b?.label

/** The text for the box, if the user has to finish the request of this row. */
function startOf({ kind, request = '', question }: RequestChoice): string | undefined {
  if (question && 'start' in question) return question.start
  return kind === 'form' || (kind === 'completion' && request.endsWith(' ')) ? request : undefined
}

/** The typed text is read from the box, because the row may not show the last keystrokes yet. */
function chosenRequest({ kind, request = '', question }: RequestChoice, typed: string): string {
  if (question && 'request' in question) return question.request
  return kind === 'typed' || kind === 'problem' ? typed.trim() : request
}

const isInvalidRequest = (said: ParsedInput | undefined): boolean => !!said && 'problem' in said

const needsValidation = ({ kind }: RequestChoice): boolean => kind === 'typed' || kind === 'problem'

/** The clipboard's text, if it is a request. */
async function clipboardRequest(asking: RequestInput): Promise<string | undefined> {
  const text = (await env.clipboard.readText()).trim()
  if (text === '' || text.length > INPUT_LIMITS.smallFileBytes || asking.recent.includes(text)) return undefined
  return hasAnswer(await asking.explain(text)) ? text : undefined
}

/**
 * Replaces the rows. If the box has text, the first row becomes active, so that Enter never takes a suggestion that the user did
 * not pick. In an empty box, a row that the user has moved to stays active.
 */
function showChoices(picker: QuickPick<RequestItem>, groups: readonly ChoiceGroup[]): void {
  const items = groups.flatMap(({ heading, choices }): RequestItem[] => [
    ...(heading === '' ? [] : [{ label: heading, kind: QuickPickItemKind.Separator }]),
    ...choices.map(itemOf),
  ])
  const active = picker.activeItems[0]?.choice
  const keepsActiveRow = picker.value.trim() === '' && active && !isSameSelection(active, picker.items[0]?.choice)
  const kept = keepsActiveRow ? items.find(({ choice }) => isSameSelection(choice, active)) : undefined
  picker.items = items
  picker.activeItems = kept ? [kept] : items.slice(0, 1)
}

const itemOf = (choice: RequestChoice): RequestItem => ({
  choice,
  label: choice.label,
  alwaysShow: true,
  ...(choice.description !== undefined && { description: choice.description }),
  ...(choice.detail !== undefined && { detail: choice.detail }),
  ...(ICONS[choice.kind] && { iconPath: new ThemeIcon(ICONS[choice.kind] ?? '') }),
  ...((choice.kind === 'recent' || choice.kind === 'example') && { buttons: [EDIT] }),
})

const ICONS: Partial<Record<RequestChoice['kind'], string>> = {
  typed: 'arrow-right',
  problem: 'warning',
  recent: 'history',
  example: 'lightbulb',
  clipboard: 'clippy',
  form: 'symbol-text',
  question: 'question',
  completion: 'symbol-value',
}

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
export function askForRequest(input: RequestInput): Promise<string | undefined> {
  const picker = window.createQuickPick<RequestItem>()
  const { title, placeholder, forms } = input.texts
  const { recent, questions, start: typedText } = input
  const pickerState: RequestSuggestion = { typed: typedText, recent, questions, examples: undefined, forms }
  const updatePicker = (change: Partial<RequestSuggestion>) => {
    Object.assign(pickerState, change)
    picker.busy = pickerState.examples === undefined
    showChoices(picker, listRequestChoices(pickerState))
  }
  const evaluate = serializeRuns(async () => {
    const typedText = picker.value
    const [answerPreview, completions] =
      typedText.trim() === '' ? [] : await Promise.all([input.explain(typedText), input.complete?.(typedText)])
    if (typedText === picker.value) updatePicker({ typed: typedText, said: answerPreview, completions })
  })
  picker.title = title
  picker.placeholder = placeholder
  picker.value = input.start
  updatePicker({})
  evaluate()
  const examplesShown = input.examples.then(examples => updatePicker({ examples }))
  // A browser would ask for permission to read the clipboard.
  if (env.uiKind === UIKind.Desktop)
    clipboardRequest(input).then(clipboard => clipboard !== undefined && updatePicker({ clipboard }))
  return runPicker(picker, input, examplesShown, () => {
    updatePicker({ typed: picker.value, said: undefined, completions: [] })
    evaluate()
  })
}

/**
 * Shows the picker and resolves with the accepted request, or undefined if it closes without one. An incomplete or
 * invalid request keeps it open.
 */
function runPicker(
  picker: QuickPick<RequestItem>,
  input: RequestInput,
  examplesShown: Promise<void>,
  onTextChanged: () => void,
): Promise<string | undefined> {
  return new Promise(resolve => {
    // VS Code also reports an inserted text as a change, but it is not a keystroke.
    let insertedText: string | undefined
    const setText = (text: string) => {
      insertedText = text
      picker.value = text
      onTextChanged()
    }
    let lastKeystrokeTime = 0
    picker.onDidChangeValue(value => {
      if (value === insertedText) return
      insertedText = undefined
      lastKeystrokeTime = Date.now()
      onTextChanged()
    })
    picker.onDidTriggerItemButton(({ item }) => setText(item.choice?.request ?? ''))
    picker.onDidAccept(async () => {
      // Right after a keystroke, the rows may be stale, so Enter accepts the typed text.
      const choice =
        Date.now() - lastKeystrokeTime < ACCEPT_TYPED_MS ? TYPED : await findAcceptedChoice(picker, examplesShown)
      if (choice.kind === 'typed' && picker.value.trim() === '') return
      const textToComplete = startOf(choice)
      if (textToComplete !== undefined) return setText(textToComplete)
      if (choice.question && 'page' in choice.question) {
        picker.hide()
        return input.openPage?.(choice.question.page, choice.question.about)
      }
      const text = chosenRequest(choice, picker.value)
      if (needsValidation(choice) && isInvalidRequest(await input.explain(text))) return setText(text)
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
  const activeChoice = picker.activeItems[0]?.choice
  const keepsActiveRow =
    picker.value.trim() === '' && activeChoice && !isSameSelection(activeChoice, picker.items[0]?.choice)
  const keptItem = keepsActiveRow ? items.find(({ choice }) => isSameSelection(choice, activeChoice)) : undefined
  picker.items = items
  picker.activeItems = keptItem ? [keptItem] : items.slice(0, 1)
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

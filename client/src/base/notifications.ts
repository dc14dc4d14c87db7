/**
 * The only place that shows notifications, progress and input boxes. VS Code turns "[text](command:…)" in their texts
 * into a link that can run any command, and a text can quote a repository or a log.
 */
import { type CancellationToken, type InputBoxOptions, type ProgressOptions, window } from 'vscode'
import { disableMarkdownLinks } from './without-links.ts'

export type NotificationLevel = 'information' | 'warning' | 'error'

/** Shows a notification without links, and returns the button that the user has chosen. */
export async function notify(
  level: NotificationLevel,
  message: string,
  ...buttons: string[]
): Promise<string | undefined> {
  const text = disableMarkdownLinks(message)
  if (level === 'error') return await window.showErrorMessage(text, ...buttons)
  if (level === 'warning') return await window.showWarningMessage(text, ...buttons)
  return await window.showInformationMessage(text, ...buttons)
}

/** Shows the progress of work that the user can cancel, without links in its title or its messages. */
export async function showProgress<R>(
  location: ProgressOptions['location'],
  title: string,
  work: (token: CancellationToken, report: (message: string) => void) => Promise<R>,
): Promise<R> {
  return await window.withProgress(
    { location, title: disableMarkdownLinks(title), cancellable: true },
    (progress, token) => work(token, message => progress.report({ message: disableMarkdownLinks(message) })),
  )
}

interface TextQuestion extends InputBoxOptions {
  validateInput(text: string): string | undefined
}

/** Asks for a text in an input box, without links in the prompt or in what is wrong with the text. */
export async function askForText({ prompt, validateInput, ...options }: TextQuestion): Promise<string | undefined> {
  return await window.showInputBox({
    ...options,
    prompt: prompt && disableMarkdownLinks(prompt),
    validateInput(text) {
      const problem = validateInput(text)
      return problem && disableMarkdownLinks(problem)
    },
  })
}

import { type Command, commands } from 'vscode'

/** Opens a list that closes when nothing in it matches the typed text. Otherwise, it would stay and take the next Enter. */
export const OPEN_SUGGESTIONS: Command = {
  title: '',
  command: 'editor.action.triggerSuggest',
  arguments: [{ auto: true }],
}

export function openSuggestions(): void {
  commands.executeCommand(OPEN_SUGGESTIONS.command, ...(OPEN_SUGGESTIONS.arguments ?? []))
}

import { languages, type TextDocument } from 'vscode'

/** The languages that policies are written in. */
export const LANGUAGES: readonly string[] = ['yaml', 'helm', 'json', 'jsonc']

/**
 * For every URI scheme: files, untitled files, virtual folders, older versions. Without an extension for Helm, the
 * definitions of a chart are plain text.
 */
export const selector = [...LANGUAGES.map(language => ({ language })), { pattern: '**/templates/**/*.tpl' }]

/** Whether the server gets the unsaved text of a file. */
export const isSentToServer = (document: TextDocument): boolean => languages.match(selector, document) > 0

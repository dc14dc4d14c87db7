import { commands, type ExtensionContext, l10n, type TextEditor, window } from 'vscode'
import type { FileEdits } from '../../../server/src/lsp/protocol.ts'
import { applyUnlessChanged, describeChangedFile } from '../base/apply-files.ts'
import { fileNameOfUri } from '../base/file-names.ts'
import { askForText, notify } from '../base/notifications.ts'
import type { Server } from '../server/server.ts'
import { describeEditFailure } from './request-edits.ts'

/**
 * Registers "Rename Role...". It replaces a rename provider, because VS Code applies a provider's edit even if a key was
 * typed after the name was confirmed.
 */
export function registerRenameCommand({ subscriptions }: ExtensionContext, server: Server): void {
  subscriptions.push(
    commands.registerCommand('whichrule.renameRole', async () => {
      const editor = window.activeTextEditor
      const refusal = editor ? await renameRole(server, editor) : describeMissingRole()
      if (refusal) void notify('warning', refusal)
    }),
  )
}

/** Asks for a new name for the role at the cursor, and applies it. Returns a message if the role is not renamed. */
async function renameRole(server: Server, { document, selection }: TextEditor): Promise<string | undefined> {
  const { version } = document
  const { line, character } = selection.start
  const cursor = { textDocument: { uri: String(document.uri) }, position: { line, character } }
  const role = await server.askOrFail<{ placeholder: string } | null>('textDocument/prepareRename', cursor)
  if (role instanceof Error) return describeEditFailure(role)
  if (!role) return describeMissingRole()
  const newName = await askForName(role.placeholder)
  if (newName === undefined || newName === role.placeholder) return undefined
  // In a changed text, the position can be on the name of another role.
  if (document.version !== version) return describeChangedFile()
  const files = await server.askOrFail<FileEdits[] | null>('whichrule/renameRole', { ...cursor, newName })
  if (files instanceof Error) return describeEditFailure(files)
  if (!files) return describeChangedFile()
  const refusal = await applyUnlessChanged(files)
  if (!refusal && files.length > 1) reportRenamedFiles(files)
  return refusal
}

async function askForName(oldName: string): Promise<string | undefined> {
  const name = await askForText({
    title: l10n.t('Rename Role'),
    prompt: l10n.t('The bindings of the role also get the new name.'),
    value: oldName,
    validateInput: text => (text.trim() === '' ? l10n.t('Enter a name.') : undefined),
  })
  return name?.trim()
}

/** The other files only open in background tabs, and a binding that is not saved with its role grants nothing. */
function reportRenamedFiles(files: readonly FileEdits[]): void {
  const names = files.map(({ uri }) => fileNameOfUri(uri)).join(', ')
  void notify('information', l10n.t('The role is renamed in {0}. Save these files together.', names))
}

const describeMissingRole = (): string => l10n.t('Put the cursor on the name of a Role or ClusterRole, and try again.')

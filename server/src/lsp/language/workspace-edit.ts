import { CreateFile, type WorkspaceEdit } from 'vscode-languageserver'
import type { FileEdits } from '../protocol.ts'
import type { Session } from '../session/session.ts'

/**
 * Creates a function that converts edits for the client. If the client supports it, the result names the version that each
 * open file has now, so that the client can refuse the edit for a changed text. Call it before the edits are computed,
 * because the user can edit another file meanwhile.
 */
export function createEditConverter({ client, documents }: Session): (files: readonly FileEdits[]) => WorkspaceEdit {
  if (!client.versionedEdits)
    return files => ({ changes: Object.fromEntries(files.map(({ uri, edits }) => [uri, edits])) })
  const versions = new Map(documents.all().map(({ uri, version }) => [uri, version]))
  return files => ({
    documentChanges: files.flatMap(({ uri, before, edits }) => [
      ...(before === undefined ? [CreateFile.create(uri)] : []),
      { textDocument: { uri, version: versions.get(uri) ?? null }, edits },
    ]),
  })
}

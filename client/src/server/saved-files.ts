import { type ExtensionContext, workspace } from 'vscode'
import { isInstallerFileName, toTypedPath } from '../../../server/src/base/file-names.ts'
import { isGoDocument } from '../base/languages.ts'
import type { Server } from './server.ts'

/** FileChangeType.Changed. Importing it would load the language client before it is needed. */
const CHANGED = 2

/**
 * Notifies the server of saved Go files and scripts. The file watcher is not enough: it starts late, and a setting can
 * exclude folders from it.
 */
export function reportSavedFiles(context: ExtensionContext, server: Server): void {
  context.subscriptions.push(
    workspace.onDidSaveTextDocument(document => {
      const changes = [{ uri: String(document.uri), type: CHANGED }]
      if (
        isGoDocument(document) ||
        isInstallerFileName(toTypedPath({ path: document.uri.path, text: () => document.getText() }))
      )
        server.tell('workspace/didChangeWatchedFiles', { changes })
    }),
  )
}

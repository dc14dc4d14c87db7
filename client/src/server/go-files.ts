import {
  type CancellationToken,
  CodeAction,
  type CodeActionContext,
  CodeActionKind,
  commands,
  type ExtensionContext,
  languages,
  type Range,
  type TextDocument,
} from 'vscode'
import type { MarkerFix } from '../../../server/src/lsp/protocol.ts'
import { applyAndShowFix, hasDocumentText } from '../base/apply-files.ts'
import { notify } from '../base/notifications.ts'
import type { Server } from './server.ts'

/** Quick fixes in Go files. They are for the saved text, so a file with unsaved changes has none. */
export function registerMarkerFixes(context: ExtensionContext, server: Server): void {
  async function provideCodeActions(
    document: TextDocument,
    { start, end }: Range,
    { diagnostics }: CodeActionContext,
    token: CancellationToken,
  ): Promise<CodeAction[]> {
    const problems = diagnostics.filter(({ source }) => source === 'whichrule')
    if (problems.length === 0) return []
    const uri = String(document.uri)
    const range = { start: { line: start.line, character: 0 }, end: { line: end.line, character: end.character } }
    const fixes = await server.ask<MarkerFix[]>('whichrule/markerFixes', { textDocument: { uri }, range }, token)
    return (fixes ?? [])
      .filter(
        ({ files }) =>
          !document.isDirty && files.every(file => file.uri !== uri || hasDocumentText(document, file.before)),
      )
      .map(({ title, files }) => {
        const action = new CodeAction(title, CodeActionKind.QuickFix)
        action.diagnostics = problems
        action.command = { title, command: 'whichrule.fixMarker', arguments: [files, uri] }
        return action
      })
  }

  const metadata = { providedCodeActionKinds: [CodeActionKind.QuickFix] }
  context.subscriptions.push(
    languages.registerCodeActionsProvider({ language: 'go' }, { provideCodeActions }, metadata),
    commands.registerCommand('whichrule.fixMarker', async (files: MarkerFix['files'], uri: string) => {
      const refusal = await applyAndShowFix(files, uri)
      if (refusal) void notify('error', refusal)
    }),
  )
}

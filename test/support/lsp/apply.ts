import type { TextEdit, WorkspaceEdit } from 'vscode-languageserver'
import { withEdits } from '../ranges.ts'

/** The text after the edits of one document, with positions in UTF-16. */
export const applyEdit = (text: string, edit: WorkspaceEdit | undefined): string => withEdits(text, editsOf(edit))

export function editsOf(edit: WorkspaceEdit | undefined): TextEdit[] {
  const [first] = edit?.documentChanges ?? []
  if (first && 'edits' in first) return first.edits as TextEdit[]
  return Object.values(edit?.changes ?? {}).flat()
}

import { Range, Selection, TabInputWebview, TextEditorRevealType, Uri, ViewColumn, window, workspace } from 'vscode'
import type { Explanation, TraceStep } from '../../../server/src/api/explanation.ts'
import type { Range as PlainRange } from '../../../server/src/api/text.ts'
import { findDecidingSteps } from './marks.ts'

/** Scrolls to the rule or line that decides, in the editors that show its file. The cursor does not move. */
export function revealDecidingRule(explanations: readonly Explanation[]): void {
  const editorOf = ({ uri }: TraceStep) =>
    window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri)
  const step = explanations.flatMap(findDecidingSteps).find(editorOf)
  const editor = step && editorOf(step)
  if (!editor) return
  const range = rangeOf(step.range)
  // VS Code treats a rule near the edge as hidden, and would scroll the first rules of a short policy out of view.
  const isVisible = editor.visibleRanges.some(visible => visible.contains(range))
  if (!isVisible) editor.revealRange(range, TextEditorRevealType.InCenterIfOutsideViewport)
}

const rangeOf = ({ start, end }: PlainRange): Range => new Range(start.line, start.character, end.line, end.character)

/**
 * Shows a condition, in an editor that already has the file if there is one. The tree keeps the focus for the arrow
 * keys.
 */
export async function revealRange(uri: string, place: PlainRange): Promise<void> {
  const shown = window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri)
  const document = shown?.document ?? (await workspace.openTextDocument(Uri.parse(uri, true)))
  const editor = await window.showTextDocument(document, {
    viewColumn: shown?.viewColumn ?? besidePages(),
    preserveFocus: true,
  })
  const range = rangeOf(place)
  // A whole rule is shown but not selected.
  editor.selection = range.isSingleLine
    ? new Selection(range.start, range.end)
    : new Selection(range.start, range.start)
  editor.revealRange(range, TextEditorRevealType.InCenterIfOutsideViewport)
}

/** After a click in a page, the page stays visible. It may only become active after its link has run. */
function besidePages(): ViewColumn {
  const { activeTabGroup, all: tabGroups } = window.tabGroups
  if (!(activeTabGroup.activeTab?.input instanceof TabInputWebview)) return activeTabGroup.viewColumn
  return tabGroups.find(group => group !== activeTabGroup)?.viewColumn ?? ViewColumn.Beside
}

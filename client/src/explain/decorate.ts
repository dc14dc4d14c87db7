import {
  type DecorationOptions,
  type ExtensionContext,
  MarkdownString,
  OverviewRulerLane,
  Range,
  type TextDocument,
  type TextEditor,
  ThemeColor,
  window,
  workspace,
} from 'vscode'
import { visibleExplanations } from './explained.ts'
import { buildMarksByUri, type LineRange, type Marks, type Note, TONES } from './marks.ts'
import type { ExplainSession } from './session.ts'

/** Notes are only drawn within this many lines of the visible range, to keep policies with thousands of rules fast. */
const MARGIN = 80

const NOTHING: Marks = { matching: [], denying: [], neutral: [], faded: [], notes: [] }

/** Shows the answer in every editor that has one of the files open. */
export function registerExplainDecorations(context: ExtensionContext, session: ExplainSession): void {
  const types = decorationTypes()
  let marksByUri = new Map<string, Marks>()
  /**
   * Documents edited since the last answer. Their marks have stale lines and are not redrawn; VS Code moves the
   * existing decorations.
   */
  const editedDocuments = new Set<TextDocument>()

  const draw = (editor: TextEditor) => {
    if (editedDocuments.has(editor.document)) return
    const { matching, denying, neutral, faded, notes } = marksByUri.get(editor.document.uri.toString()) ?? NOTHING
    const visibleNotes = notes.filter(note => note.line < editor.document.lineCount && isInView(editor, note))
    editor.setDecorations(types.matching, matching.map(rangeOf))
    editor.setDecorations(types.denying, denying.map(rangeOf))
    editor.setDecorations(types.neutralRule, neutral.map(rangeOf))
    editor.setDecorations(types.faded, faded.map(rangeOf))
    for (const tone of TONES)
      editor.setDecorations(
        types[tone],
        visibleNotes.filter(note => note.tone === tone).map(note => toLineEndDecoration(editor, note)),
      )
  }
  context.subscriptions.push(
    ...Object.values(types),
    session.onDidChange(explained => {
      marksByUri = explained ? buildMarksByUri(visibleExplanations(explained)) : new Map()
      editedDocuments.clear()
      for (const editor of window.visibleTextEditors) draw(editor)
    }),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && marksByUri.has(document.uri.toString())) editedDocuments.add(document)
    }),
    window.onDidChangeVisibleTextEditors(editors => {
      if (marksByUri.size > 0) for (const editor of editors) draw(editor)
    }),
    window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => {
      if (marksByUri.size > 0) draw(textEditor)
    }),
  )
}

const ruleType = (background: string, foreground: string) =>
  window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new ThemeColor(background),
    borderStyle: 'solid',
    borderWidth: '0 0 0 3px',
    borderColor: new ThemeColor('whichrule.matchBorder'),
    overviewRulerColor: new ThemeColor(foreground),
    overviewRulerLane: OverviewRulerLane.Full,
  })

const decorationTypes = () => ({
  matching: ruleType('whichrule.matchBackground', 'whichrule.matchForeground'),
  denying: ruleType('whichrule.deniedBackground', 'whichrule.deniedForeground'),
  neutralRule: ruleType('editor.inactiveSelectionBackground', 'whichrule.reasonForeground'),
  neutral: noteType('editor.foreground'),
  denied: noteType('whichrule.deniedForeground'),
  faded: window.createTextEditorDecorationType({ opacity: '0.5' }),
  match: noteType('whichrule.matchForeground'),
  near: noteType('whichrule.nearForeground'),
  other: noteType('whichrule.reasonForeground'),
})

const noteType = (color: string) =>
  window.createTextEditorDecorationType({
    // The margin on the right keeps an inlay hint away.
    after: { color: new ThemeColor(color), margin: '0 2ch', fontStyle: 'italic' },
  })

const rangeOf = ({ first, last }: LineRange): Range => new Range(first, 0, last, Number.MAX_SAFE_INTEGER)

const toLineEndDecoration = ({ document }: TextEditor, { line, text, hover }: Note): DecorationOptions => ({
  range: document.lineAt(line).range,
  renderOptions: { after: { contentText: text } },
  hoverMessage: hover.map(reason => new MarkdownString().appendText(reason)),
})

const isInView = ({ visibleRanges }: TextEditor, { line }: Note): boolean =>
  visibleRanges.some(({ start, end }) => line >= start.line - MARGIN && line <= end.line + MARGIN)

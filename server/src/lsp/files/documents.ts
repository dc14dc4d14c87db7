import type { YamlStream } from '../../yaml/document.ts'
import { type Converter, documentAtLine } from '../connection/convert.ts'
import { createEditableText, type TextChange } from '../connection/edited-text.ts'
import { isObject, readRangeValue } from '../connection/params.ts'
import { type SavedState, trackSavedState } from './saved-state.ts'
import { createTyping, type Typing } from './typing.ts'

/** A file that is open in the editor. */
export interface OpenDocument {
  uri: string
  /** The client's number for its state. */
  version: number
  /** A unique number for every state of every file, to detect changes. */
  revision: number
  /** Parses the pending edits. Documents that are the same in `saved`, the file on disk, are not parsed again. */
  stream(saved?: YamlStream): YamlStream
}

/** An open file, with its relation to the file on disk. */
export interface TrackedDocument extends OpenDocument, SavedState {}

export interface OpenDocuments {
  typing: Typing
  get(uri: string): TrackedDocument | undefined
  all(): TrackedDocument[]
  /** Opening a file that is already open replaces it. */
  open(uri: string, version: number, text: string): void
  /**
   * Returns false if no file is open under the URI. Versions are accepted in any order, because the order of the
   * messages decides.
   */
  change(uri: string, version: number, changes: readonly unknown[]): boolean
  /** The line of the last keystroke, until typing is finished. New problems that it causes are held back. */
  typedLineIn(uri: string): number | undefined
  /** The file that got the last keystroke, if it is still open. */
  lastTyped(): OpenDocument | undefined
  close(uri: string): void
}

interface EditableDocument extends TrackedDocument {
  edit(change: TextChange): void
}

/**
 * Creates the store for the files that are open in the editor. It applies the client's edits, and tracks the line that
 * the user is typing on.
 */
export function createOpenDocuments({ units: toUtf16Column }: Pick<Converter, 'units'>): OpenDocuments {
  const open = new Map<string, EditableDocument>()
  const typing = createTyping()
  let lastRevision = 0
  let lastKeystroke: { uri: string; line: number } | undefined

  const typedLineIn = (uri: string) =>
    !typing.isFinished() && lastKeystroke?.uri === uri ? lastKeystroke.line : undefined

  function pressKey(document: OpenDocument, line: number): void {
    lastKeystroke = { uri: document.uri, line }
    typing.pressKey(() => hasSyntaxErrorAt(document, line))
  }

  return {
    typing,
    typedLineIn,
    lastTyped: () => lastKeystroke && open.get(lastKeystroke.uri),
    get: uri => open.get(uri),
    all: () => [...open.values()],
    open(uri, version, text) {
      const editableText = createEditableText(text, toUtf16Column)
      const document = {
        uri,
        version,
        revision: ++lastRevision,
        ...editableText,
        ...trackSavedState(editableText.text),
      }
      open.set(uri, document)
      // VS Code starts the server while the first line of a new file is being typed.
      if (version > 1 && !/[\r\n]/.test(text)) pressKey(document, 0)
    },
    change(uri, version, changes) {
      const document = open.get(uri)
      if (!document) return false
      const textChanges = changes.filter(isTextChange)
      for (const change of textChanges) document.edit(change)
      document.version = version
      document.revision = ++lastRevision
      const line = findTypedLine(textChanges, typedLineIn(uri))
      if (line === undefined) typing.finish()
      else pressKey(document, line)
      return true
    },
    close: uri => void open.delete(uri),
  }
}

/**
 * Returns the line that the changes were typed on, or undefined for pasted text and applied fixes. This is a heuristic,
 * because editors do not say where a change comes from. A fix that looks like a keystroke only waits like a keystroke.
 */
function findTypedLine(changes: readonly TextChange[], previousLine: number | undefined): number | undefined {
  // Editors send the lowest change first. The other changes of the same keystroke remove spaces, or are at other cursors.
  const [first, ...others] = changes
  if (!first?.range || !others.every(isKeystroke)) return undefined
  const { start, end } = first.range
  if (isKeystroke(first)) return start.line + (/^[\r\n]/.test(first.text) ? 1 : 0)
  // An accepted suggestion replaces the word that was just typed for it.
  const isSuggestion = start.line === previousLine && end.line === previousLine && start.character < end.character
  return isSuggestion ? previousLine : undefined
}

/** A key inserts one character, a pair that the editor closes, indentation, or a line break with indentation. */
const KEYSTROKE_TEXT = /^(?:.|\[\]|\{\}|\(\)|""|''|[ \t]*|(?:\r\n|\r|\n)[ \t]*(?:- )?)$/u

/** Whether one key can cause a change. A key replaces text within a line, or joins two lines. */
function isKeystroke({ range, text }: TextChange): boolean {
  if (!range || !KEYSTROKE_TEXT.test(text)) return false
  const { start, end } = range
  const joinsLines = end.line === start.line + 1 && end.character === 0 && start.character > 0
  return start.line === end.line || joinsLines
}

function hasSyntaxErrorAt({ stream }: OpenDocument, line: number): boolean {
  const edited = documentAtLine(stream(), line)
  return edited !== undefined && edited.document.problems.length > 0
}

function isTextChange(change: unknown): change is TextChange {
  if (!isObject(change) || typeof change.text !== 'string') return false
  if (change.range === undefined || change.range === null) return true
  try {
    readRangeValue(change.range, 'range')
    return true
  } catch {
    return false
  }
}

import type { YamlStream } from '../../yaml/document.ts'
import { type Converter, documentAtLine } from '../convert.ts'
import { createEditableText, type TextChange } from '../edited-text.ts'
import { isObject, readRangeValue } from '../params.ts'
import { createTyping, type Typing } from './typing.ts'

/** A file that is open in the editor. */
export interface OpenDocument {
  uri: string
  /** The client's number for its state. */
  version: number
  /** A unique number for every state of every file, to detect changes. */
  revision: number
  /** The line that the user is typing on. Problems that only come from its being unfinished are held back. */
  readonly writingLine: number | undefined
  /** The line that got suggestions last. */
  suggestedAt?: number
  /** Parses the pending edits. Documents that are the same in `saved`, the file on disk, are not parsed again. */
  stream(saved?: YamlStream): YamlStream
}

export interface OpenDocuments {
  typing: Typing
  get(uri: string): OpenDocument | undefined
  all(): OpenDocument[]
  /** Opening a file that is already open replaces it. */
  open(uri: string, version: number, text: string): void
  /**
   * Returns false if no file is open under the URI. Versions are accepted in any order, because the order of the
   * messages decides.
   */
  change(uri: string, version: number, changes: readonly unknown[]): boolean
  /**
   * Ends the typing on `writingLine`, because the user has saved the file, or has moved the cursor to another `line`.
   */
  finish(uri: string, line?: number): void
  onFinished(listener: (uri: string) => void): void
  close(uri: string): void
}

interface EditableDocument extends OpenDocument {
  lines: TypingLines | undefined
  edit(change: TextChange): void
}

/**
 * The lines that the user has not finished typing.
 * `line` was typed on last. `from` and `to` enclose the accepted suggestion that it belongs to, or else only that line.
 */
interface TypingLines {
  line: number
  from: number
  to: number
}

/**
 * Creates the store for the files that are open in the editor. It applies the client's edits, and tracks the line that
 * the user is typing on.
 */
export function createOpenDocuments({ units }: Pick<Converter, 'units'>): OpenDocuments {
  const open = new Map<string, EditableDocument>()
  const listeners: ((uri: string) => void)[] = []
  let lastRevision = 0
  const typing = createTyping()
  return {
    typing,
    get: uri => open.get(uri),
    all: () => [...open.values()],
    open(uri, version, text) {
      // VS Code starts the server while the first line of a new file is being written.
      const isTypingFirstLine = version > 1 && !/[\r\n]/.test(text)
      const lines = isTypingFirstLine ? { line: 0, from: 0, to: 0 } : undefined
      open.set(uri, {
        uri,
        version,
        revision: ++lastRevision,
        lines,
        ...createEditableText(text, units),
        get writingLine() {
          return this.lines?.line
        },
      })
    },
    change(uri, version, changes) {
      const document = open.get(uri)
      if (!document) return false
      for (const change of changes) if (isTextChange(change)) document.edit(change)
      document.version = version
      document.revision = ++lastRevision
      document.lines = findTypingLines(changes, document)
      if (document.lines) typing.pressKey(() => isTypingInSyntaxError(document))
      else typing.stop()
      return true
    },
    finish(uri, line) {
      const document = open.get(uri)
      if (!document?.lines || (line !== undefined && isTypingLine(line, document.lines))) return
      document.lines = undefined
      for (const listener of listeners) listener(uri)
    },
    onFinished: listener => void listeners.push(listener),
    close: uri => void open.delete(uri),
  }
}

/** Typing inserts characters on one line, or a line break with the indentation that the editor adds. */
const TYPED = /^[^\r\n]*$|^(?:\r\n|\r|\n)[ \t]*(?:- )?$/

/**
 * Finds the lines that the user is still writing. This is a heuristic, because editors do not say where a change comes
 * from. Typed text and accepted suggestions count as unfinished, and pasted or generated text as finished.
 */
function findTypingLines(
  changes: readonly unknown[],
  { lines: previous, suggestedAt }: EditableDocument,
): TypingLines | undefined {
  // Editors send the lowest change first. The other changes of the same key press only remove spaces.
  const [change] = changes
  if (!isTextChange(change) || !change.range) return undefined
  const { start, end } = change.range
  if (TYPED.test(change.text)) {
    const line = start.line + (/^[\r\n]/.test(change.text) ? 1 : 0)
    // A suggestion can have several places to fill in, and the user goes from one to the next.
    return previous && line === start.line && isTypingLine(line, previous)
      ? { ...previous, line }
      : { line, from: line, to: line }
  }
  // A suggestion replaces the word that was typed for it.
  const isAcceptedSuggestion =
    previous !== undefined &&
    start.line === end.line &&
    isTypingLine(start.line, previous) &&
    (start.character < end.character || start.line === suggestedAt)
  const addedLines = change.text.split('\n').length - 1
  return isAcceptedSuggestion ? { line: start.line, from: previous.from, to: previous.to + addedLines } : undefined
}

function isTypingInSyntaxError({ writingLine, stream }: OpenDocument): boolean {
  const edited = writingLine === undefined ? undefined : documentAtLine(stream(), writingLine)
  return edited !== undefined && edited.document.problems.length > 0
}

const isTypingLine = (line: number, { from, to }: TypingLines): boolean => from <= line && line <= to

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

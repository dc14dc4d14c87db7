import type { YamlStream } from '../../yaml/document.ts'
import type { Converter } from '../convert.ts'
import { createEditableText, type TextChange } from '../edited-text.ts'
import { isObject, readRangeValue } from '../params.ts'

/** A file that is open in the editor. */
export interface OpenDocument {
  uri: string
  /** The client's number for its state. */
  version: number
  /** A unique number for every state of every file, to detect changes. */
  revision: number
  /** The line that the user typed on last, until the user has finished it. */
  readonly writing: number | undefined
  /** The time of the last edit, as `performance.now` gives it. */
  editedAt?: number
  /** The line that got suggestions last. */
  suggestedAt?: number
  /** Reads the pending edits. `saved`: the file on disk, whose documents need not be parsed again. */
  stream(saved?: YamlStream): YamlStream
}

export interface OpenDocuments {
  get(uri: string): OpenDocument | undefined
  all(): OpenDocument[]
  /** Opening a file that is already open replaces it. */
  open(uri: string, version: number, text: string): void
  /**
   * Returns false if no file is open under the URI. Versions are accepted in any order, because the order of the
   * messages decides.
   */
  change(uri: string, version: number, changes: readonly unknown[]): boolean
  /** The user has saved the file, or asks about `line`, so the text on other lines is finished. */
  finish(uri: string, line?: number): void
  onFinished(listener: (uri: string) => void): void
  close(uri: string): void
}

interface EditableDocument extends OpenDocument {
  lines: WrittenLines | undefined
  edit(change: TextChange): void
}

/** The line that was typed on last, within the lines of an accepted suggestion or alone. */
interface WrittenLines {
  line: number
  from: number
  to: number
}

export function createOpenDocuments({ units }: Pick<Converter, 'units'>): OpenDocuments {
  const open = new Map<string, EditableDocument>()
  const listeners: ((uri: string) => void)[] = []
  let revisions = 0
  return {
    get: uri => open.get(uri),
    all: () => [...open.values()],
    open(uri, version, text) {
      // VS Code starts the server while the first line of a new file is being written.
      const isNew = version > 1 && !/[\r\n]/.test(text)
      const lines = isNew ? { line: 0, from: 0, to: 0 } : undefined
      open.set(uri, {
        ...{ uri, version, revision: ++revisions, lines, ...createEditableText(text, units) },
        get writing() {
          return this.lines?.line
        },
      })
    },
    change(uri, version, changes) {
      const document = open.get(uri)
      if (!document) return false
      for (const change of changes) if (isChange(change)) document.edit(change)
      document.version = version
      document.editedAt = performance.now()
      document.revision = ++revisions
      document.lines = linesWritten(changes, document)
      return true
    },
    finish(uri, line) {
      const document = open.get(uri)
      if (!document?.lines || (line !== undefined && isWrittenLine(line, document.lines))) return
      document.lines = undefined
      for (const listener of listeners) listener(uri)
    },
    onFinished: listener => void listeners.push(listener),
    close: uri => void open.delete(uri),
  }
}

/** Characters of one line, or Enter with the indentation that the editor adds. */
const TYPED = /^[^\r\n]*$|^(?:\r\n|\r|\n)[ \t]*(?:- )?$/

/**
 * The lines that are being written, if the change was typed or an accepted suggestion. Pasted or generated text is
 * treated as finished.
 */
function linesWritten(
  changes: readonly unknown[],
  { lines: before, suggestedAt }: EditableDocument,
): WrittenLines | undefined {
  // Editors send the lowest change first. The other changes of the same key press only remove spaces.
  const [change] = changes
  if (!isChange(change) || !change.range) return undefined
  const { start, end } = change.range
  if (TYPED.test(change.text)) {
    const line = start.line + (/^[\r\n]/.test(change.text) ? 1 : 0)
    // A suggestion can have several places to fill in, and the user goes from one to the next.
    return before && line === start.line && isWrittenLine(line, before)
      ? { ...before, line }
      : { line, from: line, to: line }
  }
  // A suggestion replaces the word that was typed for it.
  const isAccepted =
    before !== undefined &&
    start.line === end.line &&
    isWrittenLine(start.line, before) &&
    (start.character < end.character || start.line === suggestedAt)
  const more = change.text.split('\n').length - 1
  return isAccepted ? { line: start.line, from: before.from, to: before.to + more } : undefined
}

const isWrittenLine = (line: number, { from, to }: WrittenLines): boolean => from <= line && line <= to

function isChange(change: unknown): change is TextChange {
  if (!isObject(change) || typeof change.text !== 'string') return false
  if (change.range === undefined || change.range === null) return true
  try {
    readRangeValue(change.range, 'range')
    return true
  } catch {
    return false
  }
}

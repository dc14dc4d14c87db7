import type { Range } from '../../../api/text.ts'

/**
 * A suggestion at the cursor. Lines of `newText` and `snippet` after the first are indented relative to the cursor's
 * line (LSP: InsertTextMode.adjustIndentation).
 */
export interface Completion {
  label: string
  kind: 'field' | 'value' | 'snippet'
  detail?: string
  /** Markdown, computed on demand. */
  readonly documentation?: string | undefined
  /** The range that it replaces: on one line, around the cursor. */
  range: Range
  newText: string
  /** The same with tab stops, for editors that support them. */
  snippet?: string
  /** Spaces before it that are removed. */
  removes?: Range
  /** For a key: whether suggestions follow as soon as it is accepted. */
  hasNext?: () => boolean
  /** The text that the typed text is compared with, if it is not the label. */
  filterText?: string
}

/** What a suggestion inserts. */
export type InsertedText = Pick<Completion, 'range' | 'newText' | 'snippet' | 'filterText'>

/**
 * Inserted at the cursor before the document is read, so that the tree has a node there. A character that files do not
 * contain.
 */
export const MARK = '\uf8fd'

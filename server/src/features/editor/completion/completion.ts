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
  /** `newText` with tab stops, for editors that support snippets. */
  snippet?: string
  /** Whitespace before `range` that is deleted when the completion is accepted. */
  removes?: Range
  /** For a key, checks whether accepting it should trigger completion again. */
  hasNext?: () => boolean
  /** The text that the typed text is compared with, if it is not the label. */
  filterText?: string
}

/** What a suggestion inserts. */
export type InsertedText = Pick<Completion, 'range' | 'newText' | 'snippet' | 'filterText'>

/** A private-use character that is inserted at the cursor before parsing, so that the tree has a node there. */
export const MARK = '\uf8fd'

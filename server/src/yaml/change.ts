import type { Path } from './path.ts'
import type { SpanEdit } from './span-edit.ts'

export type Json = string | number | boolean | null | Json[] | { [key: string]: Json }

/**
 * One step of a fix, as a change to the tree. `editsForChanges` converts it to minimal text edits that preserve
 * comments, indentation, quotes and line endings. Paths start at the document's root. Paths and item indexes always
 * refer to the original document, regardless of earlier changes in the plan.
 */
export type Change =
  | { op: 'rename'; path: Path; to: string }
  /** Replaces the value at `path`. */
  | { op: 'set'; path: Path; value: Json }
  /** Removes an entry or an item, with its comment lines. */
  | { op: 'remove'; path: Path }
  /**
   * Adds `key: value` to the mapping at `path`: before the entry `before` if given ("" is before the first), otherwise
   * at the end.
   */
  | { op: 'insert'; path: Path; key: string; value: Json; before?: string }
  /** Adds a value to the sequence at `path`: before item `index` if given, otherwise at the end. */
  | { op: 'append'; path: Path; value: Json; index?: number }
  /** Moves item `path` of a sequence before its sibling number `before`. */
  | { op: 'move'; path: Path; before: number }
  /** Edits the text of the string at `path`. Offsets are those of the node's text. */
  | { op: 'edit'; path: Path; edits: readonly SpanEdit[] }
  /** Moves an entry with its value to the end of the mapping at `to`. */
  | { op: 'moveEntry'; path: Path; to: Path }
  /**
   * Moves all entries of the mapping that is item `path` of a sequence to the mapping at `to`, and removes the item.
   */
  | { op: 'join'; path: Path; to: Path }
  /** Moves an entry to a new item after the one that contains it. */
  | { op: 'split'; path: Path }

export interface FixPlan {
  /** Describes the result: 'Rename to "verbs"' for a key, 'Change to "pods"' for a value. */
  title: string
  preferred?: boolean
  changes: readonly Change[]
  /** For an object embedded in a string: changes to the host document. */
  outer?: readonly Change[]
  /** New objects to add after the current one. */
  beside?: readonly { [key: string]: Json }[]
  /** Edits of the document's own text, instead of changes, because template parts are not nodes. */
  edits?: readonly SpanEdit[]
}

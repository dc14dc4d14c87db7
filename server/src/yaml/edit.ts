import type { Change, Json } from './change.ts'
import { isDeepTree } from './deep.ts'
import type { YamlDocument } from './document.ts'
import { canonicalPath } from './edit/anchors.ts'
import { collectionAt } from './edit/change-target.ts'
import { cutOutChangedItem, type DocumentPart } from './edit/document-part.ts'
import { applyChanges } from './edit/plan.ts'
import { applySpanEdits, piecesToEdits, type SpanEdit } from './edit/span-edit.ts'
import { keyName } from './key.ts'
import { parseDocument, staysReadable } from './parse-document.ts'
import type { Path } from './path.ts'
import { hasPlaceholder } from './placeholder.ts'
import { childrenOf, type Node } from './tree.ts'

export { applySpanEdits as applyEdits, type SpanEdit } from './edit/span-edit.ts'

/**
 * The edits of `document.text` for all changes, in the order of the text and without touching each other. Paths start
 * at the document's root, and name places before the first change. Below an alias or a merge key, the anchor's text
 * changes. There are no edits if one of the changes is not possible: its path does not exist, a key is already used, an
 * alias would lose its anchor, a template or invalid text is in the way, the place is in ignored text, or the document is nested too deeply.
 */
export function editsForChanges(document: YamlDocument, changes: readonly Change[]): SpanEdit[] {
  if (document.root && isDeepTree(document.root)) return []
  if (changes.some(change => 'value' in change && holdsPlaceholder(change.value))) return []
  const plan = changes.map(change => settled(document, change))
  const cut = isOneStep(plan) ? undefined : cutOutChangedItem(document, plan)
  const edits = cut ? moved(editsIn(cut.part, cut.changes), cut.offset) : editsIn(document, plan)
  if (plan.some(({ op }) => op === 'remove') && hidesSyntaxError(document, edits)) return []
  return edits.some(({ span }) => isUnread(document, span.end)) || !isReadable(document, edits) ? [] : edits
}

/** The number of characters of a document in which fixes are tried. Larger ones are written by programs, in ordinary YAML. */
const MAX_TRIED = 20_000

/** A tag, an anchor or a template part can be in the way of new text. */
const isReadable = (document: YamlDocument, edits: readonly SpanEdit[]): boolean =>
  document.text.length > MAX_TRIED || staysReadable(document, applySpanEdits(document.text, edits))

/** If a syntax error disappears with an entry, it was in the rest of that entry, which now belongs to another one. */
const hidesSyntaxError = ({ text, problems, format }: YamlDocument, edits: readonly SpanEdit[]): boolean =>
  problems.length > 0 &&
  text.length <= MAX_TRIED &&
  parseDocument(applySpanEdits(text, edits), { templates: true, format }).problems.length < problems.length

/**
 * After a syntax error, the tree is a guess, so an edit there may have another effect. YAML also ends lines at U+0085 and
 * U+2028, so text after such a line may be in the part that is ignored.
 */
const isUnread = ({ unread, problems: [error], guessedFrom }: YamlDocument, offset: number): boolean =>
  [unread?.start, error?.start, guessedFrom].some(from => from !== undefined && offset > from)

/** Most plans are one change, which does not need the text to be parsed again. */
const isOneStep = ([change, ...others]: readonly Change[]): boolean =>
  others.length === 0 &&
  change !== undefined &&
  !SEVERAL_STEPS.has(change.op) &&
  !(change.op === 'set' && typeof change.value === 'object' && change.value !== null)

const SEVERAL_STEPS: ReadonlySet<Change['op']> = new Set(['moveEntry', 'join', 'split'])

function editsIn(document: DocumentPart, plan: readonly Change[]): SpanEdit[] {
  const draft = applyChanges({ document: () => document, pieces: [{ start: 0, end: document.text.length }] }, plan)
  return draft ? piecesToEdits(document.text, draft.pieces) : []
}

const moved = (edits: readonly SpanEdit[], by: number): SpanEdit[] =>
  edits.map(({ span, newText }) => ({ span: { start: span.start + by, end: span.end + by }, newText }))

const holdsPlaceholder = (value: Json): boolean => hasPlaceholder(JSON.stringify(value))

/** The change without parts that depend on earlier changes: no path through an alias, no "first", no "last". */
function settled(document: YamlDocument, change: Change): Change {
  const { root } = document
  if (!root) return change
  const canonicalChange = { ...change, path: canonicalPath(root, change.path) }
  switch (canonicalChange.op) {
    case 'moveEntry':
    case 'join':
      return { ...canonicalChange, to: canonicalPath(root, canonicalChange.to) }
    case 'insert':
      return canonicalChange.before === ''
        ? { ...canonicalChange, before: firstKey(root, canonicalChange.path) }
        : canonicalChange
    case 'append':
      return { ...canonicalChange, index: numberOf(root, canonicalChange.path, canonicalChange.index) }
    case 'move':
      return {
        ...canonicalChange,
        before: numberOf(root, canonicalChange.path.slice(0, -1), canonicalChange.before) ?? Number.POSITIVE_INFINITY,
      }
    default:
      return canonicalChange
  }
}

function firstKey(root: Node, path: Path): string | undefined {
  const mapping = collectionAt(root, path)?.node
  const first = mapping?.type === 'mapping' ? mapping.entries[0] : undefined
  return first && keyName(first.key)
}

/** The number of an existing item; undefined for the end of the sequence. */
function numberOf(root: Node, path: Path, index: number | undefined): number | undefined {
  const sequence = collectionAt(root, path)?.node
  return index !== undefined && sequence && index < childrenOf(sequence).length ? index : undefined
}

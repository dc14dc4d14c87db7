import type { Change, Json } from '../change.ts'
import { collectionAt } from '../change-target.ts'
import { isDeepTree } from '../deep.ts'
import type { YamlDocument } from '../document.ts'
import { keyName } from '../key.ts'
import { parseDocument, staysReadable } from '../parse/parse-document.ts'
import type { Path } from '../path.ts'
import { hasPlaceholder } from '../placeholder.ts'
import { applySpanEdits, piecesToEdits, type SpanEdit } from '../span-edit.ts'
import { childrenOf, type Node } from '../tree.ts'
import { canonicalPath } from './anchors.ts'
import { cutOutChangedItem, type DocumentPart } from './document-part.ts'
import { applyChanges } from './plan.ts'

export { applySpanEdits as applyEdits, type SpanEdit } from '../span-edit.ts'

/**
 * Converts tree changes to sorted, non-adjacent edits of `document.text`. Paths start at the root and refer to the
 * original document. A change below an alias or merge key edits the anchored node.
 * Returns [] if any change is impossible: its path does not exist, its key is already used, an alias would lose its
 * anchor, it touches a template or invalid or ignored text, or the document is nested too deeply.
 */
export function editsForChanges(document: YamlDocument, changes: readonly Change[]): SpanEdit[] {
  if (document.root && isDeepTree(document.root)) return []
  if (changes.some(change => 'value' in change && holdsPlaceholder(change.value))) return []
  const plan = changes.map(change => normalizeChange(document, change))
  const cut = isOneStep(plan) ? undefined : cutOutChangedItem(document, plan)
  const edits = cut ? moved(editsIn(cut.part, cut.changes), cut.offset) : editsIn(document, plan)
  if (plan.some(({ op }) => op === 'remove') && hidesSyntaxError(document, edits)) return []
  return edits.some(({ span }) => isUnread(document, span.end)) || !isReadable(document, edits) ? [] : edits
}

/**
 * The maximum document length for which edits are verified by reparsing. Larger documents are usually generated, and
 * use simple YAML.
 */
const MAX_VERIFIED_LENGTH = 20_000

/**
 * Checks that the document still parses after the edits. A nearby tag, anchor or template part can make new text
 * invalid.
 */
const isReadable = (document: YamlDocument, edits: readonly SpanEdit[]): boolean =>
  document.text.length > MAX_VERIFIED_LENGTH || staysReadable(document, applySpanEdits(document.text, edits))

/**
 * Checks whether a removal makes a syntax error disappear. That means that only part of a malformed entry was removed,
 * and its remainder now parses as part of another entry.
 */
const hidesSyntaxError = ({ text, problems, format }: YamlDocument, edits: readonly SpanEdit[]): boolean =>
  problems.length > 0 &&
  text.length <= MAX_VERIFIED_LENGTH &&
  parseDocument(applySpanEdits(text, edits), { templates: true, format }).problems.length < problems.length

/**
 * Checks whether `offset` is past a syntax error or in ignored text, where the tree is a guess and edits are unsafe. An
 * edit can land in ignored text because YAML also ends lines at U+0085 and U+2028.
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

/**
 * Normalizes a change against the original document, so that it can be rebased. Resolves aliases in its paths, `before:
 * ''` to the first key, and out-of-range indexes to the end of the list.
 */
function normalizeChange(document: YamlDocument, change: Change): Change {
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

/** Returns `index` if the sequence has that item, and otherwise undefined, which means the end. */
function numberOf(root: Node, path: Path, index: number | undefined): number | undefined {
  const sequence = collectionAt(root, path)?.node
  return index !== undefined && sequence && index < childrenOf(sequence).length ? index : undefined
}

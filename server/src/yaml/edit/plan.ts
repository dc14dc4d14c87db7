import { once } from '../../base/memoize.ts'
import type { Change } from '../change.ts'
import { collectionAt, findChangeTarget } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import { parseDocument } from '../parse/parse-document.ts'
import type { Path } from '../path.ts'
import { applySpanEdits, type Pieces, rewritePieces, type SpanEdit } from '../span-edit.ts'
import { childrenOf } from '../tree.ts'
import type { DocumentPart } from './document-part.ts'
import { rebaseChange } from './follow.ts'
import { lineEnd, lineStart } from './lines.ts'
import { performChange } from './perform.ts'
import { removeChild } from './remove.ts'
import { breaksTemplate } from './template.ts'

/** A document partway through a plan. `pieces` tracks which ranges of the original text remain. */
interface EditedDocument {
  document(): DocumentPart
  pieces: Pieces
}

/**
 * Applies the changes in order, and adjusts the paths of the pending changes after each. Consecutive removals from one
 * list are batched for speed. Returns undefined if a change fails, or if an earlier change removed its node ('lost').
 */
export function applyChanges(draft: EditedDocument, changes: readonly Change[]): EditedDocument | undefined {
  let currentDraft: EditedDocument | undefined = draft
  let pendingChanges = changes
  while (currentDraft) {
    const [first, ...rest]: readonly Change[] = pendingChanges
    if (!first) return currentDraft
    const removals = itemsToRemove(currentDraft, pendingChanges)
    const draftAfterRemovals: EditedDocument | undefined =
      removals.length > 1 ? removeTogether(currentDraft, removals) : undefined
    if (draftAfterRemovals) {
      currentDraft = draftAfterRemovals
      pendingChanges = pendingChanges.slice(removals.length)
      // Rebases from the last item backward, so that the earlier indexes stay valid.
      for (const removal of removals.toReversed()) {
        const rebasedChanges = pendingChanges.map(pendingChange => rebaseChange(pendingChange, removal))
        if (rebasedChanges.includes('lost')) return undefined
        pendingChanges = rebasedChanges.filter(rebasedChange => typeof rebasedChange === 'object')
      }
      continue
    }
    const change = resolveMoveToEnd(currentDraft.document(), first)
    currentDraft = applyOneChange(currentDraft, change)
    const rebasedChanges = rest.map(pendingChange => rebaseChange(pendingChange, change))
    if (rebasedChanges.includes('lost')) return undefined
    pendingChanges = rebasedChanges.filter(rebasedChange => typeof rebasedChange === 'object')
  }
  return undefined
}

/** Returns the leading changes that can be batched: removals from one list, with ascending indexes above 0. */
function itemsToRemove(draft: EditedDocument, changes: readonly Change[]): readonly Change[] {
  const [first] = changes
  if (first?.op !== 'remove' || changes[1]?.op !== 'remove') return []
  const listPath = first.path.slice(0, -1)
  if (findChangeTarget(draft.document().root, first.path)?.parent.type !== 'sequence') return []
  let previousIndex = 0
  const end = changes.findIndex(({ op, path }) => {
    const index = path.at(-1)
    const continuesBatch =
      op === 'remove' &&
      typeof index === 'number' &&
      index > previousIndex &&
      path.length === first.path.length &&
      listPath.every((step, i) => path[i] === step)
    if (continuesBatch) previousIndex = index
    return !continuesBatch
  })
  return end < 0 ? changes : changes.slice(0, end)
}

/**
 * Removes several items with a single reparse. Returns undefined if their edits overlap or an item cannot be removed.
 */
function removeTogether(draft: EditedDocument, removals: readonly Change[]): EditedDocument | undefined {
  const document = draft.document()
  const edits: SpanEdit[] = []
  for (const { path, count } of runsOf(document, removals)) {
    const removalEdits = removeChild(document, path, count)
    if (!removalEdits || !canApplyEdits(document, removalEdits)) return undefined
    edits.push(...removalEdits)
  }
  const pieces = rewritePieces(draft.pieces, edits)
  return pieces && { document: once(() => edited(document, edits)), pieces }
}

/** Groups consecutive items of a flow sequence into runs. They share commas, so each run is removed at once. */
function runsOf({ root }: YamlDocument, items: readonly Change[]): { path: Path; count: number }[] {
  const isFlow = findChangeTarget(root, items[0]?.path ?? [])?.parent.flow
  const runs: { path: Path; count: number }[] = []
  for (const { path } of items) {
    const last = runs.at(-1)
    if (isFlow && last && Number(last.path.at(-1)) + last.count === path.at(-1)) last.count++
    else runs.push({ path, count: 1 })
  }
  return runs
}

/** Replaces `before: Infinity` in a move with the current length of the list. */
function resolveMoveToEnd(document: YamlDocument, change: Change): Change {
  if (change.op !== 'move' || Number.isFinite(change.before)) return change
  const sequence = collectionAt(document.root, change.path.slice(0, -1))?.node
  return { ...change, before: sequence ? childrenOf(sequence).length : 0 }
}

function applyOneChange(draft: EditedDocument, change: Change): EditedDocument | undefined {
  const document = draft.document()
  const step = performChange(document, change)
  if (!step) return undefined
  if (step.edits.length === 0) return applyChanges(draft, step.next)
  if (!canApplyEdits(document, step.edits)) return undefined
  const pieces = rewritePieces(draft.pieces, step.edits)
  // The text only has to be parsed again if another change follows, and most plans have one change.
  return pieces && applyChanges({ document: once(() => edited(document, step.edits)), pieces }, step.next)
}

const canApplyEdits = (document: YamlDocument, edits: readonly SpanEdit[]): boolean =>
  !edits.some(edit => isUnreadable(document, edit) || (document.template && breaksTemplate(document.text, edit)))

/** The lines of an edit contain text that cannot be parsed. */
function isUnreadable({ text, problems }: YamlDocument, { span }: SpanEdit): boolean {
  if (problems.length === 0) return false
  const lines = { start: lineStart(text, span.start), end: lineEnd(text, span.end) }
  return problems.some(problem => problem.start <= lines.end && problem.end >= lines.start)
}

const edited = (document: DocumentPart, edits: readonly SpanEdit[]): DocumentPart => ({
  ...parseDocument(applySpanEdits(document.text, edits), { format: document.format, templates: document.template }),
  around: document.around,
})

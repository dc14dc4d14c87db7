import type { TextEdit } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Change, FixPlan } from '../../yaml/change.ts'
import { editsForChanges } from '../../yaml/edit/edit.ts'
import { keepComments } from '../../yaml/edit/keep-comments.ts'
import { addDocumentsAfter } from '../../yaml/edit/new-document.ts'
import { toHostFileEdits } from '../../yaml/embedded/embedded.ts'

/**
 * Converts a fix plan to text edits, including new objects and changes to the embedding document. Returns [] if the
 * edits cannot be made safely.
 */
export function planEdits(object: KubernetesObject, plan: Pick<FixPlan, 'changes' | 'beside' | 'outer'>): TextEdit[] {
  const objectEdits = editObjectFile(object, plan)
  const { embedding } = object
  if (!embedding || !plan.outer?.length || (objectEdits.length === 0 && plan.changes.length > 0)) return objectEdits
  const host = { outer: object.outer, toRange: embedding.toRange }
  return [...objectEdits, ...toHostFileEdits(host, editsForChanges(object.outer, plan.outer))]
}

/**
 * Returns the text edits for changes to the object itself. The new objects in `beside` are inserted after it, as list
 * items or documents. Returns [] if any part of the fix cannot be written.
 */
function editObjectFile(
  object: KubernetesObject,
  { changes, beside }: Pick<FixPlan, 'changes' | 'beside'>,
): TextEdit[] {
  const { document, path } = object
  const editsOf = (changes: readonly Change[]) => {
    const edits = editsForChanges(document, changes)
    // Removing something also removes its comments.
    return changes.every(({ op }) => op === 'remove') && !beside ? edits : keepComments(document, edits)
  }
  if (!beside) return toHostFileEdits(object, editsOf(changes))
  const index = path.at(-1)
  if (typeof index === 'number') {
    const additions = beside.map(value => ({ op: 'append' as const, path: path.slice(0, -1), index: index + 1, value }))
    return toHostFileEdits(object, editsOf([...changes, ...additions]))
  }
  // The object is the value of a field in another object, so there is no room for a sibling.
  if (path.length > 0) return []
  const innerEdits = editsOf(changes)
  const additions = addDocumentsAfter(document, beside)
  return additions.length === 0 || (innerEdits.length === 0 && changes.length > 0)
    ? []
    : toHostFileEdits(object, [...innerEdits, ...additions])
}

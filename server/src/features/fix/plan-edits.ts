import type { TextEdit } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Change, FixPlan } from '../../yaml/change.ts'
import { keepComments } from '../../yaml/edit/keep-comments.ts'
import { addDocumentsAfter } from '../../yaml/edit/new-document.ts'
import { editsForChanges } from '../../yaml/edit.ts'
import { toHostFileEdits } from '../../yaml/embedded.ts'

/** The edits of a plan and of the object that it adds; [] if they cannot be made safely. */
export function planEdits(object: KubernetesObject, plan: Pick<FixPlan, 'changes' | 'beside' | 'outer'>): TextEdit[] {
  const objectEdits = editObjectFile(object, plan)
  const { embedding } = object
  if (!embedding || !plan.outer?.length || (objectEdits.length === 0 && plan.changes.length > 0)) return objectEdits
  return [
    ...objectEdits,
    ...editsForChanges(object.outer, plan.outer).map(({ span, newText }) => ({
      range: embedding.toRange(span),
      newText,
    })),
  ]
}

/**
 * The text edits for a fix in the object's own file. `beside` are new objects, which go into the next list items or
 * the next documents. Returns none if a part of the fix cannot be written.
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
    const behind = beside.map(value => ({ op: 'append' as const, path: path.slice(0, -1), index: index + 1, value }))
    return toHostFileEdits(object, editsOf([...changes, ...behind]))
  }
  // The object is embedded in another one, which cannot contain a second one.
  if (path.length > 0) return []
  const innerEdits = editsOf(changes)
  const behind = addDocumentsAfter(document, beside)
  return behind.length === 0 || (innerEdits.length === 0 && changes.length > 0)
    ? []
    : toHostFileEdits(object, [...innerEdits, ...behind])
}

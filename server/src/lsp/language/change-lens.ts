/** The lens above a changed object: "+2 permissions for shop/web, 1 dangerous". */

import type { CodeLens } from 'vscode-languageserver'
import type { Diff, DiffLocation } from '../../api/diff.ts'
import type { Range } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import type { Task } from '../../base/task.ts'
import { formatDiffTotals, listDiffEntries, selectChanges } from '../../output/diff/plan.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { isNonNegativeInteger, isObject } from '../connection/params.ts'
import { diffOfFileGroup } from '../questions/diff.ts'
import type { OpenText, Session } from '../session/session.ts'

/**
 * Creates a lens at the start of each object of a changed document. A lens only records its object's lines. The diff is
 * computed when the editor resolves it.
 */
export function createChangeLenses(
  { baselines }: Session,
  uri: string,
  { document, line: firstLine }: StreamDocument,
  objectRanges: Range[],
): CodeLens[] {
  // After a syntax error, the rest of the object would look deleted, so there is no lens.
  if (document.problems.length > 0) return []
  if (objectRanges.length === 0 || !baselines.isChanged(uri, document)) return []
  const lineCount = document.lineStarts.length - (document.text.endsWith('\n') ? 1 : 0)
  return objectRanges.map((range, i) => {
    const from = i === 0 ? firstLine : range.start.line
    const to = objectRanges[i + 1]?.start.line ?? firstLine + lineCount
    return { range, data: { uri, from, to } }
  })
}

/** Adds the title to a lens of `createChangeLenses`. Returns undefined for other lenses. */
export function resolveChangeLens(text: OpenText, lens: CodeLens): Promise<Task<CodeLens>> | undefined {
  const { session, uri } = text
  const { from, to } = isObject(lens.data) ? lens.data : {}
  if (!isNonNegativeInteger(from) || !isNonNegativeInteger(to)) return undefined
  const isInObject = (place: DiffLocation | undefined) =>
    place?.uri === uri && !place.isRemoved && place.range.start.line >= from && place.range.start.line < to
  return diffOfFileGroup(session, session.workspace.groupNameOf(uri)).then(function* (compare) {
    const title = formatLensTitle(yield* compare(), isInObject)
    return { ...lens, command: { title, tooltip: SHOW_CHANGES, command: 'whichrule.showDiff' } }
  })
}

const SHOW_CHANGES = 'Show what changed'

function formatLensTitle(diff: Diff, isInObject: (place: DiffLocation | undefined) => boolean): string {
  const objectDiff = selectChanges(diff, change =>
    [change.location, ...('relatedLocations' in change ? change.relatedLocations : [])].some(isInObject),
  )
  const isEmpty = (changes: Diff) => listDiffEntries(changes).length + changes.notCompared.length === 0
  if (!isEmpty(objectDiff)) return formatTotalsThatFit(objectDiff)
  // The effect of this change can be listed at another object, such as the workload of a new policy. So the lens only
  // says that there is none if the whole diff is empty.
  return diff.notes.length === 0 && isEmpty(diff) ? 'No change in effect' : SHOW_CHANGES
}

/** Returns the totals, or only the action if they are too long. Cutting them would remove the warning at their end. */
function formatTotalsThatFit(diff: Diff): string {
  const totals = formatDiffTotals(diff)
  if (totals.length <= DISPLAY_LIMITS.changeLensLength) return totals
  return listDiffEntries(diff).some(({ danger }) => danger) ? 'Show dangerous changes' : SHOW_CHANGES
}

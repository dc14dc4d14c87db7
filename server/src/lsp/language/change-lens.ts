/** The lens above a changed object: "+2 permissions for shop/web, 1 dangerous". */

import type { CodeLens } from 'vscode-languageserver'
import type { Diff, DiffLocation } from '../../api/diff.ts'
import type { Range } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { filterDiff, formatDiffTotals, listDiffEntries } from '../../output/diff/plan.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import type { OpenDocument } from '../files/documents.ts'
import { isNonNegativeInteger, isObject } from '../params.ts'
import { diffOfFileGroup } from '../questions/diff.ts'
import { contentModifiedError } from '../requests.ts'
import type { OpenText, Session } from '../session.ts'

/** `ranges`: the starts of the document's objects. Each lens has the lines of its object, and needs no diff yet. */
export function createChangeLenses(
  { baselines }: Session,
  uri: string,
  at: StreamDocument,
  ranges: Range[],
): CodeLens[] {
  // After a syntax error, the rest of the object seems to be gone.
  if (ranges.length === 0 || at.document.problems.length > 0 || !baselines.isChanged(uri, at.document)) return []
  const end = at.line + at.document.lineStarts.length - (at.document.text.endsWith('\n') ? 1 : 0)
  return ranges.map((range, i) => ({
    range,
    data: { uri, from: i === 0 ? at.line : range.start.line, to: ranges[i + 1]?.start.line ?? end },
  }))
}

/** undefined for other lenses. */
export function resolveChangeLens(text: OpenText, lens: CodeLens): Promise<Task<CodeLens>> | undefined {
  const { session, uri } = text
  const { from, to } = isObject(lens.data) ? lens.data : {}
  if (!isNonNegativeInteger(from) || !isNonNegativeInteger(to)) return undefined
  const isHere = (place: DiffLocation | undefined) =>
    place?.uri === uri && !place.isRemoved && place.range.start.line >= from && place.range.start.line < to
  const diffAfterPause = async () => {
    if (!(await hasPaused(text.document))) throw contentModifiedError()
    return diffOfFileGroup(session, session.workspace.groupOf(uri))
  }
  return diffAfterPause().then(function* (compare) {
    const title = titleOf(yield* compare(), isHere)
    return { ...lens, command: { title, tooltip: SHOW, command: 'whichrule.showDiff' } }
  })
}

/** Most people type the next key sooner. */
const PAUSE_MS = 400

/** Waits until the last edit is a moment ago. Returns false if another one comes first. */
async function hasPaused(document: OpenDocument): Promise<boolean> {
  const { revision, editedAt = -Infinity } = document
  const left = editedAt + PAUSE_MS - performance.now()
  if (left > 0) await new Promise(resolve => setTimeout(resolve, left))
  return document.revision === revision
}

const SHOW = 'Show what changed'

function titleOf(diff: Diff, isHere: (place: DiffLocation | undefined) => boolean): string {
  const objectDiff = filterDiff(diff, ({ location, relatedLocations }) => [location, ...relatedLocations].some(isHere))
  const notCompared = diff.notCompared.filter(({ location }) => isHere(location))
  const isEmpty = (changes: Diff) => listDiffEntries(changes).length + changes.notCompared.length === 0
  if (!isEmpty({ ...objectDiff, notCompared })) return formatDiffTotals({ ...objectDiff, notCompared })
  // An entry can be at another object that takes part in it, such as the workload of a new policy.
  return diff.notes.length === 0 && isEmpty(diff) ? 'No change in effect' : SHOW
}

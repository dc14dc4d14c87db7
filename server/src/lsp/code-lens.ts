import type { CodeLens } from 'vscode-languageserver'
import type { Range } from '../api/text.ts'
import { flatMapTask, type Task } from '../base/task.ts'
import { lensRangesOf, renderedSummaryAt, summaryOf } from '../features/editor/code-lens.ts'
import { objectAt } from '../features/editor/object-at.ts'
import { documentAt } from '../yaml/position.ts'
import { renderingOf } from './asked.ts'
import { changeLenses } from './change-lens.ts'
import type { Converter } from './convert.ts'
import { isObject, rangeIn } from './params.ts'
import { type PerDocument, perSettings } from './per-document.ts'
import type { OpenText } from './session.ts'
import { moveRange } from './to-diagnostic.ts'

/** The places of lenses in the client's characters. */
const createLenses = (converter: Converter): PerDocument<Range[]> =>
  perSettings(converter, ({ uri, stream, fileContext, toClient }) =>
    lensRangesOf(uri, stream, fileContext).map(toClient),
  )

/** Only if the setting is on: the commands belong to the client, and most clients do not have them. */
export function* codeLenses({ session, uri, stream, scope, options }: OpenText): Task<CodeLens[]> {
  if (scope.settings.codeLens !== true) return []
  const lenses = session.memo(createLenses)
  return yield* flatMapTask(stream.documents, at => {
    const ranges = lenses.of(uri, at, options).map(range => moveRange(range, at.line))
    // A long summary would push the change out of view.
    return [...changeLenses(session, uri, at, ranges), ...ranges.map(range => ({ range, data: { uri } }))]
  })
}

export const lensUri = (lens: unknown): string | undefined =>
  isObject(lens) && isObject(lens.data) && typeof lens.data.uri === 'string' ? lens.data.uri : undefined

/** Editors only resolve the lenses in view, so a keystroke costs the same for any number of objects. */
export function* resolveLens(text: OpenText, lens: CodeLens): Task<CodeLens> {
  const { session, uri, stream, scope, fileContext, features } = text
  const { start } = rangeIn(lens)
  const position = session.converter.position(stream, start)
  const settings = {
    bucketPermission: features.bucketPermission,
    findKustomizeUse: fileContext.snapshot.findKustomizeUse,
  }
  const found = objectAt(uri, stream, position, settings)
  const options = { ...features, operations: scope.settings.operations }
  const deployed = found?.analyzer.partitionKey && !found.object.embedding ? yield* renderingOf(text) : undefined
  const at = documentAt(stream, position)
  const summary =
    deployed && at ? renderedSummaryAt(at, position, { ...options, deployed }) : found && summaryOf(found, options)
  const title = summary ?? EXPLAIN
  return { ...lens, command: { title, tooltip: EXPLAIN, command: 'whichrule.explain', arguments: [uri, start] } }
}

const EXPLAIN = 'Explain...'

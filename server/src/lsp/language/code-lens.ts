import type { CodeLens } from 'vscode-languageserver'
import type { Position } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { truncate } from '../../base/wording.ts'
import {
  findLensPlaces,
  type LensPlace,
  summarizePolicy,
  summarizeRenderedPolicy,
} from '../../features/editor/code-lens.ts'
import { findPolicyAt } from '../../features/editor/object-at.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import { documentAt } from '../../yaml/position.ts'
import type { Converter } from '../convert.ts'
import { moveRange } from '../diagnostics/to-diagnostic.ts'
import { isObject, readRangeParam } from '../params.ts'
import { cachePerDocumentSettings, type PerDocument } from '../per-document.ts'
import { openChartTarget, targetWithOtherNames } from '../query-context.ts'
import type { OpenText } from '../session.ts'
import { createChangeLenses } from './change-lens.ts'

/** Caches the lens positions of each document, in the client's position encoding. */
const createLensPlaceCache = (converter: Converter): PerDocument<LensPlace[]> =>
  cachePerDocumentSettings(converter, ({ uri, stream, fileContext, toClient }) =>
    findLensPlaces(uri, stream, fileContext).map(place => ({ ...place, range: toClient(place.range) })),
  )

/**
 * Answers textDocument/codeLens with lenses that have no titles yet. Lenses need the setting `codeLens`, because their
 * commands belong to the client, and most clients do not have them.
 */
export function* handleCodeLenses({ session, uri, stream, scope, options }: OpenText): Task<CodeLens[]> {
  if (scope.settings.codeLens !== true) return []
  const placeCache = session.memo(createLensPlaceCache)
  return yield* flatMapTask(stream.documents, streamDocument => {
    const places = placeCache
      .get(uri, streamDocument, options)
      .map(place => ({ ...place, range: moveRange(place.range, streamDocument.line) }))
    const objectRanges = places.map(({ range }) => range)
    const changeLenses = createChangeLenses(session, uri, streamDocument, objectRanges)
    const isChanged = changeLenses.length > 0
    // An editor shows the lenses of a line in this order.
    return [...places.flatMap(place => createObjectLenses(uri, place, isChanged)), ...changeLenses]
  })
}

/**
 * Creates an object's lenses. If a click on the summary already asks a question, the object needs no separate lens
 * "Explain match".
 */
function createObjectLenses(uri: string, { range, summaryLeadsTo }: LensPlace, isChanged: boolean): CodeLens[] {
  const lensKinds = summaryLeadsTo === 'question' ? ['summary'] : ['explain', summaryLeadsTo]
  return lensKinds.map(shows => ({ range, data: { uri, shows, isChanged } }))
}

export const uriOfCodeLens = (lens: unknown): string | undefined =>
  isObject(lens) && isObject(lens.data) && typeof lens.data.uri === 'string' ? lens.data.uri : undefined

/**
 * Adds the title and the command to a lens. Editors only resolve the lenses in view, so a keystroke costs the same for
 * any number of objects.
 */
export function* resolveCodeLens(text: OpenText, lens: CodeLens): Task<CodeLens> {
  const { uri } = text
  const { start } = readRangeParam(lens)
  const { shows: lensKind, isChanged: hasChangeLens } = isObject(lens.data) ? lens.data : {}
  const explainCommand = { title: 'Explain match', command: 'whichrule.explain', arguments: [uri, start] }
  if (lensKind === 'explain') return { ...lens, command: explainCommand }
  const wholeSummary = yield* summarizePolicyAt(text, text.session.converter.position(text.stream, start))
  const { lensTitles } = DISPLAY_LIMITS
  const summary =
    wholeSummary && truncate(wholeSummary, hasChangeLens ? lensTitles.summaryNextToChange : lensTitles.summary)
  if (lensKind === 'bindings') {
    const command = { title: summary ?? 'Show bindings', command: 'whichrule.showBindings', arguments: [uri, start] }
    return { ...lens, command }
  }
  const showCoverage = { title: 'Show coverage', command: 'whichrule.showCoverage', arguments: [uri] }
  const command = lensKind === 'coverage' ? showCoverage : explainCommand
  return { ...lens, command: { ...command, title: summary ?? command.title, tooltip: command.title } }
}

/**
 * Returns the summary that a lens shows for the policy at a position. A policy that refers to other objects is
 * summarized as it is deployed, because a chart or an overlay can rename them.
 */
function* summarizePolicyAt(text: OpenText, position: Position): Task<string | undefined> {
  const { uri, stream, scope, fileContext, features } = text
  const policy = findPolicyAt(uri, stream, position, {
    bucketPermission: features.bucketPermission,
    findKustomizeUse: fileContext.snapshot.findKustomizeUse,
  })
  if (!policy) return undefined
  const options = { ...features, operations: scope.settings.operations }
  const refersToObjects = policy.analyzer.relations && !policy.object.embedding
  const builtTarget = refersToObjects ? yield* findTargetForLens(text) : undefined
  const streamDocument = documentAt(stream, position)
  if (builtTarget && streamDocument)
    return summarizeRenderedPolicy(streamDocument, position, { ...options, deployed: builtTarget })
  return summarizePolicy(policy, options)
}

function* findTargetForLens(text: OpenText): Task<OpenTarget | undefined> {
  return (yield* openChartTarget(text)) ?? (yield* targetWithOtherNames(text))
}

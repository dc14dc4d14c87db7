import type { CodeLens } from 'vscode-languageserver'
import { flatMapTask, type Task } from '../../base/task.ts'
import {
  findLensPlaces,
  type LensPlace,
  summarizePolicy,
  summarizeRenderedPolicy,
} from '../../features/editor/code-lens.ts'
import { findPolicyAt } from '../../features/editor/object-at.ts'
import type { OpenDeployment } from '../../workspace/choice/open-deployment.ts'
import { documentAt } from '../../yaml/position.ts'
import { deploymentWithOtherNames, openChartDeployment } from '../asked.ts'
import type { Converter } from '../convert.ts'
import { moveRange } from '../diagnostics/to-diagnostic.ts'
import { isObject, readRangeParam } from '../params.ts'
import { cachePerDocumentSettings, type PerDocument } from '../per-document.ts'
import type { OpenText } from '../session.ts'
import { createChangeLenses } from './change-lens.ts'

/** The places of lenses in the client's characters. */
const createLenses = (converter: Converter): PerDocument<LensPlace[]> =>
  cachePerDocumentSettings(converter, ({ uri, stream, fileContext, toClient }) =>
    findLensPlaces(uri, stream, fileContext).map(place => ({ ...place, range: toClient(place.range) })),
  )

/** Only if the setting is on: the commands belong to the client, and most clients do not have them. */
export function* handleCodeLenses({ session, uri, stream, scope, options }: OpenText): Task<CodeLens[]> {
  if (scope.settings.codeLens !== true) return []
  const lenses = session.memo(createLenses)
  return yield* flatMapTask(stream.documents, at => {
    const places = lenses.of(uri, at, options).map(place => ({ ...place, range: moveRange(place.range, at.line) }))
    const objectLenses = places.flatMap(({ range, summaryLeadsTo }) =>
      (summaryLeadsTo === 'question' ? ['summary'] : ['explain', summaryLeadsTo]).map(shows => ({
        range,
        data: { uri, shows },
      })),
    )
    // A long summary would push the change out of view.
    return [
      ...createChangeLenses(
        session,
        uri,
        at,
        places.map(({ range }) => range),
      ),
      ...objectLenses,
    ]
  })
}

export const uriOfCodeLens = (lens: unknown): string | undefined =>
  isObject(lens) && isObject(lens.data) && typeof lens.data.uri === 'string' ? lens.data.uri : undefined

function* deploymentOfLens(text: OpenText): Task<OpenDeployment | undefined> {
  return (yield* openChartDeployment(text)) ?? (yield* deploymentWithOtherNames(text))
}

/** Editors only resolve the lenses in view, so a keystroke costs the same for any number of objects. */
export function* resolveCodeLens(text: OpenText, lens: CodeLens): Task<CodeLens> {
  const { session, uri, stream, scope, fileContext, features } = text
  const { start } = readRangeParam(lens)
  const { shows } = isObject(lens.data) ? lens.data : {}
  const explain = { title: 'Explain...', command: 'whichrule.explain', arguments: [uri, start] }
  if (shows === 'explain') return { ...lens, command: explain }
  const position = session.converter.position(stream, start)
  const settings = {
    bucketPermission: features.bucketPermission,
    findKustomizeUse: fileContext.snapshot.findKustomizeUse,
  }
  const lensObject = findPolicyAt(uri, stream, position, settings)
  const options = { ...features, operations: scope.settings.operations }
  const deployed =
    lensObject?.analyzer.relations && !lensObject.object.embedding ? yield* deploymentOfLens(text) : undefined
  const at = documentAt(stream, position)
  const summary =
    deployed && at
      ? summarizeRenderedPolicy(at, position, { ...options, deployed })
      : lensObject && summarizePolicy(lensObject, options)
  if (shows === 'bindings')
    return {
      ...lens,
      command: { title: summary ?? 'Show bindings', command: 'whichrule.showBindings', arguments: [uri, start] },
    }
  const command =
    shows === 'coverage' ? { title: 'Show coverage', command: 'whichrule.showCoverage', arguments: [uri] } : explain
  return { ...lens, command: { ...command, title: summary ?? command.title, tooltip: command.title } }
}

import type { CodeLens } from 'vscode-languageserver'
import type { Range } from '../../api/text.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { findLensPlaces } from '../../features/editor/code-lens.ts'
import { type Converter, moveRange } from '../connection/convert.ts'
import { isObject, readRangeParam } from '../connection/params.ts'
import { cachePerDocumentSettings, type PerDocument } from '../diagnostics/per-document.ts'
import type { OpenText } from '../session/session.ts'
import { createChangeLenses } from './change-lens.ts'

/** Caches the lens positions of each document, in the client's position encoding. */
const createLensPlaceCache = (converter: Converter): PerDocument<Range[]> =>
  cachePerDocumentSettings(converter, ({ uri, stream, fileContext, toClient }) =>
    findLensPlaces(uri, stream, fileContext).map(toClient),
  )

/**
 * Answers textDocument/codeLens with lenses that have no titles yet. Lenses need the setting `codeLens`, because their
 * commands belong to the client, and most clients do not have them.
 */
export function* handleCodeLenses({ session, uri, stream, scope, options }: OpenText): Task<CodeLens[]> {
  if (scope.settings.codeLens !== true) return []
  const placeCache = session.memo(createLensPlaceCache)
  return yield* flatMapTask(stream.documents, streamDocument => {
    const ranges = placeCache.get(uri, streamDocument, options).map(range => moveRange(range, streamDocument.line))
    // An editor shows the lenses of a line in this order.
    return [
      ...ranges.map(range => ({ range, data: { uri } })),
      ...createChangeLenses(session, uri, streamDocument, ranges),
    ]
  })
}

export const uriOfCodeLens = (lens: unknown): string | undefined =>
  isObject(lens) && isObject(lens.data) && typeof lens.data.uri === 'string' ? lens.data.uri : undefined

/** Adds the command to a lens "Explain match". Editors only resolve the lenses in view. */
export const resolveCodeLens = ({ uri }: OpenText, lens: CodeLens): CodeLens => ({
  ...lens,
  command: { title: 'Explain match', command: 'whichrule.explain', arguments: [uri, readRangeParam(lens).start] },
})

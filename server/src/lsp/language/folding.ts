import type { FoldingRange } from 'vscode-languageserver'
import { flatMapTask, type Task } from '../../base/task.ts'
import { findDocumentFoldingRanges } from '../../features/editor/folding.ts'
import type { Converter } from '../connection/convert.ts'
import { cachePerDocumentSettings, type PerDocument } from '../diagnostics/per-document.ts'
import type { OpenText } from '../session/session.ts'
import { createObjectInventory } from './document-info.ts'

const createFoldingCache = (converter: Converter): PerDocument<FoldingRange[]> =>
  cachePerDocumentSettings(converter, ({ streamDocument }) => findDocumentFoldingRanges(streamDocument))

/**
 * Folds whole lines, but only in files with supported objects. All their documents fold, because editors use only one
 * folding provider. If there is another YAML server, it already folds the file.
 */
export function* handleFoldingRanges({ session, uri, stream, scope, options }: OpenText): Task<FoldingRange[]> {
  const isSupported = stream.documents.some(
    streamDocument => session.memo(createObjectInventory).get(uri, streamDocument, options).length > 0,
  )
  if (!isSupported || scope.settings.otherYamlServer) return []
  const foldingCache = session.memo(createFoldingCache)
  const ranges = yield* flatMapTask(stream.documents, streamDocument =>
    foldingCache.get(uri, streamDocument, options).map(range => ({
      ...range,
      startLine: range.startLine + streamDocument.line,
      endLine: range.endLine + streamDocument.line,
    })),
  )
  return ranges.slice(0, session.client.foldingLimit)
}

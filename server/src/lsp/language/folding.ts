import type { FoldingRange } from 'vscode-languageserver'
import { flatMapTask, type Task } from '../../base/task.ts'
import { findDocumentFoldingRanges } from '../../features/editor/folding.ts'
import type { Converter } from '../convert.ts'
import { createObjectInventory } from '../document-info.ts'
import { cachePerDocumentSettings, type PerDocument } from '../per-document.ts'
import type { OpenText } from '../session.ts'

const openFolder = (converter: Converter): PerDocument<FoldingRange[]> =>
  cachePerDocumentSettings(converter, ({ at }) => findDocumentFoldingRanges(at))

/** Whole lines, in files with supported objects. If there is another YAML server, it already folds the whole file. */
export function* handleFoldingRanges({ session, uri, stream, scope, options }: OpenText): Task<FoldingRange[]> {
  const isSupported = stream.documents.some(at => session.memo(createObjectInventory).of(uri, at, options).length > 0)
  if (!isSupported || scope.settings.otherYamlServer) return []
  const folder = session.memo(openFolder)
  const ranges = yield* flatMapTask(stream.documents, at =>
    folder.of(uri, at, options).map(range => ({
      ...range,
      startLine: range.startLine + at.line,
      endLine: range.endLine + at.line,
    })),
  )
  return ranges.slice(0, session.client.foldingLimit)
}

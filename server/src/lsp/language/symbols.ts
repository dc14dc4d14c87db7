import { type DocumentSymbol, type SymbolInformation, SymbolKind } from 'vscode-languageserver'
import type { Range } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { shortenTree, type TreeShape } from '../../base/shorten.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { type DocumentSymbolData, listDocumentSymbols } from '../../features/editor/symbols.ts'
import type { Converter } from '../convert.ts'
import { moveRange } from '../diagnostics/to-diagnostic.ts'
import { cachePerDocumentSettings, type PerDocument } from '../per-document.ts'
import type { OpenText } from '../session.ts'

const KINDS: Record<DocumentSymbolData['kind'], SymbolKind> = { object: SymbolKind.Object, item: SymbolKind.Key }

const createOutliner = (converter: Converter): PerDocument<DocumentSymbol[]> =>
  cachePerDocumentSettings(converter, ({ uri, stream, fileContext, toClient }) =>
    listDocumentSymbols(uri, stream, fileContext).map(symbol => toSymbol(symbol, toClient)),
  )

function toSymbol(symbol: DocumentSymbolData, toClient: (range: Range) => Range): DocumentSymbol {
  const { name, detail, kind, range, selectionRange, children } = symbol
  return {
    name,
    ...(detail !== undefined && { detail }),
    kind: KINDS[kind],
    range: toClient(range),
    selectionRange: toClient(selectionRange),
    children: children.map(child => toSymbol(child, toClient)),
  }
}

/** The item for those that are not shown has the place of the first of them. */
const OUTLINE: TreeShape<DocumentSymbol> = {
  below: ({ children }) => children,
  withBelow: (symbol, children) => ({ ...symbol, children }),
  rest: ([first, ...others]) => {
    const { detail: _, ...place } = first as DocumentSymbol
    return { ...place, name: `${others.length + 1} more, not shown here`, children: [] }
  },
}

/** The outline, or a flat list for clients without support for trees. */
export function* handleDocumentSymbols({
  session,
  uri,
  stream,
  options,
}: OpenText): Task<DocumentSymbol[] | SymbolInformation[]> {
  const outliner = session.memo(createOutliner)
  const fullOutline = yield* flatMapTask(stream.documents, at =>
    outliner.of(uri, at, options).map(symbol => moved(symbol, at.line)),
  )
  const symbols = [...shortenTree(fullOutline, DISPLAY_LIMITS.entries, OUTLINE)]
  return session.client.nestedSymbols ? symbols : symbols.flatMap(flat(uri, undefined))
}

function moved(symbol: DocumentSymbol, lines: number): DocumentSymbol {
  if (lines === 0) return symbol
  return {
    ...symbol,
    range: moveRange(symbol.range, lines),
    selectionRange: moveRange(symbol.selectionRange, lines),
    children: symbol.children?.map(child => moved(child, lines)),
  }
}

const flat =
  (uri: string, containerName: string | undefined) =>
  ({ name, kind, range, children = [] }: DocumentSymbol): SymbolInformation[] => [
    { name, kind, location: { uri, range }, ...(containerName !== undefined && { containerName }) },
    ...children.flatMap(flat(uri, name)),
  ]

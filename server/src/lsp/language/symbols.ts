import { type DocumentSymbol, type SymbolInformation, SymbolKind } from 'vscode-languageserver'
import type { Range } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { shortenTree, type TreeShape } from '../../base/shorten.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { formatMore } from '../../base/wording.ts'
import { type DocumentSymbolData, listDocumentSymbols } from '../../features/editor/symbols.ts'
import { type Converter, moveRange } from '../connection/convert.ts'
import { cachePerDocumentSettings, type PerDocument } from '../diagnostics/per-document.ts'
import type { OpenText } from '../session/session.ts'

const KINDS: Record<DocumentSymbolData['kind'], SymbolKind> = { object: SymbolKind.Object, item: SymbolKind.Key }

const createOutlineCache = (converter: Converter): PerDocument<DocumentSymbol[]> =>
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

/** If the outline is too long, one item represents the symbols that are left out. It leads to the first of them. */
const OUTLINE: TreeShape<DocumentSymbol> = {
  below: ({ children }) => children,
  withBelow: (symbol, children) => ({ ...symbol, children }),
  rest: ([first, ...others]) => {
    const { detail: _, ...place } = first as DocumentSymbol
    return { ...place, name: `${formatMore(others.length + 1)}, not shown here`, children: [] }
  },
}

/** The outline, or a flat list for clients without support for trees. */
export function* handleDocumentSymbols({
  session,
  uri,
  stream,
  options,
}: OpenText): Task<DocumentSymbol[] | SymbolInformation[]> {
  const outlineCache = session.memo(createOutlineCache)
  const fullOutline = yield* flatMapTask(stream.documents, streamDocument =>
    outlineCache.get(uri, streamDocument, options).map(symbol => moveSymbol(symbol, streamDocument.line)),
  )
  const outline = [...shortenTree(fullOutline, DISPLAY_LIMITS.entries, OUTLINE)]
  const symbols = session.client.newerSymbolKinds ? outline : outline.map(withOlderKind)
  return session.client.nestedSymbols ? symbols : symbols.flatMap(symbol => flattenSymbol(symbol, uri))
}

const withOlderKind = (symbol: DocumentSymbol): DocumentSymbol => ({
  ...symbol,
  kind: symbol.kind === KINDS.object ? SymbolKind.Class : SymbolKind.Field,
  children: symbol.children?.map(withOlderKind),
})

function moveSymbol(symbol: DocumentSymbol, lines: number): DocumentSymbol {
  if (lines === 0) return symbol
  return {
    ...symbol,
    range: moveRange(symbol.range, lines),
    selectionRange: moveRange(symbol.selectionRange, lines),
    children: symbol.children?.map(child => moveSymbol(child, lines)),
  }
}

function flattenSymbol(symbol: DocumentSymbol, uri: string, containerName?: string): SymbolInformation[] {
  const { name, kind, range, children = [] } = symbol
  return [
    { name, kind, location: { uri, range }, ...(containerName !== undefined && { containerName }) },
    ...children.flatMap(child => flattenSymbol(child, uri, name)),
  ]
}

import { type ClientCapabilities, type InitializeParams, InsertTextMode } from 'vscode-languageserver'
import type { PositionEncoding } from './convert.ts'

/** The client's capabilities that the server depends on. */
export interface Client {
  encoding: PositionEncoding
  /** The features that came after version 2 of the protocol. Every client has the earlier ones, such as hovers. */
  has: { encodings: boolean; prepareRename: boolean; folding: boolean; inlayHints: boolean; workspaceFolders: boolean }
  /** It requests diagnostics. Otherwise the server sends them. */
  pullsDiagnostics: boolean
  /** It answers workspace/configuration. */
  answersConfiguration: boolean
  registers: { configuration: boolean; watchedFiles: boolean }
  refreshes: { diagnostics: boolean; codeLens: boolean; inlayHints: boolean }
  diagnostics: { related: boolean; tags: boolean; pages: boolean }
  codeActions: CodeActionFeatures
  /** Edits can name the version of the document that they are for. */
  versionedEdits: boolean
  /** Edits can create files. That also needs `documentChanges`, because only they can contain such an operation. */
  createsFiles: boolean
  completion: CompletionFeatures
  markdownHover: boolean
  nestedSymbols: boolean
  /** It accepts symbol kinds after Array, such as Object. */
  newerSymbolKinds: boolean
  /** The most folding ranges that it accepts. */
  foldingLimit: number
}

interface CodeActionFeatures {
  /** It supports code actions. Otherwise none can be offered. */
  literals: boolean
  /** It requests the edits of an action when the user selects it. */
  resolvesEdits: boolean
  marksPreferred: boolean
}

interface CompletionFeatures {
  snippets: boolean
  markdown: boolean
  /** It requests an item's documentation when that is shown. */
  resolvesDocumentation: boolean
  /** Lines after the first are indented like the completed line. */
  adjustsIndentation: boolean
}

/** Reads which optional LSP features the client supports. A feature that it does not declare counts as unsupported. */
export function readClientCapabilities({ capabilities }: Pick<InitializeParams, 'capabilities'>): Client {
  const { workspace, textDocument, general } = capabilities
  const versionedEdits = workspace?.workspaceEdit?.documentChanges === true
  return {
    encoding: chooseEncoding(general?.positionEncodings),
    has: {
      encodings: general?.positionEncodings !== undefined,
      prepareRename: textDocument?.rename?.prepareSupport === true,
      folding: textDocument?.foldingRange !== undefined,
      inlayHints: textDocument?.inlayHint !== undefined,
      workspaceFolders: workspace?.workspaceFolders === true,
    },
    pullsDiagnostics: textDocument?.diagnostic !== undefined,
    answersConfiguration: workspace?.configuration === true,
    registers: {
      configuration: workspace?.didChangeConfiguration?.dynamicRegistration === true,
      watchedFiles: workspace?.didChangeWatchedFiles?.dynamicRegistration === true,
    },
    refreshes: {
      diagnostics: workspace?.diagnostics?.refreshSupport === true,
      codeLens: workspace?.codeLens?.refreshSupport === true,
      inlayHints: workspace?.inlayHint?.refreshSupport === true,
    },
    diagnostics: readDiagnosticFeatures(textDocument),
    codeActions: readCodeActionFeatures(textDocument?.codeAction),
    versionedEdits,
    createsFiles: versionedEdits && workspace.workspaceEdit?.resourceOperations?.includes('create') === true,
    completion: readCompletionFeatures(textDocument?.completion),
    markdownHover: textDocument?.hover?.contentFormat?.includes('markdown') === true,
    nestedSymbols: textDocument?.documentSymbol?.hierarchicalDocumentSymbolSupport === true,
    newerSymbolKinds: textDocument?.documentSymbol?.symbolKind?.valueSet !== undefined,
    foldingLimit: textDocument?.foldingRange?.rangeLimit ?? Number.POSITIVE_INFINITY,
  }
}

/** The client's first choice among the encodings that the server supports. */
const chooseEncoding = (offered: readonly string[] = []): PositionEncoding =>
  offered.find(encoding => encoding === 'utf-8' || encoding === 'utf-16') === 'utf-8' ? 'utf-8' : 'utf-16'

type TextDocument = NonNullable<ClientCapabilities['textDocument']>

/**
 * Reads which optional parts of a diagnostic the client supports. Clients that pull diagnostics declare these
 * capabilities in the publish section, in the pull section, or in both.
 */
function readDiagnosticFeatures(textDocument: TextDocument | undefined): Client['diagnostics'] {
  const sections = [textDocument?.publishDiagnostics, textDocument?.diagnostic]
  return {
    related: sections.some(features => features?.relatedInformation === true),
    tags: sections.some(features => features?.tagSupport !== undefined),
    pages: sections.some(features => features?.codeDescriptionSupport === true),
  }
}

const readCodeActionFeatures = (features: TextDocument['codeAction']): CodeActionFeatures => ({
  literals: features?.codeActionLiteralSupport !== undefined,
  resolvesEdits: features?.dataSupport === true && features.resolveSupport?.properties.includes('edit') === true,
  marksPreferred: features?.isPreferredSupport === true,
})

function readCompletionFeatures(features: TextDocument['completion']): CompletionFeatures {
  const item = features?.completionItem
  return {
    snippets: item?.snippetSupport === true,
    markdown: item?.documentationFormat?.includes('markdown') === true,
    resolvesDocumentation: item?.resolveSupport?.properties.includes('documentation') === true,
    adjustsIndentation: item?.insertTextModeSupport?.valueSet.includes(InsertTextMode.adjustIndentation) === true,
  }
}

import {
  CodeActionRequest,
  CodeActionResolveRequest,
  CodeLensRequest,
  CodeLensResolveRequest,
  CompletionRequest,
  CompletionResolveRequest,
  DefinitionRequest,
  DocumentDiagnosticRequest,
  DocumentHighlightRequest,
  DocumentOnTypeFormattingRequest,
  DocumentSymbolRequest,
  FoldingRangeRequest,
  HoverRequest,
  InlayHintRequest,
  PrepareRenameRequest,
  ReferencesRequest,
  RenameRequest,
} from 'vscode-languageserver'
import { resolveChangeLens } from './language/change-lens.ts'
import { handleCheckWorkspace } from './language/check-workspace.ts'
import { handleCodeActions, resolveCodeAction, uriOfCodeAction } from './language/code-actions.ts'
import { handleCodeLenses, resolveCodeLens, uriOfCodeLens } from './language/code-lens.ts'
import { handleCompletion, resolveCompletion, uriOfCompletionItem } from './language/completion.ts'
import { createPullDiagnosticsHandler } from './language/diagnostics.ts'
import { handleDocumentInfo } from './language/document-info.ts'
import { handleFoldingRanges } from './language/folding.ts'
import { handleHover } from './language/hover.ts'
import { handleInlayHints } from './language/inlay-hints.ts'
import { handleDefinition, handleDocumentHighlights, handleReferences } from './language/navigation.ts'
import { handlePrepareRename, handleRename, handleRenameRole } from './language/rename.ts'
import { handleDocumentSymbols } from './language/symbols.ts'
import { handleOnTypeFormatting } from './language/type-formatting.ts'
import {
  AllowRequest,
  AuditLogRequest,
  CheckWorkspaceRequest,
  CoverageRequest,
  DiffRequest,
  DocumentInfoRequest,
  DownloadRequest,
  ExplainRequest,
  FieldChoicesRequest,
  HoldersRequest,
  MarkerFixesRequest,
  MissingSourcesRequest,
  NamedFilesRequest,
  PermissionsRequest,
  PruneRequest,
  ReachRequest,
  RenameRoleRequest,
  RequestExamplesRequest,
  SampleRequest,
  SubjectsRequest,
  WorkloadsRequest,
} from './protocol.ts'
import { handleAllow } from './questions/allow.ts'
import { handleAuditLog } from './questions/audit-log.ts'
import { handleCoverage } from './questions/coverage.ts'
import { handleDiff } from './questions/diff.ts'
import { handleDownload, handleMissingSources } from './questions/download.ts'
import { handleExplain } from './questions/explain.ts'
import { handleFieldChoices, handleRequestExamples, handleSample } from './questions/form.ts'
import { handleMarkerFixes } from './questions/markers.ts'
import { handleNamedFiles } from './questions/named-files.ts'
import { handleHolders, handlePermissions, handlePrune, handleSubjects } from './questions/permissions.ts'
import { handleReach } from './questions/reach.ts'
import { handleWorkloads } from './questions/workloads.ts'
import type { Requests } from './session/requests.ts'
import type { Session } from './session/session.ts'

/**
 * Connects each LSP request to its handler. The null or [] is the result for a file that is closed or disabled. A last
 * argument such as 'recent files' sets how long the request waits for other files; see `RelatedFilesNeed`.
 */
export function registerFileRequests({ answer, answerText, answerItem }: Requests, session: Session): void {
  answer(DocumentDiagnosticRequest.type, createPullDiagnosticsHandler(session), 'recent files')
  answerText(HoverRequest.type, null, handleHover, 'recent files')
  answerText(DefinitionRequest.type, [], handleDefinition)
  answerText(ReferencesRequest.type, [], handleReferences)
  answerText(DocumentHighlightRequest.type, null, handleDocumentHighlights)
  answerText(PrepareRenameRequest.type, null, handlePrepareRename, 'verified files')
  answerText(RenameRequest.type, null, handleRename, 'verified files')
  answerText(RenameRoleRequest, null, handleRenameRole, 'verified files')
  answerText(CompletionRequest.type, [], handleCompletion, 'recent files')
  answerItem(CompletionResolveRequest.type, uriOfCompletionItem, resolveCompletion, 'recent files')
  answerText(CodeActionRequest.type, [], handleCodeActions)
  answerItem(CodeActionResolveRequest.type, uriOfCodeAction, resolveCodeAction)
  answerText(DocumentOnTypeFormattingRequest.type, [], handleOnTypeFormatting, 'recent files')
  answerText(DocumentSymbolRequest.type, [], handleDocumentSymbols, 'own text')
  answerText(FoldingRangeRequest.type, [], handleFoldingRanges, 'own text')
  answerText(CodeLensRequest.type, [], handleCodeLenses)
  answerItem(
    CodeLensResolveRequest.type,
    uriOfCodeLens,
    (text, lens) => resolveChangeLens(text, lens) ?? resolveCodeLens(text, lens),
  )
  answerText(InlayHintRequest.type, [], handleInlayHints, 'finished text')
  answerText(ExplainRequest, null, handleExplain, 'verified files')
  answerText(AllowRequest, null, handleAllow, 'verified files')
  answerText(MarkerFixesRequest, [], handleMarkerFixes)
  answerText(PermissionsRequest, null, handlePermissions, 'verified files')
  answerText(PruneRequest, null, handlePrune, 'verified files')
  answerText(SubjectsRequest, [], handleSubjects, 'verified files')
  answerText(HoldersRequest, null, handleHolders, 'verified files')
  answerText(ReachRequest, null, handleReach, 'verified files')
  answerText(WorkloadsRequest, null, handleWorkloads, 'verified files')
  answerText(CoverageRequest, null, handleCoverage, 'verified files')
  answer(NamedFilesRequest, params => handleNamedFiles(session, params))
  answer(DiffRequest, (_, token) => handleDiff(session, token), 'verified files')
  answer(MissingSourcesRequest, (_, token) => handleMissingSources(session, token), 'verified files')
  answer(DownloadRequest, (params, token) => handleDownload(session, params, token))
  answer(CheckWorkspaceRequest, (params, token) => handleCheckWorkspace(session, params, token))
  answerText(AuditLogRequest, null, handleAuditLog, 'verified files')
  answerText(RequestExamplesRequest, [], handleRequestExamples)
  answerText(SampleRequest, null, handleSample, 'verified files')
  answerText(FieldChoicesRequest, [], handleFieldChoices)
  answerText(DocumentInfoRequest, null, handleDocumentInfo)
}

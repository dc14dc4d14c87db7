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
import { handleAllow } from './allow.ts'
import { handleAuditLog } from './audit-log.ts'
import { resolveChangeLens } from './change-lens.ts'
import { checkWorkspaceRequest } from './check-workspace.ts'
import { handleCodeActions, resolveCodeAction, uriOfCodeAction } from './code-actions.ts'
import { handleCodeLenses, resolveCodeLens, uriOfCodeLens } from './code-lens.ts'
import { handleCompletion, resolveCompletion, uriOfCompletionItem } from './completion.ts'
import { handleCoverage } from './coverage.ts'
import { createPullDiagnosticsHandler } from './diagnostics.ts'
import { handleDiff } from './diff.ts'
import { handleDocumentInfo } from './document-info.ts'
import { handleDownload } from './download.ts'
import { handleExplain, handleRequestExamples } from './explain.ts'
import { handleFoldingRanges } from './folding.ts'
import { handleHover } from './hover.ts'
import { handleInlayHints } from './inlay-hints.ts'
import { handleMarkerFixes } from './markers.ts'
import {
  handleDefinition,
  handleDocumentHighlights,
  handlePrepareRename,
  handleReferences,
  handleRename,
} from './navigation.ts'
import { handleHolders, handlePermissions, handleSubjects } from './permissions.ts'
import {
  AllowRequest,
  AuditLogRequest,
  CheckWorkspaceRequest,
  CoverageRequest,
  DiffRequest,
  DocumentInfoRequest,
  DownloadRequest,
  ExplainRequest,
  HoldersRequest,
  MarkerFixesRequest,
  PermissionsRequest,
  QuestionsRequest,
  ReachRequest,
  RequestCompletionsRequest,
  RequestExamplesRequest,
  SubjectsRequest,
  WorkloadsRequest,
} from './protocol.ts'
import { handleQuestions, handleRequestCompletions } from './questions.ts'
import { handleReach } from './reach.ts'
import type { Requests } from './requests.ts'
import type { Session } from './session.ts'
import { handleDocumentSymbols } from './symbols.ts'
import { handleOnTypeFormatting } from './type-formatting.ts'
import { handleWorkloads } from './workloads.ts'

/** The requests about a file, with their handlers. */
export function registerFileRequests({ answer, answerText, answerItem }: Requests, session: Session): void {
  answer(DocumentDiagnosticRequest.type, createPullDiagnosticsHandler(session))
  answerText(HoverRequest.type, null, handleHover, 'recent files')
  answerText(DefinitionRequest.type, [], handleDefinition)
  answerText(ReferencesRequest.type, [], handleReferences)
  answerText(DocumentHighlightRequest.type, null, handleDocumentHighlights)
  answerText(PrepareRenameRequest.type, null, handlePrepareRename)
  answerText(RenameRequest.type, null, handleRename)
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
  answerText(InlayHintRequest.type, [], handleInlayHints)
  answerText(ExplainRequest, null, handleExplain)
  answerText(AllowRequest, null, handleAllow)
  answerText(MarkerFixesRequest, [], handleMarkerFixes)
  answerText(PermissionsRequest, null, handlePermissions)
  answerText(SubjectsRequest, [], handleSubjects)
  answerText(HoldersRequest, null, handleHolders)
  answerText(ReachRequest, null, handleReach)
  answerText(WorkloadsRequest, null, handleWorkloads)
  answerText(CoverageRequest, null, handleCoverage)
  answer(DiffRequest, (_, token) => handleDiff(session, token))
  answer(DownloadRequest, (params, token) => handleDownload(session, params, token))
  answer(CheckWorkspaceRequest, (params, token) => checkWorkspaceRequest(session, params, token))
  answerText(AuditLogRequest, null, handleAuditLog)
  answerText(RequestExamplesRequest, [], handleRequestExamples)
  answerText(QuestionsRequest, null, handleQuestions)
  answerText(RequestCompletionsRequest, [], handleRequestCompletions)
  answerText(DocumentInfoRequest, null, handleDocumentInfo)
}

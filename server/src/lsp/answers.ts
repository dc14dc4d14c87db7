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
import { allowRequest } from './allow.ts'
import { auditLogRequest } from './audit-log.ts'
import { resolveChangeLens } from './change-lens.ts'
import { checkWorkspaceRequest } from './check-workspace.ts'
import { actionUri, codeActions, resolveAction } from './code-actions.ts'
import { codeLenses, lensUri, resolveLens } from './code-lens.ts'
import { completion, completionUri, resolveCompletion } from './completion.ts'
import { coverageRequest } from './coverage.ts'
import { pullDiagnostics } from './diagnostics.ts'
import { diffRequest } from './diff.ts'
import { documentInfo } from './document-info.ts'
import { downloadRequest } from './download.ts'
import { explainRequest, requestExamples } from './explain.ts'
import { foldingRanges } from './folding.ts'
import { hover } from './hover.ts'
import { inlayHints } from './inlay-hints.ts'
import { markerFixes } from './markers.ts'
import { definition, highlights, prepareRename, references, rename } from './navigation.ts'
import { holders, permissions, subjects } from './permissions.ts'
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
import { questions, requestCompletions } from './questions.ts'
import { reachRequest } from './reach.ts'
import type { Requests } from './requests.ts'
import type { Session } from './session.ts'
import { documentSymbols } from './symbols.ts'
import { formatOnType } from './type-formatting.ts'
import { workloads } from './workloads.ts'

/** The requests about a file, with their handlers. */
export function answerRequests({ answer, answerText, answerItem }: Requests, session: Session): void {
  answer(DocumentDiagnosticRequest.type, pullDiagnostics(session))
  answerText(HoverRequest.type, null, hover, 'recent files')
  answerText(DefinitionRequest.type, [], definition)
  answerText(ReferencesRequest.type, [], references)
  answerText(DocumentHighlightRequest.type, null, highlights)
  answerText(PrepareRenameRequest.type, null, prepareRename)
  answerText(RenameRequest.type, null, rename)
  answerText(CompletionRequest.type, [], completion, 'recent files')
  answerItem(CompletionResolveRequest.type, completionUri, resolveCompletion, 'recent files')
  answerText(CodeActionRequest.type, [], codeActions)
  answerItem(CodeActionResolveRequest.type, actionUri, resolveAction)
  answerText(DocumentOnTypeFormattingRequest.type, [], formatOnType, 'recent files')
  answerText(DocumentSymbolRequest.type, [], documentSymbols, 'own text')
  answerText(FoldingRangeRequest.type, [], foldingRanges, 'own text')
  answerText(CodeLensRequest.type, [], codeLenses)
  answerItem(
    CodeLensResolveRequest.type,
    lensUri,
    (text, lens) => resolveChangeLens(text, lens) ?? resolveLens(text, lens),
  )
  answerText(InlayHintRequest.type, [], inlayHints)
  answerText(ExplainRequest, null, explainRequest)
  answerText(AllowRequest, null, allowRequest)
  answerText(MarkerFixesRequest, [], markerFixes)
  answerText(PermissionsRequest, null, permissions)
  answerText(SubjectsRequest, [], subjects)
  answerText(HoldersRequest, null, holders)
  answerText(ReachRequest, null, reachRequest)
  answerText(WorkloadsRequest, null, workloads)
  answerText(CoverageRequest, null, coverageRequest)
  answer(DiffRequest, (_, token) => diffRequest(session, token))
  answer(DownloadRequest, (params, token) => downloadRequest(session, params, token))
  answer(CheckWorkspaceRequest, (params, token) => checkWorkspaceRequest(session, params, token))
  answerText(AuditLogRequest, null, auditLogRequest)
  answerText(RequestExamplesRequest, [], requestExamples)
  answerText(QuestionsRequest, null, questions)
  answerText(RequestCompletionsRequest, [], requestCompletions)
  answerText(DocumentInfoRequest, null, documentInfo)
}

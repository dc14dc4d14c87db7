import { NotificationType, RequestType } from 'vscode-languageserver'
import type { Explanation } from '../api/explanation.ts'
import type { Holders, Permissions } from '../api/permissions.ts'
import type { Request, RequestProblem } from '../api/request.ts'
import type { Position, Range } from '../api/text.ts'
import type { Deployment } from '../config/deployments.ts'
import type { Questions } from '../features/editor/questions/at-position.ts'
import type { FollowUp } from '../features/editor/questions/follow-ups.ts'
import type { Overall } from '../features/query/overall.ts'
import type { LogWords } from '../node/audit-log/words.ts'

/** Messages between client and server in addition to LSP. Ranges are in the client's characters, as everywhere. */

export interface ExplainParams {
  textDocument: { uri: string }
  /** In any form that docs/requests.md describes. */
  request: string
  /** Only for objects of this kind in this document (0-based) of the file. */
  kind?: string
  document?: number
}

export type ExplainResult = Answers | { problem: RequestProblem } | null

/** One answer for each request. A kubectl command can send several. */
export interface Answers extends Overall {
  request: Request[]
  /** `others` are from kinds that were not asked for, such as RBAC for a question about an audit policy. */
  answers: { title: string; explanations: TitledExplanation[]; others?: TitledExplanation[] }[]
  followUps?: FollowUp[]
}

export type { Page, Question } from '../analyzers/editing.ts'
export type { Questions }

export type TitledExplanation = Explanation & { engine: string }

/** What can be asked about the object at a position. */
export const QuestionsRequest = new RequestType<
  { textDocument: { uri: string }; position: Position },
  Questions | null,
  void
>('whichrule/questions')

/** Continues a request that is being typed, with names from the files. Lines that end with a space are still incomplete. */
export const RequestCompletionsRequest = new RequestType<
  { textDocument: { uri: string }; request: string; kind?: string },
  string[],
  void
>('whichrule/requestCompletions')

export interface RequestExamplesParams {
  textDocument: { uri: string }
  document?: number
}

export const ExplainRequest = new RequestType<ExplainParams, ExplainResult, void>('whichrule/explain')

/** Example requests for the file. */
export const RequestExamplesRequest = new RequestType<RequestExamplesParams, string[], void>(
  'whichrule/requestExamples',
)

/** An answer without its last rows if there are too many to show. */
export type Limited<T> = T & { leftOut?: number }

/** What a user can do, according to the roles and bindings of the file and its related files. */
export const PermissionsRequest = new RequestType<
  { textDocument: { uri: string }; user: string; groups?: string[] },
  Limited<Permissions> | null,
  void
>('whichrule/permissions')

/** Who can send a request, in any form that docs/requests.md describes. The request's user is ignored. */
export const HoldersRequest = new RequestType<
  { textDocument: { uri: string }; request: string },
  (Limited<Holders> & { request: Request; title: string }) | { problem: RequestProblem } | null,
  void
>('whichrule/holders')

export interface ReachParams {
  textDocument: { uri: string }
  /** Only connections of workloads in this namespace, or of one workload: "shop/web", "shop/Deployment/web". */
  namespace?: string
  workload?: string
  /** Lines and boxes of the diagram become links "command:NAME?[uri,range]". */
  revealCommand?: string
  /** The nonce of the page that shows the diagram, for its styles. */
  nonce?: string
}

/** The allowed connections between workloads, according to the policies of the file and its related files. */
export interface ReachResult {
  title: string
  /** A diagram, a table or lists. */
  svg: string
  markdown: string
  /** The connections of each workload, up to a limit. */
  lists: ReachList[]
  notes: string[]
}

export interface ReachList {
  /** One workload, or several that all policies treat alike. */
  workloads: ReachPart[]
  reaches: ReachRow[]
  isReachedBy: ReachRow[]
}

export interface ReachRow {
  allowed: 'all' | 'some' | 'none' | 'depends'
  /** "TCP 5432" */
  ports: string
  with: string[]
  because: ReachPart[]
}

/** A part of a sentence, with the place of what it names. */
export interface ReachPart {
  text: string
  place?: { uri: string; range: Range }
}

export const ReachRequest = new RequestType<ReachParams, ReachResult | null, void>('whichrule/reach')

/** What the first audit policy of a file records, as rows of a page. */
export interface CoverageResult {
  /** What is uncertain, because the policy is a template. */
  note?: string
  groups: { title: string; rows: CoverageRow[] }[]
  /** Compared with the last commit, if it is known. */
  changes?: { title: string; examples: string[] }
}

export interface CoverageRow {
  title: string
  /** "Metadata", "not logged" */
  logged: string
  isLogged: boolean
  rule: ReachPart
  request: string
  /** All requests of the row, each with what its events contain. */
  requests: string[]
}

export const CoverageRequest = new RequestType<{ textDocument: { uri: string } }, CoverageResult | null, void>(
  'whichrule/coverage',
)

/** What the first audit policy of a file does with the events of logs. */
export const AuditLogRequest = new RequestType<
  { textDocument: { uri: string }; files: { uri: string }[] },
  LogResult | null,
  void
>('whichrule/auditLog')

export interface LogResult extends LogWords {
  /** Files that could not be read to their end. */
  problems: string[]
}

/** The possible scopes of whichrule/reach for the file and its related files. */
export interface WorkloadsResult {
  namespaces: string[]
  /** "shop/Deployment/web" */
  workloads: string[]
  /** The workload at the position of the params. */
  here: { namespace?: string; workload?: string }
}

export const WorkloadsRequest = new RequestType<
  { textDocument: { uri: string }; position?: Position },
  WorkloadsResult | null,
  void
>('whichrule/workloads')

/** The contents of an open file, for the status, menus, and comments above an object. */
export interface DocumentInfo {
  /** "1.36", or a range "1.33-1.36". */
  kubernetesVersion: string
  /** The configured version, if it is newer than the known ones. */
  newerVersion?: string
  objects: ObjectInfo[]
}

export interface ObjectInfo {
  /** The id of its kind, and the kind in words: "Audit policy". */
  kind: string
  title: string
  /** The 0-based index of its document in the file. */
  document: number
  /** The line of its first key. */
  start: Position
}

export const DocumentInfoRequest = new RequestType<{ textDocument: { uri: string } }, DocumentInfo | null, void>(
  'whichrule/document',
)

/** Something that kubectl or Helm can render, so that answers are about it instead of the files. */
export interface DeploymentChoice {
  /** "overlays/production", "chart shop with values-test.yaml", "cluster prod-eu", or a name of the configuration */
  title: string
  /** For names of the configuration: what they mean. */
  description?: string
  /** A chart without a namespace needs one. */
  deployment: Deployment
  /** Its settings apply. */
  uri: string
}

/** The scheme of the URI of rendered text, which the client shows. */
export const RENDERED_SCHEME = 'whichrule'

export const DeploymentsRequest = new RequestType<Record<string, never>, DeploymentChoice[], void>(
  'whichrule/deployments',
)

/** The rendered text, and the files and folders whose changes affect it. */
export interface RenderedResult {
  uri: string
  sources: string[]
  /** Why some objects are missing. */
  unread: string[]
}

/**
 * Renders a deployment. Answers to whichrule/explain, permissions, holders, reach and workloads are then about it, until the
 * next such request. null: about the files again. If it cannot be rendered, nothing changes.
 */
export const DeployRequest = new RequestType<
  { choice: DeploymentChoice | null },
  RenderedResult | { problem: string } | null,
  void
>('whichrule/deploy')

/** The text that answers are about. */
export const RenderedTextRequest = new RequestType<Record<string, never>, { text: string }, void>(
  'whichrule/renderedText',
)

/** Sent by a server without a file system, to a client whose initializationOptions contain `files: true`. */
export const FilesRequest = new RequestType<Record<string, never>, { uris: string[] }, void>('whichrule/files')

/** null: there is no such file, or it is too large. */
export const FileRequest = new RequestType<{ uri: string }, { text: string } | null, void>('whichrule/file')

/** The previous version of an open file, such as in the last commit; null: it is new, or unknown. */
export const BaselineNotification = new NotificationType<{ textDocument: { uri: string }; text: string | null }>(
  'whichrule/baseline',
)

import {
  type CodeAction,
  CodeActionKind,
  type CodeActionParams,
  type Command,
  type WorkspaceEdit,
} from 'vscode-languageserver'
import { AUDIT_LEVELS } from '../../api/explanation.ts'
import type { Range, TextEdit } from '../../api/text.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { flatMapTask, type Task } from '../../base/task.ts'
import { refactoringsAt } from '../../features/editor/refactorings.ts'
import { FIX_ALL } from '../capabilities.ts'
import { streamLineText } from '../convert.ts'
import { findProblemsInRange, type LocatedProblem } from '../diagnostics/problems-at.ts'
import { moveRange } from '../diagnostics/to-diagnostic.ts'
import { isNonNegativeInteger, isObject, readRangeParam, readRangeValue } from '../params.ts'
import { findBestAllowEdit } from '../questions/allow.ts'
import type { OpenText } from '../session.ts'
import { collectSafeEdits } from './safe-edits.ts'
import { createSuppressionEdit } from './suppress.ts'

/** An action before its edits are computed. They are in the lines of the file. */
interface PendingAction {
  title: string
  kind: CodeActionKind
  problem?: LocatedProblem
  preferred: boolean
  /** What the client runs instead of edits. */
  command?: Command
  edits?(): Task<TextEdit[]>
  /** For an edit of any files, which may not exist. */
  search?(): Task<WorkspaceEdit | Error>
}

/** The data that the client returns to get the edits of an action. */
interface ActionData {
  uri: string
  /** The state of the file that the action was offered for. */
  revision: number
  /** In the client's characters. */
  range: Range
  rule?: string
}

export function* handleCodeActions(text: OpenText, params: CodeActionParams): Task<CodeAction[]> {
  const asked = readRangeParam(params)
  // Editors ask when the cursor has moved.
  text.session.documents.finish(text.uri, asked.start.line)
  const offers = yield* offersFor(text, asked, wantedKinds(params))
  const { session, document } = text
  const actions: CodeAction[] = []
  for (const offer of offers) {
    const { title, kind, problem, preferred, command } = offer
    const data: ActionData = { uri: text.uri, revision: document.revision, range: asked, rule: problem?.problem.rule }
    const edit = command || session.client.codeActions.resolvesEdits ? undefined : yield* editOf(text, offer)
    if (edit instanceof Error) continue
    actions.push({
      title,
      kind,
      ...(problem && { diagnostics: [problem.diagnostic] }),
      ...(preferred && { isPreferred: true }),
      ...(command ? { command } : edit ? { edit } : { data }),
    })
  }
  return actions
}

/** The action with its edits. It has none if the file has changed since, or if another server offered it. */
export function* resolveCodeAction(text: OpenText, action: CodeAction): Task<CodeAction> {
  const data = dataOf(action)
  if (data?.revision !== text.document.revision) return action
  const offers = yield* offersFor(text, data.range, kind => kind === action.kind)
  const offer = offers.find(({ title, problem }) => title === action.title && problem?.problem.rule === data.rule)
  const edit = offer && (yield* editOf(text, offer))
  if (edit instanceof Error) throw edit
  return edit ? { ...action, edit } : action
}

function* editOf(text: OpenText, { search, edits }: PendingAction): Task<WorkspaceEdit | Error> {
  return search ? yield* search() : workspaceEdit(text, edits ? yield* edits() : [])
}

export const uriOfCodeAction = (action: CodeAction): string | undefined => dataOf(action)?.uri

function dataOf(action: unknown): ActionData | undefined {
  const data: unknown = isObject(action) ? action.data : undefined
  if (!isObject(data) || typeof data.uri !== 'string' || !isNonNegativeInteger(data.revision)) return undefined
  const rule = typeof data.rule === 'string' ? { rule: data.rule } : {}
  return { uri: data.uri, revision: data.revision, range: readRangeValue(data.range, 'data.range'), ...rule }
}

type KindFilter = (kind: CodeActionKind) => boolean

/** Source actions are only offered on request. */
function wantedKinds({ context }: CodeActionParams): KindFilter {
  const only: unknown = isObject(context) ? context.only : undefined
  if (!Array.isArray(only)) return kind => kind !== FIX_ALL
  return kind => only.some(asked => kind === asked || kind.startsWith(`${asked}.`))
}

function* offersFor(text: OpenText, clientRange: Range, wanted: KindFilter): Task<PendingAction[]> {
  const serverRange = text.session.converter.range(text.stream, clientRange)
  const fixes = wanted(CodeActionKind.QuickFix) ? yield* quickFixes(text, serverRange) : []
  // Next to the fixes of a problem, refactorings look like more of them. They are still offered on request.
  const isFixable = fixes.some(({ problem }) => problem?.problem.fixes.length)
  const rewritings = wanted(CodeActionKind.RefactorRewrite) && !isFixable ? refactorings(text, serverRange) : []
  return [...fixes, ...rewritings, ...(wanted(FIX_ALL) ? [fixAll(text)] : [])]
}

const fixAll = (text: OpenText): PendingAction => ({
  title: 'Apply all safe fixes',
  kind: FIX_ALL,
  preferred: false,
  edits: () => collectSafeEdits(text),
})

/** The refactorings at the start of a range. */
const refactorings = ({ uri, stream, features }: OpenText, { start }: Range): PendingAction[] =>
  refactoringsAt(uri, stream, start, features).map(({ title, edits }) => ({
    title,
    kind: CodeActionKind.RefactorRewrite,
    preferred: false,
    edits: () => flatMapTask(edits, edit => [edit]),
  }))

function* quickFixes(text: OpenText, at: Range): Task<PendingAction[]> {
  const problems = (yield* findProblemsInRange(text, at)).slice(0, DISPLAY_LIMITS.rows)
  const fixes = problems.flatMap(problem => [
    ...remedyOf(text, problem),
    ...fixesOf(problem),
    ...explanationOf(text, problem),
  ])
  const first = fixes.findIndex(({ preferred }) => preferred)
  return [...fixes.map((offer, i) => ({ ...offer, preferred: i === first })), ...suppressions(problems)]
}

const fixesOf = (problem: LocatedProblem): PendingAction[] =>
  problem.problem.fixes.map(({ title, preferred, edits }) => ({
    title,
    kind: CodeActionKind.QuickFix,
    problem,
    preferred,
    edits: () => flatMapTask(edits, edit => [moved(edit, problem)]),
  }))

/** The command belongs to the client, and most clients do not have it. */
function explanationOf({ session, uri }: OpenText, problem: LocatedProblem): PendingAction[] {
  const { request } = problem.problem
  if (request === undefined || !session.hasCommands) return []
  const title = 'Show why'
  const command = { title, command: 'whichrule.showWhy', arguments: [uri, request, problem.at.index] }
  return [{ title, kind: CodeActionKind.QuickFix, problem, preferred: false, command }]
}

/** Changes the policies so that an expectation is met. The extension previews the edit, because it can be dangerous. */
function remedyOf(text: OpenText, problem: LocatedProblem): PendingAction[] {
  const { request, range } = problem.problem
  if (request === undefined) return []
  const expected = streamLineText(text.stream, problem.at.line + range.start.line).slice(
    range.start.character,
    range.end.character,
  )
  const level = AUDIT_LEVELS.find(auditLevel => auditLevel === expected)
  if (!level && expected !== 'allowed' && expected !== 'mounted') return []
  const title = level ? `Log this request at level ${level}` : 'Allow this request'
  const asked = { uri: text.uri, request, document: problem.at.index }
  const action = { title, kind: CodeActionKind.QuickFix, problem, preferred: false }
  return text.session.hasCommands
    ? [
        {
          ...action,
          command: { title, command: 'whichrule.meetExpectation', arguments: level ? [asked, level] : [asked] },
        },
      ]
    : [{ ...action, search: () => findBestAllowEdit(text, { ...asked, level }) }]
}

/** From the lines of a problem's document to those of the file. */
const moved = ({ range, newText }: TextEdit, { at }: LocatedProblem): TextEdit => ({
  range: moveRange(range, at.line),
  newText,
})

/** One for each rule and line. */
function suppressions(problems: readonly LocatedProblem[]): PendingAction[] {
  const offered = new Set<string>()
  return problems.flatMap(problem => {
    const edit = createSuppressionEdit(problem)
    const { rule, tags } = problem.problem
    const key = `${rule} ${problem.diagnostic.range.start.line}`
    if (!edit || offered.has(key) || tags?.includes('consequence')) return []
    offered.add(key)
    return [
      {
        title: `Disable ${rule} for this line`,
        kind: CodeActionKind.QuickFix,
        problem,
        preferred: false,
        edits: () => flatMapTask([edit], edit => [moved(edit, problem)]),
      },
    ]
  })
}

/** Edits of an open file in its current state. */
function workspaceEdit({ session, document, uri, stream }: OpenText, edits: readonly TextEdit[]): WorkspaceEdit {
  const clientEdits = edits.map(({ range, newText }) => ({ range: session.converter.toClient(stream, range), newText }))
  return session.client.versionedEdits
    ? { documentChanges: [{ textDocument: { uri, version: document.version }, edits: clientEdits }] }
    : { changes: { [uri]: clientEdits } }
}

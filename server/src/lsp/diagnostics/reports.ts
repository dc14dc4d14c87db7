import type { Diagnostic } from 'vscode-languageserver'
import type { Task } from '../../base/task.ts'
import type { Client } from '../client.ts'
import { documentAtLine } from '../convert.ts'
import type { OpenDocument } from '../files/documents.ts'
import type { Workspace } from '../files/workspace.ts'
import type { FileSettings } from '../scopes.ts'
import { runCancellable, yieldToEventLoop } from '../turn.ts'
import type { Checked, Checker, FileContext } from './checker.ts'
import { createFileContext, type LookupSources } from './checker.ts'
import { limitDiagnostics } from './most-diagnostics.ts'
import { moveDiagnostics } from './place-diagnostic.ts'

/** The problems of a file in one of its states. */
export interface Report {
  version: number
  /** Equal for reports with the same problems for the same text. */
  id: string
  items: Diagnostic[]
}

/** A document with problems, and the line of the file that it starts on. */
interface CheckedDocument {
  checked: Checked
  line: number
}

/**
 * After an edit, this many unchanged documents that depend on it are checked before the answer. The others keep their
 * previous problems at first, so that typing in a large file stays fast.
 */
const RECHECKS_BEFORE_ANSWER = 20

export interface Reports {
  /** Reports on the file's latest state. Returns undefined if `isStale` says that the answer is no longer needed. */
  make(document: OpenDocument, scope: FileSettings, isStale: () => boolean): Promise<Report | undefined>
  /** Calls back if the checks that a report had put off have found other problems. */
  onCaughtUp(listener: (uri: string) => void): void
  forget(uri: string): void
}

/**
 * Whether the server can update the diagnostics after it has answered. A client that cannot be notified of further
 * problems has to wait for all of them.
 */
const acceptsLaterProblems = ({ pullsDiagnostics, refreshes }: Client): boolean =>
  !pullsDiagnostics || refreshes.diagnostics

/**
 * Creates the reports on the problems of open files. If the client accepts later updates, a report can put off checks
 * of unchanged documents, and hold back problems of the line being typed.
 */
export function createDiagnosticReports(
  client: Client,
  checker: Checker,
  sources: LookupSources & { workspace: Workspace },
): Reports {
  const canSendLater = acceptsLaterProblems(client)
  const maxRechecks = canSendLater ? RECHECKS_BEFORE_ANSWER : Number.POSITIVE_INFINITY
  const listeners: ((uri: string) => void)[] = []
  const lastReports = new Map<string, { id: string; items: readonly Diagnostic[][] }>()
  const toFileDiagnostics = createDiagnosticMover()
  let lastId = 0

  /** Returns the report's id, which is that of the last report if the problems are the same. */
  function rememberReport(uri: string, items: readonly Diagnostic[][]): string {
    const lastReport = lastReports.get(uri)
    const id = lastReport && areSameDiagnostics(lastReport.items, items) ? lastReport.id : String(++lastId)
    lastReports.set(uri, { id, items })
    return id
  }

  /** Checks the documents that a report put off. If the file changes meanwhile, the next report includes them. */
  async function catchUp(document: OpenDocument, fileContext: FileContext): Promise<void> {
    const { uri, revision } = document
    await yieldToEventLoop()
    const isStale = () => document.revision !== revision || !lastReports.has(uri)
    if (isStale()) return
    const result = await runCancellable(checkFile(checker, document, fileContext, Number.POSITIVE_INFINITY), isStale)
    const lastReport = lastReports.get(uri)
    if (!result || !lastReport) return
    const items = result.documents.map(checked => toFileDiagnostics(checked, fileContext))
    if (!areSameDiagnostics(lastReport.items, items)) for (const listener of listeners) listener(uri)
  }

  return {
    async make(document, { options, isDisabled }, isStale) {
      for (;;) {
        if (!(await sources.workspace.whenBuilt(document.uri, isStale))) return undefined
        const { revision, version, uri } = document
        const fileContext = {
          ...createFileContext(sources, uri, options),
          ...(canSendLater && { writingIn: createWritingLineFinder(document) }),
        }
        const result = isDisabled
          ? { documents: [], hasOutdated: false }
          : await runCancellable(checkFile(checker, document, fileContext, maxRechecks), isStale)
        if (!result) return undefined
        // The file was edited during a pause, so the check starts again.
        if (document.revision !== revision) continue
        const items = result.documents.map(checked => toFileDiagnostics(checked, fileContext))
        const report = { version, id: rememberReport(uri, items), items: limitDiagnostics(items.flat()) }
        if (result.hasOutdated) void catchUp(document, fileContext)
        return report
      }
    },
    onCaughtUp: listener => void listeners.push(listener),
    forget: uri => void lastReports.delete(uri),
  }
}

/**
 * Returns the documents with problems. An edited document is always checked. Of the unchanged ones whose related files
 * have changed, only `maxRechecks` are, and the others keep their outdated problems.
 */
function* checkFile(
  checker: Checker,
  openDocument: OpenDocument,
  fileContext: FileContext,
  maxRechecks: number,
): Task<{ documents: CheckedDocument[]; hasOutdated: boolean }> {
  const documents: CheckedDocument[] = []
  let outdatedCount = 0
  for (const streamDocument of openDocument.stream().documents) {
    let checked = checker.getIfValid(streamDocument.document, fileContext)
    const outdated = checked ? undefined : checker.getEvenIfOutdated(streamDocument.document, fileContext)
    if (outdated) {
      outdatedCount++
      if (outdatedCount > maxRechecks) checked = outdated
    }
    if (!checked) {
      checked = yield* checker.getTask(openDocument.uri, streamDocument, fileContext)
      yield
    }
    if (checked.diagnostics.length > 0) documents.push({ checked, line: streamDocument.line })
  }
  return { documents, hasOutdated: outdatedCount > maxRechecks }
}

/** Converts diagnostics to the lines of the file. It keeps the results, because an edit does not move most documents. */
function createDiagnosticMover(): (document: CheckedDocument, fileContext: FileContext) => Diagnostic[] {
  const moved = new WeakMap<Diagnostic[], { line: number; items: Diagnostic[] }>()
  return ({ checked, line }, { locate }) => {
    const previous = moved.get(checked.diagnostics)
    if (previous?.line === line && checked.relatedDocuments.length === 0) return previous.items
    const items = moveDiagnostics(checked, line, locate)
    moved.set(checked.diagnostics, { line, items })
    return items
  }
}

/**
 * Returns a function that finds the line being typed, counted from its document's first line. For the file's other
 * documents, that function returns undefined.
 */
function createWritingLineFinder({ writingLine, stream }: OpenDocument): FileContext['writingIn'] {
  if (writingLine === undefined) return () => undefined
  const edited = documentAtLine(stream(), writingLine)
  return document => (edited?.document === document ? writingLine - edited.line : undefined)
}

/**
 * Compares the diagnostics of two reports, document by document. An edited document usually has the same problems as
 * before, and then the client needs no new report.
 */
const areSameDiagnostics = (a: readonly Diagnostic[][], b: readonly Diagnostic[][]): boolean =>
  a.length === b.length &&
  a.every((diagnostics, i) => diagnostics === b[i] || JSON.stringify(diagnostics) === JSON.stringify(b[i]))
